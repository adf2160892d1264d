/**
 * What this member knows about each other member (a *peer*): what is queued for it, which calls are under way, and
 * whether it answers. It also holds what the member knows about its own health. Only this folder changes it.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { Held } from '../model/copy.ts';
import type { Note } from '../model/notes.ts';
import type { MembersView } from '../step/alerts-io.ts';
import type { StepState } from '../step/state.ts';
import type { WaitingOkName } from '../wire/messages.ts';

export interface PeersState extends StepState {
  /** All other members that have not been removed, including dead ones. */
  readonly peers: Map<MemberId, Peer>;
  /** The calls that are under way, by their token. */
  readonly calls: Map<number, RunningCall>;
  /** The token of the next call. */
  nextToken: number;
  /** A moving average of the shared events that this member publishes or completes (see `batching.ts`). */
  eventRate: { readonly perSecond: number; readonly atMs: Millis };
  /**
   * When this member finished its first sync with all other live members after its start. Null before that. Events
   * published before then may already have been handled by those members (rule D19).
   */
  syncedWallMs: number | null;
  /**
   * Set after the event loop has been blocked. A copy of an event that arrives before this time may have been stuck in
   * a buffer, so this member asks the other owners before handling it.
   */
  doubtUntilMs: Millis;
  /** When this member last noticed that it had stalled. */
  stalledMs: Millis;
  /**
   * The time at which the next heartbeat should wake this core. Waking much later means that the event loop was
   * blocked.
   */
  expectedByMs: Millis;
  /** How late this member's timers had recently been at that time (see `starvation.ts`). */
  lateness: { readonly ms: Millis; readonly atMs: Millis };
  /** The last time that a request or response arrived from any other member. */
  heardMs: Millis;
}

/** The call state and outgoing queues for one peer. */
export interface Peer {
  readonly id: MemberId;
  /** The sequence numbers of the outbox entries to send, in order. */
  publications: number[];
  /** True while a call with publications is under way. There is never more than one. */
  isPublishing: boolean;
  /** No call with publications is made before this time, so that more of them can share it. */
  publishAtMs: Millis;
  /** Outbox entries that join `publications` at the given time, unless their event is complete by then. */
  readonly spares: { readonly sequence: number; readonly atMs: Millis }[];
  /** The topics that have been in `spares` since it was last empty. */
  readonly spareTopics: Set<string>;
  /** The keys of the events whose completion or progress the peer has yet to get. */
  readonly tells: string[];
  /** When the last call with completions was sent. */
  lastTellMs: Millis;
  /** When the next one is due. `never` while nothing waits. */
  tellAtMs: Millis;
  /** True while such a call is under way. There is never more than one. */
  isTelling: boolean;
  /** The keys of the pending events to ask about. */
  readonly asks: Set<string>;
  /** How many calls with questions are under way. */
  askCalls: number;
  /** When the peer last answered a question. */
  answeredMs: Millis;
  /** The topics whose deletion the peer has yet to get. */
  readonly deletions: Set<string>;
  /** The IDs of the silences and acknowledgements to send. */
  readonly silences: Set<string>;
  /** The notes of the history to send. They go with the completions. */
  readonly notes: Note[];
  /** The held events to send, by `heldRowKey`. They go ahead of the completions, which may have caused them. */
  readonly held: Map<string, Held>;
  /** The waiting OKs to tell of. They go ahead of the completions too. */
  readonly waitingOks: Map<string, WaitingOkName>;
  /** After a failed call, the queues wait until this time. Only questions don't. */
  retryAtMs: Millis;
  /** The pause after the next failure. It doubles with each one, and a success resets it. */
  backoffMs: Millis;
  /**
   * How many times the batch size for this peer has been halved (and the timeout doubled). Goes up when a call that
   * carries events or completions fails, and back down when one succeeds.
   */
  halvings: number;
  /** The times of the first and the latest failed call since the last successful one. Null while calls succeed. */
  failing: { readonly sinceMs: Millis; untilMs: Millis } | null;
  /**
   * When this member learned that the peer was dead or had stopped. Null if the peer was already gone when this member
   * started, or if the peer has since sent a request.
   */
  goneMs: Millis | null;
  /** True once a request from the peer has arrived. */
  hasCalled: boolean;
  /** The state of the last new contact. Null before the first. */
  catchUp: CatchUp | null;
  /** The replaced lists of members under which the peer may have sent what this member has not heard of. */
  formerViews: readonly { readonly view: MembersView; readonly replacedMs: Millis }[];
}

/** How far a peer is with handing over the events that it has kept for this member (see `catching-up.ts`). */
export interface CatchUp {
  /** When the two got in contact again. */
  readonly sinceMs: Millis;
  /** When the peer last handed over a part of its backlog. */
  advancedMs: Millis;
  /** True once the peer has said that it holds nothing from before the contact. */
  isBacklogOver: boolean;
}

/** What a call has carried, so that it can be queued again if the call fails. */
export type Call = { readonly to: MemberId } & (
  | { readonly kind: 'publications'; readonly sequences: readonly number[]; readonly halvings: number }
  | {
      readonly kind: 'completions';
      readonly keys: readonly string[];
      readonly notes: readonly Note[];
      readonly held: readonly Held[];
      readonly waitingOks: readonly WaitingOkName[];
      readonly halvings: number;
    }
  | { readonly kind: 'ask'; readonly keys: readonly string[]; readonly sentMs: Millis }
  | { readonly kind: 'deletion'; readonly topic: string }
  | { readonly kind: 'silences'; readonly ids: readonly string[] }
  | { readonly kind: 'sync'; readonly sentMs: Millis }
);

export const firstBackoffMs = 100;

export function newPeer(id: MemberId, nowMs: Millis): Peer {
  return {
    id,
    publications: [],
    isPublishing: false,
    publishAtMs: 0,
    spares: [],
    spareTopics: new Set(),
    tells: [],
    lastTellMs: Number.NEGATIVE_INFINITY,
    tellAtMs: never,
    isTelling: false,
    asks: new Set(),
    askCalls: 0,
    answeredMs: 0,
    deletions: new Set(),
    silences: new Set(),
    notes: [],
    held: new Map(),
    waitingOks: new Map(),
    retryAtMs: nowMs,
    backoffMs: firstBackoffMs,
    halvings: 0,
    failing: null,
    goneMs: null,
    hasCalled: false,
    catchUp: null,
    formerViews: [],
  };
}

/** `dueMs` is when it times out. */
export type RunningCall = Call & { readonly dueMs: Millis };

export function noPeers(): Omit<PeersState, keyof StepState> {
  return {
    peers: new Map(),
    calls: new Map(),
    nextToken: 1,
    eventRate: { perSecond: 0, atMs: 0 },
    syncedWallMs: null,
    doubtUntilMs: Number.NEGATIVE_INFINITY,
    stalledMs: Number.NEGATIVE_INFINITY,
    expectedByMs: Number.POSITIVE_INFINITY,
    lateness: { ms: 0, atMs: 0 },
    heardMs: Number.NEGATIVE_INFINITY,
  };
}
