/** Request and response bodies of the `/kapacitor/v1/cluster` routes (http-api.md#cluster). */
import type { MemberStatus } from '../base/cores/observation.ts';

export type ClusterState = 'uninitialized' | 'initialized';

export interface ClusterMemberView {
  readonly id: string;
  readonly gossip: string;
  readonly rpc: string;
  readonly api: string;
  readonly roles: readonly string[];
  /** The release that the listed member runs, such as `1.0.0`. */
  readonly release?: string | undefined;
  /** False until a newcomer has the topics' states, and while a member is being removed. */
  readonly 'may-own'?: boolean | undefined;
  readonly status: MemberStatus;
  readonly incarnation: number;
  /** When the listed member entered its current status, according to the member that answers the request (RFC 3339). */
  readonly since: string;
}

/** The response to `GET /cluster` and `POST /cluster/members`. */
export interface ClusterView {
  readonly state: ClusterState;
  readonly 'cluster-id': string;
  readonly 'member-id': string;
  readonly members: readonly ClusterMemberView[];
}

/** The field `comparison` in the response to `GET /cluster`: whether the members' tasks and services are alike. */
export type ClusterComparison = {
  readonly result: 'same' | 'different' | 'unknown';
  /** These are among the member's `warnings` too. */
  readonly differences: readonly string[];
  /** Names the tasks that have handlers in their scripts. Missing if there are none. They don't affect `result`. */
  readonly inline?: readonly string[];
  /** The members that could not be compared. */
  readonly unknown: readonly ({ readonly id: string; readonly api: string } & WhyUnknown)[];
};

export type WhyUnknown = { readonly code: 'not-answering' | 'not-reported'; readonly reason: string };

export interface TopicOwnerView {
  readonly id: string;
  readonly rank: number;
  readonly status: MemberStatus;
}

/** The response to `GET /cluster/topics`. */
export interface ClusterTopics {
  readonly topics: readonly {
    readonly topic: string;
    readonly level: string;
    readonly owners: readonly TopicOwnerView[];
    readonly pending: number;
    readonly handlers: number;
  }[];
  /** The handlers, inline ones too, that have events waiting or have had a failure. Left out while empty. */
  readonly backlogs?: readonly HandlerBacklogView[];
}

export type HandlerBacklogView = {
  readonly topic: string;
  readonly handler: string;
  readonly kind: string;
  /** The events that the receiver has not accepted yet. Every owner of a topic counts them all. */
  readonly waiting: number;
  /** The ID of the event that has waited longest, and for how long. */
  readonly 'oldest-event': string | null;
  readonly 'oldest-ms': number;
  /** True if this member's last attempt for a waiting event has failed. */
  readonly failing: boolean;
  readonly 'last-error': string | null;
  readonly 'last-error-time': string | null;
  /** How many events this member has given up on since it started. */
  readonly 'given-up': number;
};

/** The response to `GET /cluster/traffic`: the gossip traffic sent since the member started. */
export interface ClusterTraffic {
  readonly packets: number;
  readonly 'packet-bytes': number;
  /** The number of full syncs that this member has started, and the number of bytes sent and received in them. */
  readonly syncs: number;
  readonly 'sync-bytes': number;
}
