/** Checks a person's request to send an alert's current level to one handler again. */
import type { Person } from '../../alerts/history/notes.ts';
import { eventState, publishedState } from '../../alerts/queries.ts';
import type { AlertsState } from '../../alerts/state.ts';
import type { OperationError } from '../../api/operation-error.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { actOnAlert } from './acts.ts';
import type { AlertsLink } from './alerts-link.ts';

export interface Resend {
  readonly topic: string;
  readonly event: string;
  readonly handler: string;
}

export function sendAgain(alerts: AlertsLink, resend: Resend, person: Person): Result<void, OperationError> {
  const refusal = refusalOf(alerts.state, resend);
  if (refusal !== null) return err(refusal);
  alerts.step({ kind: 'acts', acts: [actOnAlert(alerts.state, 'sent-again', resend, person, resend.handler)] });
  alerts.step({ kind: 'send-again', ...resend });
  return ok(undefined);
}

function refusalOf(state: AlertsState, { topic, event, handler }: Resend): OperationError | null {
  const [theTopic, theHandler] = [`the topic ${JSON.stringify(topic)}`, `handler ${JSON.stringify(handler)}`];
  const level = eventState(state, topic, event)?.level;
  if (level === undefined) return { status: 404, message: `${theTopic} has no alert ${JSON.stringify(event)}` };
  const queue = state.handlers.get(topic)?.find(({ spec }) => spec.id === handler);
  if (queue === undefined) return { status: 404, message: `${theTopic} has no ${theHandler}` };
  if (queue.prepared.effect.kind !== 'send')
    return {
      status: 400,
      message: `the ${theHandler} only passes alerts on; send the alert again in the topic that it feeds`,
    };
  if (publishedState(state, topic, event)?.level !== level)
    return { status: 409, message: 'this level is silenced or inhibited, and is sent when that ends' };
  if (queue.lines.has(event)) return { status: 409, message: `the ${theHandler} is still trying to send this alert` };
  if (state.view.isInitialized && !state.view.hasPlaces)
    return { status: 409, message: 'a member runs an earlier version, which would send the alert to all handlers' };
  return null;
}
