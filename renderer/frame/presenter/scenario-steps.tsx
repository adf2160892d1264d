/** Shows how far a presented scenario has come: as bars in the heading, and as a list of its steps. */
import { Check, X } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';

type ScenarioStep = ScenarioRun['steps'][number];

export function StepBars({ run }: { readonly run: ScenarioRun }): ReactElement {
  const now = useNow(250);

  return (
    <span aria-hidden="true" className="flex min-w-0 gap-1.5">
      {run.steps.map((step, index) => (
        <span key={step.title} className="h-[5px] w-14 overflow-hidden rounded-full bg-line-2">
          <span className="block h-full bg-ink-1" style={{ width: `${stepProgress(run, index, now) * 100}%` }} />
        </span>
      ))}
    </span>
  );
}

/** From 0 to 1. A step that waits for something fills up as its time limit runs out. */
function stepProgress({ current, waitingSince, limitMs }: ScenarioRun, index: number, now: number): number {
  if (index < current) return 1;
  if (index > current) return 0;
  if (waitingSince === null || limitMs === null) return 1;
  return Math.min(1, (now - waitingSince) / limitMs);
}

interface StepRowProps {
  readonly step: ScenarioStep;
  readonly isCurrent: boolean;
  readonly isSmall: boolean;
}

const isDone = ({ state }: ScenarioStep): boolean => state === 'past' || state === 'fulfilled';

export function StepRow({ step, isCurrent, isSmall }: StepRowProps): ReactElement {
  const ink = isDone(step) ? 'text-ink-2' : 'text-ink-3';

  return (
    <li
      aria-current={isCurrent ? 'step' : undefined}
      className={classes(
        'flex items-center gap-3.5',
        isSmall ? 'h-8 text-[16px]' : 'h-[38px] text-lg',
        isCurrent ? 'font-semibold' : ink,
      )}
    >
      <span className="grid w-[22px] place-items-center">
        <StepMark step={step} isCurrent={isCurrent} />
      </span>
      {step.title.replace(/\.$/, '')}
    </li>
  );
}

function StepMark({ step, isCurrent }: Omit<StepRowProps, 'isSmall'>): ReactElement {
  if (step.state === 'failed') return <Icon of={X} size={19} className="text-dead" />;
  if (isDone(step)) return <Icon of={Check} size={19} className="text-alive" />;

  const fill = isCurrent ? 'bg-ink-1' : 'shadow-[inset_0_0_0_2px_var(--kl-line-3)]';
  return <span className={classes('size-2.5 rounded-full', fill)} />;
}
