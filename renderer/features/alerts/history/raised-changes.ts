/** Turns the events that Chronograf's rules have written into a history, and sums it up. This module has no side effects. */
import type { RaisedEvent } from '../../../../electron/contract/raised-alerts.ts';
import { figuresOf } from '../../../../member/alerts/history/incidents.ts';
import { stepsOf } from '../../../../member/alerts/history/steps.ts';
import { Tally } from '../../../../member/alerts/history/tally.ts';
import type { Change } from '../../../../member/alerts/model/notes.ts';
import type { RuleSummary } from '../../../../member/api/history-summary.ts';
import type { HistoryChange } from '../../../../member/api/history.ts';

/** Newest first. `task` is the rule's name. An event that repeats a level, also from a second server, is only counted. */
export function raisedChanges(events: readonly RaisedEvent[]): readonly HistoryChange[] {
  const changes: HistoryChange[] = [];
  const latest = new Map<string, HistoryChange>();
  for (const { at, rule, id, level, message, durationMs, value, tags } of events.toSorted((a, b) => a.at - b.at)) {
    const alert = JSON.stringify([rule, id]);
    const before = latest.get(alert);
    if (before?.level === level) {
      before.repeats++;
      continue;
    }
    const time = new Date(at).toISOString();
    const change: HistoryChange = {
      kind: 'change',
      key: `${alert} ${at} ${level}`,
      time,
      'event-time': time,
      topic: '',
      id,
      task: rule,
      tags,
      level,
      // The level before the first event that was read is unknown, unless the alert has begun with it.
      'previous-level': before?.level ?? (durationMs === 0 ? 'OK' : level),
      message,
      ...(value !== undefined && { tested: [{ name: 'value', value }] }),
      ...(level === 'OK' && { 'duration-ms': durationMs }),
      outcome: 'unknown',
      handlers: [],
      repeats: 0,
      'held-repeats': 0,
    };
    latest.set(alert, change);
    changes.push(change);
  }
  return changes.reverse();
}

/** Finds the incidents as a member does. `pages` counts the changes to CRITICAL. */
export function raisedByRule(
  changes: readonly HistoryChange[],
  fromMs: number,
  untilMs: number,
): readonly RuleSummary[] {
  const tally = new Tally({ fromMs, untilMs, isWanted: null });
  tally.take(stepsOf(changes.map(noteOf)));
  const figures = figuresOf(tally, 'rules');
  let step = figures.next();
  while (step.done !== true) step = figures.next();
  const criticals = changes.filter(({ level }) => level === 'CRITICAL');
  return step.value
    .map(({ task, topic, incidents, open, medianMs, longestMs, flapping }) => ({
      task,
      topic,
      incidents,
      open,
      pages: criticals.filter((one) => one.task === task).length,
      sent: 0,
      'median-ms': medianMs,
      'longest-ms': longestMs,
      acknowledged: 0,
      'median-acknowledge-ms': null,
      flapping: flapping.length,
      'flapping-alerts': flapping.slice(0, 10),
    }))
    .sort((a, b) => b.pages - a.pages || b.incidents - a.incidents);
}

function noteOf(change: HistoryChange): Change {
  const { id: event, task, tags, level, message, 'previous-level': previous, 'duration-ms': lastedMs = null } = change;
  const ms = Date.parse(change.time);
  const times = { ms, lastedMs, placeNs: `${ms}000000`, timeNs: `${ms}000000` };
  const unsent = { topic: '', member: '', isHeld: false, handlerCount: 0, results: [] };
  return { kind: 'change', event, task, tags, level, previous, message, ...times, ...unsent };
}
