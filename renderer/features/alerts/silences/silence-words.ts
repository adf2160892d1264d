/** How a silence's times are shown. */
import { minutesOf, shownEnd, weekDays, type Schedule } from '../../../../member/alerts/model/schedule.ts';
import type { SilenceView } from '../../../../member/api/silences.ts';
import { personText } from '../../../../member/base/alerts/history-words.ts';
import { age, capital } from '../../../state/selectors/words.ts';
import { minuteOf } from '../firing/state-words.ts';

/** Like `ada`, or `ada (Ada L.)` if the login has also given another name. */
export const makerOf = ({ login = '', author }: SilenceView): string => personText({ login, author });

export function statusText({ status, window, ended, 'ended-by': by }: SilenceView, now: number): string {
  if (window === null) return ended === null ? 'Expired' : by ? `Ended by ${by}` : 'Ended early';
  const left = (time: string): string => age(Math.ceil((Date.parse(time) - now) / 60_000) * 60_000);
  return status === 'active' ? `Ends in ${left(window.end)}` : `Starts in ${left(window.start)}`;
}

export function timesText({ start, end, ended, weekly }: SilenceView, now: number): string {
  if (weekly !== null)
    return `${weekly.days.map(capital).join(', ')} ${weekly.from}–${shownEnd(weekly.to)}, ${weekly.zone}`;
  return `${minuteOf(start, now)} – ${minuteOf(ended ?? end ?? start, now)}`;
}

export function scheduleOf({ start, end, ended, weekly }: SilenceView): Schedule {
  const last = ended ?? end;
  return {
    startMs: Date.parse(start),
    endMs: last === null ? null : Date.parse(last),
    weekly: weekly && {
      days: weekly.days.map((day) => weekDays.indexOf(day)),
      from: minutesOf(weekly.from),
      to: minutesOf(weekly.to),
      zone: weekly.zone,
    },
  };
}
