/** Runs the program that replays rules for their views. It keeps their points, and ends when no view has asked for a while. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { type ViewAnswer } from '../../member/base/rules/rule-view.ts';
import { parseJson } from '../../member/base/files/text-checks.ts';
import type { Detour } from '../connections/access.ts';
import { childEnvironment } from '../system/child-environment.ts';
import { viewAnswer, type ViewJob } from '../../member/api/rule-view.ts';

/** What only the host may add to a job. */
type Additions = { readonly project?: string | undefined; readonly detour?: Detour };

interface Question {
  readonly job: ViewJob;
  readonly additions: () => Promise<Additions>;
  readonly answer: (answer: ViewAnswer) => void;
  readonly fail: (error: unknown) => void;
  isWithdrawn: boolean;
}

/**
 * How long a withdrawn question may hold up the next one. Ending it loses the kept points, which the next question about
 * the same rule would have to read again.
 */
const usualGrace = { otherRuleMs: 1_000, sameRuleMs: 10_000 };
const withdrawn: ViewAnswer = { kind: 'failed', cause: 'unread', message: 'a newer question has replaced it' };

/** A visible view asks every half minute. */
const idleMs = 120_000;
const longestAnswerMs = 90_000;

interface Running {
  readonly child: ChildProcessWithoutNullStreams;
  readonly lines: AsyncIterator<string, undefined>;
}

export class ViewProgram {
  readonly #program: string;
  #running: Running | undefined;
  #timer: NodeJS.Timeout | undefined;
  readonly #grace: typeof usualGrace;
  #waiting: Question[] = [];
  #current: { readonly question: Question; readonly startedMs: number; graceTimer?: NodeJS.Timeout } | undefined;

  constructor(program: string, grace = usualGrace) {
    this.#program = program;
    this.#grace = grace;
  }

  /** The questions take turns, so that InfluxDB gets one query at a time. */
  ask(job: ViewJob, additions: Question['additions']): Promise<ViewAnswer> {
    return new Promise((answer, fail) => {
      this.#waiting.push({ job, additions, answer, fail, isWithdrawn: false });
      if (this.#current === undefined) void this.#serve();
      else this.#watchWithdrawn();
    });
  }

  withdraw(ticket: string): void {
    this.#dismiss(({ job }) => job.ticket === ticket, withdrawn);
    if (this.#current?.question.job.ticket === ticket) this.#current.question.isWithdrawn = true;
    this.#watchWithdrawn();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#running?.child.kill();
    this.#running = undefined;
  }

  async #serve(): Promise<void> {
    for (let question = this.#waiting.shift(); question !== undefined; question = this.#waiting.shift()) {
      const { job, additions } = question;
      this.#current = { question, startedMs: performance.now() };

      try {
        const added = await additions();
        const answer = question.isWithdrawn ? withdrawn : await this.#ask({ ...added, ...job });
        const isCutShort = question.isWithdrawn && answer.kind === 'failed' && answer.cause === 'refused';
        question.answer(isCutShort ? withdrawn : answer);

        // An InfluxDB that doesn't answer must get no more work.
        const isDown = answer.kind === 'failed' && answer.cause === 'unreachable';
        if (isDown) this.#dismiss((other) => other.job.influx === job.influx && other.job.reads !== 'nothing', answer);
      } catch (error) {
        question.fail(error);
      }
      clearTimeout(this.#current.graceTimer);
    }

    this.#current = undefined;
  }

  #dismiss(isDismissed: (question: Question) => boolean, answer: ViewAnswer): void {
    for (const question of this.#waiting.filter(isDismissed)) question.answer(answer);
    this.#waiting = this.#waiting.filter((question) => !isDismissed(question));
  }

  /** A replay can't be interrupted, so the program is ended. */
  #watchWithdrawn(): void {
    const current = this.#current;
    clearTimeout(current?.graceTimer);
    if (current?.question.isWithdrawn !== true || this.#waiting.length === 0) return;

    const isSameRule = this.#waiting.every(({ job }) => job.draft.task === current.question.job.draft.task);
    const graceMs = isSameRule ? this.#grace.sameRuleMs : this.#grace.otherRuleMs;
    current.graceTimer = setTimeout(() => this.close(), Math.max(0, current.startedMs + graceMs - performance.now()));
  }

  async #ask(job: ViewJob & Additions): Promise<ViewAnswer> {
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
    return viewAnswer.parse(answer.value);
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
