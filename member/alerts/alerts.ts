/**
 * The alerts core of one member. It keeps topics and the state of their events, and decides which member of the cluster
 * handles an event.
 *
 * The core makes these guarantees (see resources/docs/internals/cluster.md):
 * - An uninitialized member handles every event itself, immediately, as in Kapacitor 1.5.4. In a cluster, the same
 *   applies to topics that belong to tasks.
 * - An event stays on disk, and is retried, until each handler's receiver has accepted it or refused it for good. The
 *   events of one alert ID reach a handler in order (`delivery/`).
 * - In a cluster, one of the owners handles each event in a shared topic. Without faults, the first owner handles it
 *   exactly once, and does not wait for a disk write. With faults, the event is handled at least once unless all owners
 *   fail, and the cause of every duplicate is recorded.
 * - Acknowledged data survives a crash: acknowledgements and completions are sent only once the data is on disk.
 *
 * The core ranks each topic's owners using the member list that it is given. It must not depend on gossip, gRPC,
 * handler options or lambdas.
 *
 * The caller's loop is the same for every core (`base/core.ts`). A `persist` with durability `sync` delays only the
 * outputs that follow it in the same step. This lets handlers start before the data is on disk, while acknowledgements
 * wait for the write.
 *
 * ```js
 * const alerts = createAlerts(options, {}, () => undefined); // the store is empty
 * const specs = [{ id: 'ops', topic: 'cpu', kind: 'slack', options: null, match: '' }];
 * perform(alerts.step({ kind: 'handlers', specs }, now()));
 * perform(alerts.step({ kind: 'publish', publication }, now())); // attempts to run the handler
 * wakeAt(alerts.nextDeadline());
 * ```
 */
import { unreachable } from '../base/assert.ts';
import type { Core, Now } from '../base/core.ts';
import { never } from '../base/deadline.ts';
import type { MemberId } from '../base/ids.ts';
import type { ReadRow, StoreRows } from '../base/store.ts';
import { markQueue, type QueueTimer } from './delivery/delivery.ts';
import { reconfigureHandlers, reviewQueues } from './delivery/handler-set.ts';
import { restoreDeliveries } from './delivery/local-deliveries.ts';
import { clearEvent } from './flows/clearing.ts';
import { replaceHandlers } from './flows/handlers.ts';
import { closeInline, deleteInline, openInline, renameInline } from './flows/inline-topics.ts';
import { publish, publishCorrections, publishUnsent } from './flows/publishing.ts';
import { sendAgain } from './flows/sending-again.ts';
import { takeCopied } from './history/copying.ts';
import { keepNote, restoreHistory, saveHistory, saveRepeatCounts, tendHistory, writeActs } from './history/keeping.ts';
import { eventKey, eventRef } from './model/event-key.ts';
import { answerAsk, pruneDisclaimed } from './ownership/answering.ts';
import { askAgain, askAnswered, askFailed, doubtAll } from './ownership/asking.ts';
import { advanceCatchUp, beginCatchUp, hearBacklog } from './ownership/catching-up.ts';
import { completedKeptMs, pruneCompleted } from './ownership/completed-events.ts';
import { receiveCompletion } from './ownership/completing.ts';
import { noteHeadway } from './ownership/headway.ts';
import { begin, pendingDue, receiveCopy, receiveOwn } from './ownership/owning.ts';
import { persistPending } from './ownership/pending.ts';
import { receiveProgress } from './ownership/progress.ts';
import { isUnderWay, pruneAnnounced, shownAlert } from './ownership/seen.ts';
import { noteLateness } from './ownership/starvation.ts';
import { beginStopping } from './ownership/stopping.ts';
import { followMembers } from './peers/membership.ts';
import { flushPeers, hear, noteFailedCall, peerAnswered, peerFailed, peersDeadlineMs, resume } from './peers/peers.ts';
import { acknowledged, pruneOutbox } from './publishing/outbox.ts';
import { restoreTables } from './restore.ts';
import { endInterval } from './sending/aggregating.ts';
import { attemptEnded, runQueues } from './sending/sending.ts';
import {
  armCheck,
  armExpiry,
  expireAcknowledgements,
  firstCheckMs,
  mergeRecords,
  nameInline,
  pruneRecords,
  recheckHeld,
  shareRecords,
} from './silences/book.ts';
import { checkHeld, disownHeld, holdInhibited, releaseHeld } from './silences/gate.ts';
import { receiveHeld } from './silences/sharing.ts';
import { emptyState, type AlertsState, type Peer } from './state.ts';
import { pruneLeaps, setClocks } from './step/age.ts';
import type {
  AlertsEvent,
  AlertsOptions,
  AlertsOutput,
  CallResult,
  MembersView,
  RestoredTables,
} from './step/alerts-io.ts';
import { Outgoing } from './step/outgoing.ts';
import type { StepContext, TimerTask } from './step/state.ts';
import { answerSync, armFullSync, noteSynced, syncAnswered, syncDue, syncFailed } from './sync/sync.ts';
import { applyDeletion, deleteTopic } from './topics/deleting.ts';
import { limitMemory } from './topics/eviction.ts';
import { expireRecovered } from './topics/expiry.ts';
import { updateEvent } from './topics/topics.ts';
import { fromWireCopy, fromWireHeld } from './wire/events.ts';
import type { PeerAnswer, PeerRequest } from './wire/messages.ts';

