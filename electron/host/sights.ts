/** Runs the program that replays rules for their views. It keeps their points, and ends when no view has asked for a while. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { type SightAnswer } from '../../member/base/sight.ts';
import { parseJson } from '../../member/base/text-checks.ts';
import type { Detour } from '../connections/access.ts';
import { childEnvironment } from '../system/child-environment.ts';
import { sightAnswer, type SightJob } from '../../member/api/sight.ts';

/** What only the host may add to a job. */
type HostedJob = SightJob & { readonly project?: string | undefined; readonly detour?: Detour };

/** A visible view asks every half minute. */
const idleMs = 120_000;
const longestAnswerMs = 90_000;

interface Running {
  readonly child: ChildProcessWithoutNullStreams;
  readonly lines: AsyncIterator<string, undefined>;
}

export class SightProgram {
  readonly #program: string;
  #running: Running | undefined;
  #timer: NodeJS.Timeout | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(program: string) {
    this.#program = program;
  }

  /** The questions take turns, so that InfluxDB gets one query at a time. */
  ask(job: HostedJob): Promise<SightAnswer> {
    const answer = this.#queue.then(() => this.#ask(job));
    this.#queue = Promise.allSettled([answer]);
    return answer;
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#running?.child.kill();
    this.#running = undefined;
  }

  async #ask(job: HostedJob): Promise<SightAnswer> {
    const { child, lines } = (this.#running ??= this.#start());
    this.#closeAfter(longestAnswerMs);
    child.stdin.write(`${JSON.stringify(job)}\n`);

    // A process that is killed may leave half a line.
    const answer = parseJson((await lines.next()).value ?? '');
    if (!answer.ok) {
      this.close();
      return { kind: 'failed', cause: 'refused', message: 'the replay has ended without an answer' };
    }

    this.#closeAfter(idleMs);
    return sightAnswer.parse(answer.value);
  }

  #closeAfter(ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.close(), ms).unref();
  }

  #start(): Running {
    const child = spawn(process.execPath, [this.#program, '--sight'], { env: childEnvironment(), windowsHide: true });
    const output = createInterface({ input: child.stdout });

    // The end of its output reports these.
    child.on('error', () => output.close());
    child.stdin.on('error', () => output.close());
    child.stderr.resume();

    // It ends with its input, so it need not keep the host from ending.
    child.unref();
    for (const pipe of child.stdio) if (pipe instanceof Socket) pipe.unref();
    return { child, lines: output[Symbol.asyncIterator]() };
  }
}
