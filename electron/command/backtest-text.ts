/** The parts that the reports of all backtests share. Has no side effects. */
import type { BacktestReport } from '../contract/backtest-summary.ts';

/** The most rows that a report shows in one list. */
export const listed = 10;

/** Formats a time in this computer's time zone, as in `2026-03-02 10:01`. */
export function timeText(at: number): string {
  const offsetMs = new Date(at).getTimezoneOffset() * 60_000;
  return new Date(at - offsetMs).toISOString().slice(0, 16).replace('T', ' ');
}

/** A report's first line: the range that was read, and how much data it had. */
export function headline({ fromMs, reachedMs, points, series }: BacktestReport): string {
  return `${timeText(fromMs)} to ${timeText(reachedMs)}: ${points.toLocaleString('en')} points from ${series} series. A page is a change to CRITICAL.`;
}

/** A report's last lines: the gaps in the data, and the warnings. */
export function remarks({ gaps, warnings }: BacktestReport): readonly string[] {
  const gapLines = gaps
    .slice(0, listed)
    .map(({ fromMs, toMs }) => `No data from ${timeText(fromMs)} to ${timeText(toMs)}.`);
  return [...gapLines, ...warnings];
}
