/** Bugs in the code that publishes an alert node's events. See `planted-bugs.ts`. */
import type { PlantedBug } from './planted-bugs.ts';

const reasons = 'pipeline/nodes/alert/events/event-reasons.ts';
const events = 'pipeline/nodes/alert/events/alert-events.ts';

export const eventBugs: readonly PlantedBug[] = [
  {
    name: 'an event is never sent for a level that has changed while it was inhibited (rule D34)',
    file: reasons,
    right: 'evaluation.level !== sent && !isFlapping',
    wrong: 'false',
    seed: 23,
  },
  {
    name: 'an event that is a change counts as a repeat (rule D16)',
    file: reasons,
    right: "isUnchanged ? 'repeat' : 'change'",
    wrong: "'repeat'",
    seed: 0,
  },
  {
    name: 'a published event has the place of its data, even if it must follow the head (rule D33)',
    file: events,
    right: 'this.#orderOf(state, kind, placeNs,',
    wrong: 'this.#orderOf(state, kind, evaluation.eventNs,',
    seed: 2,
  },
  {
    name: 'a published event is not noted as sent (rule D32)',
    file: events,
    right: 'state.noteSent(isAside ? published.sentNs : publication.placeNs);',
    wrong: '',
    seed: 1,
  },
];
