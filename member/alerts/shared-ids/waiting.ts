/**
 * Makes an OK wait while another rule holds its ID at the same receiver (rule D54). The topic takes the OK as usual, and
 * only the one delivery waits. No other level ever waits.
 *
 * `waitForHolder` is asked before each delivery. `leading.ts` and `review.ts` end a wait in other ways.
 *
 * If the holder has another level than the receiver, that level is sent once, within three seconds. It has no data, so
 * it yields to the ID's next event if it fails.
 *
 * After a holder's repeat, or a page that it didn't precede, the OK leaves the disk, and is not sent before that page
 * has ended. Why: it would end the newer page.
 *
 * A rule *holds* an ID if it has published WARNING or CRITICAL for it, the handler's `match` selects that, and the rule
 * still runs, finds the fault and isn't silenced. Handlers with the same kind and options are one receiver.
 *
 * A clear for one task waits as that task's recovery would.
 *
 * Any other clear waits only for another task in another topic, which it doesn't reach and which wouldn't page again. The
 * topic's other handlers don't wait, because they may belong to that rule alone. Chats, mail, Alerta and handlers with
 * templates usually get the OK at once, because they keep the rules apart. The wait ends in one of four ways:
 *
 * - With the last holder's OK, this one is sent too. The receiver may keep the rules apart, or refuse one of the OKs.
 * - When a rule's level rises to WARNING or CRITICAL, it goes right before that page. A pager rings only for a new
 *   incident.
 * - After five seconds without a holder, it is sent, even by a deleted handler. An incident that nothing can end would
 *   swallow later pages.
 * - With a clear of the whole ID, or a later event of its own rule, it is dropped.
 */
import type { Delivery, HandlerQueue } from '../delivery/delivery.ts';
import { waitingOksOf } from '../delivery/waiting-oks.ts';
import { sourceOf } from '../model/event-key.ts';
import type { Level, Publication } from '../model/publication.ts';
import { isAbove } from '../model/roster.ts';
import { feedsOf, isSameReceiver, isSelected, worstHolder, type Feed } from '../ownership/holders.ts';
import { isOtherRule, isOtherSource, viaOf } from '../ownership/other-rules.ts';
import type { SeenState } from '../ownership/seen.ts';
import type { OwnershipState } from '../ownership/state.ts';
import type { StepContext } from '../step/state.ts';
import { findHead, headsOf } from '../topics/topics.ts';
import { beginWait, endWait } from './copies.ts';
import { sendWaited } from './own-deliveries.ts';
import { endsWholeId } from './receivers.ts';

/** An event that a handler is about to get. */
export interface Due {
  readonly key: string;
  readonly publication: Publication;
  readonly previousLevel: Level;
  /** If the owners share the event, the handler's deliveries with its ID. Otherwise null. */
  readonly backlog: readonly Delivery[] | null;
}

/** Returns the task that the event now waits for, or undefined if the handler must get it. */
export function waitForHolder(context: StepContext<OwnershipState>, queue: HandlerQueue, due: Due): string | undefined {
  const { state } = context;
  const { spec, isInline, prepared } = queue;
  const { key, publication, previousLevel, backlog } = due;
  const { event, level, task } = publication;
  if (level !== 'OK' || task === '' || prepared.effect.kind !== 'send') return undefined;

  const feeds = feedsOf(state, spec, event);
  const isCleared = clearsWholeId(publication);
  const holder = isCleared ? holderElsewhere(state, feeds, publication) : holdingTask(state, queue, feeds, due);
  if (holder !== undefined && !endsWholeId(spec, publication)) return undefined;

  // Sent now, the others' OKs would queue up behind a page in the backlog, and be outdated. So they lead that page.
  const pageFollows = !isCleared && (backlog ?? []).some((later) => later.publication.level !== 'OK');
  endEarlierWaits(context, queue, publication, holder !== undefined || pageFollows);
  if (holder === undefined) return undefined;

  const heads = feeds.flatMap(({ topic }) => headsOf(topic, event));
  beginWait(context, {
    key,
    spec,
    isInline,
    isShared: backlog !== null,
    // A replay's events have their own queue, in which this OK could end a later page.
    publication: { ...publication, replay: null },
    previousLevel,
    sinceWallMs: heads.reduce((latestMs, head) => Math.max(latestMs, head.updatedWallMs), state.wallMs),
    places: heads.map(({ placeNs }) => String(placeNs)),
    isRestated: false,
  });
  context.out.observe({ kind: 'ok-waiting', topic: publication.topic, event, key, handler: spec.id, holder });
  return holder;
}

/** A rule's new OK replaces its earlier one. The last holder's OK takes those of the others along. */
function endEarlierWaits(
  context: StepContext<OwnershipState>,
  { spec }: HandlerQueue,
  ok: Publication,
  othersWaitOn: boolean,
): void {
  const { state } = context;
  for (const earlier of waitingOksOf(state, ok.event)) {
    const origin = { ...ok, via: viaOf(state, ok) };
    const isOtherRules = isOtherSource(state, earlier.publication, ok.topic, origin);
    if (!isSameReceiver(earlier.spec, spec) || (isOtherRules && othersWaitOn)) continue;

    endWait(context, earlier);
    // The receiver may keep the rules apart, or refuse one of the OKs.
    if (isOtherRules && !clearsWholeId(ok)) sendWaited(context, earlier);
  }
}

function clearsWholeId({ isCleared, isOfOneTask }: Publication): boolean {
  return isCleared && isOfOneTask !== true;
}

function holderElsewhere(state: OwnershipState, feeds: readonly Feed[], clear: Publication): string | undefined {
  const counts = ({ origin }: SeenState, topic: string): boolean =>
    topic !== clear.topic && origin?.via !== clear.topic && origin?.task !== clear.task;
  return worstHolder(state, feeds, clear.event, counts)?.seen.origin?.task;
}

/** In a backlog, what counts is which rules had the ID open at the OK's time. */
function holdingTask(
  state: OwnershipState,
  queue: HandlerQueue,
  feeds: readonly Feed[],
  { publication: ok, backlog }: Due,
): string | undefined {
  const { topic, event, task, node } = ok;
  const beginningLater: string[] = [];
  let pagesAgain = false;

  for (const { publication: later } of backlog ?? []) {
    if (later.task === task && later.node === node) {
      pagesAgain ||= later.level !== 'OK' && later.topic === topic && later.placeNs > ok.placeNs;
      continue;
    }
    if (later.level !== 'OK') {
      if (later.durationNs === 0n) beginningLater.push(sourceOf(later));
      continue;
    }

    const head = findHead(state, topic, event, sourceOf(later));
    if (head !== undefined && isAbove(head.level, 'INFO') && isSelected(queue, head)) return later.task;
  }

  // After an edit of a script's handlers, the rule's own next page is in another topic too.
  const counts = ({ origin }: SeenState, itsTopic: string): boolean =>
    origin !== null &&
    !(pagesAgain && sourceOf(origin) === sourceOf(ok)) &&
    isOtherRule(state, ok, itsTopic, origin) &&
    !beginningLater.includes(sourceOf(origin));
  const holder = worstHolder(state, feeds, event, counts)?.seen.origin?.task;
  return holder ?? state.options.scriptHeirsOf(event, queue.spec).find((heir) => heir !== task);
}
