/** Describes what changed between two replays. */
import type { ComparedAlerts } from '../../../member/authoring/backtest/compare-alerts.ts';
import type { PreviewAlert } from '../../../member/authoring/preview/outcome.ts';
import type { StoryPart } from '../../state/selectors/story-parts.ts';
import { shortEvent } from '../../state/selectors/topics.ts';
import { counted, duration, listed } from '../../state/selectors/words.ts';

export type Compared = ComparedAlerts<PreviewAlert>;

export interface ChangeCounts {
  readonly gained: number;
  readonly lost: number;
  readonly moved: number;
  readonly same: number;
}

export function countChanges(rows: readonly Compared[]): ChangeCounts {
  const count = (change: Compared['change']): number => rows.filter((row) => row.change === change).length;
  return { gained: count('gained'), lost: count('lost'), moved: count('moved'), same: count('same') };
}

/** Formats the time since the recording began, such as `+0:40` or `+1:02:05`. */
export function sinceStart(timeNs: bigint, fromMs: number): string {
  return lengthText(Number(timeNs / 1_000_000n) - fromMs);
}

export function lengthText(ms: number): string {
  const seconds = Math.round(Math.max(0, ms) / 1_000);
  const [hours, minutes, rest] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60, seconds % 60];
  const tail = String(rest).padStart(2, '0');
  return hours === 0 ? `+${minutes}:${tail}` : `+${hours}:${String(minutes).padStart(2, '0')}:${tail}`;
}

/**
 * Explains one row of the comparison between two versions of a script, such as `5 s earlier`. It looks only at the
 * alerts, not at the scripts.
 */
export function whyText(row: Compared): string {
  if (row.change === 'same') return '';
  if (row.change === 'moved') {
    const ms = Number((row.after.timeNs - row.before.timeNs) / 1_000_000n);
    return `${duration(Math.abs(ms))} ${ms < 0 ? 'earlier' : 'later'}`;
  }
  const alert = row.before ?? row.after;
  if (alert.level === 'OK') return row.change === 'lost' ? 'no alert to end' : 'ends the new alert';
  const value = Object.entries(alert.fields).find(([, field]) => typeof field === 'number');
  return value === undefined ? '' : `${value[0]} was ${Number(Number(value[1]).toPrecision(4))}`;
}

/** Says in one sentence what the edited script does differently. */
export function outcomeSentence(rows: readonly Compared[]): readonly StoryPart[] {
  if (rows.length === 0) return ['Neither version raises an alert for this recording.'];
  const alerts = rows.filter((row) => (row.before ?? row.after).level !== 'OK');
  const names = (change: Compared['change']): readonly string[] => [
    ...new Set(alerts.filter((row) => row.change === change).map((row) => shortEvent((row.before ?? row.after).id))),
  ];
  const [moved, lost, gained] = [names('moved'), names('lost'), names('gained')];
  const parts: (readonly StoryPart[])[] = [
    ...(moved.length === 0 ? [] : [movedPart(alerts, moved)]),
    ...(lost.length === 0 ? [] : [['no longer alerts about ', { strong: few(lost) }]]),
    ...(gained.length === 0 ? [] : [['also alerts about ', { strong: few(gained) }]]),
  ];
  if (parts.length === 0) return ['Both versions raise the same alerts.'];
  return [
    'The edited script ',
    ...parts.flatMap((part, index) => [...(index === 0 ? [] : [index === parts.length - 1 ? ' and ' : ', ']), ...part]),
    '.',
  ];
}

function movedPart(alerts: readonly Compared[], names: readonly string[]): readonly StoryPart[] {
  const times = new Set(alerts.filter(({ change }) => change === 'moved').map(whyText));
  const [only] = times;
  return [
    'sees ',
    { strong: few(names) },
    ' ',
    { strong: times.size === 1 && only !== undefined ? only : 'at another time' },
  ];
}

function few(names: readonly string[]): string {
  return names.length > 4 ? counted(names.length, 'alert ID') : listed(names);
}

/** Summarises a replay when there is no second script version to compare with. */
export function singleSentence(alerts: readonly PreviewAlert[], task: string): readonly StoryPart[] {
  const raised = alerts.filter(({ level }) => level !== 'OK');
  if (raised.length === 0) return [{ strong: task }, ' raises no alerts for this recording.'];
  const names = [...new Set(raised.map(({ id }) => shortEvent(id)))];
  return [{ strong: task }, ` raises ${counted(alerts.length, 'event')} for `, { strong: few(names) }, '.'];
}
