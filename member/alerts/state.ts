import type { Millis } from '../base/deadline.ts';
import type { MemberId } from '../base/ids.ts';
import type { EventRef, HandlingCause } from '../base/observation.ts';
import type { ReadRow } from '../base/store.ts';
import type { Delivery, HandlerQueue, QueueTimer, SharedEvent } from './delivery/delivery.ts';
import { noQueues } from './delivery/state.ts';
import { emptyHistory, type HistoryState } from './history/state.ts';
import type { Unsent } from './model/copy.ts';
import type { Register } from './model/register.ts';
import type { Headway } from './ownership/headway.ts';
import { noPeers, type Peer } from './peers/state.ts';
import { noOutbox } from './publishing/state.ts';
import { noSilences, type SilencesState } from './silences/state.ts';
import type { AlertsOptions } from './step/alerts-io.ts';
import { beforeFirstStep, type TimerTask } from './step/state.ts';
import { Timers } from './step/timers.ts';
import type { PeerSync } from './sync/rounds.ts';
import { noTopics } from './topics/state.ts';
import type { Completion, HandlerProgress } from './wire/messages.ts';

/**
 * The core's complete state. Only functions in this folder change it, and only during `step`.
 *
 * An alert's level is in one of four places, by how far its event has come. `ownership/seen.ts` combines them.
 * 1. `held`: it was computed, and is silenced or inhibited. Every member has it.
 * 2. `pending`, sorted in `lanes`: it was published, and this member is one of the owners that have yet to deliver it.
 * 3. `announced`: the same, but only others own the topic.
 * 4. `topics`, or `closedInline` while an inline topic's task is stopped: it is complete.
 */
export interface AlertsState extends HistoryState {
  readonly timers: Timers<TimerTask | QueueTimer, string | HandlerQueue>;

  /** For each topic that this member doesn't own, the events that the owners have not been able to deliver yet. */
  readonly announced: Map<string, Map<string, Register>>;
  readonly silences: SilencesState;
  /** The pending events whose row must be written before the step ends. */
  readonly changedPending: Set<Pending>;

  readonly pending: Map<string, Pending>;
  /** The pending events by topic and event ID, sorted by their place. */
  readonly lanes: Map<string, Map<string, Pending[]>>;
  pendingBytes: number;
  /**
   * Events that another member asked about before this member had received them, each with the time of the request. The
   * other member may have handled the event since then.
   */
  readonly disclaimed: Map<string, Millis>;
  /** The corrections that this step has yet to publish (see `corrections.ts`). */
  readonly corrections: Unsent[];
  /** By topic. */
  readonly headways: Map<string, Headway>;
  readonly completed: Map<string, Completion>;
  /** The keys of pending and completed events that differ from their twin key, by that key (see `twins.ts`). */
  readonly twins: Map<string, readonly string[]>;
  /**
   * Events that were completed at or before this time may be missing from `completed`, because entries were evicted
   * when it got too large.
   */
  completedSinceWallMs: number;
  /** Hashes of the completed events' keys, by topic and minute. Members compare them when they sync. */
  readonly completedHashes: Map<string, Map<number, [number, number, number]>>;

  /** An entry goes with its peer. */
  readonly syncs: WeakMap<Peer, PeerSync>;
}

/**
 * Why this member asks the other owners before handling an event. `same-level` means that, as far as this member knows,
 * the event does not change the alert's level. The event is dropped if the other owners agree (rule D16).
 * `catching-up` means that the copy is fresh, but a peer may hold earlier events (rule D38).
 */
export type AskReason = 'stale-copy' | 'stalled' | 'not-synced' | 'newer-owner' | 'same-level' | 'catching-up';

/**
 * An event, published to a shared topic, that no owner is yet known to have completed. Until then, each of the topic's
 * owners keeps the first copy that it received.
 */
export interface Pending extends SharedEvent {
  readonly ref: EventRef;
  readonly union: Set<MemberId>;
  readonly bytes: number;
  readonly receivedMs: Millis;
  readonly receivedWallMs: number;
  /** Like `receivedWallMs`, but after any deletion of the topic that was known by then. */
  readonly updatedWallMs: number;
  /** One for each handler of the topic, including those that have finished. */
  readonly deliveries: Delivery[];
  /** What was known about the deliveries before a restart. It is applied when their handlers start. */
  storedProgress: readonly HandlerProgress[];
  /** Why this member must ask all other owners before it handles the event. Null if there is no need to ask first. */
  askFirst: AskReason | null;
  /** The question that is under way. */
  asking: AskRound | null;
  askCount: number;
  /** When this member first asked about the event. */
  askedMs: Millis;
  /**
   * Owners that did not respond to the last question, or null if there was none. Any of them may already have delivered
   * a different level for this event ID.
   */
  unanswered: readonly MemberId[] | null;
  /** The newest state that the other owners have reported for this event's source. */
  told: Register | null;
  hasHadTurn: boolean;
  cause: HandlingCause;
  /** See `Register`. */
  confirmedMs: Millis | null;
  /** True if an event without a kind is sent in any case, and was fresh when it arrived although a newer one was known. */
  isBackdated: boolean;
  /** True if an attempt of this member may have arrived after the handler had got a newer event. */
  wasSentLate: boolean;
  /** True once the members that don't own the topic have been told about the event. */
  isAnnounced: boolean;
  /** True once the event is included in the topic's `collected` count. */
  isCounted: boolean;
  /** Another owner's completion. The event stays pending only until this member's running attempts have ended. */
  completion: Completion | null;
}

/** One question to the other owners about a pending event, and what their answers have said so far. */
export interface AskRound {
  readonly awaited: Set<MemberId>;
  readonly unanswered: MemberId[];
  readonly startedMs: Millis;
  /** The deliveries whose turn another owner has, or may take first. */
  readonly taken: Set<Delivery>;
  /** The owners that have tried and given up their turn. */
  readonly unable: MemberId[];
  /** True if it is up to another owner to complete the event, in case no handler needs it any more. */
  isOutranked: boolean;
  /** True if another member has an earlier event with the same ID, which has not arrived here. */
  lacksEarlier: boolean;
}

export function emptyState(given: AlertsOptions, readRow: ReadRow): AlertsState {
  const step = beforeFirstStep(given);
  const { options } = step;
  return {
    ...step,
    ...noPeers(),
    ...noTopics(options, readRow),
    ...noOutbox(),
    ...noQueues(),
    timers: new Timers(),
    announced: new Map(),
    silences: noSilences(),
    history: emptyHistory(options),
    changedPending: new Set(),
    pending: new Map(),
    lanes: new Map(),
    pendingBytes: 0,
    disclaimed: new Map(),
    corrections: [],
    headways: new Map(),
    completed: new Map(),
    twins: new Map(),
    completedSinceWallMs: 0,
    completedHashes: new Map(),
    syncs: new WeakMap(),
  };
}
