/** Updates the stored list of cluster members and handles all side effects of a change. */
import { clusterId, randomUuid, type MemberId } from '../base/cluster/ids.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import type { Refusal } from './credentials.ts';
import { membershipKey } from './table-entry.ts';
import type { MemberRecord, MembershipState, RemovedRecord } from './member-record.ts';
import type { Namesake } from './namesake.ts';
import { findSettingsMismatches } from './settings-agreement.ts';
import { deletion, entryJson, memberWrite, removedWrite } from './stored-state.ts';

const askTimeoutMs = 2_000;

const outdated =
  "this member's data is from before the cluster's keys were replaced, as in an old backup. So the other members no " +
  'longer accept it, and it stays out of the cluster. Remove it with `kapacitorctl member remove` on another member, and ' +
  'add it again with an empty data folder';

export class MembershipKeeper {
  readonly #context: ClusterContext;
  readonly #namesake: Namesake;
  readonly #onLeft: () => void;
  #mismatches = '[]';

  constructor(context: ClusterContext, namesake: Namesake, onLeft: () => void) {
    this.#context = context;
    this.#namesake = namesake;
    this.#onLeft = onLeft;
  }

  /** Merges the membership state received from another member of this cluster. */
  take(state: MembershipState): void {
    const context = this.#context;
    const before = new Map(context.membership.members().map((record) => [record.id, record]));
    const revision = context.selfRecord().revision;
    const change = context.membership.merge(state);
    for (const record of [...change.added, ...change.updated]) context.write(memberWrite(record));
    for (const record of [...change.removed, ...change.told]) context.write(removedWrite(record));
    if (change.added.length + change.updated.length + change.removed.length === 0) return;
    const own = change.removed.find(({ id }) => id === context.self);
    if (own !== undefined && context.membership.get(context.self) === undefined) {
      this.leave(own, before.get(context.self));
      return;
    }
    for (const removal of change.removed) this.#removed(removal, before.get(removal.id));
    for (const record of change.added) this.#added(record);
    // The peer sent a newer revision of this member's own record than the one stored here. Check whether another member
    // uses the same ID, and publish an even newer revision with this member's current details.
    if (context.selfRecord().revision !== revision) {
      this.#namesake.ask(context.selfRecord().rpc);
      context.reviseSelf(context.profile(context.selfRecord().mayOwn));
    }
    this.#becomeInitialized();
    this.afterChange();
  }

  /** Completes the invitation: the new member has accepted and now belongs to the cluster. */
  complete(record: MemberRecord): void {
    const context = this.#context;
    if (context.membership.put(record)) {
      context.write(memberWrite(record));
      this.#added(record);
    }
    this.dropInvitation(record.id);
    this.#becomeInitialized();
    this.afterChange();
  }

