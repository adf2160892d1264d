/**
 * The forms that an event takes between its task and its topic's owners: a copy on its way to an owner (`EventCopy`),
 * or an event that a silence or an inhibitor holds back (`Held`). `Provenance` says how it has reached its topic.
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import type { HandlingCause } from '../../base/cores/observation.ts';
import { joinKey } from './event-key.ts';
import type { Level, Publication } from './publication.ts';

/** How a published event reached its topic. */
export interface Provenance {
  /** Tells otherwise identical events apart, and is part of the event's key (rule D15). Usually `0`. See `twinKey`. */
  readonly ordinal: string;
  /** The topics that it has passed through, the first one first. Empty if it comes straight from a task. */
  readonly via: readonly string[];
  /**
   * If the event was forwarded from another topic, the reason why that topic's owner handled it. If it came straight
   * from a task, always `first-owner`.
   */
  readonly cause: HandlingCause;
  /** Set if the event repeats the current level after an overtaken attempt. It holds the level of that attempt (rule D31). */
  readonly corrects?: Level;
  /** Set beside `corrects` if a person has asked to send the level again to this one handler. */
  readonly only?: string;
}

/**
 * The context that a forwarded event carries to its new topic: the topics it has already passed through, and the event
 * ID's previous level in the forwarding topic.
 */
export interface Origin {
  readonly provenance: Provenance;
  readonly previousLevel: Level;
}

/** The origin of an event that comes directly from a task. */
export const ofTask: Origin = { provenance: { ordinal: '0', via: [], cause: 'first-owner' }, previousLevel: 'OK' };

/** An event that has not been published in its topic. */
export interface Unsent {
  readonly publication: Publication;
  /** Set if a handler has forwarded it, or if it repeats a level. */
  readonly origin: Origin | null;
}

/** The newest event of one source that was held back. */
export interface Held extends Unsent {
  /** True if a silence or an acknowledgement holds it. Otherwise its alert node does, and publishes the level itself later. */
  readonly isSilenced: boolean;
  /**
   * When it was held back, by the wall clock of the member that did it, but after any deletion of its topic. In
   * milliseconds since 1970.
   */
  readonly heldWallMs: number;
}

/** One copy of a published event, as the publisher sends it to an owner. */
export interface EventCopy {
  /** Identifies the event on all members. See `eventKey`. */
  readonly key: string;
  readonly provenance: Provenance;
  readonly publication: Publication;
  /** The topic's owners, as the publisher knew them. An owner's position in this list is its rank. */
  readonly owners: readonly MemberId[];
  /** `MembersView.ownersVersion` when that list was made. */
  readonly ownersVersion: number;
  /** When it was first published, if that was long before an owner got this copy. Only the history uses it. */
  readonly happenedWallMs?: number | null;
}

type Source = Pick<Publication, 'task' | 'name' | 'group'>;

/** The key of a held event. There is one for each alert and source. */
export const heldRowKey = ({
  topic,
  event,
  name,
  group,
  task,
}: Pick<Publication, 'topic' | 'event'> & Source): string => joinKey([topic, event, name, group, task]);

/** The node's number is left out, because an edit can change it. What it has held must still end then. */
export const isSameSource = (a: Source, b: Source): boolean =>
  a.group === b.group && a.name === b.name && a.task === b.task;
