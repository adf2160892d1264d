/**
 * Turns an alert's stored state back into an event. That is needed to correct a receiver, to send an alert again on
 * request, and to carry a level into another topic.
 */
import { ofNoNode, type Publication } from '../model/publication.ts';
import type { PlacedState } from '../model/register.ts';

type Source = Pick<
  Publication,
  'topic' | 'event' | 'task' | 'node' | 'name' | 'group' | 'tags' | 'recoverable' | 'roster'
>;

/** An event that says an alert's level again, in the same place. A stored state keeps no data, so it has no fields. */
export function restatement(
  kind: 'correction' | 'resent' | 'change',
  current: PlacedState,
  source: Source,
): Publication {
  const { level, timeNs, placeNs, durationNs, message, details } = current;
  const { name, tags, recoverable } = source;
  return {
    ...ofNoNode,
    ...source,
    kind,
    level,
    timeNs,
    placeNs,
    durationNs,
    message,
    details,
    series: [{ name, tags, columns: ['time'], values: [[timeNs]] }],
    fields: {},
    isStateOnly: level === 'OK' && !recoverable,
    stateChangesOnly: true,
  };
}
