/**
 * Turns what a person does, such as clearing or silencing an alert, into an entry of the history (rule D42). Such an
 * entry is called an *act*. The topics' and the silences' API pass it to the alerts core.
 */
import type { Act, NewAct, Person } from '../../alerts/model/notes.ts';
import { eventState } from '../../alerts/queries.ts';
import type { SilenceRecord } from '../../alerts/model/silence.ts';
import type { AlertsState } from '../../alerts/state.ts';
import { shownTopic } from '../../base/rules/script-topic.ts';

/**
 * An act on one alert. It gets the alert's task and tags, so that a search finds it. `subject` is the ID of an
 * acknowledgement, or of the handler that sends the alert again.
 */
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
