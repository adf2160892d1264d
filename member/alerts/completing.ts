/**
 * Handles and completes events. An event is passed to its topic's handlers, and is complete once each handler has made
 * an attempt. All other members are then notified.
 */
import { ageMs } from './age.ts';
import { never, type Millis } from '../base/deadline.ts';
import type { MemberId } from '../base/ids.ts';
import type { HandlingCause } from '../base/observation.ts';
import { eventRef } from './event-key.ts';
import { dispatch, type HandlingContext } from './handling.ts';
import type { Completion, WireRegister } from './messages.ts';
import { textHash } from './murmur3.ts';
import { tell } from './peers.ts';
import { hasPendingBefore, removePending, timerOf } from './pending.ts';
import { currentOwners } from './publishing.ts';
import type { AlertsState, Peer, Pending, Register, Topic } from './state.ts';
import { leavesToOthers } from './stopping.ts';
import {
  compareRegisters,
  ensureTopic,
  fromWireRegister,
  groupOf,
  mergeRegister,
  registerOf,
  registerOfGroup,
} from './topics.ts';

const minuteMs = 60_000;
/** Approximate memory used by a completed event. */
const completionBytes = 1000;

/**
 * Passes the event to its topic's handlers. An event that is late, or that is dropped because it doesn't change the
 * state, is marked complete instead (rule D16).
 */
export function handle(context: HandlingContext, pending: Pending, cause: HandlingCause): void {
  const { state, out } = context;
  const { publication, key, trail } = pending;
  state.timers.clear(timerOf(pending));
  if (leavesToOthers(state, pending)) {
    pending.phase = 'waiting';
    return undefined;
  }
  // `cause` says why this member is handling the event. If the reason is simply that this member is the first owner,
  // and the event was forwarded from another topic, keep the cause recorded for that topic (such as a takeover).
  pending.cause = cause === 'first-owner' ? trail.cause : cause;
  const topic = ensureTopic(state, publication.topic);
  const staleness = staleOutcome(state, topic, pending);
  if (staleness === 'late') return complete(context, pending, staleness);
  const group = groupOf(publication);
  const newest = topic.events.get(publication.event);
  const before = registerOfGroup(topic, publication.event, group);
  const isRepeated = before?.key === key;
  const previousLevel = isRepeated ? before.previousLevel : (newest?.level ?? 'OK');
  // If this event arrived late or is being processed again, other owners may have sent newer events since. Such an
  // event therefore does not confirm that the alert is still at this level.
  const isFresh = pending.askFirst === null || pending.askFirst === 'same-level';
  const confirmedMs = isFresh ? state.nowMs : null;
  const facts = { member: state.options.self, key, previousLevel, updatedWallMs: state.wallMs, group, confirmedMs };
  // Update the stored state of this event ID even if the level is unchanged, so that an older event arriving later
  // counts as late. The exception is `stateChangesOnly(interval)`, which resends an unchanged level after that
  // interval. In that case, the stored state must keep the time of the last send.
  if (staleness === null || publication.stateChangesIntervalNs === 0n)
    mergeRegister(state, out, topic.id, publication.event, registerOf(publication, facts));
  if (staleness !== null) return complete(context, pending, staleness);
  if (!isRepeated) ensureTopic(state, publication.topic).collected++;
  pending.phase = 'handling';
  pending.hasStarted = false;
  // Count one extra attempt during `dispatch`, so that a handler that finishes at once can't complete the event before
  // the other handlers have received it.
  pending.attemptsLeft = 1;
  dispatch(context, publication, { previousLevel, trail, ref: eventRef(key, publication), work: pending });
  pending.attemptsLeft--;
  if (pending.attemptsLeft === 0) complete(context, pending, 'handled');
  return undefined;
}

/** Whether the event would be dropped because it is not a state change, as far as this member knows. */
export function bringsNoChange(state: AlertsState, pending: Pending): boolean {
  const topic = state.topics.get(pending.publication.topic);
  return topic !== undefined && staleOutcome(state, topic, pending) === 'no-change';
}

/**
 * The reason for dropping an event from a `stateChangesOnly` node: the event is older than the last one with the same
 * ID and group (`late`), or it repeats the last one's level (`no-change`). Null if the event must be sent (rule D16).
 */
