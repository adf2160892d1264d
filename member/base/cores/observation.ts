/**
 * Everything that a member observes, as plain JSON. Log lines, the `cluster/observations` stream, the app's timeline
 * and the simulator's trace are all derived solely from observations. Cores return them as outputs. The shell adds a
 * sequence number and a timestamp (`StampedObservation`) and keeps the recent ones.
 *
 * `member` fields contain member IDs (gossip names). Milliseconds are from the observer's monotonic clock.
 *
 * `GET /cluster/observations?after=N&one-in=M` returns them as numbered JSON lines: recent ones, then live ones. With
 * `one-in`, only every Mth alert event is included, the same ones on all members.
 */
export type Observation = GossipObservation | ClusterObservation | AlertObservation | TaskObservation;

export type GossipObservation =
  | { readonly kind: 'probe-started'; readonly member: string; readonly seqNo: number }
  | {
      readonly kind: 'probe-acked';
      readonly member: string;
      readonly seqNo: number;
      readonly via: 'direct' | 'relay' | 'stream';
      readonly roundTripMs: number;
    }
  | {
      readonly kind: 'probe-indirect';
      readonly member: string;
      readonly seqNo: number;
      readonly relays: readonly string[];
    }
  | {
      readonly kind: 'probe-failed';
      readonly member: string;
      readonly seqNo: number;
      readonly nacksExpected: number;
      readonly nacksReceived: number;
    }
  | {
      readonly kind: 'suspected';
      readonly member: string;
      readonly from: string;
      readonly incarnation: number;
      readonly timeoutMs: number;
    }
  | {
      readonly kind: 'suspicion-confirmed';
      readonly member: string;
      readonly from: string;
      readonly confirmations: number;
      readonly remainingMs: number;
    }
  | { readonly kind: 'refuted'; readonly member: string; readonly incarnation: number }
  | {
      readonly kind: 'status';
      readonly member: string;
      readonly status: MemberStatus;
      readonly previous: MemberStatus | null;
      readonly from: string | null;
      readonly incarnation: number;
    }
  | { readonly kind: 'forgotten'; readonly member: string }
  | { readonly kind: 'address-conflict'; readonly member: string; readonly ours: string; readonly theirs: string }
  | { readonly kind: 'health'; readonly score: number }
  | { readonly kind: 'packet-rejected'; readonly from: string; readonly reason: string };

export type ClusterObservation =
  | {
      readonly kind: 'cluster-state';
      readonly state: 'uninitialized' | 'initialized';
      readonly clusterId: string;
      readonly cause: 'start' | 'founded' | 'joined' | 'removed';
    }
  | { readonly kind: 'member-added'; readonly member: string; readonly by: string }
  | { readonly kind: 'member-removed'; readonly member: string; readonly by: string }
  | {
      readonly kind: 'handler-changed';
      readonly topic: string;
      readonly handler: string;
      readonly change: 'created' | 'updated' | 'deleted';
      readonly by: string;
    }
  | { readonly kind: 'handler-set-aside'; readonly topic: string; readonly handler: string; readonly reason: string }
  /**
   * This member refused to change a handler, because its clock differs too much from another member's. `aheadMs` is how
   * far ahead this member's clock is (negative if it is behind).
   */
  | { readonly kind: 'clock-differs'; readonly member: string; readonly aheadMs: number }
  | {
      readonly kind: 'settings-mismatch';
      readonly setting: 'redundancy' | 'delay-per-member';
      readonly values: Readonly<Record<string, number>>;
    }
  | { readonly kind: 'health-warning'; readonly reason: string }
  /** The problem reported earlier with this reason has been resolved. */
  | { readonly kind: 'health-restored'; readonly reason: string };

/**
 * Identifies an event in the same way on every member: by topic, event ID, event time (RFC3339 with nanoseconds) and
 * level. `key` also includes the group, and a counter that distinguishes events that are otherwise identical.
 */
export interface EventRef {
  readonly topic: string;
  readonly event: string;
  readonly level: string;
  readonly eventTime: string;
  /** The event's full key, as text. Two events with the same key are the same event (rule D15), on any member. */
  readonly key: string;
}

/** The event properties, other than the level, that a handler's `match` expression can use. */
export interface EventFacts {
  /** The measurement. */
  readonly name: string;
  readonly task: string;
  /** The alert's duration in nanoseconds, as a decimal string. */
  readonly duration: string;
  readonly tags: Readonly<Record<string, string>>;
  /** Set if the event is only meant to update the topic, such as the recovery of an alert that a silence held back. */
  readonly isStateOnly?: true;
  /** Set for the OK of an alert that somebody has cleared. It has the time of the alert's last event. */
  readonly isCleared?: true;
}

