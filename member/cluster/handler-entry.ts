import type { MemberId } from '../base/ids.ts';
import type { JsonValue } from '../base/store.ts';
import { compareStamps, type Stamp } from './hybrid-clock.ts';

/**
 * A handler that a user defined on a topic, rather than inline in a task's script. Has the same shape as `HandlerSpec`
 * in the alerts core.
 */
export interface HandlerDefinition {
  /** Unique within its topic. */
  readonly id: string;
  readonly topic: string;
  readonly kind: string;
  /** Null if none were given. */
  readonly options: { readonly [name: string]: JsonValue } | null;
  /** A lambda as text. If empty, every event matches. */
  readonly match: string;
}

/**
 * One replicated handler, or a deletion marker. If two entries have the same key, the one with the later stamp wins.
 */
export interface HandlerEntry {
  /** `topic/id`. */
  readonly key: string;
  readonly stamp: Stamp;
  /** Null if deleted. The entry is then a tombstone (rule D12). */
  readonly definition: HandlerDefinition | null;
  /** The members that have stored the tombstone, as `id@epoch`. Empty if the handler has not been deleted. */
  readonly acks: readonly string[];
}

/** The part of an entry that members compare during a sync. */
export interface HandlerSummary {
  readonly key: string;
  readonly stamp: Stamp;
  readonly isDeleted: boolean;
  readonly acks: readonly string[];
}

export interface TombstoneAcks {
  readonly key: string;
  readonly stamp: Stamp;
  readonly acks: readonly string[];
}

export function handlerKey(topic: string, id: string): string {
  return `${topic}/${id}`;
}

/** Splits a key. Neither topics nor IDs contain a slash. */
export function splitHandlerKey(key: string): { readonly topic: string; readonly handler: string } {
  const slash = key.indexOf('/');
  return { topic: key.slice(0, slash), handler: key.slice(slash + 1) };
}

export function membershipKey(id: MemberId, epoch: number): string {
  return `${id}@${epoch}`;
}

export function isLaterEntry(entry: { readonly stamp: Stamp }, than: { readonly stamp: Stamp }): boolean {
  return compareStamps(entry.stamp, than.stamp) > 0;
}