/** How often a cluster member wakes up to check whether the event loop was blocked. */
const heartbeatMs = 200;
/**
 * If the event loop was blocked for longer than this, another owner may have handled this member's pending events in
 * the meantime. The member then asks the other owners before handling them (rule D19). Shorter pauses are harmless,
 * because no other owner takes over as long as this member responds within a quarter of `delayPerMemberMs`.
 */
function stallLimitMs({ view }: AlertsState): number {
  return Math.max(500, view.delayPerMemberMs / 4);
}

const pruneIntervalMs = 60_000;

export interface Alerts extends Core<AlertsEvent, AlertsOutput> {
  /** Only `queries.ts` may read this. */
  readonly state: AlertsState;
}

/** Restores the core's state after a restart, or creates an empty core. Nothing happens before the first `step`. */
export function createAlerts(options: AlertsOptions, restored: RestoredTables, readRow: ReadRow): Alerts {
  const state = emptyState(options, readRow);
  restoreTables(state, restored);
  restoreHistory(state, restored, readRow);
  let deadlineMs = never;
  // Restoring these rows can have outputs, so it is part of the first step.
  let deliveries: StoreRows | undefined = restored['alert-deliveries'];
  return {
    state,
    step(input, now) {
      noteLateness(state, now.nowMs, deadlineMs);
      const outputs = step(state, input, now, deliveries);
      deliveries = undefined;
      deadlineMs = deadline(state);
      return outputs;
    },
    nextDeadline: () => deadlineMs,
  };
}

function step(
  state: AlertsState,
  input: AlertsEvent,
  clocks: Now,
  stored: StoreRows | undefined,
): readonly AlertsOutput[] {
  const out = new Outgoing();
  const context = { state, out };
  const isStalled = readClocks(state, out, clocks);
  if (stored !== undefined) restoreDeliveries(context, stored);
  if (isStalled) noteStall(context);
  runDueTimers(context);
  take(context, input);
  do runQueues(context);
  while (publishCorrections(context) || receiveOwn(context));
  if (state.changedPending.size > 0) persistPending(state, out);
  saveHistory(context);
  flushPeers(state, out);
  limitMemory(state, out);
  return out.finish();
}

/**
 * Updates the clocks. Returns true if this cluster member has stalled: either the event loop was blocked, or the wall
 * clock jumped ahead of the monotonic one, as it does when the computer sleeps.
 */
function readClocks(state: AlertsState, out: Outgoing, { nowMs, wallMs }: Now): boolean {
  const isFirst = state.wallMs === 0;
  const slept = setClocks(state, out, { nowMs, wallMs });
  if (isFirst) state.timers.set('prune', nowMs + pruneIntervalMs, { kind: 'prune' });
  // The recoveries that have followed such old events may have expired.
  if (isFirst && state.options.keepRecoveredMs > 0) pruneOutbox(state, out, state.options.keepRecoveredMs);
  if (isFirst && state.held.size > 0) armCheck(state, firstCheckMs);
  if (isFirst && state.silences.expiring.size > 0) armExpiry(state, 0);
  return !isFirst && state.view.isInitialized && Math.max(nowMs - state.expectedByMs, slept) > stallLimitMs(state);
}

function noteStall(context: StepContext<AlertsState>): void {
  const { state } = context;
  state.stalledMs = state.nowMs;
  state.doubtUntilMs = state.nowMs + state.view.delayPerMemberMs;
  // A peer that was dead or had stopped may have come back and sent alerts while this member was stalled. Treat the
  // peer as if it had only just gone, so that alert levels confirmed before the stall are no longer trusted.
  for (const peer of state.peers.values()) {
    if (peer.goneMs !== null) peer.goneMs = state.nowMs;
    peer.failing = null;
    beginCatchUp(state, peer);
  }
  doubtAll(context);
}

