/** Runs a program under test in its own folder, without our environment variables. */
import { spawn } from 'node:child_process';

export interface Program {
  /** The exit code, or the signal that terminated the program. */
  readonly ended: Promise<number | string>;
  stdout(): string;
  stderr(): string;
  hasEnded(): boolean;
  /** Sends the signal, and kills the program if it has not exited within three seconds. */
  stop(signal: NodeJS.Signals): Promise<void>;
}

const limitMs = 30_000;

export function run(command: readonly string[], folder: string, env: Readonly<Record<string, string>>): Program {
  const [program = '', ...args] = command;
  const child = spawn(program, args, {
    cwd: folder,
    env: { PATH: process.env['PATH'], HOME: folder, TZ: 'UTC', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: limitMs,
    killSignal: 'SIGKILL',
  });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (stdout += chunk));
  child.stderr.setEncoding('utf8').on('data', (chunk: string) => (stderr += chunk));
  const ended = new Promise<number | string>((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code, signal) => resolve(code ?? signal ?? 'no exit code'));
  });
  return {
    ended,
    stdout: () => stdout,
    stderr: () => stderr,
    hasEnded: () => child.exitCode !== null || child.signalCode !== null,
    async stop(signal) {
      child.kill(signal);
      const timer = setTimeout(() => child.kill('SIGKILL'), 3000);
      await ended.finally(() => clearTimeout(timer));
    },
  };
}
