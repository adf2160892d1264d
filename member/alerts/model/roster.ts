/**
 * Each event of a group lists the alerts that it reports. The target topic stores this roster with the event, so every
 * member knows what the receivers were last told, and a `group` handler needs no stored state of its own (rule D39).
 */
import { levelOfRank, levelRank } from './level.ts';
import { textHash } from '../../base/values/murmur3.ts';
import type { Level } from './publication.ts';

/** The alerts that one event of a group stands for. */
export type Roster = {
  /** The topic whose alerts are grouped. */
  readonly topic: string;
  /** The ID of its `group` handler. */
  readonly handler: string;
  readonly alerts: readonly Listed[];
  /** The alerts that have joined, recovered or changed their level since the last event. The rows of 0.3.0 lack it. */
  readonly news?: readonly Reported[];
};

/** An event of a group reports an alert's changes to this level between two times, which are those of the data. */
export type Reported = Pick<Listed, 'key' | 'level'> & { readonly fromMs: number; readonly toMs: number };

/** One alert in a roster. */
export type Listed = {
  /** See `keyOf`. */
  readonly key: string;
  readonly level: Level;
  /** No member can end the alert (rule D35). */
  readonly isStale: boolean;
  /** The alert is silenced or inhibited. */
  readonly isHeld: boolean;
};

/** Rosters list hashes, because an ID can have any length and a group can have thousands of alerts. */
export function keyOf(alertId: string): string {
  return textHash(alertId);
}

/** Whether the alert counts for its group's level. */
export function isLive({ isStale, isHeld }: Listed): boolean {
  return !isStale && !isHeld;
}

export function liveAndWorstFirst(a: Listed, b: Listed): number {
  return Number(isLive(b)) - Number(isLive(a)) || levelRank(b.level) - levelRank(a.level);
}

export function areAllStale(alerts: readonly Listed[]): boolean {
  return alerts.length > 0 && alerts.every(({ isStale }) => isStale);
}

/** OK for an empty list. */
export function worstLevel(alerts: readonly { readonly level: Level }[]): Level {
  return levelOfRank(alerts.reduce((worst, { level }) => Math.max(worst, levelRank(level)), 0));
}

export function isAbove(a: Level, b: Level): boolean {
  return levelRank(a) > levelRank(b);
}

/** Whether the group has an alert that it didn't have before, or a higher level among its live alerts. */
export function hasGrown(before: Roster, { alerts }: Roster): boolean {
  const known = new Set(before.alerts.map(({ key }) => key));
  const notStale = (all: readonly Listed[]): Level => worstLevel(all.filter(({ isStale }) => !isStale));
  return alerts.some(({ key }) => !known.has(key)) || isAbove(notStale(alerts), notStale(before.alerts));
}
