/**
 * Limits the memory used for event state. Some alert IDs never repeat, for example because they contain a request ID.
 * Their states would otherwise fill the heap, and a restart would reload them all. OK events are evicted first, then
 * the least recently changed.
 */
import { joinKey } from '../model/event-key.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { registerBytes, type Outline, type Registers } from './registers.ts';
import type { Topic, TopicsState } from './state.ts';
import { forgetEvent } from './topics.ts';

/**
 * A fraction of the memory limit. Memory use is checked each time the event states have grown by this much. If they
 * exceed the limit, states are evicted until this much is free.
 */
const slack = 0.1;

/** One topic's states. */
interface Holder {
  readonly id: string;
  readonly events: Registers;
  /** Null if these events belong to the inline topic of a task that is not running. */
  readonly topic: Topic | null;
}

/**
 * Evicts event states if they exceed the memory limit. `out` is null while the stored state is being restored. In that
 * case, evicted states are removed from memory but stay on disk.
 */
export function boundStates(state: TopicsState, out: Outgoing | null): void {
  const limit = state.options.statesBytesLimit;
  if (state.newStatesBytes < limit * slack) return;

  state.newStatesBytes = 0;

  const holders = holdersOf(state);
  let bytes = 0;
  const ages: number[] = [];

  for (const { events, topic } of holders) {
    for (const [event, register] of events.outlines()) {
      bytes += registerBytes(event, register);
      ages.push(ageOf(register));
    }
    for (const [event, others] of topic?.otherSources ?? [])
      for (const register of others.values()) bytes += registerBytes(event, register);
  }

  if (bytes <= limit) return;

  const surplus = Math.ceil(ages.length * (1 - (limit * (1 - slack)) / bytes));
  const youngest = Float64Array.from(ages).sort()[surplus - 1] ?? 0;
  forget(holders, out, surplus, youngest);
  state.hasForgottenStates = true;
}

/** Call this at the end of each step. */
export function limitMemory(state: TopicsState, out: Outgoing): void {
  boundStates(state, out);
  state.shelf.tidy(state.nowMs);
}

function holdersOf({ topics, closedInline }: TopicsState): readonly Holder[] {
  return [
    ...Array.from(topics.values(), (topic) => ({ id: topic.id, events: topic.events, topic })),
    ...Array.from(closedInline, ([id, events]) => ({ id, events, topic: null })),
  ];
}

/** The sort key for eviction. States with the lowest keys are evicted first. */
function ageOf({ level, updatedWallMs }: Outline): number {
  return level === 'OK' ? updatedWallMs - Number.MAX_SAFE_INTEGER : updatedWallMs;
}

/** Evicts up to `surplus` states whose `ageOf` is at most `youngest`. */
function forget(holders: readonly Holder[], out: Outgoing | null, surplus: number, youngest: number): void {
  let left = surplus;
  for (const { id, events, topic } of holders) {
    for (const [event, register] of events.outlines()) {
      if (left === 0 || ageOf(register) > youngest) continue;
      left--;
      if (topic !== null) forgetEvent(out, topic, event);
      else if (events.delete(event)) out?.write('alert-inline', joinKey([id, event]), null);
    }
  }
}