function staleOutcome(state: AlertsState, topic: Topic, pending: Pending): 'late' | 'no-change' | null {
  const { publication, key, told } = pending;
  if (!publication.stateChangesOnly) return null;
  const own = registerOfGroup(topic, publication.event, groupOf(publication));
  const last = newerOf(own, told ?? undefined);
  if (last === undefined || last.key === key) return null;
  const agoNs = publication.timeNs - last.timeNs;
  if (agoNs < 0n) return 'late';
  const { stateChangesIntervalNs: intervalNs, level } = publication;
  const isSame = level === last.level && (intervalNs === 0n || agoNs < intervalNs);
  return isSame && !mayHaveChanged(state, pending, last) ? 'no-change' : null;
}

/**
 * Whether `last`, the newest level that this member knows of, may be out of date. There are two possible reasons: an
 * owner that did not respond may have sent another level since, or an earlier event is still pending here. In either
 * case this event is sent even though it repeats the level, because a duplicate delivery is better than a missed one.
 */
function mayHaveChanged(state: AlertsState, pending: Pending, last: Register): boolean {
  for (const id of pending.unanswered) if (!isConfirmedSince(last, state.peers.get(id))) return true;
  return hasPendingBefore(state, pending, last.timeNs);
}

/** Whether this member has itself sent or confirmed the alert's last known level since it lost contact with `peer`. */
function isConfirmedSince({ confirmedMs }: Register, peer: Peer | undefined): boolean {
  const lostMs = Math.min(peer?.goneMs ?? never, peer?.silence?.sinceMs ?? never);
  return confirmedMs !== null && confirmedMs >= lostMs;
}

export function newerOf(a: Register | undefined, b: Register | undefined): Register | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return compareRegisters(a, b) >= 0 ? a : b;
}

/** Call this when every handler has made its first attempt, whatever the result (rule D18). */
export function complete(context: HandlingContext, pending: Pending, outcome: Completion['outcome']): void {
  const { state, out } = context;
  const { publication, key, rank, cause } = pending;
  const { topic, event, level } = publication;
  const completion: Completion = {
    key,
    topic,
    event,
    level,
    timeNs: publication.timeNs.toString(),
    by: state.options.self,
    rank,
    outcome,
    cause,
    atWallMs: state.wallMs,
    owners: [...pending.union].sort(),
    group: groupOf(publication),
  };
  removePending(state, out, pending);
  rememberCompletion(context, completion);
  for (const peer of state.peers.values()) tell(peer, key);
  const ref = eventRef(key, publication);
  if (outcome === 'handled')
    out.observe({ kind: 'handled', ...ref, rank, latencyMs: state.nowMs - pending.receivedMs, cause });
  else out.observe({ kind: 'duplicate-dropped', ...ref, from: state.options.self, reason: outcome });
}

function rememberCompletion({ state, out }: HandlingContext, completion: Completion): void {
  if (!state.completed.has(completion.key)) hashCompletion(state, completion, 1);
  state.completed.set(completion.key, completion);
  out.write('alert-completed', completion.key, { ...completion });
  const limit = completedLimit(state);
  if (state.completed.size > limit) forgetCompleted({ state, out }, Math.ceil(limit / 10));
}

/** The maximum number of completed events that a member remembers. */
export function completedLimit({ options }: AlertsState): number {
  return options.statesBytesLimit / completionBytes;
}

/** Evicts the oldest completed events to limit memory use. */
function forgetCompleted({ state, out }: Pick<HandlingContext, 'state' | 'out'>, count: number): void {
  let left = count;
  for (const completion of state.completed.values()) {
    if (left-- === 0) return;
    state.completedSinceWallMs = Math.max(state.completedSinceWallMs, completion.atWallMs);
    forgetCompletion({ state, out }, completion);
  }
}

function forgetCompletion({ state, out }: Pick<HandlingContext, 'state' | 'out'>, completion: Completion): void {
  state.completed.delete(completion.key);
  hashCompletion(state, completion, -1);
  out.write('alert-completed', completion.key, null);
}

/**
 * Each topic has one hash per minute, covering the events completed in that minute. This adds the event's key to that
 * hash if `sign` is 1, and removes it if `sign` is -1. Call this whenever an entry is added to or deleted from
 * `state.completed`.
 */
