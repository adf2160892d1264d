/**
 * A member's record: what the others know about it, such as its addresses.
 *
 * If gossip and RPC have the same host name, the record also has the IP address that this name has on the member
 * itself. The others store it and call it there. Such a call names the member that it is meant for, and any other
 * refuses it. While that address doesn't answer, they also try the name. Why: after a pod has moved, DNS gives its old
 * address for half a minute.
 */
import { releaseOf } from '../base/cluster/cluster-version.ts';
import type { ClusterId, MemberId } from '../base/cluster/ids.ts';
import type { VersionRanges } from './versions.ts';

/** The details that a member announces about itself. They are part of its record and its gossip metadata. */
export interface MemberProfile {
  /** The advertised `host:port` for each service. */
  readonly gossip: string;
  readonly rpc: string;
  readonly api: string;
  readonly roles: readonly string[];
  readonly versions: VersionRanges;
  /** It is not gossiped. The records that a release before 0.5.0 has stored lack it. */
  readonly release?: string;
  /** The IP address that the name in `gossip` and `rpc` has on the member itself. Empty if they have none. Passed on like `release`. */
  readonly ip?: string;
  /** The member's own settings. The effective values are calculated from all members' settings (rule D6). */
  readonly redundancy: number;
  readonly delayPerMemberMs: number;
  /** True once the member has the current state of the topics that it will own (rule D20). */
  readonly mayOwn: boolean;
}

/**
 * The persisted record of a member. If there are two records for a member, the one with the higher `epoch` wins, then
 * the one with the higher `revision`.
 */
export interface MemberRecord extends MemberProfile {
  readonly id: MemberId;
  /** Increases each time this member joins or creates a cluster. */
  readonly epoch: number;
  /** Increases whenever a `MemberProfile` field changes. Only the member itself makes such changes. */
  readonly revision: number;
  readonly addedBy: MemberId;
}

/**
 * Records that a member was removed from the cluster. The removal applies to this `epoch` and all earlier ones. The
 * record is kept forever (rule D10).
 */
export interface RemovedRecord {
  readonly id: MemberId;
  readonly epoch: number;
  readonly clusterId: ClusterId;
  readonly by: MemberId;
  /** The address for notifying the member that it was removed. */
  readonly rpc: string;
  /** True once the member knows it was removed. */
  readonly isTold: boolean;
  /**
   * Proof of the removal, created with the key that the cluster was using at the time. Empty in records from earlier
   * versions.
   */
  readonly proof: string;
}

/** The state that all members must agree on: which members belong to the cluster. */
export interface MembershipState {
  readonly members: readonly MemberRecord[];
  readonly removed: readonly RemovedRecord[];
}

export function isNewerRecord(record: MemberRecord, than: MemberRecord): boolean {
  if (record.epoch !== than.epoch) return record.epoch > than.epoch;
  return record.revision === than.revision ? !than.release && !!record.release : record.revision > than.revision;
}

export function releaseIn({ versions, release }: MemberProfile): string {
  return release || releaseOf(versions.rpc.max);
}
