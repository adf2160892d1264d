/** A firing alert's changes of level, and the stretches of time between them. This module has no side effects. */
import type { Firing } from '../../../../member/api/firing-account.ts';
import type { HistoryChange } from '../../../../member/api/history.ts';

type Level = HistoryChange['level'];

/** Members are given by their names in the app. */
export interface Change extends Pick<HistoryChange, 'level' | 'time' | 'event-time' | 'member' | 'handlers'> {
  /** Null if it is unknown. */
  readonly 'previous-level': Level | null;
}

export interface LevelSpan {
  readonly level: Level;
  readonly from: number;
  /** The last time at which the alert is known to have had this level. */
  readonly to: number;
  readonly end: 'changed' | 'ongoing' | 'unknown';
}

/** Whether the change belongs to the incident and the level that the members list now. */
export function isCurrent(change: Change, alert: Firing): boolean {
  return change.level === alert.level && Date.parse(change['event-time']) >= alert.sinceMs;
}

/** False if a change between the two is missing. What follows a level that was held back names the last one sent. */
function follows(before: Change, next: Change): boolean {
  return next['previous-level'] === before.level || before.handlers.some(({ outcome }) => outcome === 'held');
}

/** Oldest first, like `all`. The level is unknown wherever there is no span. */
export function levelSpans(all: readonly Change[], alert: Firing, now: number): readonly LevelSpan[] {
  const changes = all.filter(({ member = alert.member }) => member === alert.member);
  const spans: LevelSpan[] = [];
  let from: number | null = null;
  for (const [index, change] of changes.entries()) {
    const [level, at] = [change.level, Date.parse(change.time)];
    const next = changes[index + 1];
    const lasts = next === undefined ? isCurrent(change, alert) : follows(change, next);
    from ??= at;
    if (!lasts) spans.push({ level, from, to: at, end: 'unknown' });
    else if (next === undefined) spans.push({ level, from, to: Math.max(at, now), end: 'ongoing' });
    else if (next.level === level) continue;
    else spans.push({ level, from, to: Date.parse(next.time), end: 'changed' });
    from = null;
  }
  return spans;
}
