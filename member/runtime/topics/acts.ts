/** Describes what a person does, for the history. */
import type { Act, NewAct, Person } from '../../alerts/model/notes.ts';
import { eventState } from '../../alerts/queries.ts';
import type { SilenceRecord } from '../../alerts/model/silence.ts';
import type { AlertsState } from '../../alerts/state.ts';
import { shownTopic } from '../../base/script-topic.ts';

export function actOnAlert(
  state: AlertsState,
  kind: Act['kind'],
  { topic, event }: { readonly topic: string; readonly event: string },
  { login, author }: Person,
  subject = '',
): NewAct {
  const { task = '', tags = {} } =
    state.history.open.get({ topic, event })?.change ?? eventState(state, topic, event)?.origin ?? {};
  return { kind, login, author, match: { topic: shownTopic(topic), id: event, task, tags }, subject, reason: '' };
}

/** The making or the ending of a silence or an acknowledgement. */
export function actOnRecord(state: AlertsState, record: SilenceRecord, person: Person): readonly NewAct[] {
  const { id, silence, acknowledgement, endedMs } = record;
  if (acknowledgement !== null && endedMs === null)
    return [
      { ...actOnAlert(state, 'acknowledged', acknowledgement, person, id), untilMs: acknowledgement.untilMs ?? null },
    ];
  if (acknowledgement !== null) return [actOnAlert(state, 'acknowledgement-ended', acknowledgement, person, id)];
  if (silence === null) return [];
  const kind = endedMs === null ? 'silenced' : 'silence-ended';
  return [
    { kind, login: person.login, author: person.author, match: silence.match, subject: id, reason: silence.reason },
  ];
}
