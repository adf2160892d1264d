/**
 * The alert messages that members exchange. They are plain values here, with 64-bit integers as decimal strings. They
 * travel as protobuf, so a field also needs a number in `message-reader.ts`, which serves both directions. A message
 * from a peer must not be used until `readPeerRequest` or `readPeerAnswer` has validated it.
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import type { HandlingCause } from '../../base/cores/observation.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { Outcome } from '../model/handler-port.ts';
import type { Note } from '../model/notes.ts';
import type { DataSeries, Level, NodeKind, Publication } from '../model/publication.ts';
import type { EventOrigin } from '../model/register.ts';
import type { Sends } from '../model/sends.ts';
import type { SilenceRecord } from '../model/silence.ts';

export type PeerRequest = PublicationsRequest | CompletionsRequest | AskRequest | DeletionRequest | SyncRequest;
/** `busy` means that the owner has no room for more events. The publisher keeps them and retries later. */
export type PeerAnswer = { readonly kind: 'accepted' } | { readonly kind: 'busy' } | AskAnswer | SyncAnswer;

/** Sent by a publisher to an owner, in publication order. The owner responds once the events are on disk. */
export type PublicationsRequest = {
  readonly kind: 'publications';
  /**
   * When the oldest event in `copies` was published, by the sender's wall clock. Owners use this to detect old copies
   * (rule D19).
   */
  readonly sentWallMs: number;
  readonly copies: readonly PublicationCopy[];
};

export type PublicationCopy = {
  readonly key: string;
  readonly ordinal: string;
  /** The topics that the event has already passed through, from first to last. */
  readonly via: readonly string[];
  readonly cause: HandlingCause;
  /** See `Provenance`. */
  readonly corrects?: Level | null;
  readonly only?: string | null;
  /** See `EventCopy`. */
  readonly happenedWallMs?: number | null;
  /** Owners by rank, as known to the publisher when it published the event (rule D20). */
  readonly owners: readonly MemberId[];
  readonly ownersVersion: number;
  readonly publication: WirePublication;
};

/**
 * Tells all other members that an owner has finished with these events. Each member responds once it has written these
 * completion records to disk.
 */
export type CompletionsRequest = {
  readonly kind: 'completions';
  readonly completions: readonly (Completion & { readonly register: WireRegister | null })[];
  /** News about events that are still pending. */
  readonly progress: readonly EventProgress[];
  /** Silences travel in this message, because members running earlier versions accept it and skip the field. */
  readonly silences?: readonly SilenceRecord[];
  /** So do the notes of the history, which then reach the disk together with the completions that they describe. */
  readonly notes?: readonly Note[];
  /** The topics in which the sender's handlers are getting through (see `ownership/headway.ts`). */
  readonly steady?: readonly string[];
  /** Events that are held back. `silences` then has those that hold them. */
  readonly held?: readonly WireHeld[];
  /** Members before 1.0 neither send nor read it. */
  readonly waitingOks?: readonly WaitingOkNews[];
};

/** Names an OK that waits for another rule (rule D54): its alert's ID, its event's key and its handler's ID. */
export type WaitingOkName = { readonly event: string; readonly key: string; readonly handler: string };

/** The sender keeps this OK. `ok` is null once it waits no longer. */
export type WaitingOkNews = WaitingOkName & { readonly ok: WireWaitingOk | null };

/** See `WaitingFacts`. */
export type WireWaitingOk = {
  readonly publication: WirePublication;
  readonly previousLevel: Level;
  readonly sinceWallMs: number;
  readonly places: readonly string[];
  readonly isRestated: boolean;
};

/** See `Held`. */
export type WireHeld = {
  readonly copy: PublicationCopy;
  readonly previousLevel: Level;
  readonly isSilenced: boolean;
  readonly heldWallMs: number;
};

export type EventProgress = {
  readonly key: string;
  readonly handlers: readonly HandlerProgress[];
  /** The event's state, for a member that does not own the topic and so does not have the event. */
  readonly seen: WireRegister | null;
};

