/**
 * The lab's watchdog: a small process that cleans up after the lab's supervisor has exited. The supervisor reports its
 * children on the watchdog's standard input: "+PID STARTED" adds one, and "-PID" removes it. When that pipe closes for
 * any reason, the watchdog kills all the children, including frozen ones, and exits. STARTED is the process's start
 * time in clock ticks, if available. The watchdog checks it to avoid killing an unrelated process that has reused the
 * pid.
 *
 * It is a process of its own, because a killed supervisor can't clean up, and a frozen member notices nothing.
 */
import { createInterface } from 'node:readline';
import { hasNoTarget } from './lab/processes/platform.ts';
import { processStart } from './lab/processes/process-start.ts';

const children = new Map<number, string>();

function kill(pid: number): void {
  for (const target of process.platform === 'win32' ? [pid] : [-pid, pid]) {
    try {
      process.kill(target, 'SIGKILL');
    } catch (error) {
      if (!hasNoTarget(error)) process.stderr.write(`watchdog: ${String(error)}\n`);
    }
  }
}

const lines = createInterface({ input: process.stdin });
lines.on('line', (line) => {
  const match = /^([+-])(\d+)(?: (\S*))?$/.exec(line);
  if (match === null) return;
  const pid = Number(match[2]);
  if (match[1] === '+') children.set(pid, match[3] ?? '');
  else children.delete(pid);
});
lines.on('close', () => {
  for (const [pid, started] of children) {
    if (started === '' || processStart(pid) === started) kill(pid);
  }
  process.exit(0);
});

// Ctrl+C, or closing the terminal, ends the supervisor and signals the watchdog too. The watchdog ignores these
// signals, so that it can still clean up.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
