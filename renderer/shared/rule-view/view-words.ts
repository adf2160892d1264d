/** The words for a replay's values, and for why it has none. This module has no side effects. */
import type { RuleView } from '../../../member/base/rules/rule-view.ts';
import { capital, clock, figure, listed } from '../../state/selectors/words.ts';

export interface Headline {
  readonly title: string;
  readonly text: string;
}

export const thresholdWords = { CRITICAL: 'crit', WARNING: 'warn', INFO: 'info' } as const;
export const levelWords = { CRITICAL: 'critical', WARNING: 'warning', INFO: 'info' } as const;

/** A measured value, with as many digits as help. */
export function valueWords(value: number | string | boolean | null): string {
  if (typeof value !== 'number') return value === null ? '–' : String(value);

  const size = Math.abs(value);
  if (size >= 1e15) return value.toExponential(2);
  if (size >= 1_000) return figure(Math.round(value));
  if (Number.isInteger(value)) return String(value);
  return size >= 1 ? value.toFixed(1) : String(Number(value.toPrecision(2)));
}

/** A threshold, exactly. */
export const exactWords = (value: number): string => String(Number(value.toPrecision(12)));

/** As in `14 min`. */
export function spanWords(ms: number): string {
  if (ms < 60_000) return `${Math.round(ms / 1_000)} s`;
  return ms < 7_200_000 ? `${Math.round(ms / 60_000)} min` : `${Math.round(ms / 3_600_000)} h`;
}

/** As in `in the last hour`. */
export function periodWords({ fromMs, toMs }: Pick<RuleView, 'fromMs' | 'toMs'>, isLive: boolean): string {
  if (!isLive) return 'in this data';
  return Math.abs(toMs - fromMs - 3_600_000) < 60_000 ? 'in the last hour' : `in the last ${spanWords(toMs - fromMs)}`;
}

/** The headline for a replay that has no values to talk about. Null if it has some. */
export function failureHeadline(view: RuleView, source: string, isLive: boolean): Headline | null {
  const { error, hasPoints, stop, steps, measurements } = view;
  if (error !== null) return { title: error, text: '' };

  const step = steps.find(({ node }) => node === stop?.node);
  if (!hasPoints && stop?.isMisplaced === true) return { title: stop.reason, text: '' };

  if (!hasPoints) {
    const what = measurements.length === 0 ? 'points' : `${listed([...new Set(measurements)])} points`;
    return { title: `${capital(source)} has no ${what} ${periodWords(view, isLive)}.`, text: '' };
  }
  if (stop === null || step === undefined) return null;

  const closes = stop.untilMs === undefined || !isLive ? '' : windowEndWords(stop.untilMs, view.toMs);
  return { title: `The points stop at the ${step.title} in line ${step.line}.`, text: stop.reason + closes };
}

/** Only a later point closes a window, so its end may have passed. */
function windowEndWords(endMs: number, nowMs: number): string {
  if (endMs > nowMs) return ` It ends by ${clock(endMs)}.`;
  return ` It has ended by ${clock(endMs)}, and no point has come since.`;
}