/** What one owner knows about an event's way to one handler. See `Delivery` for the fields. */
export type HandlerProgress = {
  readonly handler: string;
  readonly state: 'waiting' | 'trying' | Outcome;
  /** The sender's `Delivery.priority`. */
  readonly claim: number;
  readonly timeouts: number;
  readonly refusedBy: readonly MemberId[];
  readonly sends: Sends;
};

export type Completion = {
  readonly key: string;
  readonly topic: string;
  readonly event: string;
  readonly level: Level;
  readonly timeNs: string;
  readonly by: MemberId;
  readonly rank: number;
  readonly outcome: 'handled' | 'no-change' | 'late';
  readonly cause: HandlingCause;
  /** When the owner finished with the event, by its wall clock. This record expires based on that time (rule D17). */
  readonly atWallMs: number;
  /** All owners listed in any copy of the event (rule D20). */
  readonly owners: readonly MemberId[];
  /** The event's source. The rows of early releases lack it. */
  readonly group?: string | null;
};

/** Sent by an owner to the other owners before it handles an event that one of them may be handling (rule D19). */
export type AskRequest = {
  readonly kind: 'ask';
  readonly keys: readonly string[];
  /**
   * The IDs of these events. The asking owner needs each one's last level, to decide whether the level has changed
   * (rule D16), and its oldest pending event, to keep the order.
   */
  readonly events: readonly AskedEvent[];
  /** True if the sender wants to know what has been kept for it, also by a member that is no owner (rule D38). */
  readonly isCatchingUp?: boolean;
};

export type AskedEvent = {
  readonly topic: string;
  readonly event: string;
  /** The event's source. */
  readonly group: string;
};

/** Announces that a topic was deleted at the given wall-clock time (rule D23). */
export type DeletionRequest = {
  readonly kind: 'deletion';
  readonly deletion: TopicDeletion;
};

export type TopicDeletion = {
  readonly topic: string;
  readonly atWallMs: number;
};

/**
 * Hashes of the sender's data for the topics between `after` and `upTo`. The peer responds with the data that differs.
 * If a response was too long for one message, `resume` says where to continue.
 */
export type SyncRequest = {
  readonly kind: 'sync';
  /** The range begins after this topic. If null, it has no lower bound. */
  readonly after: string | null;
  /** The last topic in the range. If null, the range has no upper bound. */
  readonly upTo: string | null;
  readonly topics: readonly TopicDigest[];
  /** Hash of all topic deletions. */
  readonly deletions: string;
  readonly resume: SyncPosition | null;
  /** Earlier versions don't ask for held events, and would reject a position among them. */
  readonly wantsHeld?: boolean;
};

export type TopicDigest = {
  readonly topic: string;
  readonly registers: string;
  /** Missing or empty if the topic has no held events. */
  readonly held?: string;
  /** For each minute, a hash of the keys of all events that were completed in that minute. */
  readonly completions: { readonly [minute: string]: string };
};

export type SyncPosition = {
  readonly topic: string;
  readonly part: 'registers' | 'held' | 'completions';
  readonly id: string;
};

export type AskAnswer = {
  readonly kind: 'states';
  readonly states: readonly AskedState[];
  /** The responding member's last known states for the requested events, without the alert messages. */
  readonly registers: readonly WireRegister[];
  /** Each ID's oldest pending event. A member that is catching up is told of all that it may lack. */
  readonly held: readonly UnfinishedEvent[];
  /** See `backlogAgeMs` in `ownership/backlog.ts`. Only a member that is catching up is told. */
  readonly backlogAgeMs?: number | null;
};

/** An event on the responding member that is not complete. */
export type UnfinishedEvent = {
  readonly topic: string;
  readonly event: string;
  readonly key: string;
  readonly placeNs: string;
};

export type AskedState =
  | {
      readonly key: string;
      readonly state: 'complete';
      readonly completion: Completion;
      /** The state that has come of the event, or a newer one. */
      readonly register: WireRegister | null;
    }
  /**
   * The peer has the event. `handling` means that it has the turn for at least one handler, and `rank` is its priority for
   * the next turn.
   */
  | ({ readonly state: 'waiting' | 'handling'; readonly rank: number } & Omit<EventProgress, 'seen'>)
  | { readonly key: string; readonly state: 'unknown' };

