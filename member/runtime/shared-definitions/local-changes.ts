/**
 * Warns of the tasks and templates that this member doesn't have as the cluster's table does (rule D46). They were
 * changed while sharing was off, or have never been shared. They are reported, and never undone.
 */
import { fewNames } from '../../base/text/few-names.ts';
import { remembered } from '../../base/values/remembered.ts';
import { compareStamps } from '../../cluster/hybrid-clock.ts';
import { isTombstone, type TableEntry } from '../../cluster/table-entry.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { inOrder } from '../../tasks/catalog.ts';
import {
  findSourceEntry,
  isLocal,
  isTaskItem,
  itemDigest,
  parseItem,
  splitItemKey,
  type CatalogItem,
  type Holdings,
  type ItemKind,
} from './versions.ts';

/** At most two warnings: one for changed items, and one for unshared ones. `address` is that of this member's API. */
export function localChangeWarnings(
  holdings: Holdings,
  entries: readonly TableEntry[],
  address: string,
): readonly Warning[] {
  const warnings: Warning[] = [];

  const changedItems = entries.filter((entry) => isChangedHere(holdings, entry)).map(({ key }) => splitItemKey(key));
  const changed = changedItems.map(({ kind, id }) => itemName(kind, id)).sort();
  if (changed.length > 0) {
    const summary = 'shared with the cluster, but changed or missing on this member';
    const advice =
      "to take the cluster's version, save it on a member that has it; to make this member's change on all, repeat it here";

    warnings.push({
      ...warning('tasks-changed-here', changed, summary, `: ${fewNames(changed)}; ${advice}`),
      names: changed,
    });
  }

  const names = listUnsharedNames(holdings).filter((name) => !changed.includes(name));
  if (names.length > 0) {
    const align = `kapacitor-lab align --like ${address} --to CLUSTER`;
    const details = `: ${fewNames(names)}; save each once, or share all with ${align}`;
    warnings.push({ ...warning('tasks-unshared', names, 'not shared with the other members yet', details), names });
  }

  return warnings;
}

/** A cache of the status in each entry, so that its row is parsed only once. */
const statuses = new WeakMap<TableEntry, string>();

/** Whether the member has taken a live entry, but now has another version or status, or none. A file's cover doesn't count. */
function isChangedHere(holdings: Holdings, entry: TableEntry): boolean {
  const taken = holdings.lastTaken(entry.key);
  if (isTombstone(entry) || taken === undefined || compareStamps(taken.stamp, entry.stamp) !== 0) return false;

  const { kind, id } = splitItemKey(entry.key);
  const held = holdings.catalog[kind].get(id);
  if (held === undefined) return true;
  if (isLocal(holdings, held)) return false;

  const sharedStatus = remembered(statuses, entry, () => itemStatus(parseItem(kind, id, entry.save?.row ?? '')));
  return itemDigest(held) !== taken.digest || itemStatus(held) !== sharedStatus;
}

/** `enabled` or `disabled` for a task, and empty for a template. */
function itemStatus(item: CatalogItem | null | undefined): string {
  return isTaskItem(item) ? item.status : '';
}

/** Names the items that could be shared but are not. */
function listUnsharedNames(holdings: Holdings): readonly string[] {
  const names: string[] = [];

  for (const kind of ['tasks', 'templates'] as const) {
    for (const item of inOrder<CatalogItem>(holdings.catalog[kind])) {
      if (isLocal(holdings, item) || findSourceEntry(holdings, kind, item.id)) continue;
      names.push(itemName(kind, item.id));
    }
  }

  return names;
}

function itemName(kind: ItemKind, id: string): string {
  return kind === 'tasks' ? `task/${id}` : `template/${id}`;
}
