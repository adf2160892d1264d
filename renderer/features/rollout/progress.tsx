/** Shows a rollout's progress: each member in turn, what happened to it, and how to undo the changes. */
import { HeartPulse, Pause, Play, ScrollText, Undo2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { keptHandlersText, type RolloutState } from '../../../electron/contract/connections.ts';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useLab } from '../../shared/app/lab-context.tsx';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { openLog } from '../../shared/app/session.ts';
import { clock, counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { MemberProgress } from './member-progress.tsx';
import { NextSteps } from './next-steps.tsx';
import { RolledOut } from './rolled-out.tsx';
import { BackToTasks } from './rollout-start.tsx';
import { WhenRolledBack } from './what-happens.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';

interface ProgressProps {
  readonly state: RolloutState;
  readonly onClose: () => void;
  readonly onUndo: () => void;
}

export function Progress({ state, onClose, onUndo }: ProgressProps): ReactElement {
  const { bridge } = useLab();
  const name = useHost((host) => host.lab.plan.name);
  const now = useNow(1000);
  const { isNarrow } = useFrame();
  const isRunning = state.status === 'running' || state.status === 'paused';
  const isFine = state.reason === null && keptHandlersText(state) === null;
  const watched = state.members.find((member) => member.state === 'watched')?.name;
  const order = async (wanted: RequestInput<'rollout.control'>['order']): Promise<void> => {
    await bridge.request('rollout.control', { order: wanted });
  };
  return (
    <>
      <ScreenHeader
        title="Roll out"
        lead={<BackToTasks />}
        actions={
          isRunning ? (
            <>
              <Button look="danger" icon={Undo2} onClick={() => order('roll-back')}>
                Roll back
              </Button>
              {state.status === 'paused' ? (
                <Button look="primary" icon={Play} onClick={() => order('go-on')}>
                  Resume
                </Button>
              ) : (
                <Button look="primary" icon={Pause} onClick={() => order('pause')}>
                  Pause
                </Button>
              )}
            </>
          ) : (
            <>
              {state.status === 'done' && (
                <Button icon={Undo2} onClick={onUndo}>
                  Review its undo
                </Button>
              )}
              {state.status !== 'rolling-back' && <Button onClick={onClose}>Compare again</Button>}
            </>
          )
        }
      />
      <p
        role="status"
        className={classes(
          'flex min-h-11 shrink-0 items-center gap-3 border-b border-line-1 px-5 py-1.5 text-md',
          !isFine && 'bg-suspect-soft',
        )}
      >
        <Icon
          of={state.reason === null ? HeartPulse : Undo2}
          size={16}
          className={isFine ? 'text-alive' : 'text-suspect'}
        />
        {sentence(state, name)}
      </p>
      <div data-region="canvas" className={classes('flex min-h-0 flex-1', isNarrow && 'flex-col overflow-y-auto')}>
        <div className={classes('@container flex min-w-0 flex-1 flex-col', isNarrow ? 'shrink-0' : 'overflow-y-auto')}>
          <ol aria-label="Order" className="my-auto flex flex-wrap justify-center gap-x-7 gap-y-8 px-5 py-6">
            {state.members.map((member) => (
              <MemberProgress
                key={member.name}
                member={member}
                isRunning={isRunning}
                now={now}
                isInLine={state.members.length <= 3}
                action={
                  <Button look="ghost" onClick={() => order('skip-wait')}>
                    Continue now
                  </Button>
                }
              />
            ))}
          </ol>
          <RolledOut state={state} />
        </div>
        <aside
          aria-label="What happened"
          tabIndex={0}
          className={classes(
            'shrink-0 border-line-1 bg-raised text-xs [&>section]:border-b [&>section]:border-line-1',
            '[&>section]:px-4 [&>section]:py-3',
            // This pane shrinks to leave 730 px beside it, which is enough for three members in one row.
            !isNarrow && 'w-[clamp(240px,100%_-_730px,300px)] overflow-y-auto border-l',
            // After a failed rollback, the advice is urgent and must be visible without scrolling.
            isNarrow && (state.status === 'stuck' ? 'order-first' : 'border-t'),
          )}
        >
          {state.status === 'stuck' && <NextSteps oldFiles={state.oldFiles} />}
          <section>
            <div className="mb-2 flex items-center justify-between">
              <h2 className="text-ink-3">{isRunning ? 'So far' : 'What happened'}</h2>
              <CopyButton label="Copy report" text={report(state, name)} className="-my-1" />
            </div>
            <ol className="grid gap-1.5">
              {state.log.map(({ at, text }) => (
                <li key={`${at} ${text}`} className="flex gap-3">
                  <span className="num text-ink-3">{clock(at).slice(0, 8)}</span>
                  <span className="min-w-0 break-words">
                    <Named text={text} />
                  </span>
                </li>
              ))}
            </ol>
            {isRunning && watched !== undefined && (
              <Button icon={ScrollText} className="mt-3" onClick={() => openLog(watched)}>
                Log of {watched}
              </Button>
            )}
          </section>
          {isRunning && <WhenRolledBack />}
        </aside>
      </div>
    </>
  );
}

function report(state: RolloutState, name: string): string {
  return [
    `Rollout from ${state.lab} to ${name}: ${state.items.map(({ kind, id }) => `${kind} ${id}`).join(', ')}`,
    sentence(state, name),
    ...state.log.map(({ at, text }) => `${new Date(at).toISOString()} ${text}`),
  ].join('\n');
}

function sentence(state: RolloutState, name: string): string {
  const { status, reason, members, items } = state;
  const kept = keptHandlersText(state);
  const watched = members.find((member) => member.state === 'watched')?.name;
  const next = members.find((member) => member.state === 'waiting')?.name;
  const isNext = next === undefined ? '' : ` ${next} is next.`;
  switch (status) {
    case 'running':
      return watched === undefined
        ? `${name} is being updated, one member at a time.`
        : `${watched} has been updated and is being monitored.${isNext}`;
    case 'paused':
      return `Paused.${isNext}`;
    case 'done':
      if (kept !== null) return `${kept} ${name} has the other changes. Roll out again later.`;
      return items.some(({ skipped }) => skipped.length > 0)
        ? `Applied ${counted(items.length, 'change')} to ${name}. Each member got only the changes that apply to it.`
        : `Applied ${counted(items.length, 'change')} to all members of ${name}.`;
    case 'rolling-back':
      return `${reason ?? ''} All changes are being rolled back.`;
    case 'rolled-back':
      return `${reason ?? ''} ${kept ?? `${name} is back to its previous state.`}`;
    case 'stuck':
      return reason ?? '';
  }
}
