/**
 * Stands on an edge into the copied nodes, and sees every point that passes (rule D49). The engine calls `pass`.
 *
 * The gate counts how far each group's points have come, so that a donor can say where its copy ends. On a requester,
 * it holds back the points that the copy already contains, because they would count twice.
 *
 * A `time` is the data's time, in seconds since 1970. A `group` is the group's number in this run.
 */
import { farSeconds } from '../../../alerts/publishing/place.ts';
import type { Millis } from '../../../base/time/deadline.ts';
import { grown } from '../../../base/values/grown.ts';
import { deliverRows } from '../../engine/machine.ts';
import { timeAt, type Rows } from '../../engine/rows.ts';
import type { Clock } from '../../environment.ts';
import type { Entry } from './copied-nodes.ts';
import type { Arrival, Watermark, Position, CopyBoundary } from './copy-boundary.ts';

/** What a gate reports to its run. */
export interface GateListener {
  /** True while the run waits for a copy, and wants `record` to be called for every point. */
  readonly isRecording: boolean;
  record(gate: InputGate, group: number, arrival: Arrival): void;
  /** Points were held back, so the nodes below lack their results. */
  onCovered(): void;
  /** A point has come that the copy may or may not have had. */
  onUnsure(): void;
}

/** For how long after a copy its boundaries are checked. Writers have sent their backlogs by then. */
const boundariesLastMs = 15 * 60_000;
/** Earlier than any time. */
const noTime = Number.NEGATIVE_INFINITY;

export class InputGate {
  /** The edge on which the gate stands. */
  readonly entry: Entry;
  private readonly clock: Clock;
  private readonly listener: GateListener;

  // These six are indexed by group, and have the same length. A group beyond it has had no point.

  /** See `Position.newest`. `noTime` before the group's first point. */
  private newest = new Float64Array(0);
  /** The time of the group's first point since the last gap. */
  private first = new Float64Array(0);
  /** See `Position.count`. 0 before the group's first point. */
  private counts = new Uint32Array(0);
  /** See `Watermark.previousCount`. */
  private previousCounts = new Uint32Array(0);
  /** 1 if `Watermark.hasLate` holds. */
  private late = new Uint8Array(0);
  /** 1 if the group has had a point since the last gap. */
  private seen = new Uint8Array(0);

  /** The boundary of each group that was copied lately. Empty almost all the time, which is the fast path of `pass`. */
  private boundaries = new Map<number, CopyBoundary>();
  /** When all boundaries are dropped, by the monotonic clock. */
  private boundariesEndMs: Millis = 0;

  constructor(entry: Entry, clock: Clock, listener: GateListener) {
    this.entry = entry;
    this.clock = clock;
    this.listener = listener;
  }

