/** The groups that the deadmen of a task watch, as far as its stored rows tell while it doesn't run. */
import type { WatchedGroup } from '../../alerts/publishing/opinions.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { grouped } from '../../base/values/grouped.ts';
import { isGroupRow, type GroupRow } from '../engine/stored-groups.ts';
import type { WatchList } from '../ports/attached-run.ts';
import type { MemoryPort } from '../ports/live-task.ts';
import { isNodeRecord, nodesKey, upstreamHashOf } from './node-record.ts';

/**
 * The row with the groups that the task's next run takes over from another task. Each entry is a `GroupRow`, whose state
 * is the upstream hash of the deadman that has watched it. That run deletes the row, and so does an earlier release.
 */
const inheritedKey = 'inherited';

type Rows = ReturnType<MemoryPort['rows']>;

export function leaveForNextRun(port: MemoryPort, lists: readonly Omit<WatchList, 'cleared'>[]): void {
  const entries = lists.flatMap(({ upstreamHash, groups }) =>
    groups.map((group) => ({ ...group, slot: 0, state: upstreamHash })),
  );
  if (entries.length === 0) return;

  port.set(inheritedKey, entries);
  port.commit();
}

/** By the upstream hash. */
export function inheritedGroups(rows: Rows): ReadonlyMap<JsonValue, readonly GroupRow[]> {
  return grouped(listIn(rows.get(inheritedKey)).filter(isGroupRow), ({ state }) => state);
}

export function storedWatchLists(rows: Rows): readonly WatchList[] {
  const records = listIn(rows.get(nodesKey)).filter(isNodeRecord);
  const hashes = new Map(records.map((record) => [record.slot, upstreamHashOf(record)]));

  // A deadman saves `true` or a count for each of its groups.
  const own = [...rows.values()].filter(isGroupRow).filter(({ state }) => state === true || typeof state === 'number');
  const lists = [...inheritedGroups(rows), ...grouped(own, ({ slot }) => hashes.get(slot))];

  return lists.flatMap(([upstreamHash, groups]) =>
    typeof upstreamHash === 'string' ? { upstreamHash, groups: groups.map(watchedOf), cleared: [] } : [],
  );
}

const listIn = (row: JsonValue | undefined): readonly unknown[] => (Array.isArray(row) ? row : []);
const watchedOf = ({ name, byName, tagNames, tagValues }: GroupRow): WatchedGroup => ({
  name,
  byName,
  tagNames,
  tagValues,
});
