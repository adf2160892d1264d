/** The events that this member has published, and that no owner of their topic has. Nothing sends them until one does. */
import { canAnswer } from '../peers/reachability.ts';
import { ageMs } from '../step/age.ts';
import type { StepState } from '../step/state.ts';
import type { OutboxEntry, OutboxState } from './state.ts';

export function isWithNoOwner({ options }: StepState, { owners, unacknowledged }: OutboxEntry): boolean {
  return !owners.includes(options.self) && owners.every((id) => unacknowledged.has(id));
}

/** Oldest first. An event that is only on its way is left out. */
export function unreachedEvents(state: OutboxState): readonly OutboxEntry[] {
  const isOverdue = ({ owners, publishedWallMs }: OutboxEntry): boolean =>
    ageMs(state, publishedWallMs) >= state.view.delayPerMemberMs || !owners.some((id) => canAnswer(state, id));
  return [...state.outbox.values()].filter((entry) => isWithNoOwner(state, entry) && isOverdue(entry));
}

/** The text has no count, so that the log has it once. */
export function unreachedWarnings(state: OutboxState): readonly string[] {
  const topics = [
    ...new Set(unreachedEvents(state).map(({ publication }) => JSON.stringify(publication.topic))),
  ].sort();
  if (topics.length === 0) return [];
  const names = topics.slice(0, 3).join(', ') + (topics.length > 3 ? ` and ${topics.length - 3} more` : '');
  const which = topics.length === 1 ? `topic ${names}` : `topics ${names}`;
  return [`alerts are not being sent, because no owner of ${which} answers: start an owner, or remove the dead ones`];
}