  /** Passes the first `count` of the `selected` rows to the node, except those that a copy already contains. */
  pass(rows: Rows, selected: Int32Array, count: number): void {
    if (this.boundaries.size > 0 || this.listener.isRecording) return this.passUncovered(rows, selected, count);

    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      this.advance(rows.groups[row] ?? 0, timeAt(rows, row));
    }
    deliverRows(this.entry.edge, rows, selected, count);
  }

  /** Whether the nodes below have had a point of the group, even if that was before a gap. */
  hasHad(group: number): boolean {
    return this.watermark(group).count > 0;
  }

  hasSeenSinceGap(group: number): boolean {
    return this.seen[group] === 1;
  }

  /** How far the group's state has come. After a copy, that may be further than this member's own points. */
  watermark(group: number): Watermark {
    const own: Watermark = {
      newest: this.newest[group] ?? noTime,
      count: this.counts[group] ?? 0,
      previousCount: this.previousCounts[group] ?? 0,
      hasLate: this.late[group] === 1,
    };

    const copied = this.boundaries.get(group)?.watermark;
    return copied === undefined || isBeyond(own, copied) ? own : copied;
  }

  /** Call this when the group's state has been replaced with a copy. */
  setBoundary(group: number, boundary: CopyBoundary): void {
    this.boundaries.set(group, boundary);
    this.boundariesEndMs = this.clock.monotonicMs() + boundariesLastMs;
  }

  /** Goes on where the same gate of the task's last run has stopped. Both runs have the same table of groups. */
  takeOver(old: InputGate): void {
    this.newest = old.newest;
    this.first = old.first;
    this.counts = old.counts;
    this.previousCounts = old.previousCounts;
    this.late = old.late;
    this.seen = old.seen;
    this.boundaries = old.boundaries;
    this.boundariesEndMs = old.boundariesEndMs;
  }

  /**
   * After a gap, the positions no longer match those of other members, so each group counts anew from its next point.
   * Until then, its watermark still says what the nodes hold. A copy that is behind that watermark would leave a hole.
   */
  restart(): void {
    this.seen.fill(0);
  }

  /** Call this before the number is given to another group. */
  forget(group: number): void {
    this.boundaries.delete(group);
    if (group >= this.newest.length) return;

    this.newest[group] = noTime;
    this.counts[group] = 0;
    this.seen[group] = 0;
  }

  /** The slow path of `pass`, which looks at the points one by one. */
  private passUncovered(rows: Rows, selected: Int32Array, count: number): void {
    const { listener, boundaries } = this;
    if (this.clock.monotonicMs() >= this.boundariesEndMs) boundaries.clear();

    const passing = new Int32Array(count);
    let passingCount = 0;
    let isUnsure = false;

    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const group = rows.groups[row] ?? 0;
      this.advance(group, timeAt(rows, row));

      const newest = this.newest[group] ?? noTime;
      const arrival = { rows, row, newest, count: this.counts[group] ?? 0, first: this.first[group] ?? noTime };
      listener.record(this, group, arrival);

      const coverage = boundaries.get(group)?.judge(arrival) ?? 'new';
      if (coverage === 'new' || coverage === 'unsure') passing[passingCount++] = row;
      if (coverage === 'unsure') boundaries.delete(group);
      isUnsure ||= coverage === 'unsure' || coverage === 'backlog';
    }

    if (isUnsure) listener.onUnsure();
    if (passingCount < count) listener.onCovered();
    if (passingCount > 0) deliverRows(this.entry.edge, rows, passing, passingCount);
  }

  /** Moves the group's position past one point. */
  private advance(group: number, time: number): void {
    if (group >= this.newest.length) this.reserve(2 * group + 4);
    if (this.seen[group] === 0) this.beginCounting(group);

    const newest = this.newest[group] ?? noTime;
    const count = this.counts[group] ?? 0;

    // A point that is late, or dated far ahead, counts towards the present `newest`.
    if (time <= newest || (time > newest + farSeconds && this.isMisdated(time))) {
      this.counts[group] = count + 1;
      if (time !== newest) this.late[group] = 1;
      return;
    }

    if (newest === noTime) this.first[group] = time;
    this.newest[group] = time;
    this.previousCounts[group] = count;
    this.counts[group] = 1;
    this.late[group] = 0;
  }

  private beginCounting(group: number): void {
    this.seen[group] = 1;
    this.newest[group] = noTime;
    this.counts[group] = 0;
  }

  /** Whether the point is far ahead of this member's own clock. */
  private isMisdated(time: number): boolean {
    return time - this.entry.shiftSeconds > Number(this.clock.wallNs()) / 1e9 + farSeconds;
  }

  private reserve(groups: number): void {
    this.newest = grown(this.newest, groups, noTime);
    this.first = grown(this.first, groups, noTime);
    this.counts = grown(this.counts, groups);
    this.previousCounts = grown(this.previousCounts, groups);
    this.late = grown(this.late, groups);
    this.seen = grown(this.seen, groups);
  }
}

/** Whether `a` is further on than `b`. */
export function isBeyond(a: Position, b: Position): boolean {
  return a.newest > b.newest || (a.newest === b.newest && a.count > b.count);
}
