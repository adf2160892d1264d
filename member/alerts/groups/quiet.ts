/**
 * Says whether somebody has silenced or acknowledged one of a group's alerts, in the group's source topic or in the
 * topic that the alert was forwarded from. A group sends no reminders for such alerts (rule D39).
 */
import { acknowledgementsOf, silenceOf } from '../silences/book.ts';
import type { SilencesState } from '../silences/state.ts';
import type { OpenAlert } from './open-alerts.ts';

type Alert = Pick<OpenAlert, 'topic' | 'id' | 'seen'>;

function topicsOf({ topic, seen: { origin } }: Alert): readonly string[] {
  return origin?.via ? [topic, origin.via] : [topic];
}

export function isSilenced(state: SilencesState, alert: Alert): boolean {
  const { task = '', tags = {} } = alert.seen.origin ?? {};
  return topicsOf(alert).some(
    (topic) => silenceOf(state, { topic, event: alert.id, task, tags }, state.wallMs) !== undefined,
  );
}

export function isAcknowledged(state: SilencesState, alert: Alert): boolean {
  return topicsOf(alert).some((topic) =>
    acknowledgementsOf(state, { topic, event: alert.id }).some(
      (one) => one.acknowledgement?.level === alert.seen.level,
    ),
  );
}