export type SyncAnswer = {
  readonly kind: 'sync-part';
  readonly registers: readonly WireRegister[];
  readonly heldEvents?: readonly WireHeld[];
  readonly completions: readonly Completion[];
  readonly deletions: readonly TopicDeletion[];
  readonly next: SyncPosition | null;
  /** See `backlogAgeMs` in `ownership/backlog.ts`. */
  readonly backlogAgeMs?: number | null;
  /** In a sync's first response, the silences and acknowledgements that apply. */
  readonly silences?: readonly SilenceRecord[];
  /** See `Expiry`. `syncedMs` is the entry for the member that asks. */
  readonly expiredMs?: number | null;
  readonly syncedMs?: number | null;
};

/** What a member knows about recovered alerts that were forgotten (see `topics/expiry.ts`). Times are by the wall clock. */
export type Expiry = {
  /** When the last of them was completed. 0 if there is none. */
  readonly expiredMs: number;
  /** For each peer, when this member has last synced with it. */
  readonly syncedMs: { readonly [member: string]: number };
};

/**
 * The head of one source in a topic. If members disagree, `compareRegisters` decides (rule D23).
 */
export type WireRegister = {
  readonly topic: string;
  readonly event: string;
  readonly level: Level;
  readonly timeNs: string;
  /** Missing or null if the place is the time. */
  readonly placeNs?: string | null;
  readonly durationNs: string;
  readonly message: string;
  readonly details: string;
  /** The member that handled the event. */
  readonly member: string;
  /** The event's deduplication key. Empty on a member that has never been in a cluster. */
  readonly key: string;
  /** The previous level for this event ID. */
  readonly previousLevel: Level;
  /**
   * When the event reached its owner, by the wall clock, but never before an event or a deletion that the owner knew.
   * A topic deletion removes the states up to its own time.
   */
  readonly updatedWallMs: number;
  /** Missing or null if it is `updatedWallMs`. */
  readonly completedMs?: number | null;
  /** The event's measurement and group. The rows of early releases lack it. */
  readonly group?: string | null;
  /** The rows of early releases lack it. */
  readonly sends?: Sends;
  /** The rows of early releases lack it. */
  readonly origin?: EventOrigin | null;
  /** See `Register`. Missing if there are none. */
  readonly followers?: readonly string[];
};

/**
 * A `Publication` in JSON form, with 64-bit integers as strings. In `series` and `fields`, an integer is written as
 * `{"i":"12"}`, and a float that JSON can't represent as `{"f":"NaN"}`.
 */
export type WirePublication = Omit<
  Publication,
  | 'timeNs'
  | 'placeNs'
  | 'afterNs'
  | 'durationNs'
  | 'stateChangesIntervalNs'
  | 'series'
  | 'fields'
  | 'isStateOnly'
  | 'kind'
  | AddedFields
> &
  Partial<Pick<Publication, AddedFields>> & {
    /** The name of `isStateOnly` in stored rows. */
    readonly isSilent?: boolean;
    /** Missing or null for the other kinds. */
    readonly kind?: NodeKind | null;
    /** Missing or null if the place is the time. */
    readonly placeNs?: string | null;
    readonly afterNs?: string;
    readonly timeNs: string;
    readonly durationNs: string;
    readonly stateChangesIntervalNs: string;
    readonly series: readonly WireSeries[];
    readonly fields: { readonly [name: string]: JsonValue };
  };

/** Earlier store formats lack these. */
type AddedFields = 'node' | 'isCleared';

export type WireSeries = Omit<DataSeries, 'values'> & { readonly values: readonly (readonly JsonValue[])[] };

/** A period that the wall clock skipped, because it was set forward while the member was running. */
export interface Leap {
  readonly fromWallMs: number;
  readonly toWallMs: number;
}
