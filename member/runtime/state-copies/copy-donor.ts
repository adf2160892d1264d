/**
 * The donor's side of a copy (rule D49): answers another member that wants the state of a task, so that it can skip its
 * warm-up. That member first asks for an *offer*, which says how old the state is. It then fetches the state page by
 * page, in one *pass*.
 */
import type { CopyName, CopyOffer, PageQuestion } from '../../alerts/publishing/copy-messages.ts';
import type { CopyableRun } from '../../pipeline/ports/attached-run.ts';
import type { ClockPort, Timer } from '../ports.ts';
import type { SourceProgress } from './source-progress.ts';

/** In characters. A page takes a few milliseconds to make, and alerts and gossip go on between two pages. */
const pageLength = 200_000;
/** A pass whose next page is not asked for within this time is dropped. */
const passLastsMs = 15_000;

/** One requester's walk through one run's state. */
interface Pass {
  readonly run: CopyableRun;
  /** Makes each page only when it is asked for. */
  readonly pages: Iterator<string, void>;
  /** The only page that may be asked for now, from 0. */
  nextPage: number;
  /** Drops the pass if no question comes. Undefined before the first page. */
  timer?: Timer;
}

export class CopyDonor {
  readonly #clock: ClockPort;
  readonly #progress: SourceProgress;
  /** Undefined unless this member runs the task with the same nodes. */
  readonly #findRun: (name: CopyName) => CopyableRun | undefined;
  /** The open passes, by the name that the requester has given them. */
  readonly #passes = new Map<string, Pass>();

  constructor(clock: ClockPort, progress: SourceProgress, findRun: (name: CopyName) => CopyableRun | undefined) {
    this.#clock = clock;
    this.#progress = progress;
    this.#findRun = findRun;
  }

  offer(name: CopyName): CopyOffer {
    return { ageMs: this.#findRun(name)?.ageMs() ?? null };
  }

  /** The next page of a pass. Empty if this member lags, or if its run has had a gap or has ended. */
  page(question: PageQuestion): string {
    const run = this.#findRun(question);
    if (run === undefined || run.ageMs() < question.leastAgeMs) return '';

    const pass = this.#passes.get(question.pass) ?? this.#beginPass(run, question);
    if (pass?.run !== run || pass.nextPage !== question.page) return '';

    pass.nextPage++;
    pass.timer?.cancel();
    pass.timer = this.#clock.startTimer(passLastsMs, () => this.#passes.delete(question.pass));
    this.#passes.set(question.pass, pass);
    return pass.pages.next().value ?? '';
  }

  stop(): void {
    for (const { timer } of this.#passes.values()) timer?.cancel();
    this.#passes.clear();
  }

  /** Undefined if this member's data doesn't reach up to the requester's yet. The copy would leave a hole. */
  #beginPass(run: CopyableRun, { groups, starts }: PageQuestion): Pass | undefined {
    if (!starts.every((start) => this.#progress.hasReached(start))) return undefined;
    return { run, pages: run.give(groups, pageLength), nextPage: 0 };
  }
}
