/**
 * Aborts a preview that takes too long. The limits are checked between slices of the sample, and whenever a node emits
 * something.
 */
import type { Millis } from '../../../member/base/time/deadline.ts';
import type { PreviewLimits } from './input.ts';
import type { PreviewNote } from './outcome.ts';

/** Thrown to abort a run, which is then discarded. There is no other way to interrupt a node's own loop. */
export class PreviewEnded extends Error {
  readonly note: PreviewNote;

  constructor(note: PreviewNote) {
    super(note.text);
    this.note = note;
  }
}

/** How many rows are processed between clock checks. */
const rowsPerLook = 256;

export class Bounds {
  private readonly limits: PreviewLimits;
  private readonly nowMs: () => Millis;
  private readonly startedMs: Millis;
  private work = 0;
  private nextLook = 0;

  constructor(limits: PreviewLimits, nowMs: () => Millis) {
    this.limits = limits;
    this.nowMs = nowMs;
    this.startedMs = nowMs();
  }

  /**
   * Counts `work` against the preview's limit, and throws `PreviewEnded` if a limit is exceeded. Call this after the
   * task has processed rows or run its timers.
   */
  spend(work: number): void {
    this.work += work;
    if (this.work > this.limits.work)
      throw new PreviewEnded({
        kind: 'work',
        text: `stopped: the nodes reached the limit of ${this.limits.work} rows`,
      });
    if (this.work < this.nextLook) return;
    this.nextLook = this.work + rowsPerLook;
    this.look();
  }

  /** The work so far, up to the limit. */
  get spent(): number {
    return Math.min(this.work, this.limits.work);
  }

  look(): void {
    if (this.nowMs() - this.startedMs <= this.limits.timeMs) return;
    throw new PreviewEnded({ kind: 'time', text: `stopped: it took longer than ${this.limits.timeMs} ms` });
  }

  groups(count: number): void {
    if (count <= this.limits.groups) return;
    throw new PreviewEnded({ kind: 'groups', text: `stopped: there are more than ${this.limits.groups} groups` });
  }
}
