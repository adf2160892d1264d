/**
 * Replicates handlers and shared tasks to all members. Changes are sent immediately. When two members' digests (hashes
 * of their tables) differ, they compare all entries.
 */
import type { MemberId } from '../base/cluster/ids.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { CallResult } from './cluster-io.ts';
import type { PendingTableChange } from './table-changing.ts';
import {
  isTaskKey,
  isTombstone,
  membershipKey,
  splitHandlerKey,
  type TableEntry,
  type EntrySummary,
  type TombstoneAcks,
} from './table-entry.ts';
import { takeChunk } from './replicated-table.ts';
import type { MembershipKeeper } from './membership-keeper.ts';
import { entryWrite } from './stored-state.ts';

const pushTimeoutMs = 5_000;

export class TableReplication {
  readonly #context: ClusterContext;
  readonly #keeper: MembershipKeeper;
  /**
   * How many times in a row this member has compared handlers with each peer. If a reply is incomplete, the next
   * comparison starts immediately. After 1,000 comparisons in a row, this member waits for the next regular sync
   * instead.
   */
  readonly #rounds = new Map<MemberId, number>();
  /** The peers whose whole table this member has had, since it has started or joined. */
  readonly #fetched = new Set<MemberId>();

  constructor(context: ClusterContext, keeper: MembershipKeeper) {
    this.#context = context;
    this.#keeper = keeper;
  }

  /** Stores a local change durably, applies it, and sends it to the other members. */
  changeHere(entries: readonly TableEntry[], changing: PendingTableChange): void {
    for (const entry of entries) this.#put(entry);
    for (const peer of this.#context.peers()) {
      const isAwaited = this.#context.statuses.of(peer.id).status === 'alive';
      this.#push(peer.id, peer.rpc, entries, isAwaited ? changing : null);
      if (isAwaited) changing.waiting.add(peer.id);
    }
    this.#keeper.collectTombstones();
  }

  /** Compares the hash of this member's handlers with the hash that the peer sent in a regular sync. */
  compareWith(member: MemberId, theirDigest: string): void {
    const { table } = this.#context;
    const record = this.#context.membership.get(member);
    if (record === undefined) return;
    if (table.digest() !== theirDigest) return this.#compare(member, record.rpc);
    this.#rounds.delete(member);
    this.#noteFetched(member);
    // The hashes match, so the peer has stored every tombstone that this member has.
    const tombstones = table.tombstones();
    if (tombstones.length === 0) return;
    this.#acknowledge(tombstones, [membershipKey(member, record.epoch), this.#ownMembership()]);
    this.#keeper.collectTombstones();
  }

