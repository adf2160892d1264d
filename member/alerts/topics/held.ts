/**
 * Stores the events that are *held back*, because they are silenced or inhibited (rule D36). Such an event is still the
 * truth, so the topic shows it. It is kept apart from the published states, which say what the handlers have last got.
 *
 * There is at most one for each alert and source, and every member keeps a copy (see `silences/held-event-sharing.ts`).
 * The later place wins, and a complete event from that place on ends it, so it needs no tombstone.
 */
import { heldRowKey, isSameSource, type Held } from '../model/copy.ts';
import { sourceOf } from '../model/event-key.ts';
import { levelRank } from '../model/level.ts';
import type { Publication } from '../model/publication.ts';
import type { Register } from '../model/register.ts';
import type { StepContext } from '../step/state.ts';
import { toStoredHeld } from '../wire/events.ts';
import { isNewcomer, type TopicsState } from './state.ts';
import { ensureTopic } from './topics.ts';

type Source = Pick<Publication, 'task' | 'name' | 'group'>;
type Alert = Pick<Publication, 'topic' | 'event'>;

/** Whether this complete event has made the held one out of date. */
export function endsHeld(complete: Register, { publication }: Held): boolean {
  return isOfSource(complete, publication) && complete.placeNs >= publication.placeNs;
}

function isOfSource({ origin, source }: Register, publication: Publication): boolean {
  return origin === null ? source === sourceOf(publication) : isSameSource(origin, publication);
}

const none: readonly Held[] = [];

/** One event for each source that has this ID, with the latest one last. */
export function heldOf({ held }: TopicsState, { topic, event }: Alert): readonly Held[] {
  return held.get(topic)?.get(event) ?? none;
}

/** The held event of one source. */
export function findHeld(state: TopicsState, of: Alert & Source): Held | undefined {
  return heldOf(state, of).find(({ publication }) => isSameSource(publication, of));
}

/** All held events of a topic. */
export function heldIn({ held }: TopicsState, topic: string): readonly Held[] {
  return [...(held.get(topic)?.values() ?? [])].flat();
}

export function allHeld(state: TopicsState): readonly Held[] {
  return [...state.held.keys()].flatMap((topic) => heldIn(state, topic));
}

/** Replaces the source's held event on this member alone. */
export function storeHeld({ state, out }: StepContext<TopicsState>, one: Held): void {
  setHeldInMemory(state, one);
  out.write('alert-held', heldRowKey(one.publication), toStoredHeld(one));
}

/** Like `storeHeld`, but only in memory. */
export function setHeldInMemory(state: TopicsState, one: Held): void {
  const { publication } = one;
  const { topic, event } = publication;

  // A task's own topic is listed only while the task runs.
  if (!topic.startsWith('main:')) ensureTopic(state, topic);
  const others = heldOf(state, publication).filter((other) => !isSameSource(other.publication, publication));
  state.held.set(topic, (state.held.get(topic) ?? new Map()).set(event, [...others, one]));
}

/** Removes the source's held event on this member alone. */
export function dropHeld({ state, out }: StepContext<TopicsState>, { publication: of }: Held): void {
  const events = state.held.get(of.topic);
  const rest = heldOf(state, of).filter(({ publication }) => !isSameSource(publication, of));
  if (rest.length > 0) events?.set(of.event, rest);
  else events?.delete(of.event);
  if (events?.size === 0) state.held.delete(of.topic);
  out.write('alert-held', heldRowKey(of), null);
}

export function dropAllHeld(context: StepContext<TopicsState>, all: readonly Held[]): void {
  for (const one of all) dropHeld(context, one);
}

/**
 * Call this when an event is complete. A newcomer has computed its levels without the cluster's past, perhaps from
 * half-filled windows, so a higher level ends them in any place (rule D9).
 */
export function endHeld(context: StepContext<TopicsState>, alert: Alert, complete: Register): void {
  for (const one of heldOf(context.state, alert)) {
    const isLower =
      isOfSource(complete, one.publication) && levelRank(one.publication.level) < levelRank(complete.level);
    if (endsHeld(complete, one) || (isLower && isNewcomer(context.state))) dropHeld(context, one);
  }
}
