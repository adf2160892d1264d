/** The parts that the reports of all backtests share. Has no side effects. */
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import type { BacktestReport } from '../../contract/backtest-summary.ts';

/** The most rows that a report shows in one list. */
export const mostRows = 10;

/** Formats a time in this computer's time zone, as in `2026-03-02 10:01`. */
export function localTimeText(at: number): string {
  const offsetMs = new Date(at).getTimezoneOffset() * 60_000;
  return new Date(at - offsetMs).toISOString().slice(0, 16).replace('T', ' ');
}

/** A report's first line: the range that was read, and how much data it had. */
export function reportHeadline({ fromMs, reachedMs, points, series }: BacktestReport): string {
  const range = `${localTimeText(fromMs)} to ${localTimeText(reachedMs)}`;
  return `${range}: ${points.toLocaleString('en')} points from ${series} series. A page is a change to CRITICAL.`;
}

/** A report's last lines: the gaps in the data, and the warnings. */
export function reportRemarks({ gaps, warnings }: BacktestReport): readonly string[] {
  const gapLines = gaps
    .slice(0, mostRows)
    .map(({ fromMs, toMs }) => `No data from ${localTimeText(fromMs)} to ${localTimeText(toMs)}.`);
  return [...gapLines, ...warnings.map(onOneLine)];
}
