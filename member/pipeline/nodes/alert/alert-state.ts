import { zeroTimeNs } from '../../../base/rfc3339.ts';
import { spend } from '../../../base/work.ts';
import type { Inhibitor } from '../../../alerts/inhibitors.ts';
import type { TagSet } from '../../../influx/tag-table.ts';
import type { AlertNode } from './alert.ts';
import type { LevelRank } from './levels.ts';
import type { EventSubject } from './templates.ts';

/** In the flapping calculation, the ratio of the newest change's weight to the oldest change's weight. */
const weightDifference = 1.5;
const largestWeight = 1.2;
/**
 * The cost of each entry in the alert's level history, counted against the work limit (see `spend` in base/work.ts).
 */
const levelWork = 10;

const longestNs = 2n ** 63n - 1n;

/**
 * Caches an event's tags and the event ID rendered from them, so that consecutive points with the same tags can reuse
 * the ID. It is rendered again if the cluster's ID changes, because the `.id()` template may include the cluster's ID.
 */
export interface NamedEvent {
  readonly clusterId: string;
  readonly measurement: string;
  readonly tags: TagSet;
  readonly subject: EventSubject;
  readonly id: string;
}

/** What an alert node stores about a group. */
export class AlertState {
  private readonly node: AlertNode;
  /**
   * The most recent levels. This is a plain array because a typed array would use three times as much memory for every
   * group.
   */
  private readonly history: LevelRank[];
  private index = 0;
  isFlapping = false;
  /** Whether the last event's level differed from the previous one. */
  hasChanged = false;
  /** Whether the `stateChangesOnly` interval has elapsed since the last event was sent. */
  isExpired = false;
  private firstTriggeredNs = zeroTimeNs;
  private lastTriggeredNs = zeroTimeNs;
  readonly inhibitors: readonly Inhibitor[];
  /**
   * The last event's ID and the values it was rendered from. The ID can usually be reused, because points in a group
   * tend to have the same tags.
   */
  named: NamedEvent | undefined;

  constructor(node: AlertNode, inhibitors: readonly Inhibitor[]) {
    this.node = node;
    // Without flapping detection, only the last two levels are needed.
    const length = node.usesFlapping ? Math.max(2, Number(node.history)) : 2;
    spend(levelWork * length);
    this.history = new Array<LevelRank>(length).fill(0);
    this.inhibitors = inhibitors;
  }

  get level(): LevelRank {
    return this.history[this.index] ?? 0;
  }

  /**
   * How long the alert has lasted: from the first non-OK event to the last event sent. If that first event was never
   * sent, the start time may still be Go's zero time (year 1), so the result is capped at the longest possible
   * duration.
   */
  get durationNs(): bigint {
    return elapsed(this.lastTriggeredNs, this.firstTriggeredNs);
  }

  addEvent(level: LevelRank): void {
    this.hasChanged = this.level !== level;
    this.index = this.index + 1 === this.history.length ? 0 : this.index + 1;
    this.history[this.index] = level;
    if (this.node.usesFlapping) this.updateFlapping();
    this.isExpired = false;
  }

  /** Updates `isExpired` for an event at this time. It stays false unless `stateChangesOnly` was given an interval. */
  expire(timeNs: bigint): void {
    const { stateChangesIntervalNs } = this.node;
    this.isExpired =
      !this.hasChanged &&
      stateChangesIntervalNs !== 0n &&
      elapsed(timeNs, this.lastTriggeredNs) >= stateChangesIntervalNs;
  }

  /** Call this when an event is sent. */
  trigger(timeNs: bigint): void {
    this.lastTriggeredNs = timeNs;
    const previous = this.index === 0 ? this.history.length - 1 : this.index - 1;
    if (this.history[previous] === 0) this.firstTriggeredNs = timeNs;
    for (const inhibitor of this.inhibitors) inhibitor.isInhibiting = this.level !== 0;
  }

  private updateFlapping(): void {
    const change = this.changeRate();
    if (this.isFlapping && change < this.node.flapLow) this.isFlapping = false;
    else if (!this.isFlapping && change > this.node.flapHigh) this.isFlapping = true;
  }

  /** The proportion of history entries that are level changes. Newer changes carry more weight. */
  private changeRate(): number {
    const length = this.history.length;
    spend(levelWork * length);
    let weight = largestWeight / weightDifference;
    const step = (largestWeight - weight) / (length - 1);
    let changes = 0;
    for (let i = 0; i < length - 1; i++) {
      const at = (i + this.index) % length;
      const before = at === 0 ? length - 1 : at - 1;
      if (this.history[at] !== this.history[before]) changes += weight;
      weight += step;
    }
    return changes / (length - 1);
  }
}

function elapsed(toNs: bigint, fromNs: bigint): bigint {
  const duration = toNs - fromNs;
  return duration > longestNs ? longestNs : duration;
}
