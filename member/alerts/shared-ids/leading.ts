/**
 * Sends a waiting OK right before a new fault's page, in the page's queue (rule D54). A pager rings only for a new
 * incident, so the page would otherwise go unheard. Such an OK is a *lead*.
 */
import { noteLed } from '../delivery/changes.ts';
import type { Delivery, HandlerQueue } from '../delivery/delivery.ts';
import { follows, judgeMatch } from '../delivery/handler-match.ts';
import { queueBefore, queueLocal, type LocalFacts } from '../delivery/local-deliveries.ts';
import { waitingOksOf, type WaitingOk } from '../delivery/waiting-oks.ts';
import { eventKey, eventRef } from '../model/event-key.ts';
import type { Publication } from '../model/publication.ts';
import type { PlacedState, Register } from '../model/register.ts';
import { isAbove } from '../model/roster.ts';
import { hasNewFaults } from '../model/summary.ts';
import { sourceBefore } from '../ownership/deduplication-facts.ts';
import { isSameReceiver } from '../ownership/holders.ts';
import { pendingOf } from '../ownership/pending.ts';
import type { OwnershipState } from '../ownership/state.ts';
import type { StepContext } from '../step/state.ts';
import { headsOf } from '../topics/topics.ts';
import { endWait } from './copies.ts';
import { observeMade, sendRestated, waitedFacts } from './own-deliveries.ts';
import { isChat } from './receivers.ts';

type SourceState = PlacedState & Partial<Pick<Register, 'followers'>>;

/** Call this right before a page that only this member has is queued. `before` is the last event of its source. */
export function leadLocalPage(
  context: StepContext<OwnershipState>,
  queue: HandlerQueue,
  page: Publication,
  before: SourceState | undefined,
): void {
  for (const lead of leadsOf(context, queue, page, before)) {
    queueLocal(context, queue, lead);
    endWaitOf(context, queue, lead);
  }
}

/** Returns true if an OK now goes first. It still counts as waiting, because another owner may take the page over. */
export function leadSharedPage(context: StepContext<OwnershipState>, page: Delivery): boolean {
  const { state } = context;
  const { publication, alertQueue, tries, timeouts, wasLed, isOvertaken } = page;
  const mayHaveArrived = tries > 0 || timeouts > 0;
  const mayOweOk = publication.task === '' || state.waitingOks.has(publication.event);
  if (!mayOweOk || mayHaveArrived || wasLed || isOvertaken) return false;

  const leads = leadsOf(context, alertQueue.queue, publication, sourceBefore(state, pendingOf(page)));
  for (const lead of leads) queueBefore(state, page, lead);
  return leads.length > 0;
}

/** Call this when the handler is done with a delivery, unless that was late. */
export function finishLead(context: StepContext<OwnershipState>, lead: Delivery): void {
  if (lead.leadsTo === null) return;

  noteLed(lead.leadsTo);
  endWaitOf(context, lead.alertQueue.queue, lead);
}

/** Call this when an attempt has ended. If this member was stalled, its OK may have arrived after another owner's page. */
export function pageAgainIfOvertaken(context: StepContext<OwnershipState>, { leadsTo, alertQueue }: Delivery): void {
  if (leadsTo !== null && leadsTo.status !== 'queued')
    sendRestated(context, alertQueue.queue, leadsTo.publication, 'OK');
}

function leadsOf(
  context: StepContext<OwnershipState>,
  queue: HandlerQueue,
  page: Publication,
  before: SourceState | undefined,
): readonly LocalFacts[] {
  const { state } = context;
  const { event, level, kind, replay } = page;
  // A replay has its own queue, and the other two only say a level again.
  if (replay !== null || kind === 'resent' || kind === 'correction') return [];
  if (!isAbove(level, 'INFO') || queue.prepared.effect.kind !== 'send') return [];
  if (before !== undefined && hasNewFaults(page, before)) return leadsOfSummary(context, queue, page, before);
  if (!isAbove(level, before?.level ?? 'OK')) return [];

  const due = waitingOksOf(state, event).filter((waiting) => isSameReceiver(waiting.spec, queue.spec));
  const isFirstPage = (before?.level ?? 'OK') === 'OK';
  if (due.length === 0) return [];

  // An edited task is its own heir, and its own earlier OK still belongs before its page.
  const isContinued = isFirstPage && continuesOtherTask(state, queue, page);
  const leading = isContinued ? due.filter(({ publication }) => publication.task === page.task) : due;
  return leading.map((waiting) => ({ ...waitedFacts(state, waiting), purpose: 'lead' }));
}

/** Whether the page goes on with another task's open alert, as after a rename. */
function continuesOtherTask(state: OwnershipState, { spec }: HandlerQueue, page: Publication): boolean {
  if (state.options.scriptHeirsOf(page.event, spec).includes(page.task)) return true;

  // In a topic, both alerts have begun at the same time.
  const topic = state.topics.get(page.topic);
  if (topic === undefined || page.durationNs === 0n) return false;

  return headsOf(topic, page.event).some(
    ({ origin, level, timeNs, durationNs }) =>
      origin?.task !== page.task &&
      !isAbove(page.level, level) &&
      timeNs - durationNs === page.timeNs - page.durationNs,
  );
}

/** The last summary as an OK, if the handler wants one. A stored state keeps no rows. */
function leadsOfSummary(
  context: StepContext<OwnershipState>,
  queue: HandlerQueue,
  page: Publication,
  last: SourceState,
): readonly LocalFacts[] {
  const { level, timeNs, placeNs, durationNs, message, followers = [] } = last;
  // The last summary has listed its events already.
  const details = 'A new alert follows.';
  const ok: Publication = { ...page, level: 'OK', timeNs, placeNs, durationNs, message, details, series: [] };
  if (isChat(queue.spec) || judgeMatch(queue, ok, level, follows(queue, { followers })).kind !== 'send') return [];

  const ref = eventRef(eventKey(ok, '0'), ok);
  observeMade(context, { publication: ok, ref });
  return [{ publication: ok, ref, previousLevel: level, sinceWallMs: context.state.wallMs, purpose: 'lead' }];
}

function endWaitOf(context: StepContext<OwnershipState>, { spec }: HandlerQueue, { ref }: Pick<Delivery, 'ref'>): void {
  const isSent = (waiting: WaitingOk): boolean => waiting.key === ref.key && isSameReceiver(waiting.spec, spec);
  for (const waiting of waitingOksOf(context.state, ref.event).filter(isSent)) endWait(context, waiting);
}
