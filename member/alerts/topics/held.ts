/**
 * Holding back is not forgetting (rule D36). An event that is silenced or inhibited is still the truth, so the topic
 * shows it. It is kept apart from the published states, which say what the handlers were last told. Every member keeps
 * a copy (see `sharing.ts`). The later place wins, and a complete event from that place on ends it, so it needs no
 * tombstone.
 */
import type { StepContext } from '../step/state.ts';
import { heldRowKey, isSameSource, type Held } from '../model/copy.ts';
import { sourceOf } from '../model/event-key.ts';
import type { Publication } from '../model/publication.ts';
import type { Register } from '../model/register.ts';
import type { AlertsState } from '../state.ts';
import { ensureTopic } from './topics.ts';
import { toStoredHeld } from '../wire/events.ts';

type Source = Pick<Publication, 'task' | 'name' | 'group'>;
type Alert = Pick<Publication, 'topic' | 'event'>;

/** Whether this complete event has made the held one out of date. */
export function endsHeld({ origin, source, placeNs }: Register, { publication }: Held): boolean {
  const isOfSource = origin === null ? source === sourceOf(publication) : isSameSource(origin, publication);
  return isOfSource && placeNs >= publication.placeNs;
}

const none: readonly Held[] = [];

/** One event for each source that has this ID, with the latest one last. */
export function heldOf({ held }: AlertsState, { topic, event }: Alert): readonly Held[] {
  return held.get(topic)?.get(event) ?? none;
}

export function findHeld(state: AlertsState, of: Alert & Source): Held | undefined {
  return heldOf(state, of).find(({ publication }) => isSameSource(publication, of));
}

export function heldIn({ held }: AlertsState, topic: string): readonly Held[] {
  return [...(held.get(topic)?.values() ?? [])].flat();
}

export function allHeld(state: AlertsState): readonly Held[] {
  return [...state.held.keys()].flatMap((topic) => heldIn(state, topic));
}

/** Replaces the source's held event on this member alone. */
export function storeHeld({ state, out }: StepContext<AlertsState>, one: Held): void {
  placeHeld(state, one);
  out.write('alert-held', heldRowKey(one.publication), toStoredHeld(one));
}

/** Like `storeHeld`, but only in memory. */
export function placeHeld(state: AlertsState, one: Held): void {
  const { publication } = one;
  const { topic, event } = publication;
  // A task's own topic is listed only while the task runs.
  if (!topic.startsWith('main:')) ensureTopic(state, topic);
  const others = heldOf(state, publication).filter((other) => !isSameSource(other.publication, publication));
  state.held.set(topic, (state.held.get(topic) ?? new Map()).set(event, [...others, one]));
}

export function dropHeld({ state, out }: StepContext<AlertsState>, { publication: of }: Held): void {
  const events = state.held.get(of.topic);
  const rest = heldOf(state, of).filter(({ publication }) => !isSameSource(publication, of));
  if (rest.length > 0) events?.set(of.event, rest);
  else events?.delete(of.event);
  if (events?.size === 0) state.held.delete(of.topic);
  out.write('alert-held', heldRowKey(of), null);
}

export function dropAllHeld(context: StepContext<AlertsState>, all: readonly Held[]): void {
  for (const one of all) dropHeld(context, one);
}

/** Call this when an event is complete. */
export function endHeld(context: StepContext<AlertsState>, alert: Alert, complete: Register): void {
  for (const one of heldOf(context.state, alert)) if (endsHeld(complete, one)) dropHeld(context, one);
}
