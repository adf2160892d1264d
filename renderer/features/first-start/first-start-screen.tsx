/**
 * The screen shown until a lab is running. It previews the lab and offers a start button, then lists each startup step
 * with its duration. The Topology screen replaces it once the members report in.
 */
import { Check, CircleX, Clock, Keyboard, Play, Plug, RotateCcw, ScrollText, X } from 'lucide-react';
import { useCallback, useEffect, useState, type ReactElement, type ReactNode } from 'react';
import { portNews } from '../../../electron/contract/busy-ports.ts';
import type { LabPlan, PlanStep } from '../../../electron/contract/state.ts';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { connectTo, session } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { LabActions } from '../../shared/connections/lab-actions.tsx';
import { dayAndTime, counted, capital, duration, inWords } from '../../state/selectors/words.ts';
import { OpenFilm } from '../../shared/playback/open-film.tsx';
import { OpenProfile } from '../../shared/files/open-profile.tsx';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { wallNow } from '../../ui/clock.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { ExerciseMenu } from './exercise-menu.tsx';
import { GhostMap } from './ghost-map.tsx';
import { LabOptions } from './lab-options.tsx';
import { StepLog } from './step-log.tsx';
import { WatchScenario } from './watch-scenario.tsx';
import { Overlays } from '../../ui/overlays.tsx';
import { SlowStart } from '../../shared/screen/slow-start.tsx';

