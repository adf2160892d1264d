/**
 * The two kinds of row in which the saved state of a node's groups is stored. `group-store.ts` writes them, and
 * `run-memory.ts` reads them.
 *
 * A *group row* has one group. A *page* has many, as text, which takes a fifth of the memory while the task runs. A
 * group's own row overrides what a page says about it. A `slot` is the number of the node (see `NodeRecord`). These are
 * stored formats, so a change needs a migration.
 */
import { joinKey } from '../../alerts/model/event-key.ts';
import type { WatchedGroup } from '../../alerts/publishing/opinions.ts';
import { remembered } from '../../base/values/remembered.ts';
import { flag, integer, list, shape, text } from '../../base/values/shape.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { Group, GroupSpace, GroupTable } from './groups.ts';

/** One group and its state. A null state says that the group has none, although a page still lists it. */
export type GroupRow = WatchedGroup & { readonly slot: number; readonly state: JsonValue };

/** A group that an earlier run has stored. `page` is null if it has come from its own row. */
export type StoredGroup = WatchedGroup & { readonly state: JsonValue; readonly page: number | null };

/** A page's groups that are grouped alike. Each entry has a group's tag values and its state. */
type PagePart = Omit<WatchedGroup, 'tagValues'> & { readonly entries: (readonly [readonly string[], JsonValue])[] };

const grouping = { name: text, byName: flag, tagNames: list(text) };
const groupRow = shape({ slot: integer(0, Number.MAX_SAFE_INTEGER), ...grouping, tagValues: list(text) });
const partGrouping = shape(grouping);

export const isGroupRow = (value: unknown): value is GroupRow => groupRow(value, 'row') === null;

export function groupRowKey(slot: number, group: Group): string {
  return joinKey([String(slot), group.id]);
}

export function pageKey(slot: number, page: number): string {
  return `${slot}#${page}`;
}

/** Undefined for the key of any other row. */
export function parsePageKey(key: string): { readonly slot: number; readonly page: number } | undefined {
  const match = /^(\d+)#(\d+)$/.exec(key);
  return match === null ? undefined : { slot: Number(match[1]), page: Number(match[2]) };
}

export function formatPage(states: readonly (readonly [Group, JsonValue])[]): string {
  const parts = new Map<GroupSpace, PagePart>();

  for (const [group, state] of states) {
    const { name, byName, tagNames, tagValues } = namesOf(group);
    const part = remembered(parts, group.space, (): PagePart => ({ name, byName, tagNames, entries: [] }));
    part.entries.push([tagValues, state]);
  }
  return JSON.stringify([...parts.values()]);
}

/** Undefined if the page is damaged. */
export function parsePage(row: JsonValue, page: number): readonly StoredGroup[] | undefined {
  const parts = typeof row === 'string' ? parseJson(row) : undefined;
  if (!Array.isArray(parts) || !parts.every(isPagePart)) return undefined;

  return parts.flatMap(({ name, byName, tagNames, entries }) =>
    entries.map(([tagValues, state]) => ({ name, byName, tagNames, tagValues, state, page })),
  );
}

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    // The caller reports the page as damaged.
    return undefined;
  }
}

function isPagePart(value: unknown): value is PagePart {
  if (partGrouping(value, 'page') !== null) return false;

  const { tagNames, entries } = value as Pick<PagePart, 'tagNames'> & { readonly entries: unknown };
  const areTagValues = (values: unknown): boolean =>
    Array.isArray(values) && values.length === tagNames.length && values.every((one) => typeof one === 'string');
  const isEntry = (entry: unknown): boolean => Array.isArray(entry) && entry.length === 2 && areTagValues(entry[0]);

  return Array.isArray(entries) && entries.every(isEntry);
}

/** Names a group so that another run, or another member, can find it. */
export function namesOf(group: Group): WatchedGroup {
  const { tagNames, byName } = group.dimensions;
  return { name: group.name, byName, tagNames, tagValues: tagNames.map((tag) => group.tagValue(tag)) };
}

/** The reverse of `namesOf`. It adds the group to the table if that lacks it. */
export function groupFrom(groups: GroupTable, { name, byName, tagNames, tagValues }: WatchedGroup): Group {
  return groups.ofTags(groups.space(name, { tagNames, byName }), tagNames, tagValues);
}
