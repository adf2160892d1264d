/** The parts that the reports of all backtests share. Has no side effects. */
import type { BacktestReport } from '../contract/backtest-summary.ts';

/** The most rows in one list. */
export const listed = 10;

/** In this computer's time zone, as in `2026-03-02 10:01`. */
export function timeText(at: number): string {
  return new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16).replace('T', ' ');
}

export function headline({ fromMs, reachedMs, points, series }: BacktestReport): string {
  return `${timeText(fromMs)} to ${timeText(reachedMs)}: ${points.toLocaleString('en')} points from ${series} series. A page is a change to CRITICAL.`;
}

export function remarks({ gaps, warnings }: BacktestReport): readonly string[] {
  const silent = gaps
    .slice(0, listed)
    .map(({ fromMs, toMs }) => `No data from ${timeText(fromMs)} to ${timeText(toMs)}.`);
  return [...silent, ...warnings];
}