export function FirstStartScreen(): ReactElement {
  const status = useHost((host) => host.lab.status);
  const isPlan = status === 'planned' || status === 'stopped';
  const { isNarrow, isSlim, isLow } = useFrame();
  return (
    <main
      data-region="main"
      aria-label={isPlan ? 'First start' : 'Starting the lab'}
      className="col-span-full flex min-h-0 min-w-0 flex-col overflow-y-auto bg-canvas"
    >
      <div
        className={classes(
          'mx-auto flex w-full max-w-[1560px] flex-1 justify-between gap-12',
          isNarrow ? 'px-14' : 'pr-[min(96px,5%)] pl-[min(136px,(100%-1060px)/3)]',
          isLow ? 'pt-8' : 'pt-[124px]',
          // If the app is too narrow to fit the map next to the text, stack them.
          isSlim && 'flex-col',
        )}
      >
        <div className="w-[520px] shrink-0">{isPlan ? <Plan /> : <Progress />}</div>
        <GhostMap />
      </div>
      <Foot />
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

const feeds: Readonly<Record<LabPlan['data'], string>> = {
  generator: ' and feeds them sample data',
  spawn: ' and feeds them sample data through InfluxDB',
  url: ' and subscribes them to your InfluxDB',
  none: '',
};

function Plan(): ReactElement {
  const lab = useHost((host) => host.lab);
  const actions = useActions();
  const [isAsked, setAsked] = useState(false);
  const count = lab.plan.members.length;
  const clusters = useTabsState((state) => state.list)?.clusters ?? [];
  const exercise = useHost((host) => host.exercise);
  const saved = clusters.find(({ name }) => name === lab.plan.name);
  const isReturning = saved !== undefined && saved.usedAt !== null;
  const start = useCallback((): void => {
    setAsked(true);
    void actions.startLab().finally(() => setAsked(false));
  }, [actions]);
  useEffect(() => {
    // Enter starts the lab, unless another control has focus.
    const onKey = (event: KeyboardEvent): void => {
      const isFree = document.activeElement === null || document.activeElement === document.body;
      if (event.key === 'Enter' && isFree && !event.defaultPrevented) start();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [start]);
  return (
    <>
      {exercise !== undefined ? (
        <>
          <Headline>{exercise.title}</Headline>
          <p className="mt-3.5 mb-[26px] max-w-[500px] text-md text-ink-2">
            <Marked text={exercise.assignment} />
          </p>
        </>
      ) : saved !== undefined && saved.usedAt !== null ? (
        <>
          <Headline>{saved.name}</Headline>
          <div className="mt-3.5 mb-[26px] flex items-center gap-1 text-md text-ink-2">
            <p className="mr-2">
              {counted(count, 'member')}, last started {dayAndTime(saved.usedAt, wallNow())}
            </p>
            <LabActions lab={saved} />
          </div>
        </>
      ) : (
        <>
          <Headline>
            {count === 1 ? 'One member' : `${capital(inWords(count))} members`}, one cluster,
            <br />
            on this computer.
          </Headline>
          <p className="mt-3.5 mb-[26px] max-w-[500px] text-md text-ink-2">
            A lab runs {inWords(count)} real kapacitord processes,{' '}
            {lab.plan.isUnjoined === true ? 'leaves them for you to join' : 'joins them into a cluster'}
            {feeds[lab.plan.data]}. Break links, crash members and watch what happens to your alerts. Your own
            application can write to the address under Data.
          </p>
        </>
      )}
      <div className="flex gap-2.5">
        <Button look="primary" large icon={Play} isOff={isAsked} onClick={start}>
          Start lab
        </Button>
        <Button large icon={Plug} onClick={() => connectTo('new')}>
          Connect to a cluster
        </Button>
      </div>
      <div className="mt-3.5 flex gap-[18px] text-xs text-ink-3">
        <span className="flex items-center gap-[5px]">
          <Kbd>Enter</Kbd> to start
        </span>
        {!isReturning && <span>No account, no network, nothing to install.</span>}
      </div>
      <div className={isReturning ? 'mt-5' : 'mt-11'}>
        <WhatWillRun plan={lab.plan} />
        {lab.plan.keepsAlerts && (
          <p className="mt-2.5 text-xs text-ink-2">This lab runs imported tasks, so all alerts go to its inbox.</p>
        )}
        <p className="mt-2.5 text-xs text-ink-3">{portNews(lab.plan)}</p>
      </div>
    </>
  );
}

function WhatWillRun({ plan }: { readonly plan: LabPlan }): ReactElement {
  const [hasPorts, showPorts] = useState(false);
  return (
    <section aria-label="What will run">
      <div className="mb-1.5 flex items-center">
        <h2 className="mr-auto text-xs font-medium text-ink-3">What will run</h2>
        <Button look="ghost" aria-expanded={hasPorts} onClick={() => showPorts(!hasPorts)}>
          {hasPorts ? 'Hide ports' : 'Show ports'}
        </Button>
        <LabOptions plan={plan} />
      </div>
      {hasPorts ? (
        <PortTable plan={plan} />
      ) : (
        <ul className="flex flex-wrap gap-x-5 gap-y-1.5 rounded-md bg-raised px-5 py-3 text-xs shadow-line">
          {plan.members.map(({ name }) => (
            <li key={name}>{name}</li>
          ))}
        </ul>
      )}
    </section>
  );
}

function PortTable({ plan }: { readonly plan: LabPlan }): ReactElement {
  return (
    <div className="max-h-[320px] overflow-y-auto rounded-md bg-raised shadow-line">
      <table aria-label="Ports" className="w-full border-collapse text-xs [&_tr:last-child_td]:border-b-0">
        <thead>
          <tr className="text-2xs text-ink-3 [&_th]:h-7 [&_th]:border-b [&_th]:border-line-1 [&_th]:px-3 [&_th:first-child]:pl-5">
            <th scope="col">Member</th>
            <th scope="col">Gossip</th>
            <th scope="col">RPC</th>
            <th scope="col">API</th>
          </tr>
        </thead>
        <tbody>
          {plan.members.map((member) => (
            <tr
              key={member.name}
              className="[&_td]:h-(--kl-h-row) [&_td]:border-b [&_td]:border-line-1 [&_td]:px-3 [&_td:first-child]:pl-5"
            >
              <td>{member.name}</td>
              <td className="mono">{member.gossip}</td>
              <td className="mono">{member.rpc}</td>
              <td className="mono">{member.api}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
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
    lab.plan.members
      .map((member) => member.name)
      .find((name) => active !== undefined && (active.id.includes(name) || active.title.includes(name))) ?? null;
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

function Foot(): ReactElement {
  const dir = useHost((host) => host.lab.plan.dir);
  const { isNarrow } = useFrame();
  return (
    <div
      className={classes(
        'mx-auto flex w-full max-w-[1560px] flex-wrap items-center gap-3 pt-6 pb-10 text-ink-2 [&>:first-child]:-ml-2.5',
        isNarrow ? 'px-14' : 'px-34',
      )}
    >
      <WatchScenario />
      <ExerciseMenu />
      <OpenFilm look="ghost" />
      <OpenProfile look="ghost" />
      <Button look="ghost" icon={Keyboard} onClick={() => session.setState({ isKeyTableOpen: true })}>
        Keyboard shortcuts
      </Button>
      <span className="ml-auto overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">
        Lab files are stored in {dir}
      </span>
    </div>
  );
}
