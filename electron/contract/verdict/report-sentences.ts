/** Reads what members' reports have only as sentences. */
import type { WarningFacts } from '../../../member/health/warnings/warning-kind.ts';
import type { Problem } from './problem.ts';
import type { ReportedWarning } from './report.ts';

/** The facts of a warning from a member before 0.11.0. */
export function olderFacts({ code, summary }: Pick<ReportedWarning, 'code' | 'summary'>): WarningFacts | undefined {
  if (code === 'task-failing' && summary.includes('failing on every query')) return { unit: 'query' };

  const source = code === 'no-data' ? /data for (\S+) has stopped/.exec(summary)?.[1] : undefined;
  return source === undefined ? undefined : { source };
}

/** The member's whole sentence, without what only repeats the problem or its remedy. */
export function problemEvidence({ text, detail, remedy }: Problem): string {
  const summary = text.replace(/( \(on [^()]*\))?\.$/, '');
  const repeatsSummary = detail.toLowerCase().startsWith(summary.toLowerCase());
  if (!repeatsSummary) return detail;

  const rest = detail.slice(summary.length).replace(/^[:;,.]?\s*/, '');
  if (remedy.toLowerCase().includes(rest.toLowerCase())) return '';

  // A single task's error stands in brackets, before advice that the remedy has too.
  return /^\((.*)\); [^()]*$/s.exec(rest)?.[1] ?? rest;
}
