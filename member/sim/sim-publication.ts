import { ofNoNode, type Publication } from '../alerts/model/publication.ts';

/** The event properties that simulated tasks set. All other properties are the same in every publication. */
type SimEvent = Pick<Publication, 'topic' | 'event' | 'level' | 'timeNs'>;

export function simPublication(said: SimEvent): Publication {
  return {
    ...ofNoNode,
    ...said,
    kind: 'unplaced',
    placeNs: said.timeNs,
    durationNs: 0n,
    message: `is ${said.level}`,
    details: '',
    series: [],
    name: 'cpu',
    group: 'host=a',
    tags: { host: 'a' },
    fields: { v: 4n },
    task: 'task',
    recoverable: true,
    stateChangesOnly: false,
  };
}
