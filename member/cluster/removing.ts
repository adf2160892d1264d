/**
 * Runs `member remove`. If the target member is reachable, it first gets up to 10 s to send its queued alerts. The
 * removal is then stored durably on the member that received the command, and propagates like any other change. The
 * removed member is notified repeatedly until it confirms. The command waits briefly for the other members before
 * responding, so that all member lists are up to date when it returns.
 */
import { earliest, never, type Millis } from '../base/time/deadline.ts';
import { isUuid, memberId, type MemberId } from '../base/cluster/ids.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import type { Drainer } from './draining.ts';
import type { MembershipKeeper } from './membership-keeper.ts';
import type { RemovedRecord } from './member-record.ts';
import type { DrainReply, TellRemovedRequest } from './messages.ts';

/** A `member remove` in progress. */
export interface Removing {
  readonly request: number;
  readonly member: MemberId;
  /**
   * The member's current epoch, which increases each time it joins a cluster. The removal overrides every record of
   * that member with this epoch or a lower one.
   */
  readonly epoch: number;
  readonly rpc: string;
  phase: 'draining' | 'spreading';
  /** The deadline for the current phase. */
  deadlineMs: Millis;
  /** When to next ask the member how many alerts are left in its queue. `never` while a request is in flight. */
  askAtMs: Millis;
  undelivered: number;
  /** Members that have not responded yet. */
  readonly waiting: Set<MemberId>;
  /** The first version of the membership data that no longer lists the member being removed. */
  generation: number;
  wasTold: boolean;
}

interface Telling {
  nextAtMs: Millis;
  backoffMs: Millis;
  isUnderWay: boolean;
}

const drainLimitMs = 10_000;
const drainPauseMs = 100;
const answerWithinMs = 2_000;
const tellTimeoutMs = 2_000;
const firstBackoffMs = 500;
const longestBackoffMs = 30_000;
/**
 * How long to wait before trying again to notify a removed member, if a different member now answers at its address.
 * Retries continue because the removed member may still return to that address.
 */
const strangerBackoffMs = 600_000;

export class Remover {
  readonly #context: ClusterContext;
  readonly #keeper: MembershipKeeper;
  readonly #drainer: Drainer;
  readonly #removings = new Set<Removing>();
  readonly #tellings = new Map<MemberId, Telling>();

  constructor(context: ClusterContext, keeper: MembershipKeeper, drainer: Drainer) {
    this.#context = context;
    this.#keeper = keeper;
    this.#drainer = drainer;
  }

