/**
 * Keeps the summary of an `aggregate` handler from ending while some of its alerts last (rule D54). All of them share the
 * summary's ID at the receiver. `sending/aggregating.ts` calls it at the end of each interval.
 *
 * A summary with only recoveries gets the highest level that a rule still holds in the topic, but none above the last
 * summary's. It says so in its details, and by these every owner knows that an OK is owed. The next summary with a new
 * fault counts as a change. Each handler but a chat's gets that OK right before it, if its `match` selects one. If the
 * last holder goes without an event, a summary with no events brings the OK.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import type { Delivery, HandlerQueue } from '../delivery/delivery.ts';
import { intervalMs, noteCalm } from '../delivery/intervals.ts';
import { startMs } from '../delivery/waiting-oks.ts';
import type { Level, Publication } from '../model/publication.ts';
import { isAbove } from '../model/roster.ts';
import { isStillOpen, stillOpen } from '../model/summary.ts';
import { worstHolder } from '../ownership/holders.ts';
import { possiblyOpen, shownAlert, type SeenState } from '../ownership/seen.ts';
import type { OwnershipState } from '../ownership/state.ts';
import { reloadMs } from './review.ts';

/** The summary as it is published. `gathered` are the deliveries that it sums up. */
export function withOpenAlerts(
  state: OwnershipState,
  queue: HandlerQueue,
  summary: Publication,
  gathered: readonly Delivery[],
): Publication {
  const last = shownAlert(state, summary);
  const marked = (level: Level): Publication => ({ ...summary, level, details: summary.details + stillOpen });
  noteCalm(queue, never);

  if (summary.level !== 'OK') {
    // Repeats leave the OK owed, so that it goes out before the next new fault.
    const staysOwed = owesOk(last) && isAbove(summary.level, 'INFO') && !gathered.some(isNews);
    return staysOwed ? marked(summary.level) : summary;
  }

  // Recoveries never raise the summary's level, because that would page.
  const lastLevel = last?.level ?? 'OK';
  const open = openLevel(state, queue);
  const level = isAbove(open, lastLevel) ? lastLevel : open;
  return level === 'OK' ? summary : marked(level);
}

/**
 * The OK that is owed once the alerts that were still open have gone without an event, for example with their task. Null
 * unless it is due. `empty` is a summary of no events, and `turnMs` is how long this member leaves it to other owners.
 */
export function closingSummary(
  state: OwnershipState,
  queue: HandlerQueue,
  empty: Publication,
  turnMs: Millis,
): Publication | null {
  const last = shownAlert(state, empty);
  const isCalm =
    owesOk(last) && queue.size === 0 && turnMs !== never && openLevel(state, queue, intervalMs(queue)) === 'OK';
  noteCalm(queue, isCalm ? Math.min(queue.calmSinceMs, state.nowMs) : never);

  const dueMs = Math.max(queue.calmSinceMs + reloadMs, state.startedMs + startMs) + turnMs;
  if (last === undefined || state.nowMs < dueMs) return null;

  const details = 'The other alerts are silenced, or no running task finds their fault any more.';
  return { ...empty, timeNs: last.timeNs + 1n, details };
}

function owesOk(last: SeenState | undefined): boolean {
  return last !== undefined && last.level !== 'OK' && isStillOpen(last);
}

/** Whether an event reports a fault, and isn't known to be a repeat. */
function isNews({ publication: { level, kind, durationNs }, previousLevel }: Delivery): boolean {
  if (level === 'OK') return false;
  return level !== previousLevel || kind === 'change' || durationNs === 0n;
}

/** The highest level that a running rule still finds, of the alerts that the handler selects. */
function openLevel(state: OwnershipState, queue: HandlerQueue, askedEveryMs: Millis = 0): Level {
  const topic = state.topics.get(queue.spec.topic);
  if (topic === undefined) return 'OK';

  let worst: Level = 'OK';
  for (const event of possiblyOpen(state, topic.id)) {
    const level = worstHolder(state, [{ topic, queue }], event, undefined, askedEveryMs)?.seen.level ?? 'OK';
    if (isAbove(level, worst)) worst = level;
    if (worst === 'CRITICAL') break;
  }
  return worst;
}
