/** A list of problems. Each unfolds into its evidence, its remedy, the tasks that it concerns and its consequences. */
import { ChevronDown, ChevronRight, SlidersHorizontal } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { inList, type Problem, type Weight } from '../../../../electron/contract/verdict/problem.ts';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { goTo, openSearch } from '../../../shared/app/session.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { VerdictGlyph } from '../../../shared/verdict/verdict-glyph.tsx';
import {
  affectedTasks,
  groupConsequences,
  problemTitle,
  taskCountText,
} from '../../../state/selectors/problem-words.ts';
import { dayAndTime } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Fold } from '../../../ui/fold.tsx';
import type { StatusShape } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { Explanation } from './problem-explanation.tsx';

const shapes: Readonly<Record<Weight, StatusShape | 'failing'>> = {
  failing: 'failing',
  'at-risk': 'suspect',
  unknown: 'unknown',
  note: 'left',
};

type ListedProblem = Problem & { readonly consequences?: readonly Problem[] };

/** Identifies a problem from one report to the next, so that it stays unfolded. */
const problemKey = ({ code, remedy, members, subjects, text }: Problem): string =>
  [code, remedy, members[0], subjects[0] ?? text].join(' ');

interface ProblemListProps {
  readonly problems: readonly ListedProblem[];
  readonly label?: string;
  readonly mostShown?: number;
  /** Whether the list fills a pane from edge to edge, so that its rows need their own padding. */
  readonly fillsPane?: boolean;
}

/** A long list shows only `mostShown` problems at first. The first problem is open. */
export function ProblemList({
  problems,
  label = 'Problems',
  mostShown = 4,
  fillsPane = false,
}: ProblemListProps): ReactElement {
  const [isExpanded, setExpanded] = useState(false);

  // A single extra problem is shown at once, because the button for it would take as much room.
  const isShort = problems.length <= mostShown + 1;
  const shown = isExpanded || isShort ? problems : problems.slice(0, mostShown);

  return (
    <>
      <ul aria-label={label} className="divide-y divide-line-1">
        {shown.map((problem, index) => (
          <li key={problemKey(problem)} data-problem={problem.code} className={fillsPane ? 'px-4 py-3' : 'py-2'}>
            <ProblemItem problem={problem} isFirst={index === 0} />
          </li>
        ))}
      </ul>
      {shown.length < problems.length && (
        <Button look="ghost" icon={ChevronDown} className="text-xs" onClick={() => setExpanded(true)}>
          Show {problems.length - shown.length} more
        </Button>
      )}
    </>
  );
}

function ProblemItem({
  problem,
  isFirst,
}: {
  readonly problem: ListedProblem;
  readonly isFirst: boolean;
}): ReactElement {
  const { code, weight, members, since, consequences = [] } = problem;
  const now = useNow(5000);
  const memberCount = useHost((host) => host.members.length);

  const isEverywhere = members.length === memberCount && memberCount > 1;
  const where = isEverywhere ? 'All members' : inList(members);
  const facts = [where, since !== null && `since ${dayAndTime(since, now)}`].filter(Boolean);

  return (
    <details open={isFirst && weight !== 'note'} className="group/problem text-sm break-words">
      <summary className="grid grid-cols-[22px_minmax(0,1fr)_auto] rounded-sm">
        <span className="flex h-5 items-center">
          <VerdictGlyph of={shapes[weight]} size={12} />
        </span>
        <span>
          <span className={classes('block', weight !== 'note' && 'font-semibold')}>
            <Named text={problemTitle(problem)} />
          </span>{' '}
          <span className="num block text-xs leading-5 text-ink-3">
            <Named text={facts.join(', ')} />
          </span>
        </span>
        <Icon of={ChevronRight} size={14} className="mt-[3px] ml-2 text-ink-2 group-open/problem:rotate-90" />
      </summary>
      <div className="mt-2 grid grid-cols-1 gap-2 pl-[22px] empty:hidden">
        <Explanation problems={[problem]} showsEffect={consequences.length === 0} />
        {code === 'influxdb-unreachable' && <InfluxSettingsButton />}
        {consequences.length > 0 && <Consequences problems={consequences} />}
      </div>
    </details>
  );
}

function InfluxSettingsButton(): ReactElement {
  const isLab = useIsLab();
  const open = (): void => (isLab ? goTo('configuration') : openSearch('influxdb', 'configuration'));

  return (
    <Button icon={SlidersHorizontal} className="justify-self-start" onClick={open}>
      Open its settings
    </Button>
  );
}

/** Each is one line under its cause, which unfolds into the tasks that it concerns. */
function Consequences({ problems }: { readonly problems: readonly Problem[] }): ReactElement {
  return (
    <div className="mt-1.5">
      <p className="text-xs font-medium text-ink-3">Because of this</p>
      <ul aria-label="Consequences">
        {groupConsequences(problems).map((group) => {
          const [first] = group.problems;
          const tasks = affectedTasks(group.problems);

          return (
            <li key={problemKey(first)} data-problem={first.code}>
              <Fold summary={<Named text={group.title} />} note={tasks.ids.length > 0 && taskCountText(tasks)}>
                <Explanation problems={group.problems} showsEffect />
              </Fold>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
