/** All that the judge knows about one task on one member. Null is also what its source can't know. */
import type { Millis } from '../../base/time/deadline.ts';
import type { NodeReach, Shortfall } from '../routes/reach.ts';
import type { SendingRoute } from '../routes/route.ts';
import type { DataState } from './arrival-stats.ts';
import type { TaskCounters } from './task-counters.ts';

export type TaskRecord = CurrentFacts & HistoryFacts;

/** What is true at this moment. */
export interface CurrentFacts {
  readonly isEnabled: boolean;
  readonly hasAlerts: boolean;
  /** It reads only the member's own statistics, so it proves nothing about data from outside. */
  readonly isInternal: boolean;
  /** It is the task that a dead man's switch listens to, so its data must never pause. */
  readonly isHeartbeat: boolean;
  /** The error that has stopped it. */
  readonly stop: string | null;
  /** Why a text of its alerts can't be rendered. Only for an original, where that stops the task. */
  readonly fatalText?: string | undefined;
  /** Why none of its databases gets data. Null while one of its databases is written, and for a batch task. */
  readonly source: SourceLack | null;
  /** Its copies on other members keep getting data. */
  readonly isBehindPeers: boolean;
  /** The handlers that send its alerts, also behind those that only pass them on. */
  readonly receivers: readonly Receiver[] | null;
  /** Whom each of its alert nodes reaches at its highest level. */
  readonly reach: readonly NodeReach[] | null;
  /** The best receivers of those nodes at which none of the best can send. */
  readonly unusable: readonly UnusableReceiver[];
  /** Its topics that lead to no receiver. */
  readonly unheard: readonly UnheardTopic[];
  /** One of its topics that has handlers, and that no running task feeds. */
  readonly unfed: string | null;
}

/** What only watching the task over time shows. */
export interface HistoryFacts {
  /** The longest series of errors among the nodes that do the task's main work. */
  readonly failures: Failures | null;
  /** The same for an `influxDBOut` node, and for any node of a rule that feeds no alert. */
  readonly lostWrites: Failures | null;
  /** A node that has failed lately, whether or not it has worked since. */
  readonly lastError: Pick<Failures, 'node' | 'error'> | null;
  readonly query: TaskCounters['query'];
  /** For this long, points have come that are dated 1970, and whose time has stood still. */
  readonly misdatedMs: Millis;
  /** Whether data comes as usual, at the worst of its alert nodes that have had data. */
  readonly supply: DataState | null;
  /** How long that node has had no data. */
  readonly silentMs: Millis;
  /** The same for the task's input. */
  readonly inputSilentMs: Millis;
  /** The script's `expect_data`. Null if it has none. */
  readonly expectedMs: Millis | null;
  /** How far its points get at present: into the task, or also past its `from` and `query` nodes. */
  readonly intake: 'none' | 'arriving' | 'selected';
  /** It has not run long enough to be expected to have data. */
  readonly isNew: boolean;
  /** How long it has reached nobody, after it used to reach somebody. Otherwise 0. */
  readonly cutMs: Millis;
  /** Its nodes that reach less than they used to, with the certain losses first, and how long there have been any. */
  readonly shortfalls: readonly Shortfall[];
  readonly shortMs: Millis;
}

/** A topic that a task feeds, and that leads to no receiver. */
export interface UnheardTopic {
  readonly topic: string;
  /** True if it has no handlers. Otherwise its handlers take none of the task's alerts, or pass them on to nobody. */
  readonly isEmpty: boolean;
}

/** A handler that can't send, because of its options or the configuration. */
export interface UnusableReceiver {
  readonly route: SendingRoute;
  /** Continues the sentence "It can't send, because". */
  readonly reason: string;
}

/** A node's unbroken series of errors. */
export interface Failures {
  readonly node: string;
  readonly error: string;
  readonly count: number;
  readonly spanMs: Millis;
  readonly hasWorked: boolean;
}

/** A database that gets no writes at present. */
export interface SourceLack {
  /** Such as `telegraf.autogen`. */
  readonly name: string;
  /**
   * `stopped`: it was the last data that the member had. `paused`: it was steady, and such a pause is not known.
   * `resting`: any other pause. `unwritten`: nothing has come since the start. `gap`: only this member lacks it.
   */
  readonly state: 'stopped' | 'paused' | 'resting' | 'unwritten' | 'gap';
}

/** A handler that sends a task's alerts, and whether they get through at present. */
export interface Receiver {
  /** Such as `pager of infra`. */
  readonly name: string;
  readonly route: SendingRoute;
  readonly isRefusing: boolean | null;
  /** The error of a refusal, if it is known. */
  readonly error?: string | undefined;
  /** Whether silences hold back all that the task sends to it. `long` is a one-off silence that was set for over a day. */
  readonly silence: Silencing;
}

/** For how long silences hold back a receiver's alerts. Weakest first. */
export const silencings = ['none', 'short', 'long'] as const;
export type Silencing = (typeof silencings)[number];
