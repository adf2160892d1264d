/** Runs one of the member's helper programs. They have the task engine, which the lab's own program lacks. */
import { execFile, spawn } from 'node:child_process';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';

/** Lets the program use this process's terminal. Returns its exit code. */
export function runInTerminal(words: readonly string[]): Promise<number> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, words, { stdio: 'inherit', env: childEnvironment() });
    // Programs such as the language server run until they are stopped, and must not outlive this one.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill());
    child.on('error', reject);
    child.on('exit', (code) => resolve(code ?? 1));
  });
}

/** Returns what the program prints. Exit code 1 with some output is a result, such as a failed test, and no failure. */
export function runForOutput(
  words: readonly string[],
  input: unknown = null,
  signal?: AbortSignal,
): Promise<Result<string, string>> {
  const options = { env: childEnvironment(), maxBuffer: 256 << 20, windowsHide: true, timeout: 600_000, signal };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, words, options, (error, stdout, stderr) => {
      const hasFailed = error !== null && (stdout === '' || error.code !== 1);
      resolve(hasFailed ? err(stderr.replace(/^kapacitor-lab: /, '').trim() || error.message) : ok(stdout));
    });

    // Writing fails if the program exits before it has read everything. The callback above reports the cause.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(JSON.stringify(input));
  });
}
