import { expect, test, vi } from 'vitest';
import { ok } from '../../member/base/errors/result.ts';
import { applyConfig, readConfig } from './configuration.ts';
import { failure } from './lab-error.ts';
import { measure } from './measurement.ts';

vi.mock('./configuration.ts');

test('after a failure, restores every member that it can and names the others', async () => {
  const members = ['a', 'b', 'c'].map((name) => ({ name, process: 'running' }));
  // This stub is enough, because `measure` reads only the lab's member list before it applies the settings.
  const running = { context: { plan: { members }, store: { state: { members } } } } as never;
  vi.mocked(readConfig).mockResolvedValue(ok({ file: '', running: '', values: {}, locked: [] }));
  vi.mocked(applyConfig).mockImplementation(async (_lab, name, text) =>
    name === (text === '' ? 'a' : 'c') ? failure('member-failed', `${name} did not start`) : ok({ isRunning: true }),
  );
  expect(await measure(running, { settings: [{ path: 'alert.redundancy', value: '3' }], keep: false })).toEqual(
    failure('member-failed', 'c did not start; a still has the new settings: a did not start'),
  );
  expect(applyConfig).toHaveBeenLastCalledWith(running, 'b', '');
});
