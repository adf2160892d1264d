import { tmpdir } from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parseLine } from '../command-line.ts';

test('status shows no progress until it has the password, because that line would cover the prompt', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  for (const name of ['URL', 'PASSWORD', 'TOKEN']) vi.stubEnv(`KAPACITOR_${name}`, '');
  const output = { event: vi.fn(), trouble: vi.fn(), progress: vi.fn() };

  await parseLine(['status', 'http://admin@127.0.0.1:1'], {}).value.run({ home: tmpdir(), output });

  expect(output.trouble).toHaveBeenCalledWith(expect.stringContaining('needs a password'));
  expect(output.progress).not.toHaveBeenCalled();
});