function deadline(state: AlertsState): number {
  const { isInitialized, members } = state.view;
  const beat = isInitialized && members.length > 1 ? state.nowMs + heartbeatMs : Number.POSITIVE_INFINITY;
  const next = Math.min(state.timers.nextMs(), peersDeadlineMs(state), beat);
  state.expectedByMs = beat;
  return Math.max(next, state.nowMs);
}

function take(context: StepContext<AlertsState>, input: AlertsEvent): void {
  const { state, out } = context;
  switch (input.kind) {
    case 'publish':
      for (const write of input.saved ?? []) out.include(write);
      return publish(context, input.publication, null);
    case 'inhibited':
      return takeInhibited(context, input);
    case 'request':
      return out.afterDisk({
        kind: 'acknowledge',
        token: input.token,
        message: answer(context, input.from, input.message),
      });
    case 'answer':
      return takeAnswer(context, input.from, input.token, input.message);
    case 'members':
      return takeMembers(context, input.view);
    case 'handlers':
      return replaceHandlers(context, input.specs);
    case 'open-inline':
      return openInline(context, input.topic, input.handlers);
    case 'rename-inline':
      return renameInline(context, input.names);
    case 'close-inline':
      return closeInline(state, input.topic);
    case 'delete-inline':
      return deleteInline(context, input.topic);
    case 'reconfigured':
      return reconfigureHandlers(context);
    case 'attempted':
      return attemptEnded(context, input.attempt, input);
    case 'delete-topic':
      return deleteTopic(context, input.topic);
    case 'clear-event':
      return clearEvent(context, input.topic, input.event, input.evaluatedNs);
    case 'update-event':
      return updateEvent(context, input.topic, input.event, input.state);
    case 'silences':
      mergeRecords(context, input.records, null);
      return out.afterDisk({ kind: 'acknowledge', token: input.token, message: { kind: 'accepted' } });
    case 'release':
      return publishUnsent(context, releaseHeld(context, input.held, input.verdict, input.by));
    case 'acts':
      return writeActs(context, input.acts);
    case 'copied':
      return takeCopied(context, input.notes, input.reached);
    case 'send-again':
      return sendAgain(context, input.topic, input.event, input.handler);
    case 'task-started':
      return recheckHeld(state);
    case 'task-ended':
      return disownHeld(context, input.task);
    case 'name-inline':
      return nameInline(state, input.topic, input.named);
    case 'stall':
      return input.stalledMs > stallLimitMs(state) && state.view.isInitialized ? noteStall(context) : undefined;
    case 'stopping':
      saveRepeatCounts(context);
      return beginStopping(state);
    case 'wake':
      return undefined;
    default:
      return unreachable(input);
  }
}

function takeInhibited(
  context: StepContext<AlertsState>,
  { publication, by }: AlertsEvent & { kind: 'inhibited' },
): void {
  publishUnsent(context, holdInhibited(context, publication, by));
  const ref = eventRef(eventKey(publication, '0'), publication);
  context.out.observe({ kind: 'inhibited', ...ref, task: publication.task });
}

function runDueTimers(context: StepContext<AlertsState>): void {
  const { timers, nowMs } = context.state;
  for (let task = timers.take(nowMs); task !== undefined; task = timers.take(nowMs)) runTimer(context, task);
}

function runTimer(context: StepContext<AlertsState>, task: TimerTask | QueueTimer): void {
  const { state } = context;
  switch (task.kind) {
    case 'pending':
      return pendingDue(context, task.key);
    case 'aggregate':
      return publishUnsent(context, endInterval(context, task.queue));
    case 'queue':
      return markQueue(state, task.queue);
    case 'ask-again':
      return askAgain(context, task.key, task.peer);
    case 'sync':
      return syncDue(context, task.peer);
    case 'silenced':
      return checkHeld(context);
    case 'acknowledged':
      return expireAcknowledgements(context);
    case 'history':
      return tendHistory(context, (change) => shownAlert(state, change));
    case 'prune':
      state.timers.set('prune', state.nowMs + pruneIntervalMs, task);
      pruneOutbox(state, context.out, state.options.retentionMs);
      pruneCompleted(context);
      pruneDisclaimed(state);
      for (const [topic, { atMs }] of state.headways)
        if (state.nowMs - atMs > pruneIntervalMs) state.headways.delete(topic);
      expireRecovered(context, (topic, event) => isUnderWay(state, topic, event));
      pruneRecords(context);
      reviewQueues(state);
      tendHistory(context, (change) => shownAlert(state, change));
      pruneAnnounced(state, context.out, longestAgeMs(state));
      return pruneLeaps(state, context.out, longestAgeMs(state) + state.options.keepRecoveredMs);
    default:
      return unreachable(task);
  }
}

