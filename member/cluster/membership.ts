/**
 * Decides which members belong to the cluster. Member records and removals can arrive in any order, and the merged
 * result is always the same. A member's epoch increases each time it joins a cluster. A removal permanently overrides
 * every record for that member with the same or a lower epoch (rule D10).
 */
import { present } from '../base/errors/assert.ts';
import type { MemberId } from '../base/cluster/ids.ts';
import { isNewerRecord, type MemberRecord, type MembershipState, type RemovedRecord } from './member-record.ts';

/** The changes made by a merge. */
export interface MembershipChange {
  /** New members, and members that returned with a higher epoch. */
  readonly added: readonly MemberRecord[];
  readonly updated: readonly MemberRecord[];
  /** Removals that this member has just learned of, even if it never knew the removed member. */
  readonly removed: readonly RemovedRecord[];
  /** Removed members that have now acknowledged their removal. */
  readonly told: readonly RemovedRecord[];
}

/**
 * Each member's record contributes `epoch * epochWeight + revision` to the sum in `ownersVersion`. The revision is
 * capped below this weight, so a higher epoch always gives a higher version.
 */
const epochWeight = 65_536;

export class Membership {
  readonly #members = new Map<MemberId, MemberRecord>();
  readonly #removed = new Map<MemberId, RemovedRecord>();
  #generation = 0;

  /**
   * Increases with every change that must be propagated to other members. The number has no meaning outside this
   * process.
   */
  get generation(): number {
    return this.#generation;
  }

  /**
   * Increases `generation`. Call this after a change made outside this class that must also reach the other members.
   */
  touch(): void {
    this.#generation++;
  }

  get(id: MemberId): MemberRecord | undefined {
    return this.#members.get(id);
  }

  /** Sorted by ID. */
  members(): readonly MemberRecord[] {
    return [...this.#members.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  removed(): readonly RemovedRecord[] {
    return [...this.#removed.values()];
  }

  removedEpoch(id: MemberId): number {
    return this.#removed.get(id)?.epoch ?? 0;
  }

  removal(id: MemberId): RemovedRecord | undefined {
    return this.#removed.get(id);
  }

  state(): MembershipState {
    return { members: this.members(), removed: this.removed() };
  }

  /** The cluster's version: the lowest RPC version in the list, dead members included (rule D7). */
  version(): number {
    let version = Infinity;
    for (const { versions } of this.#members.values()) version = Math.min(version, versions.rpc.max);
    return version;
  }

  /**
   * The version of the member list. Members that agree on the membership compute the same number. It increases with
   * every change, including changes merged from other members (rule D20).
   */
  ownersVersion(): number {
    let version = 0;
    for (const { epoch, revision } of this.#members.values())
      version += epoch * epochWeight + Math.min(revision, epochWeight - 2);
    for (const { id, epoch } of this.#removed.values()) {
      if (!this.#members.has(id)) version += epoch * epochWeight + epochWeight - 1;
    }
    return version;
  }

  merge(state: MembershipState): MembershipChange {
    const removed: RemovedRecord[] = [];
    const told: RemovedRecord[] = [];
    for (const removal of state.removed) {
      const known = this.#removed.get(removal.id);
      if (this.remove(removal)) removed.push(removal);
      else if (removal.isTold && known !== undefined && !known.isTold && known.epoch === removal.epoch)
        told.push(this.markTold(removal.id));
    }
    const added: MemberRecord[] = [];
    const updated: MemberRecord[] = [];
    for (const record of state.members) {
      const known = this.#members.get(record.id);
      if (!this.put(record)) continue;
      if (known === undefined || known.epoch < record.epoch) added.push(record);
      else updated.push(record);
    }
    return { added, updated, removed, told };
  }

  /** Returns false if the record is outdated or already known. */
  put(record: MemberRecord): boolean {
    if (record.epoch <= this.removedEpoch(record.id)) return false;
    const known = this.#members.get(record.id);
    if (known !== undefined && !isNewerRecord(record, known)) return false;
    this.#members.set(record.id, record);
    this.#generation++;
    return true;
  }

  /** Returns false if this removal, or a later one, is already known. */
  remove(removal: RemovedRecord): boolean {
    if (removal.epoch <= this.removedEpoch(removal.id)) return false;
    this.#removed.set(removal.id, removal);
    const record = this.#members.get(removal.id);
    if (record !== undefined && record.epoch <= removal.epoch) this.#members.delete(removal.id);
    this.#generation++;
    return true;
  }

  markTold(id: MemberId): RemovedRecord {
    const told = { ...present(this.#removed.get(id), `removal of ${id}`), isTold: true };
    this.#removed.set(id, told);
    return told;
  }

  /**
   * Resets the membership to just this member, for example when it joins a cluster or is removed from one. The list
   * of removed members is kept.
   */
  reset(self: MemberRecord): void {
    this.#members.clear();
    this.#members.set(self.id, self);
    this.#generation++;
  }
}
