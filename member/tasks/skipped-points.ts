/** Counts each measurement's points once for all tasks, so that a task that a write has skipped can still count them. */
import type { Millis } from '../base/time/deadline.ts';
import type { Block } from '../influx/block.ts';
import type { SkippedPoints } from '../pipeline/selections.ts';

/** A task's throughput is that of the last full second. */
const recentMs = 2_000;

export class Tally {
  points = 0;
  lastSeconds = 0;
  /** Orders the last blocks of different measurements. */
  sequence = 0;
  /** When each recent block came, and how many points had come before it. */
  #recent: { readonly atMs: Millis; readonly before: number }[] = [];

  add({ length, seconds }: Block, sequence: number, nowMs: Millis): void {
    if ((this.#recent[0]?.atMs ?? nowMs) < nowMs - 2 * recentMs)
      this.#recent = this.#recent.filter(({ atMs }) => atMs >= nowMs - recentMs);
    this.#recent.push({ atMs: nowMs, before: this.points });
    this.points += length;
    this.lastSeconds = seconds[length - 1] ?? 0;
    this.sequence = sequence;
  }

  since(fromMs: Millis): number {
    let [low, high] = [0, this.#recent.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#recent[middle]?.atMs ?? 0) < fromMs) low = middle + 1;
      else high = middle;
    }
    return this.points - (this.#recent[low]?.before ?? this.points);
  }
}

const isCaughtUp = ({ tally, seen }: { readonly tally: Tally; readonly seen: number }): boolean =>
  tally.points === seen;

/** How far one task has followed the tallies of its measurements. */
export class TallyReader {
  readonly #places: readonly { readonly tally: Tally; seen: number }[];

  constructor(tallies: Iterable<Tally>) {
    this.#places = Array.from(new Set(tallies), (tally) => ({ tally, seen: tally.points }));
  }

  /** What has come since the last call, or undefined if nothing has. */
  take(): SkippedPoints | undefined {
    if (this.#places.every(isCaughtUp)) return undefined;
    const missed = this.#places.map(({ tally, seen }) => ({ tally, count: tally.points - seen }));
    this.skipToEnd();
    const last = missed.reduce((a, b) => (b.tally.sequence > a.tally.sequence ? b : a));
    return {
      count: missed.reduce((sum, { count }) => sum + count, 0),
      lastSeconds: last.tally.lastSeconds,
      since: (fromMs) => missed.reduce((sum, { tally, count }) => sum + Math.min(count, tally.since(fromMs)), 0),
    };
  }

  /** The task gets the latest points itself. */
  skipToEnd(): void {
    for (const place of this.#places) place.seen = place.tally.points;
  }
}