/** The longest time for which anything is kept. */
function longestAgeMs(state: AlertsState): number {
  return completedKeptMs(state) + state.options.handlerRetryForMs;
}

/** Handles a request from a peer. The response is sent once the data it acknowledges is on disk. */
function answer(context: StepContext<AlertsState>, from: MemberId, request: PeerRequest): PeerAnswer {
  const { state } = context;
  const peer = state.peers.get(from);
  if (peer !== undefined) peer.hasCalled = true;
  hearFrom(context, peer);
  switch (request.kind) {
    case 'publications': {
      let isAllTaken = true;
      for (const copy of request.copies)
        if (!receiveCopy(context, fromWireCopy(copy), from, request.sentWallMs)) isAllTaken = false;
      if (isAllTaken && peer !== undefined) advanceCatchUp(state, peer, request.sentWallMs);
      return { kind: isAllTaken ? 'accepted' : 'busy' };
    }
    case 'completions':
      mergeRecords(context, request.silences ?? [], from);
      for (const one of request.held ?? []) receiveHeld(context, fromWireHeld(one), from);
      for (const { register, ...completion } of request.completions) {
        noteHeadway(state, from, completion.topic, completion.key, request.steady?.includes(completion.topic) === true);
        receiveCompletion(context, completion, register);
      }
      for (const progress of request.progress) receiveProgress(context, progress);
      for (const note of request.notes ?? [])
        keepNote(context, note, note.kind === 'change' ? shownAlert(state, note) : undefined);
      return { kind: 'accepted' };
    case 'deletion':
      applyDeletion(context, request.deletion);
      return { kind: 'accepted' };
    case 'ask':
      return answerAsk(state, request, from);
    case 'sync':
      // A member that has just started asks for a sync. It should get the events that it has missed before any new one.
      if (peer !== undefined) resume(state, peer);
      if (request.after === null && request.resume === null) shareRecords(state, from);
      return answerSync(state, request, from);
    default:
      return unreachable(request);
  }
}

/**
 * Records that a peer was heard from. If this member was cut off until now, other owners may already have handled the
 * events that are about to arrive. So, as after a blocked event loop, it asks those owners before handling them (rule
 * D19).
 */
function hearFrom(context: StepContext<AlertsState>, peer: Peer | undefined): void {
  if (peer !== undefined && hear(context.state, peer)) noteStall(context);
}

function takeAnswer(context: StepContext<AlertsState>, from: MemberId, token: number, message: CallResult): void {
  const { state, out } = context;
  const details = state.calls.get(token);
  const peer = state.peers.get(from);
  state.calls.delete(token);
  if (details === undefined || peer === undefined) return;
  if (details.kind === 'publications') peer.isPublishing = false;
  if (details.kind === 'completions') peer.isTelling = false;
  if (details.kind === 'ask') peer.askCalls--;
  if (message === null) noteFailedCall(state, peer, details.dueMs);
  else hearFrom(context, peer);
  if (message === null || message === 'rejected' || message.kind === 'busy') {
    if (details.kind === 'ask') askFailed(context, from, details.keys);
    else if (details.kind === 'sync') syncFailed(context, peer);
    else peerFailed(state, peer, details, message === 'rejected');
    noteSynced(context);
    return;
  }
  peerAnswered(peer, details);
  if ('sentMs' in details && message.kind !== 'accepted') hearBacklog(peer, details.sentMs, message.backlogAgeMs ?? 0);
  if (details.kind === 'ask') peer.answeredMs = state.nowMs;
  if (details.kind === 'publications') acknowledged(state, out, from, details.sequences);
  else if (message.kind === 'states') askAnswered(context, from, message);
  else if (message.kind === 'sync-part') syncAnswered(context, peer, message);
}

function takeMembers(context: StepContext<AlertsState>, view: MembersView): void {
  const { state } = context;
  const before = state.view;
  const restored = before.isInitialized ? [] : Array.from(state.pending.values());
  followMembers(context, view);
  if (view.isInitialized && !before.isInitialized) {
    state.syncedWallMs = view.members.length <= 1 ? state.wallMs : null;
    armFullSync(state);
    for (const pending of restored) if (state.pending.has(pending.key)) begin(context, pending);
  }
}
