/**
 * Compares a group's present alerts with those of its last message (rule D39). `Grouping` asks here whether anything
 * has changed that is worth a message, and whether that message is too urgent to wait for the group's interval.
 *
 * Stale alerts (rule D35) are marked on the roster after 5 s, or 30 s after a start. Only new data makes them live
 * again. Why: a task that reloads can end nothing for a moment, and a task that has restarted takes every host for
 * alive. A group is sent at once when the worst level of its *live* alerts rises.
 */
import type { Level } from '../model/publication.ts';
import { areAllStale, isAbove, isLive, worstLevel, type Listed } from '../model/roster.ts';

/** What a group's event says. */
export interface Report {
  readonly level: Level;
  readonly alerts: readonly Listed[];
}

/**
 * The group's level. `heldLevel` is the worst level of the alerts that were held back before the group could report
 * them.
 */
export function levelOf(alerts: readonly Listed[], heldLevel: Level, lastLevel: Level): Level {
  if (alerts.length > 0) return worstLevel(alerts);
  // Such alerts keep a group open, but never open it or raise its level.
  return isAbove(heldLevel, lastLevel) ? lastLevel : heldLevel;
}

/** Whether an open group must be sent at once. A stale or silenced alert must not hide a live one of the same level. */
export function hasRisen(last: Report, alerts: readonly Listed[]): boolean {
  const now = new Map(alerts.map((alert) => [alert.key, alert]));
  const isStillLive = ({ key }: Listed): boolean | undefined => {
    const alert = now.get(key);
    return alert && isLive(alert);
  };

  // An alert that has recovered unreported still stands for its level, unless it has left such alerts behind.
  const countsRecovered = !last.alerts.some((alert) => isStillLive(alert) === false);
  const notified = last.alerts.filter((alert) => isLive(alert) && (isStillLive(alert) ?? countsRecovered));
  return isAbove(worstLevel(alerts.filter(isLive)), worstLevel(notified));
}

/** Silencing an alert is no change, or it would page. Nor is it one if only some alerts go stale. */
export function hasChanged(last: Report, now: Report): boolean {
  if (last.level !== now.level || last.alerts.length !== now.alerts.length) return true;
  const levels = new Map(last.alerts.map(({ key, level }) => [key, level]));
  if (now.alerts.some(({ key, level }) => levels.get(key) !== level)) return true;
  return areAllStale(last.alerts) !== areAllStale(now.alerts);
}

/** Whether some alerts have recovered, and none has joined or changed its level. */
export function hasOnlyShrunk(before: readonly Listed[], alerts: readonly Listed[]): boolean {
  if (alerts.length >= before.length) return false;
  const levels = new Map(before.map(({ key, level }) => [key, level]));
  return alerts.every(({ key, level }) => levels.get(key) === level);
}
