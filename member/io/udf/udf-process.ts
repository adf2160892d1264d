/**
 * A UDF that runs as a child process. It speaks the protocol over standard input and output, and its standard error
 * goes to the log.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { ok, type Result } from '../../base/errors/result.ts';
import type { UdfFunction } from '../../config/config.ts';
import type { UdfReceiver } from '../../pipeline/ports/udf-port.ts';
import { endText, killProgram, startProgram } from '../senders/command-runner.ts';
import { LineSplitter } from './line-splitter.ts';
import { goReason, OpenUdf, type UdfEnds } from './open-udf.ts';

/**
 * A failed write usually means that the process is exiting. Wait this long for the exit, which gives a more precise
 * error.
 */
const brokenInputMs = 1_000;

export class UdfProcess extends OpenUdf {
  readonly #child: ChildProcessWithoutNullStreams;
  #hasEndedInput = false;

  static start(wanted: UdfFunction, receiver: UdfReceiver, ends: UdfEnds): Result<UdfProcess, string> {
    const started = startProgram(wanted.program, wanted.args, { ...process.env, ...wanted.env });
    return started.ok ? ok(new UdfProcess(wanted, started.value, receiver, ends)) : started;
  }

  private constructor(
    wanted: UdfFunction,
    child: ChildProcessWithoutNullStreams,
    receiver: UdfReceiver,
    ends: UdfEnds,
  ) {
    super('process', wanted, receiver, ends);
    this.#child = child;
    this.input = child.stdin;
    this.#listen(wanted.program);
  }

  override end(): void {
    this.#hasEndedInput = true;
    super.end();
  }

  kill(): void {
    if (!this.isGone) killProgram(this.#child);
  }

  #listen(program: string): void {
    const { stdin, stdout, stderr } = this.#child;
    const lines = new LineSplitter((line) => this.receiver?.logged(line));
    this.#child.once('spawn', () => this.receiver?.opened());
    this.#child.on('error', (error: NodeJS.ErrnoException) => {
      // If the process could not be started, report that here instead of waiting for another event.
      if (this.#child.pid === undefined) this.gone(startProblem(program, error));
    });
    this.#child.once('close', (code, signal) => {
      lines.end();
      this.gone(code === 0 ? null : `process exited unexpectedly: ${endText(code, signal)}`);
    });
    stdin.on('error', (error: NodeJS.ErrnoException) => this.#inputBroke(error));
    // If reading the output fails, the process exits too, and `close` reports the reason.
    for (const output of [stdout, stderr]) output.on('error', () => undefined);
    stdout.on('data', (bytes: Buffer<ArrayBuffer>) => this.receiver?.received(bytes));
    stderr.setEncoding('utf8');
    stderr.on('data', (text: string) => lines.feed(text));
  }

  #inputBroke(error: NodeJS.ErrnoException): void {
    if (this.#hasEndedInput || this.isGone) return;
    const reason = error.code === 'EPIPE' ? 'broken pipe' : error.message;
    this.timer ??= setTimeout(() => this.receiver?.ended(`write error: write |1: ${reason}`), brokenInputMs);
  }
}

/** Describes why the program could not start, using the same messages as Go. */
function startProblem(program: string, error: NodeJS.ErrnoException): string {
  if (error.code === 'ENOENT' && !program.includes('/'))
    return `exec: ${JSON.stringify(program)}: executable file not found in $PATH`;
  return `fork/exec ${program}: ${goReason(error)}`;
}
