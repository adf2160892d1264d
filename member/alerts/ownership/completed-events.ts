/**
 * Remembers which events are complete, so that a late copy of one is not sent again (rule D21). An event is *complete*
 * when every handler has got it or given it up. The records are stored, limited in number and age, and hashed by minute
 * so that members can compare them when they sync.
 *
 * Owners remember for at least an hour which events are complete. If these events would fill a tenth of the memory, an
 * owner forgets the oldest. If a publisher then resends one of them, it is delivered again.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { textHash } from '../../base/values/murmur3.ts';
import { tell } from '../peers/queues.ts';
import { ageMs } from '../step/age.ts';
import type { StepContext, StepState } from '../step/state.ts';
import type { Completion } from '../wire/messages.ts';
import type { OwnershipState } from './state.ts';
import { indexTwin } from './twins.ts';

const minuteMs = 60_000;
/** Approximate memory used by a completed event. */
const completionBytes = 1000;

/** Stores the record. If there are too many, the oldest tenth goes. */
export function rememberCompletion({ state, out }: StepContext<OwnershipState>, completion: Completion): void {
  if (!state.completed.has(completion.key)) hashCompletion(state, completion, 1);
  state.completed.set(completion.key, completion);
  indexTwin(state, completion.key);
  out.write('alert-completed', completion.key, completion);

  const limit = completedLimit(state);
  if (state.completed.size > limit) forgetCompleted({ state, out }, Math.ceil(limit / 10));
}

/** The maximum number of completed events that a member remembers. */
export function completedLimit({ options }: StepState): number {
  return options.statesBytesLimit / completionBytes;
}

/** Evicts the oldest completed events to limit memory use. */
function forgetCompleted({ state, out }: StepContext<OwnershipState>, count: number): void {
  let left = count;
  for (const completion of state.completed.values()) {
    if (left-- === 0) return;
    state.completedSinceWallMs = Math.max(state.completedSinceWallMs, completion.atWallMs);
    forgetCompletion({ state, out }, completion);
  }
}

function forgetCompletion({ state, out }: StepContext<OwnershipState>, completion: Completion): void {
  state.completed.delete(completion.key);
  hashCompletion(state, completion, -1);
  indexTwin(state, completion.key);
  out.write('alert-completed', completion.key, null);
}

/**
 * Each topic has one hash per minute, covering the events completed in that minute. This adds the event's key to that
 * hash if `sign` is 1, and removes it if `sign` is -1. Call this whenever an entry is added to or deleted from
 * `state.completed`.
 */
export function hashCompletion(state: OwnershipState, { topic, key, atWallMs }: Completion, sign: 1 | -1): void {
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
export function widenCompletion(
  context: StepContext<OwnershipState>,
  completion: Completion,
  owners: readonly MemberId[],
): void {
  const { state, out } = context;
  const added = owners.filter((id) => !completion.owners.includes(id));

  // The copy is acknowledged only when the completion is on disk.
  out.flush();
  if (added.length === 0) return;

  const wider = { ...completion, owners: [...completion.owners, ...added].sort() };
  state.completed.set(completion.key, wider);
  out.write('alert-completed', completion.key, wider);

  for (const id of added) {
    const peer = state.peers.get(id);
    if (peer !== undefined) tell(state, peer, completion.key, true);
  }
}

/** Whether this member has already discarded its records of events that were completed at `atWallMs`. */
export function isCompletedForgotten(state: OwnershipState, atWallMs: number): boolean {
  return atWallMs <= state.completedSinceWallMs || ageMs(state, atWallMs) >= completedKeptMs(state);
}

/**
 * The keys of completed events are kept for two full-sync intervals or for the retention time, whichever is longer
 * (rule D21).
 */
export function completedKeptMs({ view, options }: StepState): Millis {
  return Math.max(2 * view.fullSyncIntervalMs, options.retentionMs);
}

/** Forgets the records that are older than `completedKeptMs`. */
export function pruneCompleted(context: StepContext<OwnershipState>): void {
  const { state } = context;
  const keepMs = completedKeptMs(state);
  for (const completion of state.completed.values())
    if (ageMs(state, completion.atWallMs) >= keepMs) forgetCompletion(context, completion);
}

/** Whether no owner needs a further copy. One that was dropped as unchanged may still become a change (see `event-intake.ts`). */
export function isFinal(completion: Completion | undefined): boolean {
  return completion !== undefined && completion.outcome !== 'no-change';
}
