/** The levels of what is firing. This module has no side effects. */
import { isRead, type MemberFiring } from '../../../electron/contract/firing.ts';
import type { TopicOwners } from '../../../electron/contract/state.ts';
import { severity, type Firing, type FiringLevel } from '../../../member/api/firing-account.ts';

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

export type UnreadTopic = Pick<Firing, 'topic' | 'level'>;

/** The topics that a server lists with open alerts, and of which no server's alerts have been read. Each has at least one. */
export function unreadOpenTopics(
  lists: Iterable<MemberFiring>,
  alerts: readonly Pick<Firing, 'topic'>[],
): readonly UnreadTopic[] {
  const shown = new Set(alerts.map(({ topic }) => topic));
  const worst = new Map<string, FiringLevel>();
  for (const { topics } of lists)
    for (const [topic, read] of topics ?? []) {
      const level = read.newLevel ?? read.level;
      if (isRead(read) || shown.has(topic) || !isOpen(level)) continue;
      if (severity[level] >= severity[worst.get(topic) ?? level]) worst.set(topic, level);
    }
  return Array.from(worst, ([topic, level]) => ({ topic, level }));
}

const isOpen = (level: string): level is FiringLevel => Object.hasOwn(severity, level);
