/**
 * Reports a change of level that was dropped as late although no receiver has heard it (rule D16). Most late events are
 * only another member's copy of a change that was sent. The complete events before and after it tell the two apart.
 *
 * Late events are collected for a few seconds. Each missed change then gets a note in the history, and an observation.
 *
 * A change was *missed* if a handler's receiver had another level at its time, and doesn't hear its level next.
 */
import type { HandlerQueue } from '../delivery/delivery.ts';
import { judgeMatch } from '../delivery/handler-match.ts';
import { changeOf, resultOf } from '../history/event-notes.ts';
import { writeNote } from '../history/note-storage.ts';
import { joinKey } from '../model/event-key.ts';
import { overtaken } from '../model/notes.ts';
import type { Level, Publication } from '../model/publication.ts';
import type { StepContext } from '../step/state.ts';
import { lastComplete } from './deduplication-facts.ts';
import { happenedMs, nextOfSource } from './pending.ts';
import { shownAlert } from './seen.ts';
import type { OwnershipState, Pending } from './state.ts';

/** The completed events have no index by alert, so one pass over them serves all the late events of this time. */
const gatherMs = 5_000;
/** With this many, they are looked at without waiting. */
const mostLate = 10_000;
const changingKinds: ReadonlySet<Publication['kind']> = new Set(['change', 'point', 'forwarded', 'unplaced']);

function mayBeChange({ publication }: Pending): boolean {
  return !publication.isStateOnly && changingKinds.has(publication.kind);
}

/** Call this when an event is complete that has come too late for some handler, before it can become the head. */
export function noteLate(state: OwnershipState, pending: Pending): void {
  const { placeNs } = pending.publication;
  // That a repeat was late for all handlers is known from its completion.
  if (!mayBeChange(pending) && pending.deliveries.every(({ outcome }) => outcome === 'late')) return;

  const head = lastComplete(state, pending);
  const earlierLevel = head !== undefined && head.placeNs >= placeNs ? head.previousLevel : (head?.level ?? 'OK');
  const count = state.lateChanges.push({ pending, earlierLevel });

  if (count === 1 || count === mostLate)
    state.timers.set('late', state.nowMs + (count === 1 ? gatherMs : 0), { kind: 'late' });
}

/** Looks at the late events that have been collected. */
export function reportMissedChanges(context: StepContext<OwnershipState>): void {
  const { state } = context;
  const late = state.lateChanges.splice(0);
  const ids = new Set(late.map(({ pending }) => pending.publication.event));
  const lateFor = new Map(late.map(({ pending }) => [pending.key, lateQueues(pending)]));
  const bySource = new Map<string, Other[]>();

  for (const { key, topic, event, group, level, timeNs, outcome } of state.completed.values()) {
    if (!ids.has(event)) continue;
    const name = joinKey([topic, event, group ?? '']);
    const other = { key, level, timeNs: BigInt(timeNs), isLate: outcome === 'late' };
    if (bySource.get(name)?.push(other) === undefined) bySource.set(name, [other]);
  }

  for (const { pending, earlierLevel } of late) {
    if (!mayBeChange(pending)) continue;

    const { topic, event, level, timeNs } = pending.publication;
    const complete = bySource.get(joinKey([topic, event, pending.source])) ?? [];
    const others = [...complete, ...nextPending(state, pending)];

    const misses = lateQueues(pending).flatMap((queue) => {
      // An event that only some handlers have got is complete as handled.
      const isLate = (one: Other): boolean => one.isLate || lateFor.get(one.key)?.includes(queue) === true;
      const heard = levelHeardInstead({ key: pending.key, level, timeNs }, others, isLate, earlierLevel);
      return heard === null ? [] : [{ queue, heard }];
    });

    report(context, pending, misses);
  }
}

function lateQueues({ deliveries }: Pending): readonly HandlerQueue[] {
  return deliveries.filter(({ outcome }) => outcome === 'late').map(({ alertQueue }) => alertQueue.queue);
}

/** The event that has made another one late for a quick handler may still wait for a slow one. */
function nextPending(state: OwnershipState, pending: Pending): readonly Other[] {
  const next = nextOfSource(state, pending);
  if (next === undefined) return [];
  return [{ key: next.key, level: next.publication.level, timeNs: next.publication.timeNs, isLate: false }];
}

/** An event, with the time of its data. */
type Dated = { readonly key: string; readonly level: Level; readonly timeNs: bigint };
/** A handler that has missed a change, and the level that its receiver had instead. */
type Miss = { readonly queue: HandlerQueue; readonly heard: Level };
/** Another event of the same source. */
type Other = Dated & { readonly isLate: boolean };

/** The level that a receiver had at the time of this late event. Null if it has heard its level then, or next. */
function levelHeardInstead(
  late: Dated,
  others: readonly Other[],
  isLate: (other: Other) => boolean,
  earlierLevel: Level,
): Level | null {
  let before: Dated | undefined;
  let after: Dated | undefined;
  const copies: Dated[] = [];

  for (const one of others) {
    if (isLate(one)) copies.push(one);
    else if (one.timeNs === late.timeNs && one.level === late.level) return null;
    else if (one.timeNs > late.timeNs) after = after !== undefined && after.timeNs < one.timeNs ? after : one;
    else before = before !== undefined && before.timeNs > one.timeNs ? before : one;
  }

  // An owner may have sent a late event just before it stopped. So the return from its level is a change too.
  const lateBefore = copies.findLast(
    ({ level, timeNs }) =>
      level !== late.level &&
      timeNs < late.timeNs &&
      (before === undefined || (before.level === late.level && timeNs > before.timeNs)),
  );

  const heard = (lateBefore ?? before)?.level ?? earlierLevel;
  const hasEndedBetween = (fromNs: bigint, toNs: bigint): boolean =>
    copies.some(({ level, timeNs }) => level !== late.level && timeNs > fromNs && timeNs < toNs);

  // Of several members' copies of one missed change, the first is reported.
  const isEarlierCopy = ({ key, level, timeNs }: Dated): boolean =>
    level === late.level &&
    !hasEndedBetween(timeNs, late.timeNs) &&
    timeNs > (before?.timeNs ?? 0n) &&
    (timeNs < late.timeNs || (timeNs === late.timeNs && key < late.key));

  const isHeardNext = after?.level === late.level && !hasEndedBetween(late.timeNs, after.timeNs);
  return heard === late.level || isHeardNext || copies.some(isEarlierCopy) ? null : heard;
}

function report(context: StepContext<OwnershipState>, pending: Pending, misses: readonly Miss[]): void {
  const { state, out } = context;
  const { publication, ref } = pending;
  const results = misses.map(({ queue, heard }) =>
    judgeMatch(queue, publication, heard).kind === 'send'
      ? { ...resultOf(state, queue, 'given-up'), reason: overtaken }
      : resultOf(state, queue, 'not-matched'),
  );

  const previousLevel = misses[0]?.heard;
  if (previousLevel === undefined || results.every(({ outcome }) => outcome === 'not-matched')) return;

  const shown = shownAlert(state, publication);
  const about = { publication, previousLevel, shown, sinceWallMs: happenedMs(pending) };
  const occasion = { ...about, isShared: true, handlerCount: pending.deliveries.length };

  writeNote(context, changeOf(state, occasion, results, previousLevel, false), shown);
  out.observe({ kind: 'change-missed', ...ref });
}
