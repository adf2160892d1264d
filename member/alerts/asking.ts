/**
 * How owners check with each other before one of them handles an event (rule D19). The first owner asks the others only
 * when its copy may be stale. The next owner asks when it has heard nothing from the first. While an owner is still
 * working on an event, no other owner takes it over.
 */
import type { Millis } from '../base/deadline.ts';
import type { MemberId } from '../base/ids.ts';
import type { HandlingCause } from '../base/observation.ts';
import { handle, newerOf, receiveCompletion } from './completing.ts';
import { eventRef, joinKey } from './event-key.ts';
import { hasProgress, type HandlingContext } from './handling.ts';
import type { AskAnswer, AskedState, AskRequest } from './messages.ts';
import { callTimeoutMs, canAnswer, isDead } from './peers.ts';
import { wakePending } from './pending.ts';
import type { AlertsState, AskReason, Pending, Register } from './state.ts';
import { leavesToOthers } from './stopping.ts';
import { askedEvent, fromWireRegister, registerOfGroup, toWireRegister } from './topics.ts';

/** Waits for another owner to report that it has handled the event. If none does in time, asks the other owners. */
export function wait(context: HandlingContext, pending: Pending, waitMs: Millis): void {
  const { state, out } = context;
  pending.phase = 'waiting';
  wakePending(state, pending, state.nowMs + waitMs);
  // Report only the first wait. This member waits again each time another owner says it is working on the event.
  if (!pending.hasYielded)
    out.observe({ kind: 'owner-waiting', ...eventRef(pending.key, pending.publication), rank: pending.rank, waitMs });
}

/** The number of owners ranked ahead of this member, excluding those declared dead (rule D18). */
function turnsBefore(state: AlertsState, { union, rank }: Pending): number {
  return [...union].slice(0, rank).filter((id) => {
    const peer = state.peers.get(id);
    return peer === undefined || !isDead(state, peer);
  }).length;
}

/** How long this member must wait after receiving the event before it may handle it. */
export function untilTurnMs(state: AlertsState, pending: Pending): Millis {
  return turnsBefore(state, pending) * state.view.delayPerMemberMs;
}

/** Called when an owner is declared dead, so that pending events stop waiting for it. */
export function skipDead({ state }: HandlingContext): void {
  for (const pending of state.pending.values())
    if (pending.phase === 'waiting' && !pending.hasYielded)
      wakePending(state, pending, pending.receivedMs + untilTurnMs(state, pending));
}

/**
 * Asks the other owners whether one of them has handled the event or is working on it. Members that can't respond are
 * skipped.
 */
export function ask(context: HandlingContext, pending: Pending): void {
  const { state, out } = context;
  const { askFirst: reason, rank } = pending;
  const owners = [...pending.union].filter((id) => state.peers.has(id));
  const of = owners.filter((id) => canAnswer(state, id));
  pending.phase = 'asking';
  pending.unanswered.clear();
  for (const id of owners) if (!of.includes(id)) pending.unanswered.add(id);
  pending.mustYield = false;
  pending.asked.clear();
  if (of.length === 0) return settle(context, pending);
  // Each request times out after a quarter of `delayPerMemberMs`. Allow time for one retry, because a member that seems
  // healthy may just be busy.
  pending.askUntilMs = state.nowMs + 2 * callTimeoutMs(state);
  for (const id of of) {
    pending.asked.add(id);
    state.peers.get(id)?.asks.add(pending.key);
  }
  wakePending(state, pending, pending.askUntilMs);
  if (reason !== null && reason !== 'same-level' && !pending.hasYielded)
    out.observe({ kind: 'owner-asking', ...eventRef(pending.key, pending.publication), rank, of, reason });
  return undefined;
}

/** Decides whether to handle the event or keep waiting. Call this when all owners have responded or timed out. */
export function settle(context: HandlingContext, pending: Pending): void {
  const { delayPerMemberMs } = context.state.view;
  for (const id of pending.asked) pending.unanswered.add(id);
  if (pending.mustYield) {
    wait(context, pending, delayPerMemberMs);
    pending.hasYielded = true;
  } else if (pending.askFirst === null) takeOver(context, pending);
  else handle(context, pending, causeOf(pending.askFirst));
}

function takeOver(context: HandlingContext, pending: Pending): void {
  const { state, out } = context;
  const { key, publication, owners, rank, receivedMs } = pending;
  const silent = owners.slice(0, rank);
  const hasFailed = silent.some((id) => {
    const status = state.view.members.find((member) => member.id === id)?.status;
    return status !== 'alive' || !canAnswer(state, id);
  });
  const waitedMs = state.nowMs - receivedMs;
  out.observe({ kind: 'owner-took-over', ...eventRef(key, publication), rank, waitedMs, silent });
  handle(context, pending, hasFailed ? 'owner-failed' : 'delay-ran-out');
}

function causeOf(reason: AskReason): HandlingCause {
  if (reason === 'same-level') return 'first-owner';
  return reason === 'newer-owner' ? 'membership-change' : reason === 'stale-copy' ? 'delay-ran-out' : 'owner-failed';
}

