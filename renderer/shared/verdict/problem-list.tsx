import { useState, type ReactElement } from 'react';
import { inList, tasksOf, type Problem, type Weight } from '../../../electron/contract/verdict/problem.ts';
import { isFromChronograf } from '../../../member/base/rule-name.ts';
import { dayAndTime } from '../../state/selectors/words.ts';
import type { StatusShape } from '../../ui/glyphs.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useHost } from '../app/lab-context.tsx';
import { openTask } from '../app/session.ts';
import { IntendedButton } from './intended-button.tsx';
import { VerdictGlyph } from './verdict-glyph.tsx';
import { Named, useRuleNames } from '../tasks/rule-names.tsx';

const shapes: Readonly<Record<Weight, StatusShape | 'failing'>> = {
  failing: 'failing',
  'at-risk': 'suspect',
  unknown: 'unknown',
  note: 'left',
};
/** The members go by what these tasks used to have, so somebody may know better. */
const mayBeIntended: ReadonlySet<string> = new Set(['task-cut-off', 'no-data', 'data-awaited']);
const mostLinks = 3;

type ListedProblem = Problem & { readonly consequences?: readonly Problem[] };

const problemKey = ({ code, remedy, members, subjects, text }: Problem): string =>
  [code, remedy, members[0], subjects[0] ?? text].join(' ');

interface ProblemListProps {
  readonly problems: readonly ListedProblem[];
  readonly label?: string;
  readonly mostShown?: number;
}

export function ProblemList({ problems, label = 'Problems', mostShown = 4 }: ProblemListProps): ReactElement {
  const [isWhole, setWhole] = useState(false);
  const shown = isWhole || problems.length <= mostShown + 1 ? problems : problems.slice(0, mostShown);
  return (
    <>
      <ul aria-label={label} className="flex flex-col gap-2">
        {shown.map((one) => (
          <ProblemItem key={problemKey(one)} problem={one} />
        ))}
      </ul>
      {shown.length < problems.length && (
        <button type="button" onClick={() => setWhole(true)} className="mt-1.5 h-6 text-xs text-ink-2 underline">
          Show {problems.length - shown.length} more
        </button>
      )}
    </>
  );
}

function ProblemItem({ problem }: { readonly problem: ListedProblem }): ReactElement {
  const { code, weight, text, members, subjects, since, detail, effect, remedy, consequences = [] } = problem;
  const now = useNow(5000);
  const count = useHost((host) => host.members.length);
  const facts = [
    members.length === count && count > 1 ? 'All members' : inList(members),
    since === null ? '' : `since ${dayAndTime(since, now)}`,
  ].filter((fact) => fact !== '');
  return (
    <li data-problem={code} className="grid grid-cols-[18px_minmax(0,1fr)] text-xs break-words">
      <span className="pt-[3px]">
        <VerdictGlyph of={shapes[weight]} size={10} />
      </span>
      <div>
        <p className={weight === 'note' ? 'text-ink-2' : 'font-[550]'}>
          <Named text={text} />
        </p>
        {facts.length > 0 && <p className="num text-2xs text-ink-3">{facts.join(', ')}</p>}
        {weight !== 'note' && <p className="text-ink-2">{remedy}</p>}
        <TaskLinks ids={tasksOf(problem)} />
        {weight !== 'note' && mayBeIntended.has(code) && (
          <div className="py-1 empty:hidden">
            <IntendedButton tasks={subjects} />
          </div>
        )}
        {effect + detail !== '' && (
          <details className="text-ink-2">
            <summary className="cursor-pointer text-2xs text-ink-3">More</summary>
            <p>
              {effect} {weight === 'note' && remedy}
            </p>
            {subjects.some((one) => !text.includes(one)) && (
              <p className="select-text">
                It concerns <Named text={subjects.join(', ')} />.
              </p>
            )}
            <p className="font-mono text-2xs select-text">
              <Named text={detail} />
            </p>
          </details>
        )}
        {consequences.length > 0 && (
          <>
            <p className="mt-1.5 text-2xs font-[550] text-ink-3">Because of this</p>
            <ul aria-label="Consequences">
              {consequences.map((consequence) => (
                <Consequence key={problemKey(consequence)} problem={consequence} />
              ))}
            </ul>
          </>
        )}
      </div>
    </li>
  );
}

/** One line under its cause, which unfolds into the tasks that it concerns. */
function Consequence({ problem }: { readonly problem: Problem }): ReactElement {
  const { code, text, subjects, detail, effect, remedy } = problem;
  const tasks = tasksOf(problem);

  return (
    <li data-problem={code}>
      <details className="pl-3 text-ink-2">
        <summary className="cursor-pointer list-outside py-1">
          <Named text={text} />
        </summary>
        <p>
          {effect} {remedy}
        </p>
        <TaskLinks ids={tasks} mostShown={tasks.length} />
        {mayBeIntended.has(code) && (
          <div className="py-1 empty:hidden">
            <IntendedButton tasks={subjects} />
          </div>
        )}
        <p className="font-mono text-2xs select-text">
          <Named text={detail} />
        </p>
      </details>
    </li>
  );
}

interface TaskLinksProps {
  readonly ids: readonly string[];
  readonly mostShown?: number;
}

function TaskLinks({ ids, mostShown = mostLinks }: TaskLinksProps): ReactElement | null {
  const named = useRuleNames(ids.some(isFromChronograf));
  if (ids.length === 0) return null;
  const tasks = ids.map((id) => ({ id, name: named(id) })).sort((a, b) => a.name.localeCompare(b.name));
  return (
    <p className="flex flex-wrap gap-x-3">
      {tasks.slice(0, mostShown).map(({ id, name }) => (
        <button
          key={id}
          type="button"
          title={id}
          onClick={() => openTask(id)}
          className="h-6 max-w-full truncate text-ink-2 underline hover:text-ink-1"
        >
          Show {name}
        </button>
      ))}
    </p>
  );
}
