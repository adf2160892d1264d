/**
 * Starts the guard and sends it the pids of the lab's processes. The guard is a separate process that kills them if the
 * lab dies. If the guard itself dies, it is restarted and sent all current pids.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { childEnvironment } from './child-environment.ts';
import { processStart } from './process-start.ts';

export class GuardLink {
  private readonly guardFile: string;
  private readonly onTrouble: (message: string) => void;
  private readonly children = new Map<number, string>();
  private guard: ChildProcess;
  private isClosing = false;

  constructor(guardFile: string, onTrouble: (message: string) => void) {
    this.guardFile = guardFile;
    this.onTrouble = onTrouble;
    this.guard = this.open();
  }

  get pid(): number | undefined {
    return this.guard.pid;
  }

  add(pid: number): void {
    const started = processStart(pid);
    this.children.set(pid, started);
    this.guard.stdin?.write(`+${pid} ${started}\n`);
  }

  remove(pid: number): void {
    if (this.children.delete(pid)) this.guard.stdin?.write(`-${pid}\n`);
  }

  /** Call this when the lab has stopped. The guard kills any remaining processes, and then exits. */
  close(): Promise<void> {
    this.isClosing = true;
    return new Promise((resolve) => {
      if (this.guard.exitCode !== null || this.guard.signalCode !== null) return resolve();
      this.guard.once('exit', () => resolve());
      this.guard.stdin?.end();
    });
  }

  private open(): ChildProcess {
    const guard = spawn(process.execPath, [this.guardFile], {
      env: childEnvironment(),
      // The guard gets its own process group. Otherwise, closing the lab's terminal could kill it before it has killed
      // the lab's processes.
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    guard.on('error', (error) => this.onTrouble(`the guard did not start: ${error.message}`));
    // Writing fails if the guard has just died. That can be ignored, because the `exit` handler below starts a new
    // guard.
    guard.stdin?.on('error', () => undefined);
    guard.on('exit', (code, signal) => {
      if (this.isClosing) return;
      this.onTrouble(`the guard ended (${signal ?? `status ${String(code)}`}) and is being restarted`);
      this.guard = this.open();
      for (const [pid, started] of this.children) this.guard.stdin?.write(`+${pid} ${started}\n`);
    });
    return guard;
  }
}
