/** How the state of a firing alert is shown. */
import {
  BellOff,
  Check,
  CircleHelp,
  CircleX,
  ClockAlert,
  Forward,
  Hourglass,
  RefreshCw,
  UserCheck,
  UserX,
  type LucideIcon,
} from 'lucide-react';
import {
  givenUpText,
  stateFilters,
  stateText as stateInWords,
  type AlertState,
  type Firing,
} from '../../../../member/api/firing-account.ts';
import { coarseAge, dayAndTime, figure } from '../../../state/selectors/words.ts';

export const stateLooks: Readonly<Record<AlertState, readonly [icon: LucideIcon, ink: string]>> = {
  'given-up': [CircleX, 'font-[550] text-dead'],
  failing: [RefreshCw, 'font-[550] text-dead'],
  'no-owner': [Hourglass, 'font-[550] text-dead'],
  stale: [ClockAlert, 'text-suspect'],
  'beat-overdue': [ClockAlert, 'text-suspect'],
  silenced: [BellOff, 'text-ink-2'],
  acknowledged: [UserCheck, 'text-ink-2'],
  'no-handler': [UserX, 'text-suspect'],
  waiting: [Hourglass, 'text-ink-2'],
  forwarded: [Forward, 'text-ink-2'],
  unknown: [CircleHelp, 'text-ink-2'],
  delivered: [Check, 'text-ink-2'],
};

/** A time without its seconds. */
export const minuteOf = (time: string, now: number): string => dayAndTime(Date.parse(time), now).slice(0, -3);

export function stateText(alert: Firing, now: number): string {
  return stateInWords(alert, {
    minute: (time) => minuteOf(time, now),
    age: (time) => coarseAge(now - Date.parse(time)),
  });
}

/** The state in a few words, for a row. `receiver` is the one that fails. */
export function shortStateText(alert: Firing, receiver: string, now: number): string {
  const { state, failure, acknowledgement } = alert;

  if (state === 'failing' && failure !== undefined) return `${receiver}: retrying`;
  if (state === 'given-up') return `${receiver}: ${givenUpText(failure)}`;
  if (state === 'acknowledged' && acknowledgement !== undefined) return `Acknowledged by ${acknowledgement.author}`;
  return stateText(alert, now);
}

/** Such as `13 acknowledged, 1 silenced`. */
export function groupText(alerts: readonly Firing[]): string {
  return Object.entries(stateFilters)
    .flatMap(([state, has]) => {
      const count = alerts.filter(has).length;
      return count === 0 ? [] : [`${figure(count)} ${state}`];
    })
    .join(', ');
}
