/**
 * Maintains contact with the other members. It exchanges membership and handlers with each of them periodically and
 * after every change, and retries members that did not respond. It also calls members that gossip does not list as
 * alive, because gossip eventually forgets dead members.
 */
import { earliest, never, type Millis } from '../base/time/deadline.ts';
import type { MemberId } from '../base/cluster/ids.ts';
import { randomFloat } from '../base/cores/random.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import type { TableReplication } from './table-replication.ts';
import { atIp } from './host-port.ts';
import type { KeyRotation } from './key-rotation.ts';
import type { MembershipKeeper } from './membership-keeper.ts';
import type { Remover } from './removing.ts';
import type { Invitation } from './stored-state.ts';

/** When to retry. The delay grows with each failure. */
interface Retry {
  nextAtMs: Millis;
  backoffMs: Millis;
  isUnderWay: boolean;
}

interface Contact {
  /**
   * The peer's RPC and gossip addresses. If they change, this `Contact` is replaced, so that the retry delays for the
   * old addresses don't carry over.
   */
  readonly addresses: string;
  readonly sync: Retry;
  readonly dial: Retry;
  /** Calls to the peer's name, while its IP address has not answered. Both may have moved while they were apart. */
  readonly find: Retry;
  /** The latest version of this member's membership data that the peer is known to have. */
  syncedGeneration: number;
}

/** Any two members compare their data at least this often, or at the full-sync interval if that is shorter. */
const longestSyncIntervalMs = 30_000;
const syncTimeoutMs = 5_000;
const firstBackoffMs = 250;
const longestBackoffMs = 10_000;

export class Contacts {
  readonly #context: ClusterContext;
  readonly #keeper: MembershipKeeper;
  readonly #replication: TableReplication;
  readonly #remover: Remover;
  readonly #keys: KeyRotation;
  readonly #isInviting: (member: MemberId) => boolean;
  readonly #contacts = new Map<MemberId, Contact>();
  readonly #settlings = new Map<MemberId, Retry>();

  constructor(
    context: ClusterContext,
    parts: {
      keeper: MembershipKeeper;
      replication: TableReplication;
      remover: Remover;
      keys: KeyRotation;
      isInviting: (member: MemberId) => boolean;
    },
  ) {
    this.#context = context;
    this.#keeper = parts.keeper;
    this.#replication = parts.replication;
    this.#remover = parts.remover;
    this.#keys = parts.keys;
    this.#isInviting = parts.isInviting;
  }

