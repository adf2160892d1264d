/**
 * Cross-platform functions to stop, reload, freeze, kill and measure processes. They use signals where available. On
 * Windows they use the private IPC channel instead, except that a frozen process is thawed by creating a marker file.
 * Members that run the bundled kapacitord are stopped through the IPC channel on every platform. No other module sends
 * signals.
 */
import { execFile, type ChildProcess } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { thawFileName, type ToMember } from '../../../member/api/private-channel.ts';

/** A child process, and whether it has a private IPC channel to the lab. */
export interface Target {
  readonly process: ChildProcess;
  readonly hasChannel: boolean;
}

const isWindows = process.platform === 'win32';

export function stop(target: Target): void {
  if (target.hasChannel && target.process.connected) send(target, { kind: 'stop' });
  else target.process.kill('SIGTERM');
}

/** Windows has no signal for it, so there a process must freeze itself. */
export const canFreeze = (target: Target): boolean => !isWindows || target.hasChannel;

export function freeze(target: Target): void {
  if (isWindows) send(target, { kind: 'freeze' });
  else target.process.kill('SIGSTOP');
}

export function thaw(target: Target): void {
  const { pid } = target.process;
  if (!isWindows) target.process.kill('SIGCONT');
  else if (pid !== undefined) writeFileSync(join(tmpdir(), thawFileName(pid)), '');
}

/** Kills the process and, where process groups exist, everything that it started. Also works on frozen processes. */
export function kill(target: Target): void {
  const { pid } = target.process;
  if (pid === undefined) return;
  if (!isWindows && killGroup(pid)) return;
  target.process.kill('SIGKILL');
}

/** Each child gets its own process group, so that Ctrl+C in the lab's terminal reaches only the supervisor. */
export const spawnsOwnGroup = !isWindows;

function killGroup(pid: number): boolean {
  try {
    process.kill(-pid, 'SIGKILL');
    return true;
  } catch (error) {
    if (hasNoTarget(error)) return false;
    throw error;
  }
}

/**
 * Whether a signal to one of our own processes or groups has failed because nothing runs there. With ESRCH, the process
 * has exited, or has only just started and has no group yet. macOS answers EPERM for a group whose processes have all
 * exited, until their parent has collected them.
 */
export function hasNoTarget(error: unknown): boolean {
  return error instanceof Error && 'code' in error && (error.code === 'ESRCH' || error.code === 'EPERM');
}

export function send(target: Target, message: ToMember): void {
  if (!target.hasChannel || !target.process.connected) return;
  // Ignore send errors. A closed channel means that the process is exiting, which is reported separately.
  target.process.send(message, () => undefined);
}

export interface ProcessUse {
  /** CPU time since the process started. */
  readonly cpuMs: number;
  readonly memoryBytes: number;
}

/**
 * CPU time and memory usage for these processes, by pid. Processes that have exited are omitted. On Windows, the result
 * is always empty.
 */
export async function readUse(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessUse>> {
  if (pids.length === 0 || isWindows) return new Map();
  if (process.platform !== 'linux') return useFromPs(await psOutput(pids));

  const uses = new Map<number, ProcessUse>();
  for (const pid of pids) {
    const use = useFromProc(pid);
    if (use !== null) uses.set(pid, use);
  }
  return uses;
}

/** Linux reports CPU time to programs in hundredths of a second, whatever unit the kernel itself uses. */
const tickMs = 10;
/** The positions of `utime` and `stime` in /proc/PID/stat, counted from the field after the program's name. */
const userTicksIndex = 11;
const systemTicksIndex = 12;

/** Reads synchronously, because these files are in memory. Using the thread pool would cost more than the read. */
function readProc(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    // The process has exited.
    return '';
  }
}

function useFromProc(pid: number): ProcessUse | null {
  const stat = readProc(pid, 'stat');
  const status = readProc(pid, 'status');

  // The second field is the program's name in parentheses. The name may itself contain spaces and parentheses.
  const fieldsAfterName = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const ticks = Number(fieldsAfterName[userTicksIndex]) + Number(fieldsAfterName[systemTicksIndex]);
  const memoryKb = Number(/^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1]);

  const isReadable = ticks >= 0 && !Number.isNaN(memoryKb);
  return isReadable ? { cpuMs: ticks * tickMs, memoryBytes: memoryKb * 1024 } : null;
}

function psOutput(pids: readonly number[]): Promise<string> {
  return new Promise((resolve) => {
    // `ps` returns an error if one of the processes has exited, but still lists the others.
    execFile('ps', ['-o', 'pid=,rss=,time=', '-p', pids.join(',')], { timeout: 3_000 }, (_error, output) =>
      resolve(output),
    );
  });
}

/**
 * Parses lines from `ps` such as `48207 62464 0:12.34`: process ID, memory in kB, and CPU time. The time may also
 * include days and hours: `1-02:03:04`.
 */
export function useFromPs(output: string): ReadonlyMap<number, ProcessUse> {
  const uses = new Map<number, ProcessUse>();

  for (const line of output.split('\n')) {
    const [pid = '', memoryKb = '', time = ''] = line.trim().split(/\s+/);
    if (!/^\d+$/.test(pid)) continue;

    uses.set(Number(pid), { cpuMs: cpuSeconds(time) * 1_000, memoryBytes: Number(memoryKb) * 1024 });
  }
  return uses;
}

function cpuSeconds(time: string): number {
  const [clock = '', days = '0'] = time.split('-').toReversed();
  const clockSeconds = clock.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
  return clockSeconds + Number(days) * 86_400;
}
