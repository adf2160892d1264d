/**
 * Follows how far the data of each source (a database and retention policy) has come on this member (rule D49). A copy
 * must reach up to the requester's own data, or points between the two would be lost.
 *
 * A requester sends `findStart` with its question, and the donor checks that with `hasReached`. Names that end in `Ms`
 * are of the monotonic clock. Times of data are in seconds since 1970.
 */
import type { DataStart } from '../../alerts/publishing/copy-messages.ts';
import type { Source } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import { remembered } from '../../base/values/remembered.ts';
import type { WriteBody } from '../../influx/block.ts';
import type { ClockPort } from '../ports.ts';

/** The same points may reach the members this far apart. */
const marginMs = 750;
/** After this long without data, a copy is taken from a member that has had none either. */
const longestQuietMs = 10_000;

/** How far one source's data has come. */
interface Progress {
  /** When the first task began to read the source, or when its last gap was. */
  sinceMs: Millis;
  /** The first write since then: when it came, and the time of its data. Null before that write. */
  first: { readonly atMs: Millis; readonly seconds: number } | null;
  /** When the last write came. Minus infinity before the first. */
  lastWriteMs: Millis;
  /** The newest time in any write. 0 before the first. */
  newestSeconds: number;
}

export class SourceProgress {
  readonly #clock: ClockPort;
  /** The cluster's time. */
  readonly #wallMs: () => number;
  /** For how long a point that one member has may still be on its way to another. */
  readonly #lagMs: (sources: readonly Source[]) => Millis;
  /** By database and retention policy. Only sources that a task has read are followed. */
  readonly #sources = new Map<string, Map<string, Progress>>();

  constructor(clock: ClockPort, wallMs: () => number, lagMs: (sources: readonly Source[]) => Millis) {
    this.#clock = clock;
    this.#wallMs = wallMs;
    this.#lagMs = lagMs;
  }

  /** Call this when a task starts. A copy for that task must have all data until now. */
  watch(source: Source): void {
    const progress = this.#find(source);
    progress.first &&= { atMs: progress.first.atMs, seconds: progress.newestSeconds };
  }

  noteWrite(db: string, rp: string, { blocks }: WriteBody): void {
    const progress = this.#sources.get(db)?.get(rp);
    if (progress === undefined) return;

    let dated = 0;
    for (const block of blocks) dated = Math.max(dated, block.seconds[block.length - 1] ?? 0);
    // A wrong clock must not set a time that no other write reaches.
    const seconds = Math.min(dated, Math.floor(this.#wallMs() / 1000));

    progress.lastWriteMs = this.#clock.nowMs();
    progress.newestSeconds = Math.max(progress.newestSeconds, seconds);
    progress.first ??= { atMs: progress.lastWriteMs, seconds };
  }

  /** This member has missed data, so its own data begins anew with the next write. */
  noteGap({ db, rp }: Source): void {
    const progress = this.#sources.get(db)?.get(rp);
    if (progress === undefined) return;

    progress.sinceMs = this.#clock.nowMs();
    progress.first = null;
  }

  /** Where this member's own data begins. Undefined while it is too early for a copy. */
  findStart({ db, rp }: Source): DataStart | undefined {
    const { first, sinceMs } = this.#find({ db, rp });
    const nowMs = this.#clock.nowMs();
    if (first !== null)
      return nowMs - first.atMs < marginMs ? undefined : { db, rp, seconds: first.seconds, quietMs: 0 };

    const quietMs = nowMs - sinceMs;
    return quietMs < longestQuietMs ? undefined : { db, rp, seconds: null, quietMs };
  }

  /** Whether this member has had all data before another member's start, and none that the other is still missing. */
  hasReached({ db, rp, seconds, quietMs }: DataStart): boolean {
    const progress = this.#sources.get(db)?.get(rp);
    if (progress === undefined) return false;
    if (seconds !== null) return progress.newestSeconds >= seconds;

    // A member without data doesn't know who writes, so it would not replace an early copy.
    const isEarly = quietMs < this.#lagMs([{ db, rp }]);
    return !isEarly && this.#clock.nowMs() - progress.lastWriteMs > quietMs;
  }

  #find({ db, rp }: Source): Progress {
    const policies = remembered(this.#sources, db, () => new Map<string, Progress>());
    return remembered(policies, rp, () => ({
      sinceMs: this.#clock.nowMs(),
      first: null,
      lastWriteMs: Number.NEGATIVE_INFINITY,
      newestSeconds: 0,
    }));
  }
}
