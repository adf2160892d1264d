/**
 * What a running node sees of its saved state and its warm-up (rule D32). `task-state/` implements these, and gives them to
 * the nodes of a live task. A `group` is the group's number in this run, and a `time` is that of the data, in seconds.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { Group } from './groups.ts';
import type { Rows } from './rows.ts';
import type { StoredGroup } from './stored-groups.ts';
import type { IsCold, WarmUpProgress } from './warm-up-progress.ts';

/** A remembered group that has had no point for this long is gone. A weekly series may miss one report. */
export const restoredLastsMs = 15 * 24 * 3_600_000;

/** See `NodeMemory`. */
export interface NodeMemoryPort {
  /** `same` if the node has run here before, `edited` if it had other lambdas or parameters then, and else `none`. */
  readonly lastRun: 'none' | 'same' | 'edited';
  /** Equal for two nodes that get the same points in the same groups. */
  readonly upstreamHash: string;
  /** The groups from the earlier run, until `restore` takes them. */
  readonly stored: readonly StoredGroup[];
  /** How many of the earlier run's pages could not be read. Their groups are missing in `stored`. */
  readonly damagedPages: number;
  restore(stateOf: (group: number) => JsonValue | null): ReadonlyMap<Group, JsonValue>;
  /** The group's state has changed. It is saved within seconds. */
  touch(group: number): void;
  /** The same for a change that no level depends on. It is saved with the group's next event. */
  defer(group: number): void;
  /** The group has had an event that only repeats its level. */
  noteRepeat(group: number): void;
  /** Saves the group's state, and the states that it depends on, with the next event that is published. */
  saveNow(group: number): void;
}

/** A `stateDuration` or `stateCount` node whose lambda has no state of its own. It measures a *run* of points that meet its condition. */
export interface StateRun {
  readonly node: { readonly name: string; readonly kind: string; readonly as: string; readonly unitNs: bigint };
  readonly progress: WarmUpProgress;
}

/** A node's view of the warm-up. */
export interface NodeWarmUp {
  /** Whether one of the node's own results is cold. */
  readonly isCold: IsCold;
  /** The time from which the group's results are warm, as far as that is known. */
  readonly warmAt: (group: number) => number;
  /** The chain of `StateRun` nodes directly above this one, or none. An alert can allow for what they have missed. */
  readonly runs: readonly StateRun[];
  /** Like `isCold`, but ignores the state of `runs`. */
  readonly isColdBesidesRuns: IsCold;
  /**
   * For how many more seconds `isColdBesidesRuns` holds for a group whose last result had this time, if its data keeps
   * arriving.
   */
  readonly coldFor: (group: number, time: number, nowMs: Millis) => number;
  /** The progress of the node's own state. Undefined if it has none. */
  readonly progress: WarmUpProgress | undefined;
  /** Whether the node's results depend on any state, its own or that of a node above. */
  readonly hasState: boolean;
  /** True from the first gap on, until a copy has closed it. */
  readonly hadGap: () => boolean;
  /** Whether the node depends on state, and all of that has missed no data since the task's first run. */
  readonly isGapless: () => boolean;
}

/** Takes the points of an edge in place of the node below it, and passes on those that a copy has not had (rule D49). */
export interface EdgeGate {
  pass(rows: Rows, selected: Int32Array, count: number): void;
}
