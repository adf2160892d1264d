/** An alert's past levels. The members keep no history, so it comes from the events that the app has seen. */
import type { AlertRecord, LevelName } from '../../../../electron/contract/state.ts';
import type { Firing } from '../../../shared/alerts/firing.ts';

export interface LevelSpan {
  readonly level: LevelName;
  readonly from: number;
  /** The last time at which the alert is known to have had this level. */
  readonly to: number;
  readonly end: 'changed' | 'ongoing' | 'unknown';
}

/** The alert's events, oldest first. */
export function eventsOf(all: readonly AlertRecord[], { topic, id }: Firing): readonly AlertRecord[] {
  return all
    .filter((one) => one.topic === topic && one.event === id)
    .reverse()
    .sort((a, b) => a.at - b.at);
}

/** Whether the event belongs to the incident and the level that the members list now. */
export function isCurrent({ level, at }: AlertRecord, alert: Firing): boolean {
  return level === alert.level && at >= alert.sinceMs;
}

/** An event says when its alert left OK. If that doesn't fit the event before it, the app has missed a change. */
function follows(before: AlertRecord, { at, facts }: AlertRecord): boolean {
  if (facts === null) return true;
  const durationMs = Math.ceil(Number(facts.duration) / 1e6);
  return before.level === 'OK' ? durationMs === 0 : at - durationMs <= before.at;
}

/** Oldest first, like `events`. The level is unknown wherever there is no span. */
export function levelSpans(events: readonly AlertRecord[], alert: Firing, now: number): readonly LevelSpan[] {
  const spans: LevelSpan[] = [];
  let from: number | null = null;
  for (const [index, event] of events.entries()) {
    const { level, at } = event;
    const next = events[index + 1];
    const lasts = next === undefined ? isCurrent(event, alert) : follows(event, next);
    from ??= at;
    if (!lasts) spans.push({ level, from, to: at, end: 'unknown' });
    else if (next === undefined) spans.push({ level, from, to: Math.max(at, now), end: 'ongoing' });
    else if (next.level === level) continue;
    else spans.push({ level, from, to: next.at, end: 'changed' });
    from = null;
  }
  return spans;
}