  /** Call this when the member seems to be alive. The next attempt to contact it then starts without delay. */
  hurry(member: MemberId): void {
    const contact = this.#contacts.get(member);
    if (contact === undefined) return;
    hurry(contact.sync, this.#context.nowMs);
    contact.dial.backoffMs = firstBackoffMs;
  }

  /** Call this when a request arrives from the peer, which means that it may be reachable again. */
  heardFrom(member: MemberId): void {
    const contact = this.#contacts.get(member);
    if (contact !== undefined && isFailing(contact.sync)) hurry(contact.sync, this.#context.nowMs);
  }

  settleSoon(): void {
    for (const settling of this.#settlings.values()) hurry(settling, this.#context.nowMs);
  }

  /** Moves the next sync with `member` earlier. Call this when that member's data may differ from ours. */
  compareSoon(member: MemberId): void {
    const contact = this.#contacts.get(member);
    if (contact !== undefined)
      contact.sync.nextAtMs = Math.min(contact.sync.nextAtMs, this.#context.nowMs + contact.sync.backoffMs);
  }

  nextDeadline(): Millis {
    let deadline = never;
    for (const [member, contact] of this.#contacts) {
      if (!contact.sync.isUnderWay) deadline = earliest(deadline, contact.sync.nextAtMs);
      if (this.#needsFinding(member, contact)) deadline = earliest(deadline, contact.find.nextAtMs);
      if (!contact.dial.isUnderWay && this.#needsDial(member)) deadline = earliest(deadline, contact.dial.nextAtMs);
    }
    for (const [member, settling] of this.#settlings)
      if (!settling.isUnderWay && !this.#isInviting(member)) deadline = earliest(deadline, settling.nextAtMs);
    return deadline;
  }

  /** Starts any syncs and connection attempts that are due. Call this after every input to the cluster core. */
  progress(): void {
    this.#follow();
    for (const peer of this.#context.peers()) {
      const contact = this.#contacts.get(peer.id);
      if (contact === undefined) continue;
      this.#syncWhenDue(peer.id, peer.rpc, contact);
      this.#findWhenDue(peer.id, peer.rpc, contact);
      this.#dialWhenDue(peer.id, peer.gossip, contact);
    }
    for (const invitation of this.#context.invitations.values()) this.#settleWhenDue(invitation);
  }

  synced(member: MemberId, generation: number, result: CallResult): void {
    const contact = this.#contacts.get(member);
    if (result.ok && result.value.kind === 'sync-members') {
      const { membership, handlersDigest } = result.value;
      if (contact !== undefined) {
        contact.syncedGeneration = generation;
        succeeded(contact.sync, this.#context.nowMs + this.#untilNextSyncMs());
      }
      this.#keys.heard(member, result.value);
      this.#keeper.take(membership);
      this.#replication.compareWith(member, handlersDigest);
    } else {
      if (contact !== undefined) failed(contact.sync, this.#context.nowMs);
      this.#readFailure(member, result);
    }
    this.#remover.peerDone(member, result.ok ? generation : null);
  }

  found(member: MemberId, result: CallResult): void {
    const context = this.#context;
    const contact = this.#contacts.get(member);
    if (contact !== undefined) failed(contact.find, context.nowMs);
    if (!result.ok || result.value.kind !== 'sync-members') return this.#readFailure(member, result);
    const ip = context.ipOf(member);
    this.#keeper.take(result.value.membership);
    if (contact !== undefined && isFailing(contact.sync) && ip !== '' && context.ipOf(member) === ip)
      context.uselessIps.set(member, ip);
  }

  #readFailure(member: MemberId, result: CallResult): void {
    if (result.ok) return;
    if (result.error.kind === 'refused') this.#keeper.refused(member, result.error.refusal);
    const record = this.#context.membership.get(member);
    if (result.error.kind === 'untrusted' && record !== undefined) this.#keeper.askWhetherOver(member, record.rpc);
  }

  dialled(member: MemberId, isReached: boolean): void {
    const contact = this.#contacts.get(member);
    if (contact === undefined) return;
    failed(contact.dial, this.#context.nowMs);
    if (!isReached && this.#context.statuses.unreachable(member, this.#context.wallMs)) this.#context.membersChanged();
  }

  settled(member: MemberId, result: CallResult): void {
    const settling = this.#settlings.get(member);
    if (settling !== undefined) failed(settling, this.#context.nowMs);
    const invitation = this.#context.invitations.get(member);
    if (invitation === undefined || !result.ok || result.value.kind !== 'settle-invitation') return;
    const { record } = result.value;
    if (record === null) this.#keeper.dropInvitation(member);
    else if (record.id === member) this.#keeper.complete(record);
  }

  clear(): void {
    this.#contacts.clear();
    this.#settlings.clear();
  }

  /** The interval is jittered, so that members don't all compare their data at the same moment. */
  #untilNextSyncMs(): Millis {
    const intervalMs = Math.min(longestSyncIntervalMs, this.#context.options.fullSyncIntervalMs);
    return intervalMs * (0.6 + 0.4 * randomFloat(this.#context.random));
  }

  /** Keeps one contact per peer. If this member's membership data has changed, syncs with all peers immediately. */
  #follow(): void {
    const { membership, nowMs } = this.#context;
    const peers = this.#context.peers();
    const ids = new Set(peers.map(({ id }) => id));
    for (const id of this.#contacts.keys()) if (!ids.has(id)) this.#contacts.delete(id);
    for (const { id, rpc, gossip } of peers) {
      const contact = this.#contacts.get(id);
      const addresses = `${rpc} ${gossip} ${this.#context.ipOf(id)}`;
      if (contact?.addresses !== addresses) this.#contacts.set(id, freshContact(addresses, nowMs));
      else if (contact.syncedGeneration !== membership.generation && !isFailing(contact.sync))
        contact.sync.nextAtMs = Math.min(contact.sync.nextAtMs, nowMs);
    }
    for (const id of this.#settlings.keys()) if (!this.#context.invitations.has(id)) this.#settlings.delete(id);
    for (const id of this.#context.invitations.keys())
      if (!this.#settlings.has(id)) this.#settlings.set(id, freshRetry(nowMs));
  }

  #syncWhenDue(member: MemberId, rpc: string, { sync }: Contact): void {
    const { membership, nowMs } = this.#context;
    if (sync.isUnderWay || nowMs < sync.nextAtMs) return;
    sync.isUnderWay = true;
    const purpose = { kind: 'sync-members', member, generation: membership.generation } as const;
    this.#context.call(purpose, rpc, this.#context.syncRequest(), syncTimeoutMs);
  }

  #needsFinding(member: MemberId, { sync, find, syncedGeneration }: Contact): boolean {
    return !find.isUnderWay && (syncedGeneration < 0 || isFailing(sync)) && this.#context.ipOf(member) !== '';
  }

  #findWhenDue(peer: MemberId, rpc: string, contact: Contact): void {
    const context = this.#context;
    if (context.nowMs < contact.find.nextAtMs || !this.#needsFinding(peer, contact)) return;
    contact.find.isUnderWay = true;
    const credentials = { ...context.credentials(), callee: peer };
    context.call({ kind: 'finding', peer }, rpc, context.syncRequest(), syncTimeoutMs, credentials);
  }

  #needsDial(member: MemberId): boolean {
    const { isInGossip, status } = this.#context.statuses.of(member);
    return !isInGossip || status === 'dead' || status === 'left';
  }

  #dialWhenDue(member: MemberId, address: string, { dial }: Contact): void {
    if (dial.isUnderWay || this.#context.nowMs < dial.nextAtMs || !this.#needsDial(member)) return;
    dial.isUnderWay = true;
    const ip = this.#context.ipOf(member);
    this.#context.emit({ kind: 'join-gossip', member, address: ip === '' ? address : atIp(address, ip) });
  }

  #settleWhenDue({ member, address, epoch }: Invitation): void {
    const settling = this.#settlings.get(member);
    if (
      settling === undefined ||
      settling.isUnderWay ||
      this.#context.nowMs < settling.nextAtMs ||
      this.#isInviting(member)
    )
      return;
    settling.isUnderWay = true;
    const { clusterId } = this.#context.identity;
    const request = { kind: 'settle-invitation', member, clusterId, epoch } as const;
    this.#context.callNewcomer({ kind: 'settling', member }, address, request, syncTimeoutMs);
  }
}

function freshContact(addresses: string, nowMs: Millis): Contact {
  return { addresses, sync: freshRetry(nowMs), dial: freshRetry(nowMs), find: freshRetry(nowMs), syncedGeneration: -1 };
}

function isFailing({ backoffMs }: Retry): boolean {
  return backoffMs > firstBackoffMs;
}

function freshRetry(nowMs: Millis): Retry {
  return { nextAtMs: nowMs, backoffMs: firstBackoffMs, isUnderWay: false };
}

function hurry(retry: Retry, nowMs: Millis): void {
  retry.backoffMs = firstBackoffMs;
  retry.nextAtMs = Math.min(retry.nextAtMs, nowMs);
}

function succeeded(retry: Retry, nextAtMs: Millis): void {
  retry.isUnderWay = false;
  retry.backoffMs = firstBackoffMs;
  retry.nextAtMs = nextAtMs;
}

function failed(retry: Retry, nowMs: Millis): void {
  retry.isUnderWay = false;
  retry.nextAtMs = nowMs + retry.backoffMs;
  retry.backoffMs = Math.min(2 * retry.backoffMs, longestBackoffMs);
}
