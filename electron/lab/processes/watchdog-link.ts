/**
 * Starts the watchdog and sends it the pids of the lab's processes. The watchdog is a separate process that kills them
 * if the lab dies. If the watchdog itself dies, it is restarted and sent all current pids.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { childEnvironment } from '../../system/child-environment.ts';
import { processStart } from './process-start.ts';

export class WatchdogLink {
  private readonly watchdogFile: string;
  private readonly onTrouble: (message: string) => void;
  private readonly children = new Map<number, string>();
  private watchdog: ChildProcess;
  private isClosing = false;

  constructor(watchdogFile: string, onTrouble: (message: string) => void) {
    this.watchdogFile = watchdogFile;
    this.onTrouble = onTrouble;
    this.watchdog = this.open();
  }

  get pid(): number | undefined {
    return this.watchdog.pid;
  }

  add(pid: number): void {
    const started = processStart(pid);
    this.children.set(pid, started);
    this.watchdog.stdin?.write(`+${pid} ${started}\n`);
  }

  remove(pid: number): void {
    if (this.children.delete(pid)) this.watchdog.stdin?.write(`-${pid}\n`);
  }

  /** Call this when the lab has stopped. The watchdog kills any remaining processes, and then exits. */
  close(): Promise<void> {
    this.isClosing = true;
    return new Promise((resolve) => {
      if (this.watchdog.exitCode !== null || this.watchdog.signalCode !== null) return resolve();
      this.watchdog.once('exit', () => resolve());
      this.watchdog.stdin?.end();
    });
  }

  private open(): ChildProcess {
    const watchdog = spawn(process.execPath, [this.watchdogFile], {
      env: childEnvironment(),
      // The watchdog gets its own process group. Otherwise, closing the lab's terminal could kill it before it has
      // killed the lab's processes.
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });

    watchdog.on('error', (error) => this.onTrouble(`the watchdog did not start: ${error.message}`));
    // Writing fails if the watchdog has just died. That can be ignored, because the `exit` handler below starts a new
    // watchdog.
    watchdog.stdin?.on('error', () => undefined);
    watchdog.on('exit', (code, signal) => {
      if (this.isClosing) return;
      const cause = signal ?? `status ${String(code)}`;
      this.onTrouble(`the watchdog ended (${cause}) and is being restarted`);
      this.watchdog = this.open();
      for (const [pid, started] of this.children) this.watchdog.stdin?.write(`+${pid} ${started}\n`);
    });
    return watchdog;
  }
}
