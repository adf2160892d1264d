/**
 * Answers another owner that asks about pending events before it sends them (rule D19). For each event, the answer says
 * whether it is complete, unknown or still pending here, and who should have the turn for each handler.
 * `asking-owners.ts` is the other side.
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import { findHead } from '../topics/topics.ts';
import type { AskAnswer, AskedState, AskRequest } from '../wire/messages.ts';
import { toWireRegister } from '../wire/registers.ts';
import { backlogAgeMs, backlogOf } from './backlog.ts';
import { leavesToOthers } from './graceful-stop.ts';
import { laneOf, toHandlerProgress } from './pending.ts';
import { noPriority } from './progress.ts';
import type { OwnershipState, Pending } from './state.ts';
import { releaseIfStuck } from './turns.ts';

/**
 * Besides the events' states, it gives the head of each alert, and the earlier events that the asking member may lack.
 */
export function answerAsk(
  state: OwnershipState,
  { keys, events, isCatchingUp = false }: AskRequest,
  from: MemberId,
): AskAnswer {
  // A new owner is not among the owners of the first event in a lane until this member has heard of the change.
  const first = events.flatMap((id) => laneOf(state, id)[0] ?? []);
  const held = new Set(isCatchingUp ? [...first, ...backlogOf(state, from, events)] : first);
  return {
    kind: 'states',
    states: keys.map((key) => stateOf(state, key)),
    registers: events.flatMap(({ topic, event, group }) => {
      const register = findHead(state, topic, event, group);
      return register === undefined ? [] : [{ ...toWireRegister(topic, event, register), message: '', details: '' }];
    }),
    held: Array.from(held, ({ key, publication: { topic, event, placeNs } }) => ({
      topic,
      event,
      key,
      placeNs: String(placeNs),
    })),
    backlogAgeMs: isCatchingUp ? backlogAgeMs(state, from) : 0,
  };
}

/**
 * Being asked has effects: this member gives up the turns in which it is stuck, and remembers an event that it doesn't
 * know.
 */
function stateOf(state: OwnershipState, key: string): AskedState {
  const pending = state.pending.get(key);
  const completion = state.completed.get(key) ?? pending?.completion ?? undefined;
  if (completion !== undefined) {
    const { topic, event, group } = completion;
    const register = findHead(state, topic, event, group ?? null);
    return {
      key,
      state: 'complete',
      completion,
      register: register === undefined ? null : toWireRegister(topic, event, register),
    };
  }

  if (pending === undefined) {
    // The member that asked may now send the event. So if a copy of the event arrives here a little later, this member
    // must ask the other owners before it sends it.
    state.disclaimed.set(key, state.nowMs);
    return { key, state: 'unknown' };
  }

  releaseIfStuck(state, pending);

  const isLeaving = leavesToOthers(state, pending);
  const handlers = pending.deliveries
    .map(toHandlerProgress)
    .map((one) => (isLeaving ? { ...one, claim: noPriority } : one));

  return {
    key,
    state: handlers.some((one) => one.state === 'trying') ? 'handling' : 'waiting',
    rank: isLeaving ? noPriority : priorityOf(pending),
    handlers,
  };
}

/** This member's priority for the event as a whole: its best one among the handlers that still lack the event. */
export function priorityOf({ deliveries, rank }: Pending): number {
  const priorities = deliveries.filter(({ status }) => status !== 'finished').map(({ priority }) => priority);
  return priorities.length === 0 ? rank : Math.min(...priorities);
}

/**
 * `disclaimed` lists the events that other owners asked about before this member had received them. Entries expire
 * after `delayPerMemberMs`, because a copy that arrives later than that is treated as old anyway.
 */
export function pruneDisclaimed({ disclaimed, nowMs, view }: OwnershipState): void {
  for (const [key, atMs] of disclaimed) if (nowMs - atMs >= view.delayPerMemberMs) disclaimed.delete(key);
}
