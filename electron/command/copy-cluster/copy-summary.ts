/** Prints what `copy` and `import` have copied. */
import { unknownId } from '../../../member/api/odd-entries.ts';
import { joinLines } from '../../../member/base/commands/terminal-text.ts';
import type { CopyResult } from '../../contract/connections.ts';
import { table } from '../output/human.ts';
import type { Output } from '../output/output.ts';

/** A definition or an alert service, and what has become of it. */
export type SummaryItem = CopyResult['items'][number];

/** Prints a table of the counts for each kind, then the failures, and then the secrets that were left out. */
export function printCopySummary(
  items: readonly SummaryItem[],
  removedSecrets: readonly string[],
  output: Output,
): void {
  const rows = [
    ['', 'Copied', 'Already there', 'Not copied'],
    countRow('Templates', 'template', items),
    countRow('Tasks', 'task', items),
    countRow('Topic handlers', 'handler', items),
  ];
  if (items.some(({ kind }) => kind === 'config')) rows.push(countRow('Configuration', 'config', items));
  output.block(table(rows));

  const failures = items.filter(({ outcome }) => outcome === 'failed');
  printList('Not copied', failures.map(failureLine), output);
  printList('Left out, as a lab needs no secrets', removedSecrets, output);
}

/** Prints indented lines under a title. Prints nothing if there are none. */
export function printList(title: string, lines: readonly string[], output: Output): void {
  if (lines.length > 0) output.block(joinLines(['', `${title}:`, ...lines.map((line) => `  ${line}`)]));
}

function countRow(title: string, kind: SummaryItem['kind'], items: readonly SummaryItem[]): readonly string[] {
  const count = (outcome: SummaryItem['outcome']): number =>
    items.filter((item) => item.kind === kind && item.outcome === outcome).length;

  const counts = [count('copied') + count('replaced'), count('unchanged'), count('failed')];
  return [title, ...counts.map(String)];
}

function failureLine({ kind, id, topic, reason }: SummaryItem): string {
  if (id === unknownId && topic !== null) return `a part of the topic ${topic}: ${reason ?? ''}`;

  const name = topic === null ? `${kind} ${id}` : `${kind} ${id} of topic ${topic}`;
  return `${name}: ${reason ?? ''}`;
}
