/** Shown while a lab starts or stops, and if its start has failed. It lists each startup step with its duration. */
import { Check, CircleX, Clock, RotateCcw, ScrollText, X } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { PlanStep } from '../../../electron/contract/state.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { capital, duration } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { GhostMap } from './ghost-map.tsx';
import { StepLog } from './step-log.tsx';
import { Overlays } from '../../ui/overlays.tsx';
import { SlowStart } from '../../shared/screen-parts/slow-start.tsx';

export function StartingScreen(): ReactElement {
  const { isNarrow, isSlim, isLow } = useFrame();
  return (
    <main
      data-region="main"
      aria-label="Starting the lab"
      className="col-span-full flex min-h-0 min-w-0 flex-col overflow-y-auto bg-canvas"
    >
      <div
        className={classes(
          'mx-auto flex w-full max-w-[1560px] flex-1 justify-between gap-12 pb-10',
          isNarrow ? 'px-14' : 'pr-[min(96px,5%)] pl-[min(136px,(100%-1060px)/3)]',
          isLow ? 'pt-8' : 'pt-[124px]',
          // If the app is too narrow to fit the map next to the text, stack them.
          isSlim && 'flex-col',
        )}
      >
        <div className="w-[520px] shrink-0">
          <Progress />
        </div>
        <GhostMap />
      </div>
      <Overlays />
    </main>
  );
}

function Headline({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <h1 className="max-w-[520px] text-[34px] leading-[42px] font-semibold tracking-[-.03em] text-balance">
      {children}
    </h1>
  );
}

function Progress(): ReactElement {
  const lab = useHost((host) => host.lab);
  const actions = useActions();
  const isStopping = lab.status === 'stopping';
  const isFailed = lab.status === 'failed';
  const [shownLog, setShownLog] = useState<string | null>(null);
  const active =
    lab.steps.find((step) => step.state === 'failed') ??
    lab.steps.find((step) => step.state === 'running') ??
    lab.steps.findLast((step) => step.state === 'done');
  const logMember =
    lab.plan.members.map((member) => member.name).find((name) => active?.id.split(':').at(-1) === name) ?? null;
  return (
    <>
      <Headline>{isStopping ? 'Stopping your lab' : isFailed ? 'The lab did not start' : 'Starting your lab'}</Headline>
      <p className="mt-3.5 mb-[26px] max-w-[500px] text-md text-ink-2">
        {isFailed && lab.error !== null
          ? capital(lab.error.message)
          : isStopping
            ? 'The members stop one at a time. Their data is kept, so you can restart the lab from here.'
            : 'Each member runs as a real process. The map shows what the members report.'}
      </p>
      {!isStopping && (
        <ol aria-label="Startup steps" className="rounded-md bg-raised shadow-line">
          {lab.steps.map((step) => (
            <StepLine key={step.id} step={step} />
          ))}
        </ol>
      )}
      <div className="mt-3 overflow-hidden rounded-md empty:hidden">
        <SlowStart />
      </div>
      {isFailed && lab.error !== null && lab.error.log.length > 0 && (
        <StepLog title={`Last log lines from ${lab.error.step}`} lines={lab.error.log} />
      )}
      {shownLog !== null && <StepLog title={`Log of ${shownLog}`} member={shownLog} />}
      <div className="mt-5 flex flex-wrap gap-2">
        {isFailed ? (
          <>
            <Button look="primary" icon={RotateCcw} onClick={async () => void (await actions.startLab())}>
              Try again
            </Button>
            {lab.error?.step !== 'profile' && <Button onClick={() => actions.planLab()}>Choose other ports</Button>}
          </>
        ) : (
          !isStopping && (
            <Button icon={X} iconSize={15} onClick={() => actions.cancelStart()}>
              Cancel
            </Button>
          )
        )}
        {logMember !== null && (
          <Button
            look="ghost"
            icon={ScrollText}
            iconSize={15}
            aria-expanded={shownLog !== null}
            onClick={() => setShownLog(shownLog === null ? logMember : null)}
          >
            {isFailed ? 'Show log' : `Show log for ${logMember}`}
          </Button>
        )}
      </div>
    </>
  );
}

function StepLine({ step }: { readonly step: PlanStep }): ReactElement {
  return (
    <li className="flex h-11 items-center gap-2 border-t border-line-1 px-4 first:border-t-0">
      <span className="grid w-[18px] place-items-center">
        <StepMark state={step.state} />
      </span>
      <span
        className={classes(
          'whitespace-nowrap',
          step.state === 'waiting' ? 'text-ink-3' : step.state === 'failed' ? 'font-[550] text-dead' : 'font-[550]',
        )}
      >
        {step.title}
      </span>
      <span className="num overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">{step.detail}</span>
      <span className="num ml-auto text-xs whitespace-nowrap text-ink-3">
        {step.ms === null ? '' : step.ms >= 100 ? `${(step.ms / 1000).toFixed(1)} s` : duration(step.ms)}
      </span>
    </li>
  );
}

function StepMark({ state }: { readonly state: PlanStep['state'] }): ReactElement {
  switch (state) {
    case 'done':
      return <Icon of={Check} size={16} className="text-alive" />;
    case 'running':
      return <StatusGlyph of="starting" size={14} />;
    case 'failed':
      return <Icon of={CircleX} size={16} className="text-dead" />;
    case 'waiting':
      return <Icon of={Clock} size={14} className="text-ink-3" />;
  }
}
