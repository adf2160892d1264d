/** The requests and responses that members exchange about the cluster. All of them are validated on arrival. */
import type { ClusterId, MemberId } from '../base/cluster/ids.ts';
import type { ClusterKey } from './cluster-key.ts';
import type { TableEntry, EntrySummary, TombstoneAcks } from './table-entry.ts';
import type { KeyState } from './key-rotation.ts';
import type { MemberRecord, MembershipState, RemovedRecord } from './member-record.ts';
import type { VersionRanges } from './versions.ts';

export type ClusterState = 'uninitialized' | 'initialized';

export interface HelloRequest {
  readonly kind: 'hello';
  readonly member: MemberId;
  /** The caller's advertised RPC address. It distinguishes the caller from another member with the same ID. */
  readonly rpc: string;
  readonly clusterId: ClusterId;
  readonly versions: VersionRanges;
  /** True if the caller asks to be added to the called member's cluster (rule D37). */
  readonly isSeeking: boolean;
  /** See `MemberProfile`. Only a caller that asks to be added gives it. */
  readonly ip?: string;
}

export interface HelloReply {
  readonly kind: 'hello';
  readonly member: MemberId;
  readonly rpc: string;
  /** How long the member has been running. */
  readonly upMs: number;
  readonly clusterId: ClusterId;
  readonly state: ClusterState;
  /**
   * The member's epoch in its current cluster. The epoch is a counter that goes up each time the member is added to a
   * cluster.
   */
  readonly epoch: number;
  /** The highest epoch that the member has ever had. The epoch in an invitation must be higher. */
  readonly lastEpoch: number;
  /** If the responding member has left the caller's cluster, this is the epoch it had there. Otherwise 0. */
  readonly departedEpoch: number;
  readonly departedProof: string;
  /**
   * One MAC for each key that a rotation has retired, newest last. The caller computes a MAC for each of its own keys
   * in the same way. If all of those MACs are in this list, the caller's keys are outdated.
   */
  readonly replacedKeys: readonly string[];
  /** Set if the caller has been removed from the cluster that it named in its request. */
  readonly removal: RemovedRecord | null;
  readonly versions: VersionRanges;
  /** Why the member may not join a cluster, such as an unreadable licence file (rule D5). Null if it may join. */
  readonly clusteringRefusal: string | null;
  /** True if the member is looking for a cluster (rule D37). */
  readonly isSeeking: boolean;
  /** If it looks by a DNS name: the addresses that may found a cluster, by its own answers from DNS. Otherwise empty. */
  readonly founders: readonly string[];
}

export interface InviteRequest {
  readonly kind: 'invite';
  readonly adder: MemberId;
  /** The cluster's ID and keys, which the new member adopts. */
  readonly clusterId: ClusterId;
  readonly keys: readonly ClusterKey[];
  /** ID of the key in use. */
  readonly sendingKey: string;
  /** The epoch that the invited member gets if it joins (see `HelloReply.epoch`). */
  readonly epoch: number;
  readonly versions: VersionRanges;
  readonly membership: MembershipState;
  readonly handlers: readonly TableEntry[];
}

export type InviteRefusal =
  /** The invited member is already in this cluster, with this record. */
  | { readonly kind: 'already-member'; readonly record: MemberRecord }
  | { readonly kind: 'other-cluster'; readonly clusterId: ClusterId }
  /**
   * The two members are inviting each other at the same time. The refusing member has the lower cluster ID, so the
   * invitation that it sent takes precedence (rule D8).
   */
  | { readonly kind: 'invites-adder'; readonly clusterId: ClusterId }
  /** The invited member is currently adding another member. */
  | { readonly kind: 'busy'; readonly reason: string }
  /** The invited member has already seen a later invitation. */
  | { readonly kind: 'stale' }
  | { readonly kind: 'join-secret' }
  | { readonly kind: 'refused'; readonly reason: string };

export interface InviteReply {
  readonly kind: 'invite';
  readonly outcome:
    | { readonly kind: 'joined'; readonly record: MemberRecord; readonly handlersSetAside: readonly string[] }
    | InviteRefusal;
}

/**
 * Asks an invited member whether it accepted the invitation. If it answers no, it must never accept that invitation
 * later.
 */
export interface SettleRequest {
  readonly kind: 'settle-invitation';
  /** The member that was invited. Its address may now belong to another member. */
  readonly member: MemberId;
  readonly clusterId: ClusterId;
  readonly epoch: number;
}

export interface SyncMembersRequest {
  readonly kind: 'sync-members';
  readonly membership: MembershipState;
  /**
   * Digest of the sender's handlers. If the digests in the request and the reply differ, the caller continues with
   * `sync-handlers`.
   */
  readonly handlersDigest: string;
  /**
   * The cluster keys. They are sent only in requests, because a request goes to a known member's address, whereas a
   * response goes to whoever called.
   */
  readonly keys: readonly ClusterKey[];
  readonly sendingKey: string;
}

export interface SyncHandlersReply {
  readonly kind: 'sync-handlers';
  /** Entries that the caller lacks or has an older version of, up to 1 MiB. */
  readonly newer: readonly TableEntry[];
  readonly hasMore: boolean;
  /** Keys of the entries that the caller should send. */
  readonly wanted: readonly string[];
  /** Keys of tombstones (records of deleted handlers) that every member has acknowledged. */
  readonly collected: readonly string[];
  readonly acks: readonly TombstoneAcks[];
}

/** Notifies a member that its membership has ended (rule D10). */
export interface TellRemovedRequest {
  readonly kind: 'tell-removed';
  readonly clusterId: ClusterId;
  readonly member: MemberId;
  readonly epoch: number;
  readonly by: MemberId;
}

export interface DrainReply {
  readonly kind: 'drain';
  /** The number of alerts that the member still has to send. */
  readonly undelivered: number;
  /** True once all alerts have been sent and the other owners have been notified. */
  readonly isDone: boolean;
}

export type ClusterRequest =
  | HelloRequest
  | InviteRequest
  | SettleRequest
  | SyncMembersRequest
  | { readonly kind: 'sync-handlers'; readonly summary: readonly EntrySummary[] }
  | { readonly kind: 'push-handlers'; readonly entries: readonly TableEntry[] }
  | TellRemovedRequest
  /**
   * Asks a member that is about to be removed to send all its queued alerts and report how many are left. Repeated
   * until the queue is empty.
   */
  | { readonly kind: 'drain' }
  /** Sent before a handler is changed, to check that a member is responding (rule D24). */
  | { readonly kind: 'probe' };

export type ClusterResponse =
  | HelloReply
  | InviteReply
  /** `record` is the invited member's record if it accepted the invitation. If it is null, the member never will. */
  | { readonly kind: 'settle-invitation'; readonly record: MemberRecord | null }
  | ({
      readonly kind: 'sync-members';
      readonly membership: MembershipState;
      readonly handlersDigest: string;
    } & KeyState)
  | SyncHandlersReply
  | { readonly kind: 'push-handlers' }
  /** `isKnown` is true if the notice reached the removed member, which now knows that it has left the cluster. */
  | { readonly kind: 'tell-removed'; readonly isKnown: boolean }
  | DrainReply
  /** `wallMs` is the called member's wall-clock time. Null if it runs an earlier version, which does not report it. */
  | { readonly kind: 'probe'; readonly wallMs: number | null };

/**
 * Whether a caller from outside the cluster may make this request. All other requests need the cluster's credentials.
 */
export function isOpenToStrangers(request: ClusterRequest): boolean {
  return request.kind === 'hello' || request.kind === 'invite' || request.kind === 'settle-invitation';
}
