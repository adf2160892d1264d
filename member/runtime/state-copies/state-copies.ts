/**
 * Decides when a task copies its state, such as its windows, from another member, and whether `/ready` waits for that
 * (rule D49). A task wants a copy after the member has started or joined, after it was defined, and after a gap in its
 * data.
 *
 * This is the folder's entry, and `LiveTasks` calls it. `CopyRequester` fetches the copies, and `CopyDonor` answers
 * other members. Times are of the monotonic clock.
 *
 * A wrong copy is worse than none. A group whose points don't certainly continue the copy stays cold, and is asked for
 * again for up to five minutes. If a later point casts doubt on the copy, as a resent backlog can, the task is cold
 * again and takes another. A copy is also refused while it is behind what the task held before a gap. Only the totals
 * of `count()`, `sigma()` and `spread()` may be off, by the points that were on their way.
 *
 * If Telegraf feeds the task, a copy from its first 30 s is taken again after them. After a start or a join, `/ready`
 * waits for that second copy. Why: the requester may have accepted a point before its restart that the donor still
 * lacked. The first copy keeps the state alive if the donor is stopped next. A time window keeps those of its points of
 * the last two minutes that come after the second copy's last point of their series. Why only those: a point without a
 * timestamp has another time on each member.
 *
 * `/ready` waits for a copy for at most a minute after the task has started, and only while a living member may give
 * one. Beyond that, it waits for windows and totals as a standalone member does, and never for a shift.
 */
import type { Source } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { WriteBody } from '../../influx/block.ts';
import type { ClockPort } from '../ports.ts';
import { CopyDonor } from './copy-donor.ts';
import { CopyRequester, type CopyRequesterOptions } from './copy-requester.ts';
import { SourceProgress } from './source-progress.ts';
import { WantedCopy, type CopyReason, type RunningTask } from './wanted-copy.ts';

export interface StateCopiesOptions extends Omit<CopyRequesterOptions, 'findStart'> {
  /** The cluster's time. */
  readonly wallMs: () => number;
  /** Whether only the other members get the source's data now. */
  readonly isMissingData: (source: Source) => boolean;
}

/** `/ready` waits no longer than this for a copy. */
const longestAwaitedMs = 60_000;
/** A task that starts this soon after the member has started or joined has come with it. */
const startingMs = 5_000;
/** Some data never fits a copy. The task then warms up by itself. */
const mostInvalidatedCopies = 10;
/**
 * The pause after each invalidated copy. A backlog comes in many writes, and each of them would invalidate another
 * copy.
 */
const afterInvalidatedMs = 1_000;

/** A running task whose state can be copied. */
interface Attached extends RunningTask {
  /** The last copy that it has wanted, which may be done. Undefined if it has wanted none. */
  wanted: WantedCopy | undefined;
  /** Until when `/ready` may wait for that copy. 0 if it doesn't. */
  awaitedUntilMs: Millis;
  /** How many copies were invalidated since the last gap. */
  invalidatedCopies: number;
}

export class StateCopies {
  readonly donor: CopyDonor;
  readonly #clock: ClockPort;
  readonly #progress: SourceProgress;
  readonly #requester: CopyRequester;
  /** By the task's ID. */
  readonly #tasks = new Map<string, Attached>();
  /**
   * The tasks that have had their chance of a copy, so that a reload still resets them. The value is null if other
   * members knew the task. Otherwise it is the key of the version that none of them has run. Another version then gets
   * a new chance, because the member may have missed an edit.
   */
  readonly #settled = new Map<string, string | null>();
  /** When this member has started, or has joined its cluster. */
  #memberSinceMs: Millis;

  constructor({ wallMs, isMissingData, ...options }: StateCopiesOptions) {
    const { clock } = options;
    this.#clock = clock;
    this.#memberSinceMs = clock.nowMs();
    this.#progress = new SourceProgress(clock, wallMs, options.lagMs);

    const findStart = (source: Source) => (isMissingData(source) ? undefined : this.#progress.findStart(source));
    this.#requester = new CopyRequester({ ...options, findStart });
    this.donor = new CopyDonor(clock, this.#progress, ({ task, key }) => {
      const run = this.#tasks.get(task)?.run;
      return run?.key === key ? run : undefined;
    });
  }

