/**
 * Keeps the OKs that wait for another rule with the same ID (rule D54). `shared-ids/` decides what becomes of them.
 *
 * One member, the *keeper*, has such an OK on its disk, and sends it once no rule holds the ID. If the event was shared,
 * the other members have a copy in memory, because any of them may send the ID's next event.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { sequenceRowKey } from '../model/event-key.ts';
import type { HandlerSpec } from '../model/event.ts';
import type { Level, Publication } from '../model/publication.ts';
import type { StepContext } from '../step/state.ts';
import { toWirePublication } from '../wire/events.ts';
import type { StoredDelivery } from '../wire/message-reader.ts';
import { nextSequence } from './delivery.ts';
import type { DeliveryState } from './state.ts';

/** One OK that one handler has not been given yet. */
export interface WaitingFacts {
  /** The event's key. */
  readonly key: string;
  readonly spec: HandlerSpec;
  readonly isInline: boolean;
  /** True if the topic's owners have shared the event. */
  readonly isShared: boolean;
  readonly publication: Publication;
  /** The level that the receiver had then. */
  readonly previousLevel: Level;
  /** When it began to wait. No page that came before it is dated later. */
  readonly sinceWallMs: number;
  /** The places of the ID's levels then. A level that is only sent again keeps its place, and is no newer page. */
  readonly places: readonly string[];
  /** True once the receiver is known to have the holder's level. */
  readonly isRestated: boolean;
}

export interface WaitingOk extends WaitingFacts {
  readonly keeper: MemberId;
  /** Names its row, which is in the table of the deliveries. Null if it is only in memory. */
  sequence: number | null;
  /** Since when the ID has had no holder, or for a copy, no living keeper. `never` while it has one. */
  aloneSinceMs: Millis;
  /** The rule that has paged since. Null if none has. */
  overtakenBy: { readonly topic: string; readonly source: string | null } | null;
}

/** How often the waiting OKs are reviewed. */
export const reviewMs = 2_000;
/** After a start, the tasks and the other members need this long before a fault can be called over. */
export const startMs = 30_000;

const none: readonly WaitingOk[] = [];

export function waitingOksOf({ waitingOks }: DeliveryState, event: string): readonly WaitingOk[] {
  return waitingOks.get(event) ?? none;
}

/** Makes this member the keeper. An earlier release takes the row for an ordinary delivery, and so sends the OK. */
export function storeWaiting({ state, out }: StepContext<DeliveryState>, facts: WaitingFacts): void {
  const { key, spec, isInline, isShared, publication, previousLevel, sinceWallMs, places, isRestated } = facts;
  const sequence = nextSequence(state);
  const row: StoredDelivery = {
    key,
    publication: toWirePublication(publication),
    previousLevel,
    sinceWallMs,
    handler: { ...spec },
    isInline,
    waiting: { places, isRestated, isShared },
  };

  add(state, facts, state.options.self, sequence);
  out.write('alert-deliveries', sequenceRowKey(sequence), row);
}

export function restoreWaiting(state: DeliveryState, sequence: number, facts: WaitingFacts): void {
  add(state, facts, state.options.self, sequence);
  armReview(state, startMs);
}

export function copyWaiting(state: DeliveryState, facts: WaitingFacts, keeper: MemberId): void {
  add(state, facts, keeper, null);
}

function add(state: DeliveryState, facts: WaitingFacts, keeper: MemberId, sequence: number | null): void {
  const { event } = facts.publication;
  const waiting = { ...facts, keeper, sequence, aloneSinceMs: never, overtakenBy: null };

  if (state.waitingOks.size === 0) armReview(state, reviewMs);
  state.waitingOks.set(event, [...waitingOksOf(state, event), waiting]);
}

export function armReview({ timers, nowMs }: DeliveryState, inMs: Millis): void {
  timers.set('waiting-oks', nowMs + inMs, { kind: 'waiting-oks' });
}

/** See `aloneSinceMs`. Returns for how long that has been so. */
export function noteAlone({ nowMs }: DeliveryState, waiting: WaitingOk, isAlone: boolean): Millis {
  waiting.aloneSinceMs = isAlone ? Math.min(waiting.aloneSinceMs, nowMs) : never;
  return nowMs - waiting.aloneSinceMs;
}

/** Its row goes, because an earlier release would send it, and so end the newer page. */
export function noteOvertaken(
  context: StepContext<DeliveryState>,
  waiting: WaitingOk,
  by: WaitingOk['overtakenBy'],
): void {
  deleteRow(context, waiting);
  waiting.overtakenBy = by;
}

export function forgetWaiting(context: StepContext<DeliveryState>, waiting: WaitingOk): void {
  const { state } = context;
  const { event } = waiting.publication;
  const rest = waitingOksOf(state, event).filter((other) => other !== waiting);

  if (rest.length === 0) state.waitingOks.delete(event);
  else state.waitingOks.set(event, rest);
  deleteRow(context, waiting);
}

function deleteRow({ out }: StepContext<DeliveryState>, waiting: WaitingOk): void {
  if (waiting.sequence !== null) out.write('alert-deliveries', sequenceRowKey(waiting.sequence), null);
  waiting.sequence = null;
}
