/**
 * Builds the keys by which members recognize the same event, and the same source. Several members run one task, and
 * each publishes its own *twin* of an event. Equal keys are how the owners send only one of them (rule D15). Keys are
 * stored and sent, so their form must never change.
 */
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { textHash } from '../../base/values/murmur3.ts';
import type { EventFacts, EventRef } from '../../base/cores/observation.ts';
import { isNodeKind, type Publication } from './publication.ts';

/** Keys longer than this many UTF-8 bytes are shortened with a hash, because the store allows at most 1024 bytes. */
const longestKeyBytes = 1000;
const encoder = new TextEncoder();

/** Escapes the separator, so that different parts can't give the same key. */
function escaped(part: string): string {
  return part.includes('|') || part.includes('\\') ? part.replace(/[\\|]/g, '\\$&') : part;
}

/** Joins the parts into a key that identifies them uniquely and is short enough to store. */
export function joinKey(parts: readonly string[]): string {
  const text = parts.map(escaped).join('|');
  if (text.length * 3 <= longestKeyBytes || encoder.encode(text).length <= longestKeyBytes) return text;
  return `${Array.from(text).slice(0, 150).join('')}#${textHash(text)}${textHash(`${text}|`)}`;
}

/**
 * The key that twins share (rule D15). `ordinal` is a counter that tells otherwise identical publications apart. When a
 * handler forwards an event to another topic, the source topic is appended to `ordinal`, as in `0<cpu`. The key is
 * therefore the same no matter which member forwards the event.
 */
export function twinKey(publication: Publication, ordinal: string): string {
  const { topic, event, timeNs, level, name, group, replay } = publication;
  const parts = [topic, event, timeNs.toString(), level, name, group, ordinal];
  // The two sides of a split may sum up different events, with the same level and time.
  if (publication.kind === 'summary') parts.push(textHash(publication.details));
  return joinKey(replay === null ? parts : [...parts, replay]);
}

/**
 * The key that identifies an event. Twins that the owners may judge differently get different keys, so that a dropped
 * one never blocks a better one. So do forwarded twins: the first topic may have sent both, with another level between.
 */
export function eventKey(publication: Publication, ordinal: string): string {
  const { kind, timeNs, placeNs, afterNs } = publication;
  const twin = twinKey(publication, ordinal);
  const hasNodePlace = isNodeKind(kind) || kind === 'forwarded';

  return !hasNodePlace || (placeNs === timeNs && kind !== 'repeat')
    ? twin
    : `${twin}@${textHash(`${placeNs} ${afterNs}`)}`;
}

/** The length of what `eventKey` appends. */
const placeLength = 17;

/** The `twinKey` within an `eventKey`. */
export function twinKeyOf(key: string): string {
  return key.charAt(key.length - placeLength) === '@' ? key.slice(0, -placeLength) : key;
}

type Source = Pick<Publication, 'name' | 'group' | 'task' | 'node'>;

/** An event's measurement and group as one string. Members that know no places take this for its source. */
export function groupOf({ name, group }: Pick<Source, 'name' | 'group'>): string {
  return joinKey([name, group]);
}

/** Names the alert node and the group that an event comes from. Only events from one source have an order. */
export function sourceOf(source: Source): string {
  return source.task === '' ? groupOf(source) : `${groupOf(source)}|${source.node}@${source.task}`;
}

/** The task within a `sourceOf`. Undefined if it names none, or is that of another group. */
export function taskOfSource(source: string, of: Pick<Source, 'name' | 'group'>): string | undefined {
  const start = `${groupOf(of)}|`;
  return source.startsWith(start) ? source.slice(source.indexOf('@', start.length) + 1) : undefined;
}

/** How observations name an event. */
export function eventRef(
  key: string,
  event: { topic: string; event: string; level: string; timeNs: bigint },
): EventRef {
  return { topic: event.topic, event: event.event, level: event.level, eventTime: formatRfc3339(event.timeNs), key };
}

/** What an observation says about an event, besides its `eventRef`. */
export function eventFacts({ name, task, durationNs, tags, isStateOnly, isCleared }: Publication): EventFacts {
  const facts = { name, task, duration: durationNs.toString(), tags, ...(isCleared && { isCleared }) };
  return isStateOnly ? { ...facts, isStateOnly } : facts;
}

/** Names one alert in maps: its topic and its ID. */
export function alertKey({ topic, event }: Pick<Publication, 'topic' | 'event'>): string {
  return `${topic.length} ${topic}${event}`;
}

/** Padded, so that the store's order of keys is that of the numbers. */
export function sequenceRowKey(sequence: number): string {
  return String(sequence).padStart(16, '0');
}
