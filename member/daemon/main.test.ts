import { afterEach, expect, test, vi } from 'vitest';
import { ok } from '../base/errors/result.ts';
import { runDaemon } from './main.ts';
import { runMember, type RunningDaemon } from './run-member.ts';

vi.mock('./run-member.ts', () => ({ runMember: vi.fn() }));
// The test process has an IPC channel to the test runner, which must not be mistaken for a lab's channel.
vi.mock('./lab-channel.ts', () => ({
  openLabChannel: () => ({ isOpen: false, tell: vi.fn(), obey: vi.fn(), close: vi.fn() }),
}));

afterEach(() => {
  process.exitCode = 0;
  vi.restoreAllMocks();
});

test.each<[string, typeof runMember]>([
  ['an exception during the start', () => Promise.reject(new Error('the disk is gone'))],
  [
    'a fatal error while it runs',
    ({ onFatal }) => {
      setImmediate(() => onFatal('the disk is gone'));
      return Promise.resolve(ok({ addresses: {} } as RunningDaemon));
    },
  ],
])('%s ends the process with status 1, so that the service manager restarts it', async (_name, run) => {
  vi.mocked(runMember).mockImplementation(run);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const written: string[] = [];
  vi.spyOn(process.stderr, 'write').mockImplementation((text: unknown, ...rest: unknown[]) => {
    written.push(String(text));
    for (const done of rest) if (typeof done === 'function') done();
    return true;
  });
  await runDaemon({ flags: new Map([['log-level', 'error']]), environment: {} });
  await vi.waitFor(() => expect(exit).toHaveBeenCalledWith(1), { timeout: 10_000 });
  expect(written.join('')).toContain('the disk is gone');
});
