/**
 * Finds the events that this member has published, and that no owner of their topic has, for example because all owners
 * are down. Nothing sends them until one returns. So the member warns of them, and lists them as firing.
 */
import { warning, type Warning } from '../../health/warnings/warning.ts';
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
export function unreachedWarnings(state: OutboxState): readonly Warning[] {
  const topics = [...new Set(unreachedEvents(state).map(({ publication }) => publication.topic))].sort();
  if (topics.length === 0) return [];

  const names = topics.slice(0, 3).map((topic) => JSON.stringify(topic));
  const which = (more: number | string): string =>
    `${topics.length === 1 ? 'topic' : 'topics'} ${names.join(', ')}${topics.length > 3 ? ` and ${more} more` : ''}`;
  const summary = `alerts are not being sent, because no owner of ${which(topics.length - 3)} answers`;

  return [
    { ...warning('no-owner', topics, summary, ': start an owner, or remove the dead ones'), idParts: [which('N')] },
  ];
}
