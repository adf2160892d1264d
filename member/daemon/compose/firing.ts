/** Lists the alerts that are not OK, and says what has become of their messages. Nothing is guessed. */
import { formatRfc3339 } from '../../base/rfc3339.ts';
import type { HandlerQueue } from '../../alerts/delivery/delivery.ts';
import { acknowledgementsOf, silenceOf } from '../../alerts/silences/book.ts';
import type { AlertsState, Register, Topic } from '../../alerts/state.ts';
import { shownState, undeliveredIds, type SeenState } from '../../alerts/topics/seen.ts';
import type { FiringAlert } from '../../api/firing.ts';
import type { Outlook } from './alert-outlooks.ts';

type OutlookOf = (topic: string, event: string, seen: SeenState) => Outlook;

export function firingAlerts(state: AlertsState, wallMs: number, outlookOf: OutlookOf): readonly FiringAlert[] {
  const alerts: FiringAlert[] = [];
  for (const topic of state.topics.values()) {
    const ids = new Set(undeliveredIds(state, topic.id));
    for (const [id, { level }] of topic.events) if (level !== 'OK') ids.add(id);
    for (const id of ids) {
      const seen = shownState(state, topic, id);
      if (seen === undefined || seen.level === 'OK') continue;
      const { level, message, timeNs, durationNs, origin } = seen;
      const { isStale, coldUntilMs } = outlookOf(topic.id, id, seen);
      alerts.push({
        topic: topic.id,
        id,
        level,
        message,
        since: formatRfc3339(timeNs - durationNs),
        ...(origin && { tags: origin.tags }),
        ...(origin?.task ? { task: origin.task } : {}),
        ...(topic.isInline || !state.view.isInitialized ? { local: true } : {}),
        ...(isStale ? { stale: true } : {}),
        ...(coldUntilMs === null ? {} : { 'cold-until': wallTime(coldUntilMs) }),
        ...deliveryOf(state, topic, id, seen),
        ...quietOf(state, { topic: topic.id, event: id }, seen, wallMs),
      });
    }
  }
  return alerts;
}

export function wallTime(ms: number): string {
  return formatRfc3339(BigInt(Math.trunc(ms)) * 1_000_000n);
}

function deliveryOf(
  state: AlertsState,
  topic: Topic,
  id: string,
  seen: SeenState,
): Pick<FiringAlert, 'delivery' | 'failure'> {
  const queues = state.handlers.get(topic.id) ?? [];
  if (queues.length === 0) return { delivery: 'no-handler' };
  for (const { lines, spec } of queues) {
    const first = lines.get(id)?.deliveries[0];
    if (first === undefined || first.failure === null) continue;
    const { failure, sinceWallMs, tries: attempts } = first;
    const since = wallTime(sinceWallMs);
    return { delivery: 'failing', failure: { handler: spec.id, error: failure.message, since, attempts } };
  }
  const stored = topic.events.get(id);
  if (stored?.level === seen.level && wasSent(state, stored, queues)) return { delivery: 'delivered' };
  return { delivery: queues.some(({ lines }) => lines.has(id)) ? 'waiting' : 'unknown' };
}

/** True if a handler has sent this alert since it began, and none has given up on an event. */
function wasSent(state: AlertsState, stored: Register, queues: readonly HandlerQueue[]): boolean {
  if (queues.some(({ givenUp }) => givenUp.count > 0)) return false;
  const sinceNs = stored.previousLevel === 'OK' ? stored.placeNs : stored.timeNs - stored.durationNs;
  return state.sentHere.has(stored) || Object.values(stored.sends).some((placeNs) => BigInt(placeNs) >= sinceNs);
}

function quietOf(
  state: AlertsState,
  alert: { readonly topic: string; readonly event: string },
  { origin, level }: SeenState,
  wallMs: number,
): Pick<FiringAlert, 'silence' | 'acknowledgement'> {
  if (state.silences.records.size === 0) return {};
  const silence = silenceOf(state, { ...alert, task: origin?.task ?? '', tags: origin?.tags ?? {} }, wallMs);
  const found = acknowledgementsOf(state, alert).find(({ acknowledgement }) => acknowledgement?.level === level);
  return {
    ...(silence && { silence: { id: silence.id, until: wallTime(silence.untilMs) } }),
    ...(found && { acknowledgement: { id: found.id, author: found.author, time: wallTime(found.createdMs) } }),
  };
}
