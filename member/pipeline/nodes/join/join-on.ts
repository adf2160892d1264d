import type { KeptPoint } from '../../engine/kept-points.ts';
import { Queue } from '../../engine/queue.ts';
import type { TagTables } from '../../engine/retained-bytes.ts';
import { isEarlier } from '../../engine/times.ts';
import type { Time } from '../../engine/times.ts';
import { GroupQueue } from './group-queue.ts';
import { areEqual, joinableBytes } from './join-group.ts';
import type { Joinable } from './join-group.ts';

/** A point or batch that has arrived from the parent node `source`, but has not been passed on for joining yet. */
export interface Arrival {
  readonly source: number;
  readonly value: Joinable;
  /** The numeric ID of the group that the value belongs to in the parent node. */
  readonly group: number;
}

/** Hands a value to the join node, which matches it with the other parents' values in the same group. */
export type Deliver = (group: number, source: number, value: Joinable) => void;

interface Waiting {
  /** Values that are grouped by more tags than `on()` lists, such as by `dc` and `host` with `on('dc')`. */
  readonly specific: GroupQueue<Arrival>;
  /**
   * Values that are grouped only by the tags that `on()` lists. Each is joined with every value in `specific` that has
   * the same timestamp.
   */
  readonly general: Queue<Arrival>;
  readonly marks: Map<number, Time>;
}

/**
 * `on()`: joins the parent nodes' data by the tags they share, when some parents are grouped by more tags than others.
 */
export class JoinOn {
  private readonly parents: number;
  private readonly deliver: Deliver;
  private readonly waiting = new Map<number, Waiting>();
  private readonly reported = new Set<number>();
  /** Those that have got a mark since the last `forgetMarks`. */
  private readonly marked = new Set<Waiting>();

  constructor(parents: number, deliver: Deliver) {
    this.parents = parents;
    this.deliver = deliver;
  }

  /**
   * Handles an incoming value. `common` is the group that the value would be in if it were grouped only by the `on()`
   * tags. With `on('dc')`, all values from the same `dc` have the same `common`, whatever their `host`.
   */
  arrive(arrival: Arrival, common: number, isSpecific: boolean): void {
    this.reported.add(arrival.source);
    const haveAllReported = this.reported.size === this.parents;
    let waiting = this.waiting.get(common);
    if (waiting === undefined) {
      waiting = { specific: new GroupQueue(), general: new Queue(), marks: new Map() };
      this.waiting.set(common, waiting);
    }
    const { time } = arrival.value;
    if (waiting.marks.size === 0) this.marked.add(waiting);
    waiting.marks.set(arrival.source, time);
    const low = haveAllReported ? this.lowMark(waiting) : undefined;
    if (haveAllReported) this.releaseBefore(waiting, low);
    if (isSpecific) this.arriveSpecific(waiting, arrival, low);
    else this.arriveGeneral(waiting, arrival);
  }

  /** Drops what waits in a deleted group. `common` is the same number if the group has only the `on()` tags. */
  delete(group: number, common: number): void {
    const waiting = this.waiting.get(common);
    if (waiting === undefined) return;
    if (group !== common) return waiting.specific.delete(group);
    this.waiting.delete(common);
    this.marked.delete(waiting);
  }

  forgetMarks(): void {
    for (const { marks } of this.marked) marks.clear();
    this.marked.clear();
  }

  *heldGroups(): Iterable<number> {
    for (const [common, { specific, general }] of this.waiting) {
      yield common;
      for (const { group } of [...specific, ...general]) yield group;
    }
  }

  *points(): Iterable<KeptPoint> {
    for (const { specific, general } of this.waiting.values()) {
      for (const { value } of [...specific, ...general]) if (value.kind === 'point') yield value;
    }
  }

  bufferedBytes(tables: TagTables): number {
    let bytes = 0;
    for (const { specific, general } of this.waiting.values()) {
      for (const { value } of specific) bytes += joinableBytes(value, tables);
      for (const { value } of general) bytes += joinableBytes(value, tables);
    }
    return bytes;
  }

  /** The time that the slowest parent has reached in this group. May be undefined if a parent has sent nothing yet. */
  private lowMark(waiting: Waiting): Time | undefined {
    let low: Time | undefined;
    for (let source = 0; source < this.parents; source++) {
      const mark = waiting.marks.get(source);
      // Take the earliest of the parents' timestamps, with a quirk from Kapacitor 1.5.4: a parent that has no timestamp
      // yet resets `low`, so only the parents after it count.
      if (low === undefined || mark === undefined || isEarlier(mark, low)) low = mark;
    }
    return low;
  }

  /**
   * Passes on the values in `specific` that are older than `low`, the time that the slowest parent has reached. No
   * value in `general` can match them any more.
   */
  private releaseBefore(waiting: Waiting, low: Time | undefined): void {
    const { specific } = waiting;
    for (let arrival = specific.first; arrival !== undefined; arrival = specific.first) {
      if (low === undefined || !isEarlier(arrival.value.time, low)) break;
      this.deliver(arrival.group, arrival.source, arrival.value);
      specific.shift();
    }
  }

  private arriveSpecific(waiting: Waiting, arrival: Arrival, low: Time | undefined): void {
    const { time } = arrival.value;
    let isMatched = false;
    for (let general = waiting.general.first; general !== undefined; general = waiting.general.first) {
      if (areEqual(general.value.time, time)) {
        this.deliverPair(arrival, general);
        isMatched = true;
      }
      if (low === undefined || !isEarlier(general.value.time, low)) break;
      waiting.general.shift();
    }
    if (isMatched) return;
    if (low !== undefined && isEarlier(time, low)) this.deliver(arrival.group, arrival.source, arrival.value);
    else waiting.specific.push(arrival);
  }

  private arriveGeneral(waiting: Waiting, arrival: Arrival): void {
    waiting.general.push(arrival);
    for (let specific = waiting.specific.first; specific !== undefined; specific = waiting.specific.first) {
      if (!areEqual(specific.value.time, arrival.value.time)) break;
      this.deliverPair(specific, arrival);
      waiting.specific.shift();
    }
  }

  /** Delivers both values to the narrower of their two groups, which is the one that `specific` belongs to. */
  private deliverPair(specific: Arrival, general: Arrival): void {
    this.deliver(specific.group, specific.source, specific.value);
    this.deliver(specific.group, general.source, general.value);
  }
}
