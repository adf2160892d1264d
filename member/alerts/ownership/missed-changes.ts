/**
 * Reports a change of level that was dropped as late although no receiver has heard it (rule D16). Most late events are
 * only another member's copy of a change that was sent. The complete events before and after it tell the two apart.
 */
import { judgeMatch } from '../delivery/handler-match.ts';
import { changeOf, resultOf } from '../history/event-notes.ts';
import { writeNote } from '../history/note-storage.ts';
import { joinKey } from '../model/event-key.ts';
import { overtaken } from '../model/notes.ts';
import type { Level, Publication } from '../model/publication.ts';
import { sourceForPeers } from '../older-members.ts';
import type { StepContext } from '../step/state.ts';
import type { Completion } from '../wire/messages.ts';
import { lastComplete, previousLevelOf } from './deduplication-facts.ts';
import { happenedMs, isDropped, laterThan } from './pending.ts';
import { shownAlert } from './seen.ts';
import type { OwnershipState, Pending } from './state.ts';

/** The completed events have no index by alert, so one pass over them serves all the late events of this time. */
const gatherMs = 5_000;
const mostLate = 10_000;
const changingKinds: ReadonlySet<Publication['kind']> = new Set(['change', 'point', 'forwarded', 'unplaced']);

/** Call this when this member has dropped an event as late for all handlers. */
export function noteLate(state: OwnershipState, pending: Pending): void {
  const { kind, isStateOnly } = pending.publication;
  const head = lastComplete(state, pending);
  if (isStateOnly || !changingKinds.has(kind) || head === undefined || pending.deliveries.length === 0) return;
  const count = state.lateChanges.push({ pending, earlierLevel: head.previousLevel });
  if (count === 1 || count === mostLate)
    state.timers.set('late', state.nowMs + (count === 1 ? gatherMs : 0), { kind: 'late' });
}

/** Call this when an event is complete that some handlers have got, while it has come too late for the others. */
export function noteLateForSome(context: StepContext<OwnershipState>, pending: Pending): void {
  const { state } = context;
  const { level, kind, isStateOnly } = pending.publication;
  const next = laterThan(state, pending).find((one) => one.source === pending.source && !isDropped(one));
  const isHeardNext = (next?.publication ?? lastComplete(state, pending))?.level === level;
  const previousLevel = previousLevelOf(state, pending);
  if (!isStateOnly && changingKinds.has(kind) && level !== previousLevel && !isHeardNext)
    report(context, pending, previousLevel);
}

export function reportMissedChanges(context: StepContext<OwnershipState>): void {
  const { state } = context;
  const late = state.lateChanges.splice(0);
  const ids = new Set(late.map(({ pending }) => pending.publication.event));
  const bySource = new Map<string, Completion[]>();
  for (const completion of state.completed.values()) {
    if (!ids.has(completion.event)) continue;
    const name = joinKey([completion.topic, completion.event, completion.group ?? '']);
    if (bySource.get(name)?.push(completion) === undefined) bySource.set(name, [completion]);
  }
  for (const { pending, earlierLevel } of late) {
    const { topic, event, level, timeNs } = pending.publication;
    const others = bySource.get(joinKey([topic, event, sourceForPeers(state.view, pending.source)])) ?? [];
    const heard = levelHeardInstead({ key: pending.key, level, timeNs }, others, earlierLevel);
    if (heard !== null) report(context, pending, heard);
  }
}

type Dated = { readonly key: string; readonly level: Level; readonly timeNs: bigint };

/** The level that the receivers had at the time of this late event. Null if they have heard its level then, or next. */
function levelHeardInstead(late: Dated, completions: readonly Completion[], earlierLevel: Level): Level | null {
  let before: Dated | undefined;
  let after: Dated | undefined;
  const copies: Dated[] = [];
  for (const { key, level, outcome, timeNs: time } of completions) {
    const one = { key, level, timeNs: BigInt(time) };
    if (outcome === 'late') copies.push(one);
    else if (one.timeNs === late.timeNs && level === late.level) return null;
    else if (one.timeNs > late.timeNs) after = after !== undefined && after.timeNs < one.timeNs ? after : one;
    else before = before !== undefined && before.timeNs > one.timeNs ? before : one;
  }
  // The head's previous level may be that of a late event, so it only counts if nothing else is known.
  const lateBefore = copies.findLast(({ level, timeNs }) => level !== late.level && timeNs < late.timeNs);
  const heard = (before ?? lateBefore)?.level ?? earlierLevel;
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

function report(context: StepContext<OwnershipState>, pending: Pending, previousLevel: Level): void {
  const { state, out } = context;
  const { publication, ref } = pending;
  const late = pending.deliveries.filter(({ outcome }) => outcome === 'late');
  const results = late.map(({ line: { queue } }) =>
    judgeMatch(queue, publication, previousLevel).kind === 'send'
      ? { ...resultOf(state, queue, 'given-up'), reason: overtaken }
      : resultOf(state, queue, 'not-matched'),
  );
  if (results.every(({ outcome }) => outcome === 'not-matched')) return;
  const shown = shownAlert(state, publication);
  const about = { publication, previousLevel, shown, sinceWallMs: happenedMs(pending) };
  const occasion = { ...about, isShared: true, handlerCount: pending.deliveries.length };
  writeNote(context, changeOf(state, occasion, results, previousLevel, false), shown);
  out.observe({ kind: 'change-missed', ...ref });
}
