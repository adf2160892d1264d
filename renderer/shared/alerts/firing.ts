/** Combines what the members say is firing. This module has no side effects. */
import { firingKey, severity, type MemberFiring } from '../../../electron/contract/firing.ts';
import type { TopicOwners } from '../../../electron/contract/state.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';

export type FiringLevel = FiringAlert['level'];

/** A row shows the first of these that applies. */
export type AlertState =
  | 'failing'
  | 'stale'
  | 'silenced'
  | 'acknowledged'
  | Exclude<FiringAlert['delivery'], 'failing'>;

export interface Firing extends FiringAlert {
  readonly key: string;
  readonly sinceMs: number;
  readonly state: AlertState;
  /** The level on each member that lists the alert. */
  readonly levels: Readonly<Record<string, FiringLevel>>;
  /** The member whose report is shown. */
  readonly member: string;
}

/** Only the member that sends knows of a failure, and only a topic's owners know that an event is waiting. */
const deliveries: readonly FiringAlert['delivery'][] = ['failing', 'waiting', 'delivered', 'no-handler', 'unknown'];

function isWorse(a: FiringAlert, b: FiringAlert): boolean {
  const more = severity[a.level] - severity[b.level];
  return more === 0 ? deliveries.indexOf(a.delivery) < deliveries.indexOf(b.delivery) : more > 0;
}

function stateOf({ delivery, stale, silence, acknowledgement }: FiringAlert): AlertState {
  if (delivery === 'failing') return delivery;
  if (stale === true) return 'stale';
  if (silence !== undefined) return 'silenced';
  return acknowledgement === undefined ? delivery : 'acknowledged';
}

const isAttended = ({ state }: Firing): boolean =>
  state === 'stale' || state === 'silenced' || state === 'acknowledged';

/** An alert fires if any member says so. Sorted by failing delivery, level, unattended first, and then newest first. */
export function mergeFiring(lists: ReadonlyMap<string, Pick<MemberFiring, 'alerts'>>): readonly Firing[] {
  const found = new Map<string, { alert: FiringAlert; member: string; readonly levels: Record<string, FiringLevel> }>();
  for (const [member, { alerts }] of lists)
    for (const alert of alerts) {
      const key = firingKey(alert);
      const known = found.get(key);
      if (known === undefined) found.set(key, { alert, member, levels: { [member]: alert.level } });
      else {
        known.levels[member] = alert.level;
        if (isWorse(alert, known.alert)) Object.assign(known, { alert, member });
      }
    }
  const all = Array.from(found, ([key, { alert, member, levels }]): Firing =>
    Object.assign({ key, sinceMs: Date.parse(alert.since), state: stateOf(alert), levels, member }, alert),
  );
  return all.sort(
    (a, b) =>
      Number(b.state === 'failing') - Number(a.state === 'failing') ||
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
