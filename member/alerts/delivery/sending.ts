/**
 * Starts the attempts of all handlers, and retries those that fail (rule D18). Whoever changes a line adds it to
 * `state.changedLines`, and `runQueues` looks at these lines at the end of the step. So a delivery that finishes never
 * starts the next one from inside its own call, however long the line is.
 */
import { present } from '../../base/assert.ts';
import { never } from '../../base/deadline.ts';
import type { StepContext } from '../context.ts';
import { passOn } from '../flows/publishing.ts';
import { recordDelay } from '../history/recording.ts';
import { toAlertEvent } from '../model/event.ts';
import type { AttemptedEvent, AttemptFailure, AttemptResult } from '../model/handler-port.ts';
import type { AlertsState } from '../state.ts';
import { ageMs } from '../step/age.ts';
import { awaitSummary, isAggregate } from './aggregating.ts';
import { handlerName, type Delivery, type HandlerQueue, type Line } from './delivery.ts';
import { finish, mustSend, noteAttempt } from './finishing.ts';
import { hasNewFollower, offerFollowing } from './following.ts';
import { retryDelayMs } from './pace.ts';
import { thinOut } from './thinning.ts';

export function runQueues(context: StepContext): void {
  const { changedLines, changedQueues } = context.state;
  while (changedLines.size > 0 || changedQueues.size > 0) {
    for (const line of changedLines) {
      changedLines.delete(line);
      advance(context, line);
    }
    for (const queue of changedQueues) {
      changedQueues.delete(queue);
      startAttempts(context, queue);
    }
  }
}

/** Finishes the first delivery of a line if it needs no attempt, and otherwise lists the line for one. */
function advance(context: StepContext, line: Line): void {
  const { state } = context;
  const { queue } = line;
  if (!isAggregate(queue)) thinOut(context, line);
  state.changedQueues.add(queue);
  queue.fresh.clear(line);
  queue.retries.clear(line);
  const [first] = line.deliveries;
  if (first?.status !== 'queued' || line.isRunning || !needsAttempt(context, first)) return;
  if (hasNewFollower(first)) first.dueMs = state.nowMs;
  if (first.tries === 0 && first.dueMs === 0) queue.fresh.set(line, first.sequence, line);
  else if (first.dueMs !== never) queue.retries.set(line, first.dueMs, line);
}

function needsAttempt(context: StepContext, delivery: Delivery): boolean {
  const { queue } = delivery.line;
  if (!delivery.isCollected && !mustSend(context, delivery)) return false;
  if (queue.prepared.effect.kind === 'send') return true;
  if (isAggregate(queue)) {
    awaitSummary(context, delivery);
    return false;
  }
  context.storeOf(delivery).starting(context, delivery);
  const { trail, cause } = present(delivery.pending, 'only shared events queue to be passed on');
  passOn(context, queue, delivery.publication, {
    trail: { ...trail, cause },
    previousLevel: delivery.previousLevel ?? 'OK',
  });
  finish(context, delivery, 'accepted');
  return false;
}

function startAttempts(context: StepContext, queue: HandlerQueue): void {
  const { state } = context;
  const { pace, fresh, retries } = queue;
  const { nowMs } = state;
  if (nowMs >= state.stopSendingAtMs) return;
  while (queue.runningCount < pace.window && nowMs >= pace.pausedUntilMs) {
    const line = (nowMs >= pace.retriesFromMs ? retries.take(nowMs) : undefined) ?? fresh.take(never);
    const first = line?.deliveries[0];
    if (first === undefined) break;
    // Another owner may have sent a newer event while this one was waiting.
    if (needsAttempt(context, first)) start(context, first);
  }
  // An attempt that ends also brings the queue back here, so a full window needs no timer.
  if (queue.runningCount >= pace.window) return;
  const nextMs = fresh.size > 0 ? nowMs : Math.max(retries.nextMs(), pace.retriesFromMs);
  if (nextMs !== never) state.timers.set(queue, Math.max(nextMs, pace.pausedUntilMs), { kind: 'queue', queue });
}

function start(context: StepContext, delivery: Delivery): void {
  const { state, out } = context;
  const { line, publication } = delivery;
  const { queue } = line;
  delivery.status = 'running';
  delivery.tries++;
  delivery.startedMs = state.nowMs;
  line.isRunning = true;
  queue.runningCount++;
  queue.pace.started(state.nowMs);
  context.storeOf(delivery).starting(context, delivery);
  const attempt = state.nextAttempt++;
  state.attempts.set(attempt, delivery);
  const own = toAlertEvent(publication, delivery.previousLevel ?? 'OK');
  const following = offerFollowing(context, delivery);
  const event: AttemptedEvent = following.length === 0 ? own : { ...own, following };
  out.now({ kind: 'attempt', attempt, handler: queue.spec, event });
}

