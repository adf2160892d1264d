/**
 * "Seen" and "delivered" are different facts (rule D23). A shared topic stores the last *complete* event of each ID,
 * and only that can make another event late. People and alert nodes want the newest level, delivered or not, so queries
 * put the events that are still on their way on top of the stored ones.
 */
import { ageMs } from './age.ts';
import type { EventState } from './alerts-io.ts';
import { joinKey } from './event-key.ts';
import type { WireRegister } from './messages.ts';
import type { Outgoing } from './outgoing.ts';
import type { AlertsState, Topic } from './state.ts';
import { ensureTopic, fromWireRegister } from './topics.ts';

/** The newest state of an event ID. */
export function seenState(state: AlertsState, topic: Topic, event: string): EventState | undefined {
  const deletedWallMs = state.deletions.get(topic.id) ?? Number.NEGATIVE_INFINITY;
  let newest: EventState | undefined = topic.events.get(event);
  const announced = state.announced.get(topic.id)?.get(event);
  if (announced !== undefined && announced.updatedWallMs > deletedWallMs)
    if (newest === undefined || announced.timeNs > newest.timeNs) newest = announced;
  const pending = state.lanes.get(topic.id)?.get(event)?.at(-1);
  if (pending !== undefined && pending.receivedWallMs > deletedWallMs)
    if (newest === undefined || pending.publication.timeNs >= newest.timeNs) newest = pending.publication;
  return newest;
}

/** The event IDs whose newest state may differ from the stored one. */
export function undeliveredIds({ lanes, announced }: AlertsState, topic: string): ReadonlySet<string> {
  return new Set([...(lanes.get(topic)?.keys() ?? []), ...(announced.get(topic)?.keys() ?? [])]);
}

/** Remembers an event that the topic's owners have announced. `out` is null while the stored state is restored. */
export function noteAnnounced(state: AlertsState, out: Outgoing | null, wire: WireRegister): void {
  const register = fromWireRegister(wire);
  const topic = ensureTopic(state, wire.topic);
  const known = seenState(state, topic, wire.event);
  if (topic.isInline || (out !== null && known !== undefined && known.timeNs >= register.timeNs)) return;
  const events = state.announced.get(wire.topic) ?? new Map();
  state.announced.set(wire.topic, events.set(wire.event, register));
  out?.write('alert-announced', joinKey([wire.topic, wire.event]), wire);
}

/** Forgets the announced events that are complete by now, or that have been pending for longer than `keepMs`. */
export function pruneAnnounced(state: AlertsState, out: Outgoing, keepMs: number): void {
  for (const [id, events] of state.announced) {
    const topic = state.topics.get(id);
    for (const [event, register] of events) {
      const isNewest = topic !== undefined && seenState(state, topic, event) === register;
      if (isNewest && ageMs(state, register.updatedWallMs) < keepMs) continue;
      events.delete(event);
      out.write('alert-announced', joinKey([id, event]), null);
    }
    if (events.size === 0) state.announced.delete(id);
  }
}
