/**
 * Looks at the waiting OKs on a timer (rule D54). A holder can vanish without an event, for example with its task, and an
 * incident that nothing can end would swallow later pages.
 */
import { isFormer } from '../../base/rules/former-handler.ts';
import { never } from '../../base/time/deadline.ts';
import {
  armReview,
  forgetWaiting,
  noteAlone,
  noteOvertaken,
  reviewMs,
  type WaitingOk,
} from '../delivery/waiting-oks.ts';
import { feedsOf, isSelected, worstHolder, type Feed, type Holder } from '../ownership/holders.ts';
import { isOtherSource } from '../ownership/other-rules.ts';
import type { SeenState } from '../ownership/seen.ts';
import type { OwnershipState } from '../ownership/state.ts';
import { restatement } from '../publishing/restatement.ts';
import { acknowledgementsOf, silenceOf } from '../silences/book.ts';
import type { SilencesState } from '../silences/state.ts';
import type { StepContext } from '../step/state.ts';
import { findHead, headsOf } from '../topics/topics.ts';
import { beginWait, endWait, takeOverIfOrphaned } from './copies.ts';
import { queueOf, runningQueue, sendRestated, sendWaited } from './own-deliveries.ts';

/** An ID must have been without a holder for longer than a reload takes. */
export const reloadMs = 5_000;
/** Two rules often recover with the same point, so the holder's level is not sent at once. */
const restateAfterMs = 1_000;
/** A test may let months pass. */
const sealedReviewMs = 60_000;
/** After a newer page, an OK only waits to go out beside that page's OK. That may never come. */
const keptMs = 7 * 86_400_000;

type Page = NonNullable<WaitingOk['overtakenBy']> & Pick<SeenState, 'origin'>;

/** `isBehind` is true while this member may lack events that the others have. */
export function reviewWaitingOks(context: StepContext<SilencesState>, isBehind: boolean): void {
  const { state } = context;
  for (const waiting of isBehind ? [] : allWaiting(state)) {
    if (waiting.keeper === state.options.self) review(context, waiting);
    else if (!takeOverIfOrphaned(context, waiting) && waitedMs(state, waiting) >= keptMs)
      forgetWaiting(context, waiting);
  }

  if (state.waitingOks.size === 0) return;
  const mayRest = state.options.isSealed && allWaiting(state).every(isSettled);
  armReview(state, mayRest ? sealedReviewMs : reviewMs);
}

function allWaiting({ waitingOks }: OwnershipState): readonly WaitingOk[] {
  return [...waitingOks.values()].flat();
}

function waitedMs({ wallMs }: OwnershipState, { sinceWallMs }: WaitingOk): number {
  return wallMs - sinceWallMs;
}

/** Whether nothing is due until the holder goes. */
function isSettled({ isRestated, overtakenBy, aloneSinceMs }: WaitingOk): boolean {
  return (isRestated || overtakenBy !== null) && aloneSinceMs === never;
}

function review(context: StepContext<SilencesState>, waiting: WaitingOk): void {
  const { state } = context;
  const { publication } = waiting;
  const feeds = feedsOf(state, runningQueue(state, waiting)?.spec ?? waiting.spec, publication.event);
  const isOthers = ({ origin }: Pick<SeenState, 'origin'>, topic: string): boolean =>
    origin !== null && isOtherSource(state, publication, topic, origin);

  // If the receiver has been paged since, only that page's own OK may end the incident.
  const pages = pagesSince(feeds, waiting);
  if (pages.some((page) => !isOthers(page, page.topic))) return endWait(context, waiting);
  if (pages[0] !== undefined) noteOvertaken(context, waiting, pages[0]);

  if (isPageOpen(state, waiting)) {
    noteAlone(state, waiting, false);
    if (waitedMs(state, waiting) >= keptMs) endWait(context, waiting);
    return;
  }

  const holder = worstHolder(state, feeds, publication.event, isOthers);
  const hasHeir = state.options
    .scriptHeirsOf(publication.event, waiting.spec)
    .some((heir) => heir !== publication.task);
  const isFree = holder === undefined && !hasHeir && silenceOf(state, publication, state.wallMs) === undefined;

  if (noteAlone(state, waiting, isFree) >= reloadMs) {
    endWait(context, waiting);
    sendWaited(context, waiting);
  } else if (holder !== undefined && isRestatementDue(state, waiting)) restate(context, waiting, holder);
}

function pagesSince(feeds: readonly Feed[], { publication, sinceWallMs, places }: WaitingOk): readonly Page[] {
  return feeds.flatMap(({ topic, queue }) =>
    headsOf(topic, publication.event)
      .filter((head) => head.updatedWallMs > sinceWallMs && !places.includes(String(head.placeNs)))
      .filter((head) => isSelected(queue, head))
      .map((head) => ({ topic: topic.id, source: head.source, origin: head.origin })),
  );
}

/** A page lasts until its topic shows its end. The topic of a stopped script shows nothing. */
function isPageOpen(state: OwnershipState, { overtakenBy, publication }: WaitingOk): boolean {
  if (overtakenBy === null) return false;

  const { topic, source } = overtakenBy;
  const level = findHead(state, topic, publication.event, source)?.level ?? 'OK';
  return level !== 'OK' || !state.topics.has(topic);
}

function isRestatementDue(state: OwnershipState, waiting: WaitingOk): boolean {
  return waiting.overtakenBy === null && !waiting.isRestated && waitedMs(state, waiting) >= restateAfterMs;
}

/** Tells the receiver the holder's level, if it has last heard another. */
function restate(context: StepContext<SilencesState>, waiting: WaitingOk, { topic, seen }: Holder): void {
  const { state } = context;
  forgetWaiting(context, waiting);
  beginWait(context, { ...waiting, isRestated: true });
  if (seen.origin === null || seen.level === waiting.previousLevel || isFormer(waiting.spec)) return;
  // The data that has ended one level may have raised the other, which the receiver has then just heard.
  if (seen.timeNs >= waiting.publication.timeNs) return;

  const { task, node, name, group, tags } = seen.origin;
  const alert = { topic: topic.id, event: waiting.publication.event, task, node, name, group, tags, recoverable: true };
  if (acknowledgementsOf(state, alert).length > 0) return;

  const publication = restatement('correction', seen, { ...alert, roster: null });
  sendRestated(context, queueOf(state, waiting), publication, waiting.previousLevel);
}
