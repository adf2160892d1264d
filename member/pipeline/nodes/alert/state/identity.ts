/**
 * What a group's alert is called. Its ID is rendered from the tags of each event, so it can change from one to the next.
 *
 * Invariant: a deadman's open alert ends under the ID that it began with, even if an edit has renumbered the node that the
 * deadman watches. That node's name is part of the default ID.
 */
import type { TagSet } from '../../../../influx/tag-table.ts';
import type { EventSubject } from '../definition/templates.ts';

/**
 * Caches an event's tags and the event ID rendered from them, so that consecutive points with the same tags can reuse
 * the ID. It is rendered again if the cluster's ID changes, because the `.id()` template may include the cluster's ID.
 */
export interface NamedEvent {
  readonly clusterId: string;
  readonly tags: TagSet;
  readonly subject: EventSubject;
  readonly id: string;
}

export class Identity {
  /** The measurement and the ID of the group's last event, or of its first point. */
  #name: string;
  #id: string;
  /** The last event's tags and ID. Undefined unless they may be needed again. */
  #named: NamedEvent | undefined;
  /** The name that the watched node had when the alert began. Undefined unless it has another now. */
  #formerlyWatched: string | undefined;

  constructor(name: string, id: string) {
    this.#name = name;
    this.#id = id;
  }

  get name(): string {
    return this.#name;
  }

  get id(): string {
    return this.#id;
  }

  get named(): NamedEvent | undefined {
    return this.#named;
  }

  get formerlyWatched(): string | undefined {
    return this.#formerlyWatched;
  }

  /** A calm group keeps its name and its ID. */
  get isCalm(): boolean {
    return this.#named === undefined && this.#formerlyWatched === undefined;
  }

  /** The group has an event with this name. The event of a group that is gone has a sibling's point, and so keeps the ID. */
  noteEvent(named: NamedEvent, { isWorthKeeping, isGone }: { isWorthKeeping: boolean; isGone: boolean }): void {
    this.#named = isWorthKeeping ? named : undefined;
    this.#name = named.subject.name;
    if (this.#formerlyWatched === undefined && !isGone) this.#id = named.id;
  }

  keepId(formerlyWatched: string): void {
    this.#formerlyWatched = formerlyWatched;
  }

  releaseId(): void {
    this.#formerlyWatched = undefined;
  }
}