  answerSync(token: number, summary: readonly EntrySummary[]): void {
    const { table } = this.#context;
    const own = this.#ownMembership();
    const collected = summary
      .filter((item) => item.isDeleted && item.acks.includes(own) && table.get(item.key) === undefined)
      // The peer has a tombstone that this member once acknowledged but no longer stores. Either this member dropped it
      // on purpose, or it was lost in a restore from backup. A restore would also have lost all newer tombstones, so
      // `droppable` tells the two cases apart by checking that this member still has enough newer ones.
      .filter(table.droppable())
      .map(({ key }) => key);
    const isCollected = new Set(collected);
    for (const item of summary) if (item.isDeleted) this.#acknowledgeSame(item);
    const { newer, hasMore, wanted } = table.compare(summary);
    const acks = table
      .tombstones()
      .map(({ key, stamp, acks: held }) => ({ key, stamp, acks: [...new Set([...held, own])] }));
    this.#keeper.collectTombstones();
    this.#context.answer(token, {
      kind: 'sync-handlers',
      newer,
      hasMore,
      wanted: wanted.filter((key) => !isCollected.has(key)),
      collected,
      acks,
    });
  }

  answerPush(token: number, entries: readonly TableEntry[]): void {
    this.#take(entries);
    this.#context.answer(token, { kind: 'push-handlers' });
  }

  /** Handles the result of `sync-handlers`. Returns false if the two members must compare again. */
  compared(member: MemberId, result: CallResult): boolean {
    const record = this.#context.membership.get(member);
    if (record === undefined) return true;
    if (!result.ok || result.value.kind !== 'sync-handlers') return false;
    const reply = result.value;
    this.#take(reply.newer);
    for (const acks of reply.acks) this.#acknowledgeSame(acks);
    for (const key of reply.collected) this.#dropCollected(key);
    this.#keeper.collectTombstones();
    const wanted = reply.wanted.flatMap((key) => this.#context.table.get(key) ?? []);
    if (wanted.length > 0) this.#push(member, record.rpc, wanted, null);
    const round = this.#rounds.get(member) ?? 0;
    this.#rounds.set(member, round + 1);
    if (!reply.hasMore) this.#noteFetched(member);
    if (reply.hasMore && round < 1_000) this.#compare(member, record.rpc);
    return true;
  }

  /** Handles the result of `push-handlers`. Returns true if the peer has accepted everything. */
  pushed(member: MemberId, entries: readonly TableEntry[], rest: readonly TableEntry[], result: CallResult): boolean {
    const record = this.#context.membership.get(member);
    if (record === undefined || !result.ok || result.value.kind !== 'push-handlers') return false;
    const tombstones = entries.filter(isTombstone);
    this.#acknowledge(tombstones, [membershipKey(member, record.epoch)]);
    this.#keeper.collectTombstones();
    if (rest.length > 0) this.#push(member, record.rpc, rest, null);
    return true;
  }

  clear(): void {
    this.#rounds.clear();
    this.#fetched.clear();
  }

  #noteFetched(member: MemberId): void {
    if (this.#fetched.has(member)) return;
    this.#fetched.add(member);
    this.#context.emit({ kind: 'table-fetched', member });
  }

  #compare(member: MemberId, rpc: string): void {
    const request = { kind: 'sync-handlers', summary: this.#context.table.summary() } as const;
    this.#context.call({ kind: 'sync-handlers', member }, rpc, request, pushTimeoutMs);
  }

  #push(member: MemberId, rpc: string, entries: readonly TableEntry[], changing: PendingTableChange | null): void {
    const chunk = takeChunk(entries);
    const purpose = {
      kind: 'push-handlers',
      member,
      entries: chunk,
      rest: entries.slice(chunk.length),
      changing,
    } as const;
    this.#context.call(purpose, rpc, { kind: 'push-handlers', entries: chunk }, pushTimeoutMs);
  }

  /** Merges another member's entries. */
  #take(entries: readonly TableEntry[]): void {
    const context = this.#context;
    for (const entry of entries.map((one) => context.table.latest(one))) {
      const held = context.table.get(entry.key);
      if (context.table.apply(entry)) {
        this.#observe(entry, held);
        this.#put(entry);
      } else if (isTombstone(entry)) {
        this.#acknowledgeSame(entry);
      }
    }
    this.#keeper.collectTombstones();
  }

  #put(entry: TableEntry): void {
    const acks = isTombstone(entry) ? [...new Set([...entry.acks, this.#ownMembership()])].sort() : [];
    this.#context.saveEntry({ ...entry, acks });
  }

  #acknowledge(tombstones: readonly TableEntry[], acks: readonly string[]): void {
    for (const { key, stamp } of tombstones) this.#acknowledgeSame({ key, stamp, acks });
  }

  #acknowledgeSame(acks: TombstoneAcks): void {
    const entry = this.#context.table.acknowledge(acks);
    if (entry !== undefined) this.#context.write(entryWrite(entry));
  }

  /**
   * Drops a tombstone that the peer has already dropped. This is safe, because the peer drops a tombstone only after
   * every member has acknowledged it.
   */
  #dropCollected(key: string): void {
    const held = this.#context.table.get(key);
    if (held !== undefined && isTombstone(held)) this.#context.collectTombstone(held);
  }

  #observe(entry: TableEntry, held: TableEntry | undefined): void {
    const isNew = held === undefined || held.definition === null;
    if (isTaskKey(entry.key) || (entry.definition === null && isNew)) return;
    const change = entry.definition === null ? 'deleted' : isNew ? 'created' : 'updated';
    this.#context.observe({ kind: 'handler-changed', ...splitHandlerKey(entry.key), change, by: entry.stamp.by });
  }

  #ownMembership(): string {
    return membershipKey(this.#context.self, this.#context.selfRecord().epoch);
  }
}
