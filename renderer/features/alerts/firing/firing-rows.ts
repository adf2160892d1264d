/** Groups the firing alerts. This module has no side effects. */
import { severity, type Firing, type FiringFilter } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { UnreadTopic } from '../../../shared/alerts/firing.ts';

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
  | ({ readonly kind: 'unread'; readonly key: string; readonly group: null } & UnreadTopic)
  | { readonly kind: 'more'; readonly key: string; readonly group: string; readonly count: number };

/** How much of a group is shown. */
export type Opening = 'closed' | 'some' | 'all';

const firstRows = 5;
const mostOpen = 50;
/** With so few alerts, every group starts open. */
const fewAlerts = 20;

/** A `group` or `aggregate` handler raises its alerts without a task. An alert of an unknown origin has no tags either. */
export const isFromHandler = ({ task, tags }: Firing): boolean => !task && tags !== undefined;

export function groupOf(alert: Firing, grouping: Grouping): string {
  const { task, topic, tags } = alert;
  if (grouping === 'topic') return topic;
  if (grouping === 'task') return isFromHandler(alert) ? 'Grouped alerts' : task || 'Unknown task';

  const name = grouping.slice('tag:'.length);
  if (tags === undefined) return 'Unknown tags';
  return Object.hasOwn(tags, name) ? `${name}=${tags[name]}` : `No ${name}`;
}

/**
 * Groups are in the order of their worst alert. While `isSearching`, all of them start open. Each `unread` topic has a
 * row. While there are any, topics are sorted by level and name, so that one stays in its place when it has been read.
 */
export function firingRows(
  alerts: readonly Firing[],
  grouping: Grouping,
  openings: ReadonlyMap<string, Opening>,
  isSearching: boolean,
  unread: readonly UnreadTopic[] = [],
): readonly FiringRow[] {
  const rowOf = (alert: Firing, group: string | null): FiringRow => ({ kind: 'alert', key: alert.key, group, alert });
  const waiting = unread.map((one): FiringRow => ({ kind: 'unread', key: groupKey(one.topic), group: null, ...one }));
  if (grouping === 'none') return [...alerts.map((alert) => rowOf(alert, null)), ...waiting];
  const groups = grouped(alerts, (alert) => groupOf(alert, grouping));
  const areAllOpen = isSearching || groups.size === 1 || alerts.length + unread.length <= fewAlerts;
  const read = Array.from(groups, ([group, own]): readonly FiringRow[] => {
    const isUrgent = own.length <= mostOpen && own.some(({ level }) => level === 'CRITICAL');
    const opening = openings.get(group) ?? (isUrgent || areAllOpen ? 'some' : 'closed');
    const shown = opening === 'all' ? own : own.slice(0, opening === 'some' ? firstRows : 0);
    const count = opening === 'some' ? own.length - shown.length : 0;
    return [
      { kind: 'group', key: groupKey(group), group, alerts: own, isOpen: opening !== 'closed' },
      ...shown.map((alert) => rowOf(alert, group)),
      ...(count > 0 ? [{ kind: 'more', key: `more ${group}`, group, count } as const] : []),
    ];
  });
  if (grouping !== 'topic' || unread.length === 0) return [...read.flat(), ...waiting];
  return [...read, ...waiting.map((row) => [row])]
    .map((rows) => ({ rows, key: rows[0]?.key ?? '', rank: rankOf(rows[0]) }))
    .sort((a, b) => b.rank - a.rank || (a.key < b.key ? -1 : 1))
    .flatMap(({ rows }) => rows);
}

function rankOf(row: FiringRow | undefined): number {
  if (row?.kind === 'group') return row.alerts.reduce((worst, { level }) => Math.max(worst, severity[level]), 0);
  return row?.kind === 'unread' ? severity[row.level] : 0;
}

export const groupKey = (group: string): string => `group ${group}`;

/** Keeps the alerts in their places, or in that of their unread topic. Those that had none are left out. */
export function inHeldOrder(alerts: readonly Firing[], places: ReadonlyMap<string, number>): readonly Firing[] {
  const placeOf = ({ key, topic }: Firing): number => places.get(key) ?? places.get(groupKey(topic)) ?? -1;
  return alerts.filter((alert) => placeOf(alert) >= 0).sort((a, b) => placeOf(a) - placeOf(b));
}

/** Only the level and the name of an unread topic are known. */
export function filterUnread(
  unread: readonly UnreadTopic[],
  { level, state, text }: FiringFilter,
  nameOf: (topic: string) => string,
): readonly UnreadTopic[] {
  const words = text.toLowerCase().match(/\S+/g) ?? [];
  const hasWords = (topic: string): boolean =>
    words.every((word) => `${topic} ${nameOf(topic)}`.toLowerCase().includes(word));
  return state === null ? unread.filter((one) => (level ?? one.level) === one.level && hasWords(one.topic)) : [];
}
