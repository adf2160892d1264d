/** The verdict's problems that concern tasks, so that the table agrees with the headline. */
import type { ReactElement } from 'react';
import { isTrouble, type Problem } from '../../../../electron/contract/verdict/problem.ts';
import { TroubleLine } from '../../../shared/screen/list-parts.tsx';
import { ProblemList } from '../../../shared/verdict/problem-list.tsx';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';

/** A rule that could not be loaded has no row. */
const withoutRow: ReadonlySet<string> = new Set([
  'task-file-broken',
  'file-broken',
  'template-unusable',
  'load-failed',
  'influxdb-unreachable',
  'original-not-imported',
  'subscription-missing',
  'subscription-failing',
  'subscription-dropping',
  'task-without-server',
]);

function useRowlessProblems(): readonly Problem[] {
  return useVerdict(({ roots }) => roots).filter((one) => isTrouble(one) && withoutRow.has(one.code));
}

export function RowlessProblems(): ReactElement | null {
  const problems = useRowlessProblems();
  if (problems.length === 0) return null;
  return (
    <TroubleLine isBad={false}>
      <div
        tabIndex={0}
        role="group"
        aria-label="Problems outside the table"
        className="max-h-40 min-w-0 flex-1 overflow-y-auto"
      >
        <ProblemList problems={problems} />
      </div>
    </TroubleLine>
  );
}
