/**
 * A *publication* is an alert event as one member has raised it, before any owner has judged it. It is what an alert
 * node hands to the alerts core, and what travels to the topic's owners. Its *source* is the alert node and the group
 * that it comes from.
 */
import type { Roster } from './roster.ts';

export type Level = 'OK' | 'INFO' | 'WARNING' | 'CRITICAL';

export const levels: readonly Level[] = ['OK', 'INFO', 'WARNING', 'CRITICAL'];

/** A field value in alert data. 64-bit integers are bigints, so that they can't be mistaken for floats. */
export type DataValue = number | bigint | string | boolean | null;

/** The points of one series, as handlers get them. */
export interface DataSeries {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  /**
   * `time` comes first, then the field names, sorted bytewise. For a batch, the names also include any tags that belong
   * to the points rather than to the whole batch.
   */
  readonly columns: readonly string[];
  /** Column 0 holds nanosecond timestamps as bigints. They are printed in RFC 3339 format. */
  readonly values: readonly (readonly DataValue[])[];
}

/**
 * Tells the owners how to compare an event with the last one from its source (rule D16).
 * - `point`: a written point that is not OK, from a node that reports every such point.
 * - `repeat`: an unchanged level from a window, a query, a deadman or an interval.
 * - `change`: any other event of an alert node.
 */
export type NodeKind = 'point' | 'repeat' | 'change';

/**
 * What an event is. A `group` handler's events are repeats, and a held event is released as a change.
 * - `forwarded`: a `publish` handler has passed it on from another topic.
 * - `cleared`: the OK of an alert that a person has ended.
 * - `summary`: an `aggregate` handler has made it.
 * - `carried`: the level that an alert had on the server from which it was imported.
 * - `correction`: the current level, after an older one may have arrived late (rule D31).
 * - `resent`: the current level, because a person has asked for it.
 * - `unplaced`: an event that has no place, such as one that an early release has stored.
 */
export type EventKind =
  | NodeKind
  | 'forwarded'
  | 'cleared'
  | 'summary'
  | 'carried'
  | 'correction'
  | 'resent'
  | 'unplaced';

export function isNodeKind(kind: EventKind): kind is NodeKind {
  return kind === 'point' || kind === 'repeat' || kind === 'change';
}

export interface Publication {
  readonly topic: string;
  /** The alert's ID. All events of one alert have the same. */
  readonly event: string;
  readonly level: Level;
  /** Event time in nanoseconds since 1970. Receivers see it, and it identifies twins (rule D15). It orders nothing. */
  readonly timeNs: bigint;
  /** The event's place in the order of its source. It is usually the time of the evaluation (rule D16). */
  readonly placeNs: bigint;
  readonly kind: EventKind;
  /** For a repeat, the place of its publisher's previous event. Otherwise 0. */
  readonly afterNs: bigint;
  /** How long the alert has been open. */
  readonly durationNs: bigint;
  readonly message: string;
  readonly details: string;
  /** The data that has caused the event. */
  readonly series: readonly DataSeries[];
  /**
   * `name` is the measurement, and `group` identifies the group by its tags. Both are part of the event's identity
   * (rule D15).
   */
  readonly name: string;
  readonly group: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly fields: Readonly<Record<string, DataValue>>;
  /** The names of the fields that the node's conditions test. The history keeps their values. */
  readonly tested?: readonly string[];
  /** Empty for an event that the member makes itself, such as a summary. */
  readonly task: string;
  /** Tells apart the task's alert nodes that publish to the same topic. The first one is 0. */
  readonly node: number;
  /** For `.inhibit()`. Empty if the node has none. */
  readonly category: string;
  /** False if no OK will be sent for this alert, as under `noRecoveries()`. */
  readonly recoverable: boolean;
  /** The alert node's `stateChangesOnly` setting. Owners judge an event by it only if the event is `unplaced`. */
  readonly stateChangesOnly: boolean;
  /** The interval passed to `stateChangesOnly`, as in `.stateChangesOnly(10m)`. 0 if there is none. */
  readonly stateChangesIntervalNs: bigint;
  /**
   * The ID of the replay that created the event, or null. The member that runs the replay handles its events (rule
   * D22).
   */
  readonly replay: string | null;
  /** True if the event only changes the topic's state, as a recovery under `noRecoveries()` does. Nobody is told. */
  readonly isStateOnly: boolean;
  /** True for the OK of an alert that a person has cleared. Its task then forgets the group (rule D35). */
  readonly isCleared: boolean;
  /** Set if the clear leaves the ID's other tasks open. Its OK then waits for them, as a recovery does (rule D54). */
  readonly isOfOneTask?: boolean;
  /** Set if this is the alert of a `group` handler. */
  readonly roster?: Roster | null;
}

/** The other fields of an event that the member makes itself, without an alert node. */
export const ofNoNode = {
  node: 0,
  afterNs: 0n,
  category: '',
  stateChangesIntervalNs: 0n,
  replay: null,
  isStateOnly: false,
  isCleared: false,
} as const satisfies Partial<Publication>;

/** Members that know no places let an unchanged level make older events late, unless an interval needs the last send. */
export function movesHeadUnchanged({ kind, stateChangesIntervalNs }: Publication): boolean {
  return kind === 'unplaced' && stateChangesIntervalNs === 0n;
}

/** The open alert that suppresses another one. */
export interface InhibitingAlert {
  readonly task: string;
  readonly id: string;
}
