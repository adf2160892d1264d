/** What a running task has counted since it started. A member reads it from the nodes, and the app from a server's API. */
import type { Millis } from '../../base/time/deadline.ts';

/** `var expect_data = 15m` declares how long a task's data may pause. `0s` says that it comes at no fixed times. */
export const expectDataVar = 'expect_data';

export interface TaskCounters {
  /** Changes when the task is started again, and its counts begin at 0. */
  readonly run: unknown;
  /** The script's `expect_data`. Null if it has none. */
  readonly expectedMs: Millis | null;
  /** The points of its measurements, before any filter. */
  readonly arrived: number;
  /** The points that its `from` and `query` nodes have passed on. */
  readonly input: Flow;
  /** The points that each alert node has judged without an error. Deadmen are left out, because they make their own. */
  readonly alerts: readonly Flow[];
  /** The nodes that have had errors, unless the script says `.quiet()` there. */
  readonly erring: readonly ErringNode[];
  /** In a task with alerts, the nodes that feed none, such as the `eval` with which Chronograf's rules prepare their history. */
  readonly besideAlerts: readonly string[];
  /** The query that has waited longest for an answer. Null if none waits, or if that is unknown. */
  readonly query: { readonly waitedMs: Millis; readonly everyMs: Millis } | null;
  /** The time of the last point, in seconds since 1970. Null unless a node measures time by its points. */
  readonly pointSeconds: number | null;
}

/** The points that have reached one place in a task: its input, or an alert node. */
export interface Flow {
  /** Changes with each edit that may change which points come this far. */
  readonly lineage: string;
  readonly points: number;
  /** How many of the points were OK. */
  readonly calm: number;
  /** The longest window or query interval on the way here. */
  readonly periodMs: Millis;
}

/** The counters of a node that has had errors. */
export interface ErringNode {
  /** Such as `eval2`. */
  readonly name: string;
  /** It works if it passes something on, or if it gets more than it fails on. A query passes on answers, even empty ones. */
  readonly received: number;
  readonly emitted: number;
  readonly failed: number;
  /** The last error. Empty if it is unknown. */
  readonly error: string;
}
