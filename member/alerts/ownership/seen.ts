/**
 * Says which level an alert has now. "Seen" and "delivered" are different facts (rule D23). A shared topic stores the
 * last *complete* event of each ID, and only that can make another event late.
 *
 * People and alert nodes want the newest level, delivered or not. So `seenState` puts the events that are still on
 * their way on top of the stored ones, and `shownState` also adds those that are held back.
 */
import { originOf } from '../delivery/origin.ts';
import type { DeliveryState } from '../delivery/state.ts';
import { isSameSource, ofTask, type Held, type Provenance } from '../model/copy.ts';
import { joinKey, sourceOf } from '../model/event-key.ts';
import type { Publication } from '../model/publication.ts';
import type { EventOrigin, PlacedState, Register } from '../model/register.ts';
import { ageMs } from '../step/age.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { heldOf } from '../topics/held.ts';
import type { Topic } from '../topics/state.ts';
import { deletedWallMs, ensureTopic, findHead, headsOf, newerOf } from '../topics/topics.ts';
import type { Completion, WireRegister } from '../wire/messages.ts';
import { fromWireRegister } from '../wire/registers.ts';
import { isBefore, isDropped, laneOf } from './pending.ts';
import type { OwnershipState, Pending } from './state.ts';

/** An event's state, with the node that it came from. */
export interface SeenState extends PlacedState {
  readonly origin: EventOrigin | null;
}

/** The newest published state of an event ID. */
export function seenState(state: OwnershipState, topic: Topic, event: string): SeenState | undefined {
  const pending = laneOf(state, { topic: topic.id, event }).findLast((one) => !isDropped(one));
  return newestOf(state, topic, topic.events.get(event), state.announced.get(topic.id)?.get(event), pending);
}

/** Like `seenState`, for one source of a shared topic. */
export function seenHead(state: OwnershipState, topic: Topic, event: string, source: string): SeenState | undefined {
  const announced = state.announced.get(topic.id)?.get(event);
  const pending = laneOf(state, { topic: topic.id, event }).findLast((one) => one.source === source && !isDropped(one));
  const stored = findHead(state, topic.id, event, source);
  return newestOf(state, topic, stored, announced?.source === source ? announced : undefined, pending);
}

/** The newest of the three. Events from before the topic was deleted don't count. */
function newestOf(
  state: OwnershipState,
  topic: Topic,
  stored: Register | undefined,
  announced: Register | undefined,
  pending: Pending | undefined,
): SeenState | undefined {
  const deletedMs = deletedWallMs(state, topic.id);
  const isAnnounced = announced !== undefined && announced.updatedWallMs > deletedMs && announced.key !== stored?.key;
  const newest = isAnnounced ? newerOf(stored, announced) : stored;
  if (pending === undefined || pending.updatedWallMs <= deletedMs) return newest;

  return newest !== undefined && isBefore(pending, newest)
    ? newest
    : stateOfPublication(state, pending.publication, pending.provenance);
}

export function stateOfPublication(state: DeliveryState, publication: Publication, provenance: Provenance): SeenState {
  const { level, timeNs, placeNs, durationNs, message, details } = publication;
  return { level, timeNs, placeNs, durationNs, message, details, origin: originOf(state, publication, provenance) };
}

/** The state that people are shown. It includes a level that is held back. */
export function shownState(state: OwnershipState, topic: Topic, event: string): SeenState | undefined {
  const seen = seenState(state, topic, event);
  const held = heldStates(state, topic, event).at(-1);
  if (held === undefined || seen === undefined) return held ?? seen;

  const isOthers = seen.origin !== null && held.origin !== null && !isSameSource(seen.origin, held.origin);
  return isOthers && seen.timeNs > held.timeNs ? seen : held;
}

/** Like `shownState`, by the topic's name. */
export function shownAlert(
  state: OwnershipState,
  { topic, event }: Pick<Publication, 'topic' | 'event'>,
): SeenState | undefined {
  const known = state.topics.get(topic);
  return known && shownState(state, known, event);
}

/** The held events with this ID, oldest first. Those whose source has published a later event are left out. */
export function heldStates(state: OwnershipState, topic: Topic, event: string): readonly SeenState[] {
  const all = heldOf(state, { topic: topic.id, event });
  if (all.length === 0) return none;

  const isOvertaken = ({ publication }: Held): boolean => {
    const seen = seenState(state, topic, event);
    const head = seen?.origin === null || topic.isInline ? seen : seenHead(state, topic, event, sourceOf(publication));
    return state.view.isInitialized && head !== undefined && head.placeNs > publication.placeNs;
  };

  return all
    .filter((one) => !isOvertaken(one))
    .map(({ publication, origin }) => stateOfPublication(state, publication, (origin ?? ofTask).provenance))
    .sort((a, b) => Number(a.timeNs - b.timeNs));
}

