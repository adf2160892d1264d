/** Notices that a task's groups keep growing, whether that takes minutes or months. */
import type { Millis } from '../../base/time/deadline.ts';

const minuteMs = 60_000;
/** By then, each series of a steady fleet has reported. */
const settlingMs = 10 * minuteMs;
/** A step is a rise by this factor. Four of them double the groups, and a single jump is only one. */
const stepFactor = 1.19;
const leastSteps = 4;
/** Fewer groups than this need only a few megabytes. */
const leastGroups = 10_000;
/** The growth is over once no group has been added for this long. It outlasts a weekend without deploys. */
const calmMs = 3 * 24 * 60 * minuteMs;

export interface Growth {
  readonly from: number;
  readonly to: number;
}

export class GroupGrowth {
  private nextLookMs: Millis;
  private roseMs: Millis = 0;
  private first = 0;
  private peak = 0;
  private lastStep = Number.POSITIVE_INFINITY;
  private steps = 0;

  /** `expiryMs` is how long the task's barriers wait before they delete a group. Until then, growth is expected. */
  constructor(nowMs: Millis, expiryMs: Millis) {
    this.nextLookMs = nowMs + settlingMs + expiryMs;
  }

  note(groups: number, nowMs: Millis): void {
    if (nowMs < this.nextLookMs) return;
    this.nextLookMs = nowMs + minuteMs;
    if (groups > this.peak) {
      this.peak = groups;
      this.roseMs = nowMs;
    }
    if (groups * stepFactor < this.lastStep) {
      this.first = this.lastStep = this.peak = groups;
      this.steps = 0;
    } else if (groups >= stepFactor * this.lastStep) {
      this.lastStep = groups;
      // A fleet that has grown from a handful of hosts is no sign of a leak.
      if (2 * groups >= leastGroups) this.steps++;
    }
  }

  get hasGrown(): boolean {
    return this.steps >= leastSteps && this.peak >= leastGroups;
  }

  /** Undefined unless the groups keep growing. */
  at(nowMs: Millis): Growth | undefined {
    const isGrowing = this.hasGrown && nowMs - this.roseMs < calmMs;
    return isGrowing ? { from: this.first, to: this.peak } : undefined;
  }
}