  start(request: number, id: string): void {
    const context = this.#context;
    const member = isUuid(id) ? memberId(id) : undefined;
    const known = member === undefined ? undefined : (context.membership.get(member) ?? this.#invited(member));
    if (member === undefined || known === undefined) {
      const ids = context.membership.members().map((record) => record.id);
      return context.fail(
        request,
        'not-found',
        `unknown member ${JSON.stringify(id)}: the members are ${ids.join(', ')}`,
      );
    }
    if (!context.isInitialized && member === context.self)
      return context.fail(request, 'conflict', `member ${id} is not part of a cluster`);
    const removing: Removing = {
      request,
      member,
      epoch: known.epoch,
      rpc: known.rpc,
      phase: 'draining',
      deadlineMs: context.nowMs + drainLimitMs,
      askAtMs: context.nowMs,
      undelivered: 0,
      waiting: new Set(),
      generation: 0,
      wasTold: member === context.self,
    };
    this.#removings.add(removing);
    const { status } = context.statuses.of(member);
    if (member !== context.self && (status === 'dead' || status === 'left')) this.#remove(removing);
  }

  /**
   * Handles the reply of the member being removed, which was asked to send its queued alerts. `reply` is null if it did
   * not respond.
   */
  drained(removing: Removing, reply: DrainReply | null): void {
    if (!this.#removings.has(removing)) return;
    const { nowMs } = this.#context;
    removing.undelivered = reply?.undelivered ?? removing.undelivered;
    if (reply === null || reply.isDone || nowMs >= removing.deadlineMs) this.#remove(removing);
    else removing.askAtMs = Math.min(nowMs + drainPauseMs, removing.deadlineMs);
  }

  #drain(removing: Removing): void {
    const context = this.#context;
    removing.askAtMs = never;
    if (removing.member === context.self) return this.drained(removing, this.#drainer.drain());
    const { member, rpc } = removing;
    context.call({ kind: 'draining', removing, member }, rpc, { kind: 'drain' }, answerWithinMs);
  }

  #remove(removing: Removing): void {
    const context = this.#context;
    const { member, epoch, rpc } = removing;
    removing.phase = 'spreading';
    removing.deadlineMs = context.nowMs + answerWithinMs;
    const removal = context.removal({ id: member, epoch, by: context.self, rpc, isTold: false });
    if (member === context.self) return this.#leave(removing, removal);
    this.#keeper.remove(removal);
    removing.generation = context.membership.generation;
    for (const { id: peer } of context.peers())
      if (context.statuses.of(peer).status === 'alive') removing.waiting.add(peer);
    removing.waiting.add(member);
  }

  /**
   * Call this when a peer has received version `generation` of the membership data. Pass null if the peer is currently
   * unreachable.
   */
  peerDone(member: MemberId, generation: number | null): void {
    for (const removing of this.#removings) {
      if (removing.member !== member && (generation === null || generation >= removing.generation))
        removing.waiting.delete(member);
    }
  }

  toldEnded(member: MemberId, result: CallResult): void {
    const telling = this.#tellings.get(member);
    if (telling !== undefined) telling.isUnderWay = false;
    const isTold = this.#isTold(member, result);
    if (isTold) this.#keeper.markTold(member);
    else if (telling !== undefined) this.#backOff(telling, result);
    if (!result.ok && result.error.kind === 'refused') this.#keeper.refused(member, result.error.refusal);
    const removal = this.#context.membership.removal(member);
    // An `untrusted` error may mean that the removed member has already heard of its removal from another member, and
    // has therefore deleted its cluster key. Ask the removed member whether it has left.
    if (!result.ok && result.error.kind === 'untrusted' && removal !== undefined)
      return this.#keeper.askWhetherOver(member, removal.rpc);
    this.askedWhetherTold(member);
  }

  /**
   * Called when an attempt to notify the removed member has ended. Records whether that member confirmed its removal.
   * Either way, the `member remove` command stops waiting for it.
   */
  askedWhetherTold(member: MemberId): void {
    const isTold = this.#context.membership.removal(member)?.isTold === true;
    for (const removing of this.#removings) {
      if (removing.member !== member) continue;
      removing.wasTold ||= isTold;
      removing.waiting.delete(member);
    }
  }

  farewellEnded(removing: Removing, member: MemberId): void {
    removing.waiting.delete(member);
  }

  tell(token: number, request: TellRemovedRequest): void {
    const context = this.#context;
    const isKnown = request.member === context.self && request.clusterId === context.identity.clusterId;
    if (isKnown) this.#keeper.acceptRemoval(request.epoch, request.by);
    context.answer(token, { kind: 'tell-removed', isKnown });
  }

  nextDeadline(): Millis {
    const tellings = this.#untold()
      .map(({ id }) => this.#tellings.get(id))
      .map((telling) => (telling === undefined ? 0 : telling.isUnderWay ? Infinity : telling.nextAtMs));
    const removings = [...this.#removings].map(({ phase, askAtMs, deadlineMs }) =>
      phase === 'draining' ? askAtMs : deadlineMs,
    );
    return earliest(...tellings, ...removings);
  }

  progress(): void {
    const context = this.#context;
    for (const removal of this.#untold()) this.#tellWhenDue(removal);
    for (const removing of this.#removings) {
      if (removing.phase === 'draining' && context.nowMs >= removing.askAtMs) this.#drain(removing);
      if (removing.phase === 'draining' || (removing.waiting.size > 0 && context.nowMs < removing.deadlineMs)) continue;
      this.#removings.delete(removing);
      const { request, wasTold, undelivered } = removing;
      context.reply(request, { ok: true, value: { kind: 'removed', wasTold, undelivered } });
    }
  }

  /** Called when this member leaves its cluster. Stops notifying the members that it removed from that cluster. */
  abort(): void {
    this.#tellings.clear();
    for (const removing of this.#removings) {
      const isSelf = removing.member === this.#context.self;
      if (!isSelf) removing.waiting.clear();
      if (removing.phase === 'spreading') continue;
      if (isSelf) removing.phase = 'spreading';
      else {
        this.#removings.delete(removing);
        this.#context.fail(removing.request, 'conflict', 'this member was removed from its cluster in the meantime');
      }
    }
  }

  #invited(member: MemberId): { readonly epoch: number; readonly rpc: string } | undefined {
    const invitation = this.#context.invitations.get(member);
    return invitation === undefined ? undefined : { epoch: invitation.epoch, rpc: invitation.address };
  }

  /**
   * Handles this member's own removal. Notifies the peers, using the credentials it had while it was still in the
   * cluster. Unreachable peers find out the next time they call this member.
   */
  #leave(removing: Removing, removal: RemovedRecord): void {
    const context = this.#context;
    const record = context.selfRecord();
    const peers = context.peers();
    const credentials = context.credentials();
    const request = {
      kind: 'sync-members',
      membership: { members: peers, removed: [...context.membership.removed(), removal] },
      handlersDigest: context.table.digest(),
      keys: [],
      sendingKey: '',
    } as const;
    // This step may have acknowledged rows that leaving deletes (invariant 5).
    context.endTransaction();
    context.membership.remove(removal);
    this.#keeper.leave(removal, record);
    for (const peer of peers) {
      removing.waiting.add(peer.id);
      context.call({ kind: 'farewell', removing, member: peer.id }, peer.rpc, request, answerWithinMs, credentials);
    }
  }

  #untold(): readonly RemovedRecord[] {
    const { membership, identity, self } = this.#context;
    return membership
      .removed()
      .filter(({ id, isTold, clusterId }) => !isTold && clusterId === identity.clusterId && id !== self);
  }

  #tellWhenDue(removal: RemovedRecord): void {
    const context = this.#context;
    const telling = this.#tellings.get(removal.id) ?? {
      nextAtMs: context.nowMs,
      backoffMs: firstBackoffMs,
      isUnderWay: false,
    };
    this.#tellings.set(removal.id, telling);
    if (telling.isUnderWay || context.nowMs < telling.nextAtMs) return;
    telling.isUnderWay = true;
    const { id, epoch, clusterId, by } = removal;
    context.call(
      { kind: 'telling', member: id },
      removal.rpc,
      { kind: 'tell-removed', member: id, epoch, clusterId, by },
      tellTimeoutMs,
    );
  }

  #isTold(member: MemberId, result: CallResult): boolean {
    if (result.ok) return result.value.kind === 'tell-removed' && result.value.isKnown;
    const { error } = result;
    return error.kind === 'refused' && error.refusal.kind === 'departed' && error.refusal.member === member;
  }

  #backOff(telling: Telling, result: CallResult): void {
    const isStranger = result.ok || result.error.kind === 'refused';
    telling.nextAtMs = this.#context.nowMs + (isStranger ? strangerBackoffMs : telling.backoffMs);
    telling.backoffMs = Math.min(2 * telling.backoffMs, longestBackoffMs);
  }
}
