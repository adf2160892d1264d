/**
 * Says whether a refused level may be sent again right now: it is still true, and somebody still wants to hear it (rule
 * D18). *Send again* passes silences, inhibitors and the `match`, because a person has asked for it. So `Resender` asks
 * here first. It changes nothing.
 *
 * A page is held back by a silence, an acknowledgement, an inhibitor, a `match` that no longer selects it, and a task
 * that doesn't run.
 *
 * Any level is held back while another rule has its ID at a higher level, for a handler of the same kind (rule D54).
 * Why: a late WARNING or OK would undo that page.
 *
 * A member sends none for 15 s after its start, while it catches up, or while it reaches fewer than half of the
 * members. Why: the alert may be over.
 *
 * After a stall, it sends no level that was refused before, until it has reached another member or its own new data
 * shows that level. Until then, it also drops those that it holds as an owner.
 *
 * For a script's handler that each member runs for itself, such as `.log()` or any with `share-script-handlers =
 * false`, it asks the others first, and sends no level that their newer data contradicts. Why: it doesn't hear what
 * they send, and its old OK would end their page.
 */
import type { HandlerQueue } from '../../alerts/delivery/delivery.ts';
import { levelRank } from '../../alerts/model/level.ts';
import type { Change } from '../../alerts/model/notes.ts';
import { isAbove } from '../../alerts/model/roster.ts';
import { feedOf } from '../../alerts/model/script-topic.ts';
import { feedsOf, worstHolder } from '../../alerts/ownership/holders.ts';
import { isOtherRule } from '../../alerts/ownership/other-rules.ts';
import { isAloneSinceStall } from '../../alerts/ownership/resent-levels.ts';
import type { SeenState } from '../../alerts/ownership/seen.ts';
import type { Opinion, Question } from '../../alerts/publishing/opinions.ts';
import { eventState } from '../../alerts/queries.ts';
import type { AlertsState } from '../../alerts/state.ts';
import { ageMs } from '../../alerts/step/age.ts';
import { headsOf } from '../../alerts/topics/topics.ts';
import { refusalOf } from '../history/send-again.ts';
import { questionAbout, type Outlook } from '../live-tasks/alert-outlooks.ts';
import { isStanding, isTooOldToResend, quietOf } from '../topics/firing.ts';
import type { RefusedLevel } from './refused-levels.ts';

/** What this member's tasks say about an alert. */
export interface Rules {
  opinionOf(question: Question): Opinion;
  outlookOf(topic: string, event: string, seen: SeenState): Outlook;
}

export function maySend(state: AlertsState, rules: Rules, queue: HandlerQueue, refused: RefusedLevel): boolean {
  const { change, result } = refused;
  const { topic, event } = change;
  const seen = eventState(state, topic, event);
  if (seen === undefined || isTooOldToResend(state, change) || !isPresent(state, change, seen)) return false;
  if (refusalOf(state, { topic, event, handler: queue.spec.id }) !== null) return false;

  const isFromBeforeStall = state.nowMs - ageMs(state, result.ms) < state.stalledMs;
  if (isFromBeforeStall && isAloneSinceStall(state) && !isConfirmed(state, rules, change, seen)) return false;

  const isWanted =
    change.level === 'OK' ||
    (!isQuiet(state, change, seen) && isMatched(queue, change, seen) && wouldPage(rules, change, seen));
  return isWanted && !isOutranked(state, queue, change, seen);
}

/** A fault that was silenced from start to end dates the OK anew, and leaves no note. The receiver still lacks an OK. */
function isPresent(state: AlertsState, change: Change, seen: SeenState): boolean {
  return change.level === 'OK' ? seen.level === 'OK' : isStanding(state, change);
}

/** Whether this member has found the same level in data from after its stall. */
function isConfirmed(
  state: AlertsState,
  rules: Rules,
  { topic, event }: Change,
  { level, origin }: SeenState,
): boolean {
  if (origin === null || origin.roster) return false;

  const opinion = rules.opinionOf(questionAbout(topic, event, origin));
  const isAfterStall = state.nowMs - ageMs(state, 1000 * opinion.time) >= state.stalledMs;
  return opinion.isRunning && opinion.isWarm && opinion.level === levelRank(level) && isAfterStall;
}

/** Whether the alert is silenced or acknowledged, in its topic or in the one that has passed it on. */
function isQuiet(state: AlertsState, { topic, event, level, task, tags }: Change, { origin }: SeenState): boolean {
  return [topic, origin?.via ?? topic].some((name) => {
    const quiet = quietOf(state, { topic: name, event }, { level, origin: { task, tags } }, state.wallMs);
    return quiet.silence !== undefined || quiet.acknowledgement !== undefined;
  });
}

/** The `match` may have been narrowed since. One that reads a field fails here, and has selected the event before. */
function isMatched({ prepared }: HandlerQueue, { level, previous, task, tags }: Change, seen: SeenState): boolean {
  if (prepared.isUntilOk === true && previous !== 'OK') return true;

  const name = seen.origin?.name ?? '';
  const facts = { level: levelRank(level), changed: true, name, taskName: task, durationNs: seen.durationNs };
  const matched = prepared.matches?.({ ...facts, tags, fields: {} });
  return matched?.ok !== true || matched.value;
}

/** Whether the alert's node runs here with its data, and would let a page pass. The host itself may be dead by now. */
function wouldPage(rules: Rules, { topic, event }: Change, seen: SeenState): boolean {
  const { origin } = seen;
  if (origin === null || origin.roster) return !rules.outlookOf(topic, event, seen).isStale;

  const { isRunning, isInhibited = false } = rules.opinionOf(questionAbout(topic, event, origin));
  return isRunning && !isInhibited;
}

/**
 * Whether another rule has this ID at a higher level, which this level would undo. Any handler of the same kind may
 * reach the same receiver.
 */
function isOutranked(state: AlertsState, { spec }: HandlerQueue, change: Change, own: SeenState): boolean {
  const { event, level, ms } = change;
  if (level === 'CRITICAL') return false;

  const isOthers = ({ origin }: SeenState, topic: string): boolean => {
    if (own.origin === null || origin === null) return origin?.task !== (own.origin ?? change).task;
    return isOtherRule(state, { ...own.origin, topic: feedOf(spec), event }, topic, origin);
  };
  const isHigher = (seen: SeenState, topic: string): boolean => isAbove(seen.level, level) && isOthers(seen, topic);

  const feeds = feedsOf(state, spec, event, (a, b) => a.kind === b.kind);
  for (const { topic } of feeds)
    if (headsOf(topic, event).some((head) => isHigher(head, topic.id) && head.updatedWallMs > ms)) return true;

  return worstHolder(state, feeds, event, isHigher) !== undefined;
}
