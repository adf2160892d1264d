/**
 * Rotates the cluster's key without downtime (rule D28). Each member goes through three steps independently. It accepts
 * a new key as soon as the key arrives. It starts using the new key once all peers accept that key. It drops the old
 * key once all peers use the new one. If a member is down, the rotation therefore waits until it returns or is removed.
 *
 * - Removed members delete the key. One that was down, or whose host can't be trusted, may still have it, so rotate the
 *   key. That member still learns of its removal, from a proof made with the old key.
 * - Old backups. A member whose data is from before the last rotation can't call the others. They prove to it in the
 *   same way that its key was replaced. It then exits and says why, because on its own it would send every alert a
 *   second time.
 * - A key that a store has from RPC version 1 was sent unencrypted, so one member rotates it after the upgrade.
 * - `[cluster] gossip-key` sets the gossip key manually. This key isn't rotated.
 */
import { present } from '../base/errors/assert.ts';
import { earliest, never, type Millis } from '../base/time/deadline.ts';
import type { MemberId } from '../base/cluster/ids.ts';
import type { ClusterContext } from './cluster-context.ts';
import { compareKeys, freshKey, originalKeyId, type ClusterKey } from './cluster-key.ts';
import type { Identity } from './stored-state.ts';

/** The key state that another member has reported. */
export interface KeyState {
  /** IDs of all keys that the member accepts. */
  readonly heldKeys: readonly string[];
  /** ID of the key that the member uses for outgoing messages. */
  readonly sendingKey: string;
}

interface Request {
  readonly request: number;
  readonly deadlineMs: Millis;
}

/**
 * How many retired keys are remembered, each as a MAC (its "proof"). If a member still uses a retired key, for example
 * after a restore from backup, the proof tells it that the key is outdated. This does not work for a member that has
 * missed more rotations than this limit.
 */
const proofLimit = 64;
/** If the rotation takes longer than this, the response to the user lists the members that are not done yet. */
const answerWithinMs = 5_000;

export class KeyRotation {
  readonly #context: ClusterContext;
  readonly #peers = new Map<MemberId, KeyState>();
  readonly #requests = new Set<Request>();

  constructor(context: ClusterContext) {
    this.#context = context;
  }

  start(request: number): void {
    this.#begin();
    this.#requests.add({ request, deadlineMs: this.#context.nowMs + answerWithinMs });
  }

  /**
   * Stores the keys that a peer has offered, if they are newer than the key we use for sending. Older keys have been
   * retired and must never be accepted again.
   */
  take(offered: readonly ClusterKey[]): void {
    const { identity } = this.#context;
    const fresh = offered.filter(
      (key) => !identity.keys.some(({ id }) => id === key.id) && compareKeys(key, this.#context.sendingKey) > 0,
    );
    if (fresh.length > 0) this.#hold([...identity.keys, ...fresh]);
  }

  heard(member: MemberId, state: KeyState): void {
    this.#peers.set(member, state);
  }

  nextDeadline(): Millis {
    return earliest(never, ...[...this.#requests].map(({ deadlineMs }) => deadlineMs));
  }

  /**
   * Takes the next step in the key rotation, if possible. Call this after every input that the cluster core handles.
   */
  progress(): void {
    for (const id of this.#peers.keys()) if (this.#context.membership.get(id) === undefined) this.#peers.delete(id);
    this.#replaceOriginal();
    const newest = present(this.#context.identity.keys.at(-1), 'a key');
    if (this.#context.sendingKey !== newest && this.#waiting().length === 0) this.#change({ key: newest.secret });
    if (this.#context.sendingKey === newest && this.#context.identity.keys.length > 1 && this.#waiting().length === 0)
      this.#dropOlderThan(newest);
    for (const asked of this.#requests) this.#answerWhenDone(asked);
  }

  /** Called when this member has left its cluster. */
  abort(): void {
    this.#peers.clear();
    for (const { request } of this.#requests)
      this.#context.fail(request, 'conflict', 'this member was removed from its cluster in the meantime');
    this.#requests.clear();
  }

  #begin(): void {
    const { identity, random } = this.#context;
    const generation = present(identity.keys.at(-1), 'a key').generation + 1;
    this.#hold([...identity.keys, freshKey(random, generation)]);
  }

  /**
   * Earlier versions sent the cluster's original key unencrypted, so that key can't be trusted. The first member in
   * the member list starts a rotation to replace it.
   */
  #replaceOriginal(): void {
    const { identity, isInitialized, self, membership } = this.#context;
    if (!isInitialized || identity.keys.length > 1 || identity.keys[0]?.id !== originalKeyId) return;
    if (membership.members()[0]?.id === self) this.#begin();
  }

  /** The peers that must catch up before this member can take the next step in the key rotation. */
  #waiting(): readonly MemberId[] {
    const { identity, sendingKey } = this.#context;
    const newest = present(identity.keys.at(-1), 'a key');
    const isReady = (state: KeyState): boolean =>
      sendingKey === newest ? state.sendingKey === newest.id : state.heldKeys.includes(newest.id);
    return this.#context
      .peers()
      .map(({ id }) => id)
      .filter((id) => {
        const state = this.#peers.get(id);
        return state === undefined || !isReady(state);
      });
  }

  #dropOlderThan(newest: ClusterKey): void {
    const { identity } = this.#context;
    const dropped = identity.keys.filter((key) => key !== newest).map((key) => this.#context.replacementProof(key));
    this.#change({ keys: [newest], replacedKeys: [...identity.replacedKeys, ...dropped].slice(-proofLimit) });
  }

  #hold(keys: readonly ClusterKey[]): void {
    this.#change({ keys: [...keys].sort(compareKeys) });
  }

  #change(changed: Partial<Pick<Identity, 'keys' | 'key' | 'replacedKeys'>>): void {
    const context = this.#context;
    context.setIdentity({ ...context.identity, ...changed });
    context.emit({ kind: 'keys-changed' });
    // Triggers a sync, so that the other members learn about the keys immediately.
    context.membership.touch();
  }

  #answerWhenDone(asked: Request): void {
    const { identity, nowMs } = this.#context;
    const isDone = identity.keys.length === 1;
    if (!isDone && nowMs < asked.deadlineMs) return;
    this.#requests.delete(asked);
    const waitingFor = isDone ? [] : this.#waiting();
    this.#context.reply(asked.request, { ok: true, value: { kind: 'keys-rotated', waitingFor } });
  }
}
