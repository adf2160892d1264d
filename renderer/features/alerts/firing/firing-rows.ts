/** Groups the firing alerts. This module has no side effects. */
import type { Firing } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/grouped.ts';

/** `task`, `topic`, `none`, or `tag:` and a tag's name. */
export type Grouping = string;

export type FiringRow =
  | {
      readonly kind: 'group';
      readonly key: string;
      readonly group: string;
      readonly alerts: readonly Firing[];
      readonly isOpen: boolean;
    }
  | { readonly kind: 'alert'; readonly key: string; readonly group: string | null; readonly alert: Firing }
  | { readonly kind: 'more'; readonly key: string; readonly group: string; readonly count: number };

/** How much of a group is shown. */
export type Opening = 'closed' | 'some' | 'all';

const firstRows = 5;
const mostOpen = 50;

export function groupOf({ task, topic, tags }: Firing, grouping: Grouping): string {
  if (grouping === 'topic') return topic;
  if (grouping === 'task') return task || 'Unknown task';
  const name = grouping.slice('tag:'.length);
  if (tags === undefined) return 'Unknown tags';
  return Object.hasOwn(tags, name) ? `${name}=${tags[name]}` : `No ${name}`;
}

/** Groups are in the order of their worst alert. While `isSearching`, all of them start open. */
export function firingRows(
  alerts: readonly Firing[],
  grouping: Grouping,
  openings: ReadonlyMap<string, Opening>,
  isSearching: boolean,
): readonly FiringRow[] {
  const rowOf = (alert: Firing, group: string | null): FiringRow => ({ kind: 'alert', key: alert.key, group, alert });
  if (grouping === 'none') return alerts.map((alert) => rowOf(alert, null));
  const groups = grouped(alerts, (alert) => groupOf(alert, grouping));
  return [...groups].flatMap(([group, own]): readonly FiringRow[] => {
    const isUrgent = own.length <= mostOpen && own.some(({ level }) => level === 'CRITICAL');
    const opening = openings.get(group) ?? (isUrgent || isSearching || groups.size === 1 ? 'some' : 'closed');
    const shown = opening === 'all' ? own : own.slice(0, opening === 'some' ? firstRows : 0);
    const count = opening === 'some' ? own.length - shown.length : 0;
    return [
      { kind: 'group', key: groupKey(group), group, alerts: own, isOpen: opening !== 'closed' },
      ...shown.map((alert) => rowOf(alert, group)),
      ...(count > 0 ? [{ kind: 'more', key: `more ${group}`, group, count } as const] : []),
    ];
  });
}

export const groupKey = (group: string): string => `group ${group}`;

/** Keeps the alerts in the places that they had. Those that had none are left out. */
export function inHeldOrder(alerts: readonly Firing[], places: ReadonlyMap<string, number>): readonly Firing[] {
  return alerts
    .filter(({ key }) => places.has(key))
    .sort((a, b) => (places.get(a.key) ?? 0) - (places.get(b.key) ?? 0));
}
