/**
 * Holding back is not forgetting (rule D34). An event that is silenced or inhibited is still the truth, so the topic
 * shows it. It is kept apart from the published states, which say what the handlers were last told, and other members
 * don't hear of it.
 */
import type { StepContext } from '../context.ts';
import { joinKey } from '../event-key.ts';
import type { StoredHeld } from '../peers/message-reader.ts';
import { toWireCopy } from '../peers/wire.ts';
import type { Publication } from '../publication.ts';
import { ofTask, type AlertsState, type Held } from '../state.ts';
import { ensureTopic } from '../topics/topics.ts';

type Grouped = Pick<Publication, 'topic' | 'event' | 'name' | 'group'>;

export const heldRowKey = ({ topic, event, name, group }: Grouped): string => joinKey([topic, event, name, group]);
const isGroup = (a: Grouped, b: Grouped): boolean => a.name === b.name && a.group === b.group;
const none: readonly Held[] = [];

/** One event for each group that has this ID, with the latest one last. */
export function heldOf({ held }: AlertsState, { topic, event }: Pick<Grouped, 'topic' | 'event'>): readonly Held[] {
  return held.get(topic)?.get(event) ?? none;
}

export function findHeld(state: AlertsState, of: Grouped): Held | undefined {
  return heldOf(state, of).find(({ publication }) => isGroup(publication, of));
}

export function heldIn({ held }: AlertsState, topic: string): readonly Held[] {
  return [...(held.get(topic)?.values() ?? [])].flat();
}

export function allHeld(state: AlertsState): readonly Held[] {
  return [...state.held.keys()].flatMap((topic) => heldIn(state, topic));
}

export function heldOfTask(state: AlertsState, task: string): readonly Held[] {
  return allHeld(state).filter(({ publication }) => publication.task === task);
}

/** Replaces the group's held event. */
export function hold({ state, out }: StepContext, one: Held): void {
  const { publication, isSilenced } = one;
  const known = findHeld(state, publication);
  placeHeld(state, one);
  // A repeat is not worth a write to the disk.
  if (known?.publication.level === publication.level && known.isSilenced === isSilenced) return;
  out.write('alert-held', heldRowKey(publication), toStoredHeld(one));
}

export function toStoredHeld({ publication, origin, isSilenced }: Held): StoredHeld {
  const { trail, previousLevel } = origin ?? ofTask;
  return { ...toWireCopy({ key: '', trail, publication, owners: [], ownersVersion: 0 }), previousLevel, isSilenced };
}

/** Like `hold`, but only in memory. */
export function placeHeld(state: AlertsState, one: Held): void {
  const { publication } = one;
  const { topic, event } = publication;
  // A task's own topic is listed only while the task runs.
  if (!topic.startsWith('main:')) ensureTopic(state, topic);
  const others = heldOf(state, publication).filter((other) => !isGroup(other.publication, publication));
  state.held.set(topic, (state.held.get(topic) ?? new Map()).set(event, [...others, one]));
}

export function dropHeld({ state, out }: StepContext, { publication: of }: Held): void {
  const events = state.held.get(of.topic);
  const rest = heldOf(state, of).filter(({ publication }) => !isGroup(publication, of));
  if (rest.length > 0) events?.set(of.event, rest);
  else events?.delete(of.event);
  if (events?.size === 0) state.held.delete(of.topic);
  out.write('alert-held', heldRowKey(of), null);
}

export function dropAllHeld(context: StepContext, all: readonly Held[]): void {
  for (const one of all) dropHeld(context, one);
}
