import { expect, onTestFinished, test, vi } from 'vitest';
import { kill, readUse, useFromPs } from './platform.ts';

test('reads the CPU time and memory of running processes, and leaves out those that have ended', async () => {
  const noPid = 2 ** 22 + 1;
  const uses = await readUse([process.pid, noPid]);
  const own = uses.get(process.pid);
  expect([...uses.keys()]).toEqual([process.pid]);
  const used = process.cpuUsage();
  expect(own?.cpuMs).toBeGreaterThan(0);
  expect(own?.cpuMs).toBeLessThanOrEqual((used.user + used.system) / 1_000 + 20);
  expect(own?.memoryBytes).toBeGreaterThan(10_000_000);
});

test('reads the output of ps, with minutes, hours or days', () => {
  const output = '  501  62464   0:12.34\n 7 10 1:02:03\n8 1 1-00:00:01\n';
  expect([...useFromPs(output)]).toEqual([
    [501, { cpuMs: 12_340, memoryBytes: 62_464 * 1024 }],
    [7, { cpuMs: 3_723_000, memoryBytes: 10_240 }],
    [8, { cpuMs: 86_401_000, memoryBytes: 1024 }],
  ]);
});

test.each(['ESRCH', 'EPERM'])('kills only the process itself if the system answers %s for its group', (code) => {
  const killGroup = vi.spyOn(process, 'kill').mockImplementation(() => {
    throw Object.assign(new Error(`kill ${code}`), { code });
  });
  onTestFinished(() => killGroup.mockRestore());
  const child = { pid: 4711, kill: vi.fn() };

  kill({ process: child, hasChannel: false });

  expect(child.kill.mock.calls).toEqual([['SIGKILL']]);
});
