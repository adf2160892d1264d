/** Combines what the members say is firing. This module has no side effects. */
import { firingKey, severity, type MemberFiring } from '../../../electron/contract/firing.ts';
import type { TopicOwners } from '../../../electron/contract/state.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';

export type FiringLevel = FiringAlert['level'];

/** A row shows the first of these that applies. */
export type AlertState =
  | 'given-up'
  | 'failing'
  | 'no-owner'
  | 'stale'
  | 'silenced'
  | 'acknowledged'
  | 'forwarded'
  | Exclude<FiringAlert['delivery'], 'failing'>;

export interface Firing extends FiringAlert {
  readonly key: string;
  readonly sinceMs: number;
  readonly state: AlertState;
  /** The level on each member that lists the alert. */
  readonly levels: Readonly<Record<string, FiringLevel>>;
  /** The member whose report of the delivery is shown. */
  readonly member: string;
}

export function deliveryState({ delivery, failure, forwarded }: FiringAlert): AlertState {
  if (failure?.['given-up'] === true) return 'given-up';
  return forwarded === true ? 'forwarded' : delivery;
}

const worstFirst: readonly AlertState[] = ['given-up', 'failing', 'waiting', 'no-handler', 'forwarded', 'delivered'];

/**
 * Members that share an alert report on the same messages, so one that knows wins over one that doesn't. If each member
 * sends its own, "unknown" is worse than "delivered".
 */
function deliveryRank(alert: FiringAlert): number {
  // If another member lists the same level, an owner has it.
  if (alert['no-owner'] === true) return worstFirst.length + 1;
  if (deliveryState(alert) !== 'unknown') return worstFirst.indexOf(deliveryState(alert));
  return alert.local === true ? worstFirst.indexOf('waiting') + 0.5 : worstFirst.length;
}

/** A member that lists a lower level of a shared alert is behind, and reports on an earlier message. */
function isWorse(a: FiringAlert, b: FiringAlert): boolean {
  const [higher, worse] = [severity[a.level] - severity[b.level], deliveryRank(b) - deliveryRank(a)];
  return (a.local === true ? worse || higher : higher || worse) > 0;
}

function stateOf(alert: FiringAlert): AlertState {
  const { delivery, stale, silence, acknowledgement } = alert;
  if (delivery === 'failing') return deliveryState(alert);
  if (alert['no-owner'] === true) return 'no-owner';
  if (stale === true) return 'stale';
  if (silence !== undefined) return 'silenced';
  return acknowledgement === undefined ? deliveryState(alert) : 'acknowledged';
}

const isAttended = ({ state }: Firing): boolean =>
  state === 'stale' || state === 'silenced' || state === 'acknowledged';

/** An alert fires if any member says so. Sorted by failing delivery, level, unattended first, and then newest first. */
export function mergeFiring(lists: ReadonlyMap<string, Pick<MemberFiring, 'alerts'>>): readonly Firing[] {
  const found = new Map<
    string,
    { alert: FiringAlert; highest: FiringAlert; member: string; readonly levels: Record<string, FiringLevel> }
  >();
  for (const [member, { alerts }] of lists)
    for (const alert of alerts) {
      const key = firingKey(alert);
      const known = found.get(key);
      if (known === undefined) found.set(key, { alert, highest: alert, member, levels: { [member]: alert.level } });
      else {
        known.levels[member] = alert.level;
        if (isWorse(alert, known.alert)) Object.assign(known, { alert, member });
        if (severity[alert.level] > severity[known.highest.level]) known.highest = alert;
      }
    }
  const all = Array.from(found, ([key, { alert, highest, member, levels }]): Firing => {
    const { level, message } = highest.level === alert.level ? alert : highest;
    const own = { key, sinceMs: Date.parse(alert.since), state: stateOf(alert), levels, member };
    return Object.assign(own, alert, { level, message });
  });
  return all.sort(
    (a, b) =>
      Number(b.delivery === 'failing') - Number(a.delivery === 'failing') ||
      severity[b.level] - severity[a.level] ||
      Number(isAttended(a)) - Number(isAttended(b)) ||
      b.sinceMs - a.sinceMs ||
      (a.key < b.key ? -1 : 1),
  );
}

export function countLevels(alerts: readonly Pick<Firing, 'level'>[]): Readonly<Record<FiringLevel, number>> {
  const counts = { CRITICAL: 0, WARNING: 0, INFO: 0 };
  for (const { level } of alerts) counts[level]++;
  return counts;
}

/** Kapacitor 1.5.4 sorts a topic's events wrongly, so the level that it lists can be lower than that of an open alert. */
export function withWorstLevels(
  topics: readonly TopicOwners[],
  alerts: readonly Pick<Firing, 'topic' | 'level'>[],
): readonly TopicOwners[] {
  const rank = { OK: 0, ...severity };
  const worst = new Map(topics.map(({ topic, level }) => [topic, level]));
  for (const { topic, level } of alerts) if (rank[level] > rank[worst.get(topic) ?? 'OK']) worst.set(topic, level);
  return topics.map((one) => ({ ...one, level: worst.get(one.topic) ?? one.level }));
}