const none: readonly SeenState[] = [];

/** If other sources share the ID with the one of `last`, the newest published state of each that is open. */
export function otherOpenSources(
  state: OwnershipState,
  topic: Topic,
  event: string,
  last: SeenState,
): readonly SeenState[] {
  const lane = laneOf(state, { topic: topic.id, event });
  if (topic.isInline || (!topic.events.has(event) && lane.length === 0)) return none;

  const sources = new Set([...lane, ...headsOf(topic, event)].map(({ source }) => source));
  if (last.origin !== null) sources.delete(sourceOf(last.origin));

  return [...sources]
    .flatMap((source) => (source === null ? [] : (seenHead(state, topic, event, source) ?? [])))
    .filter((head) => head.level !== 'OK' && head.origin !== null);
}

/** Like `otherOpenSources`, with the levels that are held back. */
export function otherShownSources(
  state: OwnershipState,
  topic: Topic,
  event: string,
  last: SeenState,
): readonly SeenState[] {
  const isSame = (a: SeenState, b: SeenState): boolean =>
    a.origin === null || b.origin === null ? a.origin === b.origin : isSameSource(a.origin, b.origin);
  const held = heldStates(state, topic, event).filter((one) => !isSame(one, last));

  const published = otherOpenSources(state, topic, event, last).filter(
    (one) => !held.some((other) => isSame(one, other)),
  );
  return [...published, ...held.filter(({ level }) => level !== 'OK')];
}

/** Every source that has this ID open, with the levels that are held back. */
export function openSources(state: OwnershipState, id: string, event: string): readonly SeenState[] {
  const topic = state.topics.get(id);
  const last = topic && shownState(state, topic, event);
  if (topic === undefined || last === undefined) return none;
  return [last, ...otherShownSources(state, topic, event, last)].filter(({ level }) => level !== 'OK');
}

/** Like `shownAlert`. With a `task`, it is that task's open alert, even if the topic shows another one's. */
export function shownFor(
  state: OwnershipState,
  alert: Pick<Publication, 'topic' | 'event'> & { readonly task?: string | undefined },
): SeenState | undefined {
  if (alert.task === undefined) return shownAlert(state, alert);
  return openSources(state, alert.topic, alert.event).find(({ origin }) => origin?.task === alert.task);
}

/** The IDs in a topic of which some source's stored, pending or held level may not be OK. */
export function possiblyOpen(state: OwnershipState, id: string): Set<string> {
  const ids = new Set(undeliveredIds(state, id));
  const topic = state.topics.get(id);
  for (const [event, { level }] of topic?.events.outlines() ?? []) if (level !== 'OK') ids.add(event);
  for (const event of topic?.otherSources.keys() ?? []) ids.add(event);

  return ids;
}

/** The event IDs whose shown state may differ from the stored one. */
export function undeliveredIds({ lanes, announced, held }: OwnershipState, topic: string): ReadonlySet<string> {
  return new Set([lanes, announced, held].flatMap((events) => [...(events.get(topic)?.keys() ?? [])]));
}

/** Remembers an event that the topic's owners have announced. `out` is null while the stored state is restored. */
export function noteAnnounced(state: OwnershipState, out: Outgoing | null, wire: WireRegister): void {
  const register = fromWireRegister(wire);
  const topic = ensureTopic(state, wire.topic);
  const known = seenHead(state, topic, wire.event, register.source ?? '');
  if (topic.isInline || (out !== null && known !== undefined && known.placeNs >= register.placeNs)) return;

  const events = state.announced.get(wire.topic) ?? new Map();
  state.announced.set(wire.topic, events.set(wire.event, register));
  out?.write('alert-announced', joinKey([wire.topic, wire.event]), wire);
}

/** Call this when the owners have dropped an event, because it then never becomes the state. */
export function withdrawAnnounced(
  { announced }: OwnershipState,
  out: Outgoing,
  { topic, event, key }: Pick<Completion, 'topic' | 'event' | 'key'>,
): void {
  if (announced.get(topic)?.get(event)?.key !== key) return;
  announced.get(topic)?.delete(event);
  out.write('alert-announced', joinKey([topic, event]), null);
}

/** Forgets the announced events that are complete by now, or that have been pending for longer than `keepMs`. */
export function pruneAnnounced(state: OwnershipState, out: Outgoing, keepMs: number): void {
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

/** Whether an event with this ID is on its way, held back, or waiting for a handler. */
export function isUnderWay(
  { lanes, announced, held, handlers }: OwnershipState,
  topic: string,
  event: string,
): boolean {
  const isQueued = handlers.get(topic)?.some(({ alertQueues }) => alertQueues.has(event)) === true;
  return isQueued || [lanes, announced, held].some((events) => events.get(topic)?.has(event) === true);
}