  /** Call this when a run starts, and the result when it ends. */
  attach(running: Omit<RunningTask, 'startMs'>): () => void {
    const { task, run, sources } = running;
    const startMs = this.#clock.nowMs();
    const attached: Attached = { ...running, startMs, wanted: undefined, awaitedUntilMs: 0, invalidatedCopies: 0 };
    this.#tasks.set(task, attached);
    for (const source of sources) this.#progress.watch(source);

    run.onInvalidated = () => this.#wantAgain(attached);

    const settled = this.#settled.get(task);
    if (settled !== null && settled !== run.key) {
      const isStarting = this.#clock.nowMs() - this.#memberSinceMs < (run.isFirstRun ? startingMs : longestAwaitedMs);
      this.#want(attached, isStarting && settled === undefined ? 'start' : 'definition', this.#memberSinceMs);
    }
    return () => this.#detach(attached);
  }

  noteWrite(db: string, rp: string, body: WriteBody): void {
    this.#progress.noteWrite(db, rp, body);
  }

  /** This member has missed data, so each task that reads the source wants a new copy. */
  noteGap(source: Source): void {
    this.#progress.noteGap(source);

    for (const attached of this.#tasks.values()) {
      if (!attached.sources.some(({ db, rp }) => db === source.db && rp === source.rp)) continue;
      attached.invalidatedCopies = 0;
      this.#want(attached, 'gap');
    }
  }

  noteJoined(): void {
    this.#memberSinceMs = this.#clock.nowMs();
    this.#settled.clear();
    for (const attached of this.#tasks.values()) this.#want(attached, 'start');
  }

  /** Whether `/ready` waits for the copy of one of the tasks that count. */
  isAwaited(counts: (task: string) => boolean): boolean {
    const nowMs = this.#clock.nowMs();
    return [...this.#tasks.values()].some(
      (attached) => nowMs < attached.awaitedUntilMs && counts(attached.task) && this.#isExpected(attached),
    );
  }

  /** Whether a copy from this member would end another one's warm-up of the task. */
  givesWhole(task: string): boolean {
    const run = this.#tasks.get(task)?.run;
    return run !== undefined && run.isWhole && run.ageMs() > 0;
  }

  stop(): void {
    for (const attached of this.#tasks.values()) this.#cancel(attached);
    this.#tasks.clear();
    this.donor.stop();
  }

  /** Whether the task's copy is likely to come, so that waiting for it makes sense. */
  #isExpected({ wanted }: Attached): boolean {
    if (wanted === undefined || !this.#requester.has(wanted)) return false;

    const living = this.#requester.listPeers();
    if (wanted.reason !== 'definition') return wanted.mayHaveDonor(living);

    // Most new tasks are new to every member, and a rollout must not make them all unready.
    return wanted.hasDonor(living) && !wanted.isRepeating;
  }

  /** Replaces the task's earlier wish. Only a state from before `missedAtMs` is of use. */
  #want(attached: Attached, reason: CopyReason, missedAtMs = this.#clock.nowMs()): WantedCopy {
    const nowMs = this.#clock.nowMs();
    // Overload gives all members gaps at once, so a gap starts no wait.
    if (reason !== 'gap') attached.awaitedUntilMs = nowMs + longestAwaitedMs;
    else if (!this.#isExpected(attached)) attached.awaitedUntilMs = 0;

    this.#cancel(attached);
    attached.wanted = new WantedCopy(attached, reason, missedAtMs, nowMs);
    this.#requester.add(attached.wanted);
    return attached.wanted;
  }

  /** The last copy has turned out not to fit this member's points. */
  #wantAgain(attached: Attached): void {
    if (attached.wanted?.hasBegun === true) attached.invalidatedCopies++;
    if (attached.invalidatedCopies > mostInvalidatedCopies) return this.#cancel(attached);

    const wanted = this.#want(attached, 'gap');
    wanted.nextPassMs = this.#clock.nowMs() + attached.invalidatedCopies * afterInvalidatedMs;
  }

  #cancel({ wanted }: Attached): void {
    if (wanted !== undefined) this.#requester.remove(wanted);
  }

  #detach(attached: Attached): void {
    const { task, run, wanted } = attached;
    // `[load]` restarts a task right after the member's start, before its copy has come.
    if (wanted !== undefined && !this.#isExpected(attached))
      this.#settled.set(task, wanted.isKnownElsewhere ? null : run.key);

    this.#cancel(attached);
    this.#tasks.delete(task);
  }
}
