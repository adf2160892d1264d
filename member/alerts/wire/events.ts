/**
 * Converts events between their form in memory and the plain form in which they are stored and sent to other members.
 * The plain form has 64-bit integers as text, and leaves out what earlier releases would reject. `messages.ts` declares
 * it.
 */
import { setOwn } from '../../base/values/own-members.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { EventCopy, Held, Provenance } from '../model/copy.ts';
import { isNodeKind, type DataSeries, type DataValue, type EventKind, type Publication } from '../model/publication.ts';
import { fitForCluster } from '../model/size.ts';
import type { StoredHeld } from './message-reader.ts';
import type { PublicationCopy, WireHeld, WirePublication, WireSeries } from './messages.ts';

/**
 * Converts a data value to JSON. Integers, NaN and infinities are tagged, because JSON can't distinguish integers from
 * floats or represent non-finite numbers.
 */
export function toWireValue(value: DataValue): JsonValue {
  if (typeof value === 'bigint') return { i: value.toString() };
  if (typeof value === 'number' && (!Number.isFinite(value) || Object.is(value, -0)))
    return { f: Object.is(value, -0) ? '-0' : String(value) };
  return value;
}

/** The inverse of `toWireValue`. Returns undefined for a value that `toWireValue` could not have produced. */
export function fromWireValue(value: unknown): DataValue | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value;
  if (typeof value !== 'object') return undefined;
  if ('i' in value && typeof value.i === 'string' && isInt64(value.i)) return BigInt(value.i);
  if ('f' in value && typeof value.f === 'string') return Number(value.f);

  return undefined;
}

export function isInt64(text: unknown): text is string {
  if (typeof text !== 'string' || !/^-?\d{1,19}$/.test(text)) return false;
  // Only a number that starts with 9 can be too large, and parsing is slow.
  return !/^-?9/.test(text) || BigInt.asIntN(64, BigInt(text)) === BigInt(text);
}

/** Both directions name each field, because a spread with changed fields takes several times as long. */
export function toWirePublication(publication: Publication): WirePublication {
  const wire: WirePublication = {
    topic: publication.topic,
    event: publication.event,
    level: publication.level,
    message: publication.message,
    details: publication.details,
    name: publication.name,
    group: publication.group,
    tags: publication.tags,
    task: publication.task,
    category: publication.category,
    recoverable: publication.recoverable,
    stateChangesOnly: publication.stateChangesOnly,
    replay: publication.replay,
    node: publication.node,
    isSilent: publication.isStateOnly,
    isCleared: publication.isCleared,
    kind: isNodeKind(publication.kind) ? publication.kind : null,
    timeNs: publication.timeNs.toString(),
    placeNs: toWirePlace(publication),
    afterNs: publication.afterNs.toString(),
    durationNs: publication.durationNs.toString(),
    stateChangesIntervalNs: publication.stateChangesIntervalNs.toString(),
    series: publication.series.map(toWireSeries),
    fields: mapValues(publication.fields, toWireValue),
  };
  if (publication.isOfOneTask === true) Object.assign(wire, { isOfOneTask: true });
  if (publication.tested !== undefined) return Object.assign(wire, { tested: publication.tested });

  return publication.roster ? { ...wire, roster: publication.roster } : wire;
}

export function toWirePlace({ timeNs, placeNs }: Pick<Publication, 'timeNs' | 'placeNs'>): string | null {
  return placeNs === timeNs ? null : placeNs.toString();
}

