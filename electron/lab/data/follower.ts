/** Plays production's data into a lab for an hour. It reads once a minute, and hands each point on when its time comes. */
import {
  followDelayMs,
  measurementKey,
  type FollowCost,
  type FollowedRound,
  type FollowedSecond,
  type FollowJob,
} from '../../contract/jobs/follow.ts';
import type { MeasurementName, TimedLines } from '../../../member/api/lab-store.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Following } from '../../contract/following.ts';

/** One read from production's InfluxDB. */
export type Round = Pick<FollowJob, 'step' | 'fromMs' | 'toMs' | 'leftOut'>;

export interface FollowerOptions {
  readonly read: (round: Round, signal: AbortSignal) => Promise<Result<FollowedRound, string>>;
  /** Sends points to the members and to the lab's store. */
  readonly play: (due: readonly FollowedSecond[]) => void;
  /** Stores earlier points, which only queries see. */
  readonly keep: (history: TimedLines) => void;
  /** Says that the lab lacks earlier points of these measurements. */
  readonly lacks: (measurements: readonly MeasurementName[], beforeMs: number) => void;
  readonly show: (state: Omit<Following, 'from'>) => void;
}

const followDurationMs = 3_600_000;
const readIntervalMs = 60_000;
/** Writers such as Telegraf send their points late. Points that are later than this are missed. */
const settleMs = 30_000;
const retryMs = 10_000;
const maxFailures = 3;

/**
 * The period to read at `nowMs`. The lab plays each point `followDelayMs` late, so the period begins with the point
 * that is due now. It ends where InfluxDB may still lack points.
 */
export const rangeAt = (nowMs: number) => ({ fromMs: nowMs - followDelayMs, toMs: nowMs - settleMs });

export class Follower {
  readonly #options: FollowerOptions;
  readonly #stopper = new AbortController();
  readonly #until = Date.now() + followDurationMs;
  /** The last round that has succeeded. */
  #last: (Pick<FollowedRound, 'cost' | 'read' | 'leftOut'> & { readonly toMs: number }) | null = null;
  /** The points that have been read and are not due yet, oldest first. */
  #waiting: readonly FollowedSecond[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** Null while a read is under way. */
  #nextReadAt: number | null = null;
  /** The errors of the reads since the last round that has succeeded. */
  #failures: readonly string[] = [];

  constructor(options: FollowerOptions) {
    this.#options = options;
  }

  /** If the first round fails, nothing has begun. */
  async start(): Promise<Result<FollowCost, string>> {
    const first = await this.#read();
    if (first.ok) this.#tick();
    return first;
  }

  end(why: string): void {
    if (this.#stopper.signal.aborted) return;
    this.#stopper.abort();
    clearTimeout(this.#timer);
    this.#waiting = [];
    this.#show({ ended: why });
  }

  #tick(): void {
    const now = Date.now();
    if (now >= this.#until) return this.end('The hour is over.');

    // A second's points are played at its start, so a query never comes before the points that it should find.
    const due = this.#waiting.filter(({ second }) => second * 1_000 <= now);
    this.#waiting = this.#waiting.slice(due.length);
    if (due.length > 0) this.#options.play(due);

    const isReadDue = this.#nextReadAt !== null && now >= this.#nextReadAt;
    if (isReadDue) void this.#readAgain();
    this.#timer = setTimeout(() => this.#tick(), 1_000 - (Date.now() % 1_000));
  }

  async #readAgain(): Promise<void> {
    const read = await this.#read();
    if (read.ok || this.#stopper.signal.aborted) return;

    this.#failures = [...this.#failures, read.error];
    this.#nextReadAt = Date.now() + retryMs;
    if (this.#failures.length < maxFailures) this.#show({ ended: null });
    else this.end('Reading has failed three times in a row.');
  }

  async #read(): Promise<Result<FollowCost, string>> {
    const now = Date.now();
    const last = this.#last;
    const { signal } = this.#stopper;

    const { fromMs: dueMs, toMs } = rangeAt(now);
    // After the computer has slept, the missed time is not made up for.
    const fromMs = Math.max(dueMs, last?.toMs ?? dueMs);
    this.#nextReadAt = null;
    const round = await this.#options.read(
      { step: last === null ? 'first' : 'next', fromMs, toMs, leftOut: last?.leftOut ?? [] },
      signal,
    );
    if (signal.aborted) return err('following was stopped');
    if (!round.ok) return round;

    const { cost, read, leftOut, history, seconds } = round.value;
    this.#reportGaps(round.value, fromMs, toMs);
    for (const write of history) this.#options.keep(write);
    this.#waiting = [...this.#waiting, ...seconds].sort((a, b) => a.second - b.second);

    this.#last = { cost, read, leftOut, toMs };
    this.#nextReadAt = now + readIntervalMs;
    this.#failures = [];
    this.#show({ ended: null });
    return ok(cost);
  }

  /** A measurement lacks earlier points if it is left out, or if this round doesn't continue the last one's. */
  #reportGaps({ read, leftOut }: FollowedRound, fromMs: number, toMs: number): void {
    const last = this.#last;
    const continuesLastRound = last !== null && last.toMs === fromMs;
    const continued = new Set(continuesLastRound ? last.read.map(measurementKey) : []);

    for (const measurement of read) {
      if (!continued.has(measurementKey(measurement))) this.#options.lacks([measurement], measurement.fromMs);
    }
    if (leftOut.length > 0) this.#options.lacks(leftOut, toMs + followDelayMs);
  }

  #show({ ended }: Pick<Following, 'ended'>): void {
    if (this.#last !== null)
      this.#options.show({ until: this.#until, cost: this.#last.cost, failure: this.#failures.at(-1) ?? null, ended });
  }
}
