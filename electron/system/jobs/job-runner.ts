/**
 * Runs the jobs of `electron/contract/jobs.ts` within their limits. A script can't be interrupted, so cancelling a run
 * or exceeding a limit ends its program. Every run ends with exactly one result, and no progress comes after it.
 */
import type { ChildProcess } from 'node:child_process';
import { Socket } from 'node:net';
import type { z } from 'zod';
import { assert } from '../../../member/base/errors/assert.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { jobFlag, splitLines, type JobMessage } from '../../contract/job-messages.ts';
import {
  jobs,
  type JobInput,
  type JobLimits,
  type JobName,
  type JobOutput,
  type JobProgress,
} from '../../contract/jobs.ts';
import { cancelled, crash, malformed, timeout, tooMuchOutput, type JobFailure } from './job-failure.ts';
import { startProgram, type JobPrograms } from './start-program.ts';

export type JobResult<Name extends JobName> = Result<JobOutput<Name>, JobFailure>;

interface RunOptions<Name extends JobName> {
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: (progress: JobProgress<Name>) => void;
}

interface Run<Name extends JobName> {
  readonly onProgress: RunOptions<Name>['onProgress'];
  readonly finish: (result: JobResult<Name>) => void;
  outputBytes: number;
  errorOutput: string;
}

const keptErrorLength = 65_536;

/** Runs a job once, in a process of its own. */
export function runJob<Name extends JobName>(
  programs: JobPrograms,
  name: Name,
  input: JobInput<Name>,
  options?: RunOptions<Name>,
): Promise<JobResult<Name>> {
  const runner = new JobRunner(programs, name);
  return runner.run(input, options).finally(() => runner.close());
}

/** Runs one job again and again, and keeps its program between the runs. A run starts it if necessary. */
export class JobRunner<Name extends JobName> {
  readonly #programs: JobPrograms;
  readonly #name: Name;
  readonly #limits: JobLimits;
  #child: ChildProcess | undefined;
  #run: Run<Name> | undefined;
  /** For the time limit during a run, and for the idle limit after it. */
  #timer: NodeJS.Timeout | undefined;

  constructor(programs: JobPrograms, name: Name, limits: JobLimits = jobs[name].limits) {
    this.#programs = programs;
    this.#name = name;
    this.#limits = limits;
  }

  /** Only one run may be under way at a time. */
  async run(input: JobInput<Name>, { signal, onProgress }: RunOptions<Name> = {}): Promise<JobResult<Name>> {
    assert(this.#run === undefined, `the job ${this.#name} is still running`);
    if (signal?.aborted === true) return err(cancelled);

    const line = `${JSON.stringify(input)}\n`;
    const child = (this.#child ??= this.#start());
    const result = new Promise<JobResult<Name>>((finish) => {
      this.#run = { onProgress, finish, outputBytes: 0, errorOutput: '' };
    });

    const { timeMs } = this.#limits;
    clearTimeout(this.#timer);
    if (timeMs !== undefined) this.#timer = setTimeout(() => this.#stop(timeout(timeMs)), timeMs);

    const cancel = (): void => this.close();
    signal?.addEventListener('abort', cancel);
    setKeepsAlive(child, true);
    child.stdin?.write(line);
    return result.finally(() => signal?.removeEventListener('abort', cancel));
  }

  /** Ends the program, and cancels the run that is under way. */
  close(): void {
    this.#stop(cancelled);
  }

  #start(): ChildProcess {
    const words = [jobFlag + this.#name];
    const child = startProgram(this.#programs, jobs[this.#name].program, words, { windowsHide: true });

    // What a stopped program still sends must not reach a later run.
    const currentRun = (): Run<Name> | undefined => (this.#child === child ? this.#run : undefined);
    const fail = (failure: JobFailure): void => {
      if (this.#child === child) this.#stop(failure);
    };
    const read = splitLines((line) => {
      const run = currentRun();
      if (run !== undefined) this.#receive(run, line);
    });

    child.stdout?.setEncoding('utf8').on('data', (piece: string) => {
      const run = currentRun();
      if (run === undefined) return;

      const { outputBytes = Infinity } = this.#limits;
      run.outputBytes += Buffer.byteLength(piece);
      if (run.outputBytes > outputBytes) fail(tooMuchOutput(outputBytes));
      else read(piece);
    });
    child.stderr?.setEncoding('utf8').on('data', (piece: string) => {
      const run = currentRun();
      if (run !== undefined && run.errorOutput.length < keptErrorLength) run.errorOutput += piece;
    });
    child.on('error', ({ message }) => fail({ code: 'crashed', message }));
    child.on('close', (exitCode, signal) => fail(crash(exitCode, signal, this.#run?.errorOutput ?? '')));
    return child;
  }

  #receive(run: Run<Name>, line: string): void {
    const message = readMessage(line, jobs[this.#name]);
    if (!message.ok) return this.#stop(malformed(message.error));

    // `readMessage` has checked each value against this job's schemas.
    const received = message.value;
    if (received.kind === 'refusal') this.#finish(err({ code: 'refused', message: received.message }));
    else if (received.kind === 'output') this.#finish(ok(received.value as JobOutput<Name>));
    else run.onProgress?.(received.value as JobProgress<Name>);
  }

  #stop(failure: JobFailure): void {
    this.#child?.kill();
    this.#child = undefined;
    this.#finish(err(failure));
  }

  #finish(result: JobResult<Name>): void {
    clearTimeout(this.#timer);
    this.#run?.finish(result);
    this.#run = undefined;
    if (this.#child === undefined) return;

    // The program ends with its input, so it need not keep this process from ending.
    setKeepsAlive(this.#child, false);
    const { idleMs } = this.#limits;
    if (idleMs !== undefined) this.#timer = setTimeout(() => this.close(), idleMs).unref();
  }
}

function readMessage(
  line: string,
  schemas: { readonly output: z.ZodType; readonly progress?: z.ZodType },
): Result<JobMessage, string> {
  try {
    const message = JSON.parse(line) as JobMessage;
    if (message.kind === 'refusal') return ok(message);

    const schema = schemas[message.kind];
    return schema === undefined ? err(line) : ok({ kind: message.kind, value: schema.parse(message.value) });
  } catch (error) {
    return err(errorText(error));
  }
}

function setKeepsAlive(child: ChildProcess, keepsAlive: boolean): void {
  const pipes = [child.stdin, child.stdout, child.stderr].filter((pipe) => pipe instanceof Socket);
  for (const handle of [child, ...pipes]) {
    if (keepsAlive) handle.ref();
    else handle.unref();
  }
}
