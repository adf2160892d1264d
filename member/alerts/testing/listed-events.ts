import { atOnce } from '../../base/cores/steps.ts';
import type { Level } from '../model/publication.ts';
import type { OwnershipState } from '../ownership/state.ts';
import { topicEvents } from '../queries.ts';

export function listedEvents(state: OwnershipState, topic: string, minLevel: Level) {
  return atOnce(topicEvents(state, topic, minLevel, (id, seen) => ({ id, ...seen })));
}
