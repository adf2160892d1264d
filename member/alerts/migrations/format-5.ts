/**
 * Migrates the rows of the alerts core from store format 4 to 5.
 *
 * It runs once, when a member opens an older store, and yields the writes that convert it.
 */
import { isObject } from '../../base/values/shape.ts';
import type { StoreRows, StoreWrite } from '../../base/cores/store.ts';
import { fromStoredBlock, type StoredBlock } from '../history/block.ts';
import { namesOf } from '../history/terms.ts';
import { heldRowKey } from '../model/copy.ts';
import { isStoredHeld } from '../wire/message-reader.ts';

export function* toFormat5(rows: (table: string) => StoreRows): Iterable<StoreWrite> {
  // Held events are kept for each task. Their time only has to follow the deletions of their topic, which they have outlived.
  let heldWallMs = 0;
  for (const table of ['alert-deletions', 'alert-expiry'])
    for (const [, row] of rows(table))
      if (isObject(row)) heldWallMs = Math.max(heldWallMs, Number(row['atWallMs'] ?? row['expiredMs'] ?? 0) + 1);

  for (const [key, row] of rows('alert-held')) {
    const value = isObject(row) ? { heldWallMs, ...row } : null;
    if (!isStoredHeld(value)) continue;
    yield { table: 'alert-held', key, value: null };
    yield { table: 'alert-held', key: heldRowKey(value.publication), value };
  }

  // These rows don't have their handler's definition, so they join its queue when it starts.
  for (const [key, row] of rows('alert-collected')) {
    yield { table: 'alert-collected', key, value: null };
    yield { table: 'alert-retries', key: `collected ${key}`, value: Object.assign({ previousLevel: 'OK' }, row) };
  }

  for (const [key, row] of rows('history-blocks'))
    yield { table: 'history-names', key, value: namesOf(fromStoredBlock(row as StoredBlock)) };
}
