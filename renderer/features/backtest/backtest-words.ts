import { timesText, type BacktestReport, type BacktestSummary } from '../../../electron/contract/backtest-summary.ts';
import { session } from '../../shared/app/session.ts';
import { counted, hourMinute } from '../../state/selectors/words.ts';
import { wallNow } from '../../ui/clock.ts';
import { lengthText } from '../../../member/base/time/duration.ts';

/** Such as `17 Feb`. A day of another year names it. */
export function dayText(at: number): string {
  const zone = session.getState().clockZone === 'utc' ? { timeZone: 'UTC' } : {};
  const yearOf = (ms: number): string => new Date(ms).toLocaleDateString('en-GB', { year: 'numeric', ...zone });
  const day = new Date(at).toLocaleDateString('en-GB', { day: 'numeric', month: 'short', ...zone });
  return yearOf(at) === yearOf(wallNow()) ? day : `${day} ${yearOf(at)}`;
}

export const momentText = (at: number): string => `${dayText(at)} ${hourMinute(at)}`;

/** The answer in a few sentences. */
export function story(
  { status, points }: BacktestReport,
  summary: BacktestSummary,
  isCompared: boolean,
): readonly (string | { readonly strong: string })[] {
  if (points === 0)
    return [
      status === 'running' ? 'No points so far.' : 'InfluxDB has no points for this script in the time that was read.',
    ];
  const { draft, deployed } = summary.figures;
  const start = status === 'done' ? 'The' : status === 'running' ? 'So far the' : 'In the time that was read, the';
  const lead = `${start} ${isCompared ? 'draft' : 'script'} pages `;
  const before = !isCompared
    ? ''
    : draft.warnings === deployed.warnings
      ? ', as before'
      : ` instead of ${deployed.warnings}`;
  const warns =
    draft.warnings + deployed.warnings === 0 ? [] : [' It warns ', { strong: timesText(draft.warnings) + before }, '.'];
  if (!isCompared)
    return [
      lead,
      { strong: timesText(draft.pages) },
      draft.pages === 0 ? '.' : `, ${timesText(draft.nightPages)} at night.`,
      ...warns,
    ];
  const { usualDelayMs: delayMs, missed } = summary;
  const delay =
    delayMs === null || Math.abs(delayMs) < 1_000
      ? ''
      : ` It usually pages ${lengthText(Math.abs(delayMs))} ${delayMs > 0 ? 'later' : 'earlier'}.`;
  const count = `${timesText(draft.pages)}${draft.pages === deployed.pages ? ', as before' : ` instead of ${deployed.pages}`}`;
  return [
    lead,
    { strong: count },
    `.${delay}`,
    ...(missed === 0 ? [' It misses no incident.'] : [' It misses ', { strong: counted(missed, 'incident') }, '.']),
    ...warns,
  ];
}