/** Converts a validated message back to a publication. */
export function fromWirePublication(wire: WirePublication, provenance?: Provenance): Publication {
  const publication: Publication = {
    topic: wire.topic,
    event: wire.event,
    level: wire.level,
    message: wire.message,
    details: wire.details,
    name: wire.name,
    group: wire.group,
    tags: wire.tags,
    task: wire.task,
    category: wire.category,
    recoverable: wire.recoverable,
    stateChangesOnly: wire.stateChangesOnly,
    replay: wire.replay,
    node: wire.node ?? 0,
    isStateOnly: wire.isSilent ?? false,
    isCleared: wire.isCleared ?? false,
    timeNs: BigInt(wire.timeNs),
    placeNs: BigInt(wire.placeNs ?? wire.timeNs),
    kind: wire.kind ?? kindOf(wire, provenance),
    afterNs: BigInt(wire.afterNs ?? 0),
    durationNs: BigInt(wire.durationNs),
    stateChangesIntervalNs: BigInt(wire.stateChangesIntervalNs),
    series: wire.series.map(fromWireSeries),
    fields: mapValues(wire.fields, (value) => fromWireValue(value) ?? null),
  };
  if (wire.isOfOneTask === true) Object.assign(publication, { isOfOneTask: true });
  if (wire.tested?.length) return Object.assign(publication, { tested: wire.tested });

  return wire.roster ? { ...publication, roster: wire.roster } : publication;
}

/** Earlier versions reject a call with a kind that they don't know, so the others are told by the event's fields. */
function kindOf(wire: WirePublication, provenance: Provenance | undefined): EventKind {
  if (provenance?.corrects !== undefined) return provenance.only === undefined ? 'correction' : 'resent';
  if (wire.stateChangesOnly) return 'unplaced';
  if (provenance !== undefined && provenance.via.length > 0) return 'forwarded';
  if (wire.isCleared === true) return 'cleared';
  if (wire.task === '' && !wire.roster) return 'summary';

  return wire.isSilent === true && wire.level !== 'OK' ? 'carried' : 'unplaced';
}

export function toWireCopy(given: EventCopy): PublicationCopy {
  const { key, provenance, owners, ownersVersion, publication, happenedWallMs = null } = given;
  const { ordinal, via, cause, corrects = null, only } = provenance;
  const copy = {
    key,
    ordinal,
    via,
    cause,
    corrects,
    owners,
    ownersVersion,
    publication: toWirePublication(publication),
    ...(happenedWallMs !== null && { happenedWallMs }),
  };

  return only === undefined ? copy : { ...copy, only };
}

export function fromWireCopy(wire: PublicationCopy): EventCopy {
  const { key, ordinal, via, cause, corrects = null, only = null, owners, ownersVersion, publication } = wire;
  const provenance =
    corrects === null ? { ordinal, via, cause } : { ordinal, via, cause, corrects, ...(only !== null && { only }) };
  const copy = { key, provenance, owners, ownersVersion, publication: fromWirePublication(publication, provenance) };

  return typeof wire.happenedWallMs === 'number' ? { ...copy, happenedWallMs: wire.happenedWallMs } : copy;
}

export function toWireHeld({ publication, origin, isSilenced, heldWallMs }: Held): WireHeld {
  const { provenance = { ordinal: '0', via: [], cause: 'first-owner' }, previousLevel = 'OK' } = origin ?? {};
  const copy = toWireCopy({
    key: '',
    provenance,
    publication: fitForCluster(publication),
    owners: [],
    ownersVersion: 0,
  });
  return { copy, previousLevel, isSilenced, heldWallMs };
}

export function fromWireHeld({ copy, previousLevel, isSilenced, heldWallMs }: WireHeld): Held {
  const { publication, provenance } = fromWireCopy(copy);
  return {
    publication,
    origin: provenance.via.length === 0 ? null : { provenance, previousLevel },
    isSilenced,
    heldWallMs,
  };
}

function toWireSeries(series: DataSeries): WireSeries {
  return { ...series, values: series.values.map((row) => row.map(toWireValue)) };
}

function fromWireSeries(series: WireSeries): DataSeries {
  return { ...series, values: series.values.map((row) => row.map((value) => fromWireValue(value) ?? null)) };
}

export function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From) => To,
): Record<string, To> {
  const changed: Record<string, To> = {};
  for (const [name, value] of Object.entries(record)) setOwn(changed, name, change(value));
  return changed;
}

export function toStoredHeld(one: Held): StoredHeld {
  const { copy, previousLevel, isSilenced, heldWallMs } = toWireHeld(one);
  return Object.assign(copy, { previousLevel, isSilenced, heldWallMs });
}
