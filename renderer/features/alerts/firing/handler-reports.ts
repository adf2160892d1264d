/** What each handler has done with a firing alert's current level. This module has no side effects. */
import { standingResults } from '../../../../member/alerts/history/handler-standing.ts';
import type { Firing } from '../../../../member/api/firing-account.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { HandlerResult } from '../../../../member/api/history.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { HistoryOutcome } from '../../../../member/base/alerts/history-words.ts';
import { coarseAge, timesWord } from '../../../state/selectors/words.ts';
import { hasGivenUp, resultWords } from '../history/entry-words.ts';
import { isCurrent, type Change } from './level-spans.ts';

export interface HandlerReport {
  readonly id: string;
  /** Empty if it is unknown. */
  readonly kind: string;
  /** The member that has dealt with it. */
  readonly member: string;
  readonly outcome: HistoryOutcome;
  readonly isFailing: boolean;
  readonly text: string;
  readonly error?: string | undefined;
  readonly note?: string;
}

/** The last result of each handler. If each member keeps the alert for itself, a handler has one for each member. */
function currentResults(changes: readonly Change[], alert: Firing): readonly HandlerResult[] {
  const byMember = grouped(changes, ({ member = '' }) => member);
  // What members did before they formed a cluster is outdated by what they did together.
  const lists = [...byMember].filter(([member]) => member === '' || alert.local === true || !byMember.has(''));
  return lists.flatMap(([member, own]) => {
    const listed = { ...alert, level: alert.levels[member] ?? alert.level };
    const start = own.findLastIndex((change) => change['previous-level'] !== change.level);
    const run = own.slice(Math.max(0, start));
    if (!run.every((change) => isCurrent(change, listed))) return [];
    const isGroup = alert.task === undefined && alert.tags !== undefined;
    const told = own.map(({ level, handlers }) => ({ level, results: handlers }));
    // Each update of a group says something new, so it doesn't help that a handler has accepted an earlier one.
    if (isGroup) return standingResults(told);
    const repeats = { level: listed.level, results: run.flatMap(({ handlers }) => handlers) };
    return standingResults([...told.slice(0, -run.length), repeats]);
  });
}

/** Failing handlers come first. A failure that the members list wins over `changes`, which may be seconds older. */
export function handlerReports(
  alert: Firing,
  handlers: readonly HandlerSpec[],
  changes: readonly Change[],
  now: number,
): readonly HandlerReport[] {
  const { failure, member, local } = alert;
  const kindOf = (id: string): string => handlers.find((handler) => handler.id === id)?.kind ?? '';
  const reportOf = (result: HandlerResult): HandlerReport => ({
    ...result,
    ...resultWords(result, result.member, now),
    id: result.handler,
    isFailing: hasGivenUp(result) || (result.outcome === 'waiting' && result.error !== undefined),
  });
  const results = currentResults(changes, alert);
  const failed = results.find((one) => one.handler === failure?.handler && (local !== true || one.member === member));
  const reports = results.filter((result) => result !== failed).map(reportOf);
  if (failure !== undefined) {
    const { handler: id, error, since, attempts } = failure;
    const known = { id, kind: failed?.kind ?? kindOf(id), member, error, isFailing: true };
    const text = `retrying for ${coarseAge(now - Date.parse(since))}`;
    if (failure['given-up'] !== true)
      reports.unshift({ ...known, outcome: 'waiting', text, note: `${member} has tried ${timesWord(attempts)}.` });
    else if (failed !== undefined && hasGivenUp(failed)) reports.unshift(reportOf(failed));
    else if (failure.obstacle !== undefined) reports.unshift({ ...known, outcome: 'refused', text: 'refused' });
    else reports.unshift({ ...known, outcome: 'given-up', text: 'given up' });
  }
  for (const { id, kind } of handlers)
    if (!reports.some((report) => report.id === id))
      reports.push({ id, kind, member, outcome: 'unknown', isFailing: false, text: 'unknown' });
  return reports.sort((a, b) => Number(b.isFailing) - Number(a.isFailing));
}