export function attemptEnded(context: StepContext, attempt: number, { failure, durationMs }: AttemptResult): void {
  const { state } = context;
  const delivery = present(state.attempts.get(attempt), 'an attempt ends once');
  const { line } = delivery;
  const { queue } = line;
  state.attempts.delete(attempt);
  line.isRunning = false;
  queue.runningCount--;
  state.changedLines.add(line);
  // The member was removed from its cluster during the attempt, and has dropped the event.
  if (delivery.status === 'finished') return;
  delivery.status = 'queued';
  if (failure !== null) return attemptFailed(context, delivery, failure, durationMs);
  noteAttempt(context, queue, delivery.ref, { durationMs, error: null });
  if (queue.pace.failing !== null) hurryRetries(state, queue);
  queue.pace.answered(state.nowMs, queue.runningCount);
  adjustWindow(state, queue, durationMs);
  finish(context, delivery, 'accepted');
}

function attemptFailed(context: StepContext, delivery: Delivery, failure: AttemptFailure, durationMs: number): void {
  const { state } = context;
  const { queue } = delivery.line;
  const { kind, message } = failure;
  delivery.failure = failure;
  if (kind === 'timeout') delivery.timeouts++;
  queue.lastFailure = { message, atWallMs: state.wallMs };
  if (kind === 'refused' || kind === 'sender-refused')
    queue.pace.answered(state.nowMs, queue.runningCount, kind !== 'refused');
  else queue.pace.failed(state.nowMs, failure);
  const leftMs = state.options.handlerRetryForMs - ageMs(state, delivery.sinceWallMs);
  const reason = kind === 'refused' ? kind : queue.isDeleted ? 'handler-deleted' : leftMs <= 0 ? 'expired' : null;
  const isRetried = reason === null && kind !== 'sender-refused';
  const waitMs = retryDelayMs(failure, delivery.tries, delivery.timeouts);
  noteAttempt(context, queue, delivery.ref, { durationMs, error: message, retryInMs: isRetried ? waitMs : undefined });
  if (reason !== null) return finish(context, delivery, reason);
  if (delivery.tries === 1) recordDelay(context, delivery);
  delivery.dueMs = isRetried ? state.nowMs + waitMs : never;
  context.storeOf(delivery).failed(context, delivery);
}

function adjustWindow(state: AlertsState, queue: HandlerQueue, durationMs: number): void {
  const { effect } = queue.prepared;
  if (effect.kind !== 'send') return;
  const { fresh, retries } = queue;
  const isRetryDue = retries.nextMs() <= state.nowMs;
  const oldest = (fresh.peek() ?? (isRetryDue ? retries.peek() : undefined))?.deliveries[0];
  const waiting = {
    count: fresh.size + (isRetryDue ? retries.size : 0),
    longestMs: oldest === undefined ? 0 : ageMs(state, oldest.sinceWallMs),
  };
  queue.pace.adjust(durationMs, waiting, effect);
}

/**
 * The receiver works again, so the waiting retries need not wait. This happens once per event, because an event that
 * fails although others succeed would otherwise be retried after each of them.
 */
function hurryRetries(state: AlertsState, queue: HandlerQueue): void {
  for (const line of queue.retries.tasks()) {
    const [first] = line.deliveries;
    if (first === undefined || first.wasHurried || first.timeouts > 0) continue;
    first.wasHurried = true;
    first.dueMs = state.nowMs;
    state.changedLines.add(line);
  }
}

/** Retries everything at once. For a handler whose definition has changed. */
export function retryNow(state: AlertsState, queue: HandlerQueue): void {
  queue.pace.reset();
  for (const line of queue.lines.values()) {
    for (const delivery of line.deliveries) {
      if (delivery.dueMs > 0) delivery.dueMs = state.nowMs;
      delivery.refusedBy = [];
    }
    state.changedLines.add(line);
  }
}

/** Looks at every line again, because events expire with age. Forgets the queues that only drained, and are empty. */
export function reviewQueues(state: AlertsState): void {
  for (const queue of state.drainingQueues.values())
    if (queue.size === 0) state.drainingQueues.delete(handlerName(queue.spec));
  for (const queue of allQueues(state)) for (const line of queue.lines.values()) state.changedLines.add(line);
}

export function allQueues({ handlers, drainingQueues }: AlertsState): readonly HandlerQueue[] {
  return [...[...handlers.values()].flat(), ...drainingQueues.values()];
}