  dropInvitation(member: MemberId): void {
    if (this.#context.invitations.delete(member)) this.#context.write(deletion('cluster-invitations', member));
  }

  /**
   * Removes another member from the cluster, whether this member decided on the removal or learned of it from a peer.
   */
  remove(removal: RemovedRecord): void {
    const context = this.#context;
    const record = context.membership.get(removal.id);
    if (!context.membership.remove(removal)) return;
    context.write(removedWrite(removal));
    this.#removed(removal, record);
    this.afterChange();
  }

  /** Removes a member that has itself reported leaving the cluster. `epoch` is the epoch that it had when it left. */
  removeDeparted({ id, rpc }: MemberRecord, epoch: number): void {
    this.remove(this.#context.removal({ id, epoch, by: id, rpc, isTold: true }));
  }

  /** Leaves the cluster because `by` has removed this member. Does nothing if it has been added again since. */
  acceptRemoval(epoch: number, by: MemberId): void {
    const context = this.#context;
    const record = context.selfRecord();
    if (epoch < record.epoch) return;
    const removal = context.removal({ id: context.self, epoch, by, rpc: record.rpc, isTold: true });
    context.membership.remove(removal);
    this.leave(removal, record);
  }

  markTold(member: MemberId): void {
    const removal = this.#context.membership.removal(member);
    if (removal !== undefined && !removal.isTold)
      this.#context.write(removedWrite(this.#context.membership.markTold(member)));
  }

  /** Call this when a peer has refused a call from this member. `callee` is null if the peer is unknown. */
  refused(callee: MemberId | null, refusal: Refusal): void {
    const context = this.#context;
    if (refusal.kind !== 'removed' && refusal.kind !== 'departed') return;
    if (refusal.clusterId !== context.identity.clusterId || !context.isInitialized) return;
    if (refusal.kind === 'removed') {
      if (refusal.member === context.self) this.acceptRemoval(refusal.epoch, refusal.by);
      return;
    }
    const record = context.membership.get(refusal.member);
    if (refusal.member === context.self || (callee !== null && callee !== refusal.member)) return;
    if (record !== undefined && refusal.epoch >= record.epoch) this.removeDeparted(record, refusal.epoch);
    this.markTold(refusal.member);
  }

  /**
   * Call this when a peer does not recognize this member's key. There are three possible causes: the peer has left the
   * cluster; this member was removed while it was down, and the key has since been rotated; or this member's data is
   * from an old backup. This method queries the peer to find the cause. The response can be trusted, because it
   * contains a proof that only members can create.
   */
  askWhetherOver(member: MemberId, rpc: string): void {
    const context = this.#context;
    context.call({ kind: 'asking-whether-over', member }, rpc, context.hello(), askTimeoutMs, null);
  }

  answeredWhetherOver(member: MemberId, result: CallResult): void {
    const context = this.#context;
    if (!result.ok || result.value.kind !== 'hello') return;
    const { removal, departedEpoch, departedProof, replacedKeys } = result.value;
    const { clusterId } = context.identity;
    // This member may have been added again since that removal.
    const isCurrent = removal !== null && removal.epoch >= context.selfRecord().epoch;
    if (isCurrent && context.isProvenEnd(context.self, removal.epoch, removal.proof))
      this.refused(null, { kind: 'removed', clusterId, member: context.self, epoch: removal.epoch, by: removal.by });
    else if (result.value.member === member && context.isProvenEnd(member, departedEpoch, departedProof))
      this.refused(member, { kind: 'departed', clusterId, member, epoch: departedEpoch });
    else if (context.identity.keys.every((key) => replacedKeys.includes(context.replacementProof(key))))
      context.emit({ kind: 'stay-out', reason: outdated });
  }

  /**
   * Takes this member out of the cluster (rules D10, D11). The member is then alone in a cluster with a new ID, and its
   * copies of the replicated handlers are saved for the operator. The alerts core saves its own data separately,
   * before the departure is stored.
   */
  leave(removal: RemovedRecord, record: MemberRecord | undefined): void {
    const context = this.#context;
    const { clusterId: left } = context.identity;
    const epoch = Math.max(removal.epoch, context.identity.lastEpoch, record?.epoch ?? 0);
    context.setAside(`${left}.${removal.epoch}.handlers`, {
      cluster: left,
      member: context.self,
      epoch: removal.epoch,
      by: removal.by,
      atWallMs: context.wallMs,
      handlers: context.table
        .entries()
        .filter(({ definition }) => definition !== null)
        .map(entryJson),
    });
    for (const { id } of context.membership.members())
      context.write(deletion('cluster-members', id), deletion('cluster-statuses', id));
    for (const id of context.invitations.keys()) context.write(deletion('cluster-invitations', id));
    context.dropAllEntries();
    context.depart(removal.epoch);
    context.departure = { clusterId: left, epoch: removal.epoch };
    context.write(removedWrite({ ...removal, isTold: true }));
    context.invitations.clear();
    context.statuses.clear();
    context.forgetCalls();
    // The old cluster's keys are stored in the identity, so replacing the identity discards them too (rule D28).
    const fresh = context.newIdentity({
      memberId: context.self,
      clusterId: clusterId(randomUuid(context.random)),
      state: 'uninitialized',
      lastEpoch: epoch + 1,
    });
    context.setIdentity(fresh);
    const self = context.firstRecord(epoch + 1, context.self, true);
    context.membership.reset(self);
    context.write(memberWrite(self));
    context.membersLeftEarly();
    context.observe({ kind: 'member-removed', member: context.self, by: removal.by });
    context.observeState('removed');
    const meta = context.metadata();
    if (meta.ok) context.emit({ kind: 'restart-gossip', meta: meta.value });
    this.#onLeft();
  }

  /**
   * Drops the tombstones of deleted handlers once they are old enough and all current members have acknowledged them
   * (rule D12).
   */
  collectTombstones(): void {
    const context = this.#context;
    const memberships = context.membership.members().map(({ id, epoch }) => membershipKey(id, epoch));
    for (const tombstone of context.table.oldTombstones()) {
      const { acks } = tombstone;
      if (memberships.every((membership) => acks.includes(membership))) context.collectTombstone(tombstone);
    }
  }

  afterChange(): void {
    this.#context.membersChanged();
    this.collectTombstones();
    this.checkSettings();
  }

  /**
   * Reports settings that differ between members (rule D6). They are reported again only when the differences change.
   */
  checkSettings(): void {
    const mismatches = findSettingsMismatches(this.#context.membership.members());
    const text = JSON.stringify(mismatches);
    if (text === this.#mismatches) return;
    this.#mismatches = text;
    for (const mismatch of mismatches) this.#context.observe({ kind: 'settings-mismatch', ...mismatch });
  }

  /** The first member of a cluster counts as initialized once the cluster has another member. */
  #becomeInitialized(): void {
    const context = this.#context;
    if (context.isInitialized || context.peers().length === 0) return;
    context.setIdentity({ ...context.identity, state: 'initialized' });
    context.observeState('founded');
  }

  #added(record: MemberRecord): void {
    const invitation = this.#context.invitations.get(record.id);
    if (invitation !== undefined && invitation.epoch <= record.epoch) this.dropInvitation(record.id);
    this.#context.statuses.met(record.id, this.#context.wallMs);
    this.#context.observe({ kind: 'member-added', member: record.id, by: record.addedBy });
  }

  #removed(removal: RemovedRecord, record: MemberRecord | undefined): void {
    const context = this.#context;
    const invitation = context.invitations.get(removal.id);
    if (invitation !== undefined && invitation.epoch <= removal.epoch) this.dropInvitation(removal.id);
    if (record === undefined || record.epoch > removal.epoch) return;
    context.observe({ kind: 'member-removed', member: removal.id, by: removal.by });
    // The message that reported the removal may also have re-added the member. If so, keep its new record in the store.
    if (context.membership.get(removal.id) !== undefined) return;
    context.write(deletion('cluster-members', removal.id), deletion('cluster-statuses', removal.id));
  }
}
