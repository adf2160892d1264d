/** How far the syncs with each peer have come. Only this folder changes it. */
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

export type SyncEntry = SyncPosition & { readonly value: WireRegister | WireHeld | Completion };

export interface SyncRound {
  readonly after: string | null;
  /** The hashes of the topics in question. Null until they are needed. */
  digests: Pick<SyncRequest, 'topics' | 'upTo'> | null;
  /** Set if this member has missed an expiry: the alerts that the peer has, by `alertKey`. */
  readonly received: Set<string> | null;
  resume: SyncPosition | null;
  registers: number;
  completions: number;
}

export interface PeerSync {
  /** The sync that this member is fetching. */
  round: SyncRound | null;
  /** The rest of the sync that the peer is fetching, and the position from which it will ask for that. */
  served: { readonly position: string; readonly entries: Iterator<SyncEntry, void> } | null;
  hasSynced: boolean;
}

export function syncWith({ syncs }: SyncState, peer: Peer): PeerSync {
  let sync = syncs.get(peer);
  if (sync === undefined) syncs.set(peer, (sync = { round: null, served: null, hasSynced: false }));
  return sync;
}

export function isFetchingFrom({ syncs }: SyncState, peer: Peer): boolean {
  return (syncs.get(peer)?.round ?? null) !== null;
}

export function noSyncs(): Omit<SyncState, keyof SilencesState> {
  return { syncs: new WeakMap(), sentAlone: [] };
}
