/**
 * Migrates the rows of the alerts core from store format 3 to 4.
 *
 * It runs once, when a member opens an older store, and yields the writes that convert it.
 */
import type { JsonValue, StoreRows, StoreWrite } from '../../base/cores/store.ts';
import { heldRowKey } from '../model/copy.ts';
import { joinKey } from '../model/event-key.ts';
import { ofNoNode, type Publication } from '../model/publication.ts';
import { toStoredHeld } from '../wire/events.ts';
import { isStoredRegister, type StoredRegister } from '../wire/message-reader.ts';
import { fromWireRegister } from '../wire/registers.ts';

export function* toFormat4(rows: (table: string) => StoreRows): Iterable<StoreWrite> {
  yield* bySource([...rows('alert-registers')]);

  const silenced = new Set<string>();
  for (const [key, row] of rows('alert-silenced')) {
    if (typeof row !== 'object' || row === null) continue;
    silenced.add(key);
    yield { table: 'alert-silenced', key, value: null };
    yield { table: 'alert-held', key, value: Object.assign({ isSilenced: true }, row) };
  }

  for (const [key, row] of rows('alert-held-back')) {
    if (!isStoredRegister(row)) continue;

    const publication = publicationOf(row);
    const held = toStoredHeld({ publication, origin: null, isSilenced: false, heldWallMs: row.updatedWallMs });
    yield { table: 'alert-held-back', key, value: null };
    if (!silenced.has(heldRowKey(publication)))
      yield { table: 'alert-held', key: heldRowKey(publication), value: held };
  }
}

/** The states of an ID's other groups are now stored by source. The newest state stands in for the last sync. */
function* bySource(all: readonly (readonly [string, JsonValue])[]): Iterable<StoreWrite> {
  let newestMs = 0;
  for (const [key, row] of all) {
    if (!isStoredRegister(row)) continue;

    if (row.key !== '') newestMs = Math.max(newestMs, row.updatedWallMs);

    const newKey = joinKey([row.topic, row.event, fromWireRegister(row).source ?? '']);
    if (key === newKey || key === joinKey([row.topic, row.event])) continue;

    yield { table: 'alert-registers', key, value: null };
    yield { table: 'alert-registers', key: newKey, value: row };
  }

  if (newestMs > 0) yield { table: 'alert-expiry', key: 'all', value: { expiredMs: 0, syncedMs: { '': newestMs } } };
}

/** An inhibited event is only shown and never sent, so it needs no data. */
function publicationOf(row: StoredRegister): Publication {
  const { level, timeNs, placeNs, durationNs, message, details, origin } = fromWireRegister(row);
  const { task = '', node = 0, name = '', group = '', tags = {} } = origin ?? {};
  const state = { topic: row.topic, event: row.event, level, timeNs, placeNs, durationNs, message, details };
  const data = { series: [], fields: {}, recoverable: true, stateChangesOnly: false };

  return { ...ofNoNode, ...state, ...data, kind: 'unplaced', task, node, name, group, tags };
}
