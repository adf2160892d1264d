/**
 * This member's view of which members are alive. Members known to gossip get their status from gossip. All others keep
 * their last known status, so that a dead or stopped member stays in the list until it is removed.
 */
import type { MemberId } from '../base/cluster/ids.ts';
import type { MemberStatus } from '../base/cores/observation.ts';
import type { GossipMember } from '../gossip/output.ts';

export interface StatusSeen {
  readonly status: MemberStatus;
  readonly incarnation: number;
  /** The wall-clock time at which the member entered this status. */
  readonly sinceWallMs: number;
  /** True if gossip has a record of the member and therefore contacts it automatically. */
  readonly isInGossip: boolean;
}

export class StatusBoard {
  readonly #seen = new Map<MemberId, StatusSeen>();

  /**
   * Restores a member from the store. A stored status of `dead` or `left` is kept. Otherwise the member is `suspect`
   * until it is heard from.
   */
  restore(id: MemberId, stored: 'alive' | 'dead' | 'left' | undefined, wallMs: number): void {
    if (this.#seen.has(id)) return;
    const status = stored === undefined || stored === 'alive' ? 'suspect' : stored;
    this.#seen.set(id, { status, incarnation: 0, sinceWallMs: wallMs, isInGossip: false });
  }

  /** Marks a member as alive if its status is not known yet. Call this after communicating with the member. */
  met(id: MemberId, wallMs: number): void {
    if (!this.#seen.has(id))
      this.#seen.set(id, { status: 'alive', incarnation: 0, sinceWallMs: wallMs, isInGossip: false });
  }

  /** Records the status that gossip reports for a member. Returns true if the status has changed. */
  heard(id: MemberId, member: GossipMember, wallMs: number): boolean {
    const before = this.#seen.get(id);
    const isChanged = before?.status !== member.status;
    const sinceWallMs = before === undefined || isChanged ? wallMs : before.sinceWallMs;
    this.#seen.set(id, { status: member.status, incarnation: member.incarnation, sinceWallMs, isInGossip: true });
    return isChanged;
  }

  forgotten(id: MemberId): void {
    const before = this.#seen.get(id);
    if (before !== undefined) this.#seen.set(id, { ...before, isInGossip: false });
  }

  /**
   * Marks a member as dead after a call to it has failed. If gossip is tracking the member, does nothing, because
   * gossip decides its status. Returns true if the status has changed.
   */
  unreachable(id: MemberId, wallMs: number): boolean {
    const before = this.#seen.get(id);
    if (before === undefined || before.isInGossip || before.status === 'dead' || before.status === 'left') return false;
    this.#seen.set(id, { ...before, status: 'dead', sinceWallMs: wallMs });
    return true;
  }

  of(id: MemberId): StatusSeen {
    return this.#seen.get(id) ?? { status: 'suspect', incarnation: 0, sinceWallMs: 0, isInGossip: false };
  }

  drop(id: MemberId): void {
    this.#seen.delete(id);
  }

  clear(): void {
    this.#seen.clear();
  }
}
