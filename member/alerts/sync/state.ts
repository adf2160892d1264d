/**
 * How far the syncs with each other member have come. In a *sync*, a member fetches the alert states that it lacks, in
 * one or more parts (rule D23). Only this folder changes it.
 */
import type { Register } from '../model/register.ts';
import type { Peer } from '../peers/state.ts';
import type { SilencesState } from '../silences/state.ts';
import type { Completion, SyncPosition, SyncRequest, WireHeld, WireRegister } from '../wire/messages.ts';

export interface SyncState extends SilencesState {
  /** An entry goes with its peer. */
  readonly syncs: WeakMap<Peer, PeerSync>;
  /** What `sent-alone.ts` has yet to compare with the result of the first sync. */
  readonly sentAlone: SentAlone[];
}

/** An alert's state from before this member has joined. */
export interface SentAlone {
  readonly topic: string;
  readonly event: string;
  readonly register: Register;
}

/** One thing that a sync transfers, with its position in the whole. */
export type SyncEntry = SyncPosition & { readonly value: WireRegister | WireHeld | Completion };

/** One sync that this member is fetching. */
export interface SyncRound {
  /** The topics up to this name are done. Null at the start. */
  readonly after: string | null;
  /** The hashes of the topics in question. Null until they are needed. */
  digests: Pick<SyncRequest, 'topics' | 'upTo'> | null;
  /** Set if this member has missed an expiry: the alerts that the peer has, by `alertKey`. */
  readonly received: Set<string> | null;
  /** Where the peer's last answer has ended. Null at the start of a range of topics. */
  resume: SyncPosition | null;
  /** How many states were new, for the log. */
  registers: number;
  /** The same for completions. */
  completions: number;
}

export interface PeerSync {
  /** The sync that this member is fetching, or null. */
  round: SyncRound | null;
  /** The rest of the sync that the peer is fetching, and the position from which it will ask for that. */
  served: { readonly position: string; readonly entries: Iterator<SyncEntry, void> } | null;
  /** True once a sync with the peer has been completed. */
  hasSynced: boolean;
}

export function syncWith({ syncs }: SyncState, peer: Peer): PeerSync {
  let sync = syncs.get(peer);
  if (sync === undefined) {
    sync = { round: null, served: null, hasSynced: false };
    syncs.set(peer, sync);
  }

  return sync;
}

export function isFetchingFrom({ syncs }: SyncState, peer: Peer): boolean {
  return (syncs.get(peer)?.round ?? null) !== null;
}

export function noSyncs(): Omit<SyncState, keyof SilencesState> {
  return { syncs: new WeakMap(), sentAlone: [] };
}