export type AlertObservation =
  | ({ readonly kind: 'published' } & EventRef & EventFacts & { readonly owners: readonly string[] })
  | ({ readonly kind: 'publication-received' } & EventRef & { readonly from: string; readonly rank: number })
  | ({ readonly kind: 'owner-waiting' } & EventRef & { readonly rank: number; readonly waitMs: number })
  | ({ readonly kind: 'owner-asking' } & EventRef & {
        readonly rank: number;
        readonly of: readonly string[];
        readonly reason: 'stale-copy' | 'stalled' | 'not-synced' | 'newer-owner';
      })
  | ({ readonly kind: 'owner-took-over' } & EventRef & {
        readonly rank: number;
        readonly waitedMs: number;
        readonly silent: readonly string[];
        /** The owners that tried first and did not get through to the receiver. Missing if there are none. */
        readonly unable?: readonly string[];
      })
  /**
   * This member handled an event. `cause` is missing or `first-owner` in the normal case: the first owner (rank 0)
   * handled a new event. Any other value names a situation in which a second delivery is permitted (rule D25). The
   * `EventFacts` fields are included if this member also raised the event.
   */
  | ({ readonly kind: 'handled' } & EventRef &
      Partial<EventFacts> & {
        readonly rank: number;
        readonly latencyMs: number;
        readonly cause?: HandlingCause;
      })
  /**
   * Two owners handled the same event, which is detected when the second one reports completion. Every duplicate
   * delivery must have a recorded cause (invariant 7 in resources/docs/internals/cluster.md).
   */
  | ({ readonly kind: 'delivered-twice' } & EventRef & {
        readonly by: readonly string[];
        readonly cause: HandlingCause;
      })
  | ({ readonly kind: 'handler-attempt' } & EventRef & {
        readonly handler: string;
        readonly handlerKind: string;
        readonly durationMs: number;
        readonly error: string | null;
        /** After a failure, the time until this member's next attempt. Missing if it will make none. */
        readonly retryInMs?: number;
      })
  /** A handler will not get this event. `error` is the handler's last error. */
  | ({ readonly kind: 'delivery-dropped' } & EventRef & {
        readonly handler: string;
        readonly handlerKind: string;
        readonly reason: DropReason;
        readonly error: string | null;
        /** Set if the members send the event's level again while it lasts (rule D18). */
        readonly isForNow?: true;
      })
  /** A handler gets this OK only later, because the task `holder` has a fault with its ID (rule D54). */
  | ({ readonly kind: 'ok-waiting' } & Pick<EventRef, 'topic' | 'event' | 'key'> & {
        readonly handler: string;
        readonly holder: string;
      })
  | ({ readonly kind: 'completion-received' } & EventRef & { readonly by: string })
  | ({ readonly kind: 'duplicate-dropped' } & EventRef & {
        readonly from: string;
        readonly reason: 'same-event' | 'already-complete' | 'no-change' | 'late';
      })
  /** A change of level was dropped as late, and no receiver has heard it. */
  | ({ readonly kind: 'change-missed' } & EventRef)
  | ({ readonly kind: 'inline-handled' } & EventRef & { readonly task: string })
  | ({ readonly kind: 'inhibited' } & EventRef & { readonly task: string })
  /** A silence or an acknowledgement holds this event back. Repeats of a held level are not reported. */
  | ({ readonly kind: 'held' } & EventRef & {
        readonly task: string;
        readonly by: 'silence' | 'acknowledgement';
        readonly reason: string;
      })
  | {
      readonly kind: 'publications-dropped';
      readonly reason: 'retention' | 'queue-limit' | 'publish-loop';
      readonly count: number;
    }
  | { readonly kind: 'topics-synced'; readonly with: string; readonly registers: number; readonly completions: number };

export type TaskObservation =
  | { readonly kind: 'task-started'; readonly task: string }
  | { readonly kind: 'task-stopped'; readonly task: string }
  | { readonly kind: 'task-failed'; readonly task: string; readonly error: string }
  | {
      readonly kind: 'data-received';
      readonly points: number;
      readonly database: string;
      readonly retentionPolicy: string;
    };

/**
 * Why an owner handled an event. Normally it is because it is the first owner. The other values name the situations in
 * which an event may be delivered twice (rule D25).
 */
export type HandlingCause = 'first-owner' | 'delay-ran-out' | 'owner-failed' | 'membership-change';

/** Why a handler gives up on an event (rule D18). */
export const dropReasons = [
  /** The receiver has refused the event. Its level may be sent again, as a new event. */
  'refused',
  /** The attempts have failed for as long as `handler-retry-for` allows. */
  'expired',
  /** The event has waited too long, and a newer one with the same ID is sent instead. */
  'superseded',
  /** The receiver is failing, and the event repeats the level of the ones before and after it. */
  'merged',
  'queue-full',
  'handler-deleted',
] as const;

export type DropReason = (typeof dropReasons)[number];

/** How one member sees another, according to gossip. */
export type MemberStatus = 'alive' | 'suspect' | 'dead' | 'left';

/** One line in the stream of observations. */
export type StampedObservation = {
  /** Counts up from 1 in each process. After a restart, it starts again at 1, and `run` is different. */
  readonly seq: number;
  /** A random string for each process, so that readers can detect a restart. */
  readonly run: string;
  /** Wall clock, milliseconds since 1970. */
  readonly at: number;
  /** The observer's member ID. */
  readonly observer: string;
} & Observation;