export function hashCompletion(state: AlertsState, { topic, key, atWallMs }: Completion, sign: 1 | -1): void {
  let minutes = state.completedHashes.get(topic);
  if (minutes === undefined) state.completedHashes.set(topic, (minutes = new Map()));
  const minute = Math.floor(atWallMs / minuteMs);
  const [high, low, count] = minutes.get(minute) ?? [0, 0, 0];
  const hash = textHash(key);
  const changed = count + sign;
  if (changed === 0) minutes.delete(minute);
  else
    minutes.set(minute, [
      high ^ Number.parseInt(hash.slice(0, 8), 16),
      low ^ Number.parseInt(hash.slice(8), 16),
      changed,
    ]);
  if (minutes.size === 0) state.completedHashes.delete(topic);
}

/**
 * Call this when another copy of an already completed event arrives. If it lists additional owners, they are told of
 * the completion too (rule D20).
 */
export function widenCompletion(context: HandlingContext, completion: Completion, owners: readonly MemberId[]): void {
  const { state, out } = context;
  const added = owners.filter((id) => !completion.owners.includes(id));
  const wider = added.length === 0 ? completion : { ...completion, owners: [...completion.owners, ...added].sort() };
  state.completed.set(completion.key, wider);
  // Store the completion again even if it is unchanged, because its first write may not be on disk yet. The copy of the
  // event that has just arrived is acknowledged only after this write, so the completion is certain to be on disk by
  // then.
  out.write('alert-completed', completion.key, wider);
  for (const id of added) {
    const peer = state.peers.get(id);
    if (peer !== undefined) tell(peer, completion.key);
  }
}

/**
 * Processes another member's report that an event is complete. The report can arrive in three ways: unprompted from the
 * owner that handled the event, in response to this member's `AskRequest`, or during a sync.
 */
export function receiveCompletion(
  context: HandlingContext,
  completion: Completion,
  register: WireRegister | null,
): void {
  const { state, out } = context;
  const { key, topic } = completion;
  const pending = state.pending.get(key);
  const known = state.completed.get(key);
  const isNewer = register !== null && mergeRegister(state, out, topic, register.event, fromWireRegister(register));
  // An event that this member has begun to handle is already included in the topic's `collected` count.
  const isNew = pending === undefined ? isNewer && known === undefined : pending.phase !== 'handling';
  const counted = state.topics.get(topic);
  if (isNew && completion.outcome === 'handled' && counted !== undefined) counted.collected++;
  if (known !== undefined) {
    noteSecondDelivery(context, known, completion);
    out.write('alert-completed', key, known);
    return;
  }
  const self = state.options.self;
  if (pending === undefined && !completion.owners.includes(self) && !currentOwners(state, topic).includes(self)) return;
  const ref = eventRef(key, { ...completion, timeNs: BigInt(completion.timeNs) });
  out.observe({ kind: 'completion-received', ...ref, by: completion.by });
  // Another member has completed the event. If sending has already begun here, this member must still finish and report
  // its own completion. The two completions then show that the event was delivered twice.
  if (pending?.phase === 'handling' && pending.hasStarted) return;
  if (pending !== undefined) {
    removePending(state, out, pending);
    const wider = [...new Set([...completion.owners, ...pending.union])].sort();
    rememberCompletion(context, { ...completion, owners: wider });
  } else rememberCompletion(context, completion);
}

function noteSecondDelivery({ state, out }: HandlingContext, known: Completion, other: Completion): void {
  if (known.by === other.by || known.outcome !== 'handled' || other.outcome !== 'handled') return;
  if (known.by !== state.options.self && other.by !== state.options.self) return;
  const cause =
    known.cause !== 'first-owner' ? known.cause : other.cause !== 'first-owner' ? other.cause : 'membership-change';
  out.observe({
    kind: 'delivered-twice',
    ...eventRef(known.key, { ...known, timeNs: BigInt(known.timeNs) }),
    by: [known.by, other.by].sort(),
    cause,
  });
}

/** Whether this member has already discarded its records of events that were completed at `atWallMs`. */
export function isCompletedForgotten(state: AlertsState, atWallMs: number): boolean {
  return atWallMs <= state.completedSinceWallMs || ageMs(state, atWallMs) >= completedKeptMs(state);
}

/**
 * The keys of completed events are kept for two full-sync intervals or for the retention time, whichever is longer
 * (rule D21).
 */
export function completedKeptMs({ view, options }: AlertsState): Millis {
  return Math.max(2 * view.fullSyncIntervalMs, options.retentionMs);
}

export function pruneCompleted(context: HandlingContext): void {
  const { state } = context;
  const keepMs = completedKeptMs(state);
  for (const completion of state.completed.values())
    if (ageMs(state, completion.atWallMs) >= keepMs) forgetCompletion(context, completion);
}
