/**
 * Puts the stored rows of topics back into memory when the member starts. `restore.ts` calls it. A recovered alert is
 * shelved at once, and the memory limit applies here too, so a large store can't keep a member from starting.
 */
import { joinKey } from '../model/event-key.ts';
import type { StoredRegister } from '../wire/message-reader.ts';
import type { Expiry, TopicDeletion } from '../wire/messages.ts';
import { fromWireRegister } from '../wire/registers.ts';
import { boundStates } from './eviction.ts';
import { registerBytes, Registers } from './registers.ts';
import type { TopicsState } from './state.ts';
import { ensureTopic, setRegisterInMemory } from './topics.ts';

export function restoreRegister(state: TopicsState, key: string, row: StoredRegister, isInline: boolean): void {
  const { topic, event } = row;
  const register = fromWireRegister(row);
  const events = isInline
    ? (state.closedInline.get(topic) ?? new Registers(state.shelf, topic, true))
    : ensureTopic(state, topic).events;

  if (isInline) {
    state.closedInline.set(topic, events);
    events.set(event, register);
  } else setRegisterInMemory(ensureTopic(state, topic), event, register);

  // The rows of an ID's other sources have longer keys.
  if (key === joinKey([topic, event])) events.shelve(event, register);
  state.newStatesBytes += registerBytes(event, events.outline(event) ?? register);
  boundStates(state, null);
}

export function restoreDeletion({ deletions }: TopicsState, { topic, atWallMs }: TopicDeletion): void {
  deletions.set(topic, atWallMs);
}

export function restoreExpiry(state: TopicsState, expiry: Expiry): void {
  state.expiry = expiry;
}