/** Reports, for each requested key, whether the event is complete here, still pending, or unknown. */
export function answerAsk(state: AlertsState, { keys, events }: AskRequest): AskAnswer {
  return {
    kind: 'states',
    states: keys.map((key) => stateOf(state, key)),
    registers: events.flatMap(({ topic, event, group }) => {
      const found = state.topics.get(topic);
      const register = found === undefined ? undefined : registerOfGroup(found, event, group);
      return register === undefined ? [] : [{ ...toWireRegister(topic, event, register), message: '', details: '' }];
    }),
  };
}

function stateOf(state: AlertsState, key: string): AskedState {
  const completion = state.completed.get(key);
  if (completion !== undefined) return { key, state: 'complete', completion };
  const pending = state.pending.get(key);
  if (pending !== undefined && pending.phase !== 'handling' && !leavesToOthers(state, pending))
    return { key, state: 'waiting', rank: pending.rank };
  if (pending?.phase === 'handling' && hasProgress(state, pending.publication.topic))
    return { key, state: 'handling', rank: pending.rank };
  // After an `unknown` response, the member that asked may handle the event. So if a copy of the event arrives here a
  // little later, this member must ask the other owners before handling it.
  state.disclaimed.set(key, state.nowMs);
  return { key, state: 'unknown' };
}

/**
 * `disclaimed` lists the events that other owners asked about before this member had received them. Entries expire
 * after `delayPerMemberMs`, because a copy that arrives later than that is treated as stale anyway.
 */
export function pruneDisclaimed({ disclaimed, nowMs, view }: AlertsState): void {
  for (const [key, atMs] of disclaimed) if (nowMs - atMs >= view.delayPerMemberMs) disclaimed.delete(key);
}

export function askAnswered(context: HandlingContext, from: MemberId, { states, registers }: AskAnswer): void {
  const told = new Map(
    registers.map((wire) => [joinKey([wire.topic, wire.event, wire.group ?? '']), fromWireRegister(wire)]),
  );
  for (const asked of states) {
    if (asked.state === 'complete') receiveCompletion(context, asked.completion, null);
    const pending = context.state.pending.get(asked.key);
    if (pending === undefined || pending.phase !== 'asking' || !pending.asked.delete(from)) continue;
    if (told.size > 0) hearLevel(pending, told);
    if (
      asked.state === 'handling' ||
      (asked.state === 'waiting' && hasBetterClaim(context.state, pending, from, asked.rank))
    )
      pending.mustYield = true;
    if (pending.asked.size === 0) settle(context, pending);
  }
}

function hearLevel(pending: Pending, told: ReadonlyMap<string, Register>): void {
  const { topic, event, group } = askedEvent(pending.publication);
  pending.told = newerOf(pending.told ?? undefined, told.get(joinKey([topic, event, group]))) ?? null;
}

/**
 * If two owners ask each other about the same event, the one with the lower rank number handles it (0 is the first
 * owner). Ties go to the lower member ID.
 */
function hasBetterClaim(state: AlertsState, pending: Pending, other: MemberId, otherRank: number): boolean {
  return otherRank < pending.rank || (otherRank === pending.rank && other < state.options.self);
}

/** Called when an `ask` request gets no response. Retries if there is time left and the member may still respond. */
export function askFailed(context: HandlingContext, from: MemberId, keys: readonly string[]): void {
  const { state } = context;
  const againMs = state.nowMs + 20;
  for (const key of keys) {
    const pending = state.pending.get(key);
    if (pending === undefined || pending.phase !== 'asking' || !pending.asked.has(from)) continue;
    if (canAnswer(state, from) && againMs < pending.askUntilMs)
      state.timers.set(`ask ${from} ${key}`, againMs, { kind: 'ask-again', key, peer: from });
    else notAsked(context, pending, from);
  }
}

export function askAgain(context: HandlingContext, key: string, peer: MemberId): void {
  const pending = context.state.pending.get(key);
  if (pending?.phase === 'asking' && pending.asked.has(peer)) context.state.peers.get(peer)?.asks.add(key);
}

/** Stops waiting for responses from owners that were removed. */
export function forgetAsked(context: HandlingContext, gone: ReadonlySet<MemberId>): void {
  for (const pending of context.state.pending.values()) for (const id of gone) notAsked(context, pending, id);
}

function notAsked(context: HandlingContext, pending: Pending, id: MemberId): void {
  if (pending.phase !== 'asking' || !pending.asked.delete(id)) return;
  pending.unanswered.add(id);
  if (pending.asked.size === 0) settle(context, pending);
}

/**
 * Called after the event loop was blocked. During the stall, other owners may have handled events that this member had
 * not started on, so it must ask them before handling those (rule D19). Events that have only just arrived are exempt,
 * because other owners wait for `delayPerMemberMs` before taking over.
 */
export function doubtAll(context: HandlingContext): void {
  const { state } = context;
  for (const pending of state.pending.values()) {
    if (pending.phase === 'handling' && pending.hasStarted) continue;
    if (pending.phase === 'asking') {
      // Extend the deadline: responses that arrived while the event loop was blocked may not have been read yet.
      pending.askUntilMs = state.nowMs + callTimeoutMs(state);
      wakePending(state, pending, pending.askUntilMs);
    }
    if (state.nowMs - pending.receivedMs < 0.75 * state.view.delayPerMemberMs) continue;
    pending.askFirst ??= 'stalled';
    if (pending.phase !== 'handling') continue;
    pending.round++;
    ask(context, pending);
  }
}
