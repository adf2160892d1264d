/** Runs a program with text on its standard input, for the `exec` handler. */
import { execFile, spawn, type ChildProcess, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { existsSync } from 'node:fs';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { ExecAnswer, SendFailure } from '../../handlers/ports.ts';
import { batchCall, findBatchFile } from './batch-file.ts';

/** How much of a program's output to keep: enough for an error message. */
const keptOutputBytes = 64 * 1024;
/** A job that a program leaves running keeps its pipes open. The program's own output has arrived by this time. */
const outputGraceMs = 100;
/** The errors of a system that has run out of processes, memory or file handles for the moment. */
const shortages: ReadonlySet<string> = new Set(['EAGAIN', 'ENOMEM', 'EMFILE', 'ENFILE']);

/**
 * Runs a program until it exits, and kills it when the timeout expires (null means no timeout). Returns an error only
 * if the program could not be started, because one that has run must not be run again.
 */
export function runCommand(command: {
  readonly program: string;
  readonly args: readonly string[];
  readonly input: string;
  readonly limitMs: number | null;
}): Promise<Result<ExecAnswer, SendFailure>> {
  const { program, limitMs } = command;
  return new Promise((resolve) => {
    let output = '';
    let timer: NodeJS.Timeout | undefined;
    const finish = (result: Result<ExecAnswer, SendFailure>): void => {
      clearTimeout(timer);
      resolve(result);
    };
    const started = startProgram(program, command.args);
    if (!started.ok) return finish(err({ kind: 'sender-refused', reason: started.error }));
    const child = started.value;
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8');
      stream.on('error', (error) => finish(ok({ failure: error.message, output })));
      stream.on('data', (text: string) => {
        if (output.length < keptOutputBytes) output += text.slice(0, keptOutputBytes - output.length);
      });
    }
    child.on('error', ({ code = '', message: reason }: NodeJS.ErrnoException) =>
      finish(err({ kind: shortages.has(code) ? 'unavailable' : 'sender-refused', reason })),
    );
    child.on('exit', (code, signal) => {
      const end = (): void => finish(ok({ failure: code === 0 ? '' : endText(code, signal), output }));
      clearTimeout(timer);
      timer = setTimeout(end, outputGraceMs);
      child.on('close', end);
    });
    if (limitMs !== null) {
      timer = setTimeout(() => {
        finish(ok({ failure: `took longer than ${limitMs} ms`, output }));
        killProgram(child);
      }, limitMs);
    }
    // Ignore write errors, because a program may close the pipe without reading its input. The exit status shows
    // whether the program failed.
    child.stdin.on('error', () => undefined);
    child.stdin.end(command.input);
  });
}

/**
 * Spawns a program, catching the errors that Node throws synchronously. Node throws if the program name is empty, a
 * string contains a null byte, or a folder in the program's path is actually a file.
 */
export function startProgram(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
): Result<ChildProcessWithoutNullStreams, string> {
  const options = { stdio: 'pipe', env, windowsHide: true } as const;
  try {
    const batch = process.platform === 'win32' ? findBatchFile(program, env, existsSync) : ok(null);
    if (!batch.ok) return batch;
    if (batch.value === null) return ok(spawn(program, args, options));
    const call = batchCall(batch.value, args);
    if (!call.ok) return call;
    const verbatim = { ...options, env: { ...env, ...call.value.variables }, windowsVerbatimArguments: true };
    return ok(spawn(process.env['ComSpec'] ?? 'cmd.exe', call.value.args, verbatim));
  } catch (error) {
    return err(errorText(error));
  }
}

/** On Windows, this also kills the program's children. Otherwise only the `cmd.exe` around a batch file would end. */
export function killProgram(child: ChildProcess): void {
  const isRunning = child.pid !== undefined && child.exitCode === null && child.signalCode === null;
  if (process.platform === 'win32' && isRunning)
    execFile('taskkill', ['/pid', String(child.pid), '/t', '/f'], { windowsHide: true }, () => child.kill('SIGKILL'));
  else child.kill('SIGKILL');
}

/** Describes how a program exited, using the same messages as Go: `exit status 3`, `signal: killed`. */
export function endText(code: number | null, signal: NodeJS.Signals | null): string {
  return signal === null ? `exit status ${code}` : `signal: ${signalNames[signal] ?? signal}`;
}

const signalNames: Readonly<Record<string, string>> = {
  SIGKILL: 'killed',
  SIGTERM: 'terminated',
  SIGINT: 'interrupt',
  SIGSEGV: 'segmentation fault',
};
