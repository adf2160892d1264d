/** What a running task lets its member ask and do. `live-task.ts` is the other direction. */
import type { InhibitingAlert, Level, Publication } from '../../alerts/model/publication.ts';
import type { EventState } from '../../alerts/model/register.ts';
import type {
  Opinion,
  Question,
  WatchedGroup,
  WritesAnswer,
  WritesQuestion,
} from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { Dbrp } from '../task-types.ts';

export interface AttachedRun {
  /** Where the task's points come from. Empty for a batch task. */
  readonly sources: readonly Dbrp[];
  readonly alerts: readonly AttachedAlert[];
  readonly deadmen: readonly AttachedDeadman[];
  /** Called during and after a gap in the data that only this member has. */
  noteGap(): void;
  /** Whether state that `/ready` waits for is still filling. That never includes a shift. */
  isWarmingUp(): boolean;
  /** For how much longer its alerts may lack earlier data, shifts included. 0 if they lack none. */
  warmInMs(): Millis;
}

/**
 * - `more`: further pages follow.
 * - `complete`: the run is as warm as its donor.
 * - `incomplete`: that was the last page, and some groups need another pass.
 * - `refused`: the copy is malformed or too large. The groups that were taken before are right.
 */
export type TakeResult = 'more' | 'complete' | 'incomplete' | 'refused';

/** A run that can give and take copies of its state (rule D49). */
export interface CopyableRun {
  /** Equal for two runs that copy the same nodes in the same format. */
  readonly key: string;
  readonly isFirstRun: boolean;
  /** Whether a copy has all the state that would otherwise have to warm up. */
  readonly isWhole: boolean;
  /** A run that has had all data for this long is warm. */
  readonly fullAfterMs: Millis;
  /** Called when a point has cast doubt on a copy that was taken. The run is then cold again. */
  onInvalidated: () => void;
  /** For how long its state has had all data. 0 if it has had none. */
  ageMs(): Millis;
  /** How old another run's state must be to be better than this one's. */
  leastDonorAgeMs(): Millis;
  /** The pages for the groups with these IDs, or for all groups if there are none. */
  give(groups: readonly string[], pageLength: number): Iterator<string, void>;
  /** From now until `endTaking`, the run keeps the points that it may have to add to a copy. A second one is merged. */
  beginTaking(isSecond?: boolean): void;
  take(page: string, freeBytes: number): TakeResult;
  /** The groups to ask for after an `incomplete` pass. */
  missingGroups(): readonly string[];
  endTaking(): void;
  /** While this is set, a first run doesn't presume that the task has no past. */
  setMayBeLate(mayBeLate: boolean): void;
  /** Another member has run the task before this one could. */
  noteLate(): void;
}

export interface AttachedWriters extends Pick<AttachedRun, 'sources' | 'noteGap'> {
  readonly writers: readonly { answer(question: WritesQuestion): WritesAnswer | undefined }[];
}

/** Each name is empty if there is no such topic. */
export interface NodeTopics {
  readonly inlineTopic: string;
  readonly scriptTopic: string;
  /** The shared topic that the node compares itself with: that of `.topic()`, or else its script topic. */
  readonly topic: string;
  /** See `Publication`. */
  readonly node: number;
}

export interface AttachedAlert extends NodeTopics {
  readonly name: string;
  /** The services that had `global = true` when the task started. */
  readonly globals: readonly string[];
  /** Whether there is a `window` above the node. */
  readonly hasWindow: boolean;
  /** Equal for nodes that judge the same data by the same conditions, in whatever task. */
  readonly ruleHash: string;
  isCritical(): boolean;
  /** The groups for which it has last published WARNING or CRITICAL. */
  openGroups(): readonly OpenGroup[];
  /** Whether it would call that group's alert the same, which it doesn't if its ID has the task's name. */
  hasIdOf(other: OpenGroup): boolean;
  opinion(question: Question): Opinion;
  /** When the node can no longer end this group's alert, unless more data arrives. */
  absentMs(group: string): Millis;
  /** The IDs of the groups whose data has been arriving. */
  reportingGroups(nowMs: Millis): readonly string[];
  /** See `CarriedLevels`. */
  waiting(listed: Set<ReadonlySet<string>>): Iterable<WaitingAlert>;
  /** The tags that its events have. Empty before its first point. */
  tagNames(): readonly string[];
  /** The alert of each of its groups, with the tags of the group. */
  known(): Iterable<{ readonly id: string; readonly tags: Readonly<Record<string, string>> }>;
  /** When the next of its alerts that inhibit others goes stale, unless more data arrives. */
  inhibitsUntilMs(nowMs: Millis): Millis;
  /** Says what becomes of an event whose silence has ended. `lastNotified` is the level that its handlers were last told. */
  judgeHeld(held: Publication, lastNotified: Level): HeldJudgement;
  /** Whether the group has evaluations that wait for the other members' answer, as after a backlog. */
  isCatchingUp(group: string): boolean;
  /** Call this when the member may have learned of open alerts that the node has not seen. */
  borrowInhibitors(): void;
  /** The member has joined a cluster, whose handlers have not been told what the node has sent. */
  noteJoined(): void;
  /** Forgets the groups whose open alert has this ID. `clearNs` is the place of the clear in `topic`. */
  forget(topic: string, event: string, clearNs: bigint): void;
}

export interface OpenGroup {
  readonly event: string;
  readonly name: string;
  readonly group: string;
  readonly tags: Readonly<Record<string, string>>;
  /** The ID that these tags give. It differs from `event` if the ID also has a tag that is not the group's. */
  readonly groupEvent: string;
  /** When the group counts as absent, unless more data arrives. */
  readonly untilMs: Millis;
}

/** A `stats` node that feeds an alert, and reports its groups even when they have no more data. */
export interface AttachedDeadman {
  /** See `GroupsQuestion`. */
  readonly upstreamHash: string;
  /** False if it has started without any memory. */
  readonly hasRunBefore: boolean;
  groups(from: number, count: number): readonly WatchedGroup[];
  /** The groups that it has dropped in the last minutes, because their alerts were cleared. */
  cleared(): readonly WatchedGroup[];
  watch(groups: readonly WatchedGroup[]): void;
}

/** What one deadman watches. */
export interface WatchList extends Pick<AttachedDeadman, 'upstreamHash'> {
  readonly groups: readonly WatchedGroup[];
  readonly cleared: readonly WatchedGroup[];
}

export interface HeldJudgement {
  readonly verdict: 'send' | 'inhibited';
  readonly by: InhibitingAlert | undefined;
}

/** An alert that an import has carried, and for which no data has come yet. */
export interface WaitingAlert {
  readonly topic: string;
  readonly event: string;
  /** Empty if it is unknown. */
  readonly task: string;
  readonly state: EventState;
  readonly clear: () => void;
}
