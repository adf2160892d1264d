/** Lets the questions of the rules' views take turns in one program, which keeps their points. */
import { type ViewAnswer } from '../../member/base/rules/rule-view.ts';
import type { ViewJob } from '../contract/jobs/rule-view.ts';
import type { HostAdditions } from '../contract/jobs.ts';
import { JobRunner } from '../system/jobs/job-runner.ts';
import type { JobPrograms } from '../system/jobs/start-program.ts';

interface Question {
  readonly job: ViewJob;
  readonly additions: () => Promise<HostAdditions>;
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

export class ViewProgram {
  readonly #runner: JobRunner<'view'>;
  readonly #grace: typeof usualGrace;
  #waiting: Question[] = [];
  #current: { readonly question: Question; readonly startedMs: number; graceTimer?: NodeJS.Timeout } | undefined;

  constructor(programs: JobPrograms, grace = usualGrace) {
    this.#runner = new JobRunner(programs, 'view');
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
    this.#runner.close();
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

  async #ask(job: ViewJob & HostAdditions): Promise<ViewAnswer> {
    const answer = await this.#runner.run(job);
    if (answer.ok) return answer.value;

    const message = answer.error.code === 'refused' ? answer.error.message : 'the replay has ended without an answer';
    return { kind: 'failed', cause: 'refused', message };
  }
}
