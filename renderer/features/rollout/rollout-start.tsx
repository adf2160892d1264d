/** Where a rollout begins: the lab that it comes from, or the last rollout to undo. */
import { ArrowLeft, ChevronDown, FlaskConical } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { ok } from '../../../member/base/errors/result.ts';
import { useTabs, useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useCanChange, useLab } from '../../shared/app/lab-context.tsx';
import { copyIntoLab, useSession } from '../../shared/app/session.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { openTaskList } from '../../shared/rules/new-task.ts';
import { dayAndTime } from '../../state/selectors/words.ts';
import { Button, LinkButton } from '../../ui/button.tsx';
import { wallNow } from '../../ui/clock.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { useStable } from '../../ui/use-stable.ts';
import type { Source } from './use-rollout.ts';

interface SourceProps {
  readonly onSource: (source: Source) => void;
}

export function BackToTasks(): ReactElement {
  return (
    <Button look="ghost" bare icon={ArrowLeft} aria-label="Back to Tasks" className="-ml-1.5" onClick={openTaskList} />
  );
}

/** The running labs, with the one that was started last first. */
function useRunningLabs(): readonly string[] {
  const clusters = useTabsState((state) => state.list)?.clusters ?? [];
  const labs = clusters.filter(({ connection, status }) => connection === null && status === 'running');
  return useStable(labs.sort((a, b) => (b.usedAt ?? 0) - (a.usedAt ?? 0)).map(({ name }) => name));
}

/** This cluster's running copy. Null if there is none, and undefined until the labs have said. */
export function useOwnCopy(): Source | null | undefined {
  const tabs = useTabs();
  const labs = useRunningLabs();
  const cluster = useSession((state) => state.cluster);
  // A lab runs before the copy into it has ended.
  const isCopying = useSession(({ connectionDialog }) => connectionDialog?.kind === 'copy');

  const read = async () => {
    const sources = await Promise.all(labs.map((name) => tabs.sourceOf(name)));
    return ok(labs[sources.indexOf(cluster)] ?? null);
  };
  const { value, readAt } = useQuestion(
    tabs.window,
    isCopying ? null : { key: ['own-copy', cluster, labs], read, afterChange: 'never' },
    { keepsPrevious: true },
  );
  const lab = readAt === null ? undefined : value;

  return useMemo(() => (typeof lab === 'string' ? { lab } : lab), [lab]);
}

export function LabChoice({ chosen, onSource }: SourceProps & { readonly chosen?: string }): ReactElement {
  const labs = useRunningLabs().map((lab) => ({ name: lab, isChecked: lab === chosen, run: () => onSource({ lab }) }));
  const none = { name: 'No lab is running', isOff: true, run: () => undefined };

  return (
    <ButtonMenu
      label="Lab to roll out from"
      groups={[labs.length === 0 ? [none] : labs]}
      trigger={
        <Button icon={chosen === undefined ? undefined : FlaskConical} title="Lab to roll out from">
          {chosen ?? 'Choose a lab'} <Icon of={ChevronDown} size={14} />
        </Button>
      }
    />
  );
}

export function LastRollout({ onSource }: SourceProps): ReactElement | null {
  const { bridge } = useLab();
  const canChange = useCanChange();
  const { value: last, error } = useQuestion(bridge, hostCall('rollout.last', null));

  if (!canChange) return null;
  if (error !== null) return <p className="px-5 py-2 text-xs text-suspect">{error.message}</p>;
  if (last === null) return null;
  return (
    <p className="flex min-h-10 shrink-0 items-center justify-between gap-3 border-t border-line-1 px-5 text-xs text-ink-3">
      <span title={`From ${last.lab}`}>Last rollout: {dayAndTime(last.at, wallNow())}</span>
      <LinkButton onClick={() => onSource({ lab: last.lab, isUndo: true })}>Review its undo</LinkButton>
    </p>
  );
}

export function RolloutStart({ onSource }: SourceProps): ReactElement {
  const cluster = useSession((state) => state.cluster);
  const steps = [
    [`Copy ${cluster} into a lab`, 'The copy runs on this computer, and pages nobody.'],
    ['Change its rules and handlers', 'Make them fire, and read the pages in the lab’s inbox.'],
    ['Come back here to roll out', 'You review every change first, and can undo it later.'],
  ];

  return (
    <div data-region="canvas" className="flex min-h-0 flex-1 overflow-y-auto p-5">
      <div className="m-auto w-[600px] max-w-full">
        <h2 className="mb-4 text-lg font-semibold tracking-[-.016em]">Try a change before {cluster} gets it</h2>
        <ol className="divide-y divide-line-1 rounded-md bg-raised shadow-line">
          {steps.map(([title, text], index) => (
            <li key={title} className="flex items-center gap-3.5 px-5 py-4">
              <span className="num grid size-6 shrink-0 place-items-center rounded-full bg-press text-xs font-semibold">
                {index + 1}
              </span>
              <span className="min-w-0 flex-1">
                <b className="block font-[550]">{title}</b>
                <span className="text-ink-2">{text}</span>
              </span>
              {index === 0 && (
                <Button look="primary" icon={FlaskConical} onClick={() => copyIntoLab(cluster)}>
                  Copy into a lab
                </Button>
              )}
            </li>
          ))}
        </ol>
        <div className="flex items-center justify-between gap-3 px-5 py-3 text-ink-2">
          Are your changes already in a lab, or in its folder?
          <LabChoice onSource={onSource} />
        </div>
        <LastRollout onSource={onSource} />
      </div>
    </div>
  );
}
