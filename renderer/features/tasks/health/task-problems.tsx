/** The verdict's problems that concern tasks, so that the table agrees with the headline. */
import type { ReactElement } from 'react';
import type { RootProblem } from '../../../../electron/contract/verdict/folding.ts';
import { isTrouble, tasksOf } from '../../../../electron/contract/verdict/problem.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useIsLab } from '../../../shared/app/lab-context.tsx';
import { goTo, session } from '../../../shared/app/session.ts';
import { setInspector } from '../../../shared/app/use-inspector.ts';
import { TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { problemTitle, starvedBy } from '../../../state/selectors/problem-words.ts';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import type { Diagnosis } from './diagnosis.ts';

/** The problems that no task's row shows, such as a rule that could not be loaded. */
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

/** One line above the table, which leads to the problems that no row shows. */
export function RowlessProblems(): ReactElement | null {
  const [first, ...others] = useVerdict(({ roots }) => roots).filter(
    (problem) => isTrouble(problem) && withoutRow.has(problem.code),
  );
  const isLab = useIsLab();
  const { isNarrow } = useFrame();
  if (first === undefined) return null;

  const show = (): void => {
    goTo('topology');
    session.setState({ selection: { kind: 'cluster' }, ...(isLab && { inspectorTab: 'details' }) });
    setInspector({ isOpen: true, isNarrow });
  };

  return (
    <TroubleLine isBad={first.weight === 'failing'}>
      <span role="group" aria-label="Problems outside the table" title={first.text} className="min-w-0 truncate">
        <b className="font-[550]">
          <Named text={problemTitle(first)} />
        </b>
        {others.length > 0 && `, and ${counted(others.length, 'more problem')}`}
      </span>
      <Button className="ml-auto" onClick={show}>
        {others.length === 0 ? 'Show the problem' : 'Show the problems'}
      </Button>
    </TroubleLine>
  );
}

/** A few words for a task that an InfluxDB outage has stopped. Null for any other. */
export function useOutageText(id: string, { kind, text }: Diagnosis): string | null {
  return useVerdict(({ roots }) => {
    // A failed query's error begins with its request. A silent task is concerned if the outage has left it without
    // data.
    const isQueryError = kind === 'failing' && /^(GET|POST) https?:/.test(text);
    const isConcerned = (root: RootProblem): boolean =>
      isQueryError || starvedBy(root).some((problem) => tasksOf(problem).includes(id));

    const outage = roots.find((root) => root.code === 'influxdb-unreachable' && isConcerned(root));
    const isExplainedByOutage = isQueryError || kind === 'silent';
    return outage !== undefined && isExplainedByOutage ? `${problemTitle(outage)}.` : null;
  });
}
