/**
 * The scenario card beside the map: the current step, what it is waiting for, and the keyboard shortcuts
 * for playing the scenario. In a slim window it becomes a strip below the map.
 */
import { Check, Pause, Play, Presentation, RotateCcw, StepForward, X } from 'lucide-react';
import { useEffect, useState, type ReactElement } from 'react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { capital, span } from '../../state/selectors/words.ts';
import { Bar } from '../../ui/bar.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useFrame } from '../app/frame-context.tsx';
import { isOnSwitch, isTyping } from '../app/keys.ts';
import { useHost } from '../app/lab-context.tsx';
import { session, useSession } from '../app/session.ts';
import { useActions } from '../app/use-actions.tsx';
import { Figures, LessonTerminal } from './exhibits.tsx';
import { HandoutButton } from './handout-button.tsx';
import { SlideText } from './slide-text.tsx';
import { LastPage, Racks } from './host-scene.tsx';
import { LeaveDialog } from './leave-dialog.tsx';
import { NotesButton } from './notes-button.tsx';

export function PlayerCard(): ReactElement | null {
  const run = useHost((host) => host.scenario);
  const isPresenting = useSession((state) => state.isPresenting);
  if (run === null || isPresenting) return null;
  return <Card run={run} />;
}

/** The classes that place a card beside the map, or as a strip below it. */
export function useCardPlace(): string {
  return useFrame().isSlim
    ? 'appear max-h-full shrink-0 overflow-y-auto border-t border-line-2 bg-overlay'
    : 'appear max-h-full shrink-0 overflow-y-auto border-b border-line-2 bg-raised';
}

/**
 * What the audience reads. While the lab is put back, or after the user has changed it by hand, the step's own text
 * would not be true. A null `text` stands for the headline.
 */
export function captionOf(run: ScenarioRun): { readonly title: string; readonly text: string | null } {
  const { title = '', text = '' } = run.steps[run.current] ?? {};
  if (run.isRestoring === true)
    return { title: 'Putting the lab back', text: `The step “${title}” begins once the lab is as it expects.` };
  return run.isDisturbed === true ? { title: 'You changed the lab', text: null } : { title, text };
}

/** The entry that a step has read from the alerts' history. */
export function Explanation({
  run,
  className,
}: {
  readonly run: ScenarioRun;
  readonly className: string;
}): ReactElement | null {
  if ((run.explanation ?? null) === null) return null;
  return (
    <blockquote
      aria-label="From the history"
      className={classes('mt-3 border-l-2 border-line-3 pl-3 break-words', className)}
    >
      {run.explanation}
    </blockquote>
  );
}

function Card({ run }: { readonly run: ScenarioRun }): ReactElement {
  const player = usePlayer(run);
  const { isSlim } = useFrame();
  const place = useCardPlace();
  const { title, text } = captionOf(run);
  return (
    <div
      role="application"
      aria-label="Scenario player"
      data-region="player"
      className={classes(place, isSlim && 'grid min-h-36 grid-cols-[minmax(0,1fr)_300px] grid-rows-[auto_1fr_auto]')}
    >
      <div className="flex items-center gap-2 px-4 pt-3 text-xs">
        <span className="font-semibold">{run.title}</span>
        <span className="num text-ink-3">
          step {run.current + 1} of {run.steps.length}
        </span>
        <Button
          look="ghost"
          bare
          icon={Presentation}
          iconSize={14}
          aria-label="Present"
          className="-mr-2 ml-auto"
          onClick={() => session.setState({ isPresenting: true })}
        />
        <NotesButton className="-mr-2" />
        <Button
          look="ghost"
          bare
          icon={X}
          iconSize={15}
          aria-label="Leave scenario"
          className="-mr-2"
          onClick={player.leave}
        />
      </div>
      <StepDots run={run} />
      <div className={classes('px-4 pb-3', isSlim ? 'col-1 row-[1/4] border-r border-line-2 pt-3' : 'pt-1')}>
        <h2 className="text-lg font-semibold tracking-[-.016em]">{title}</h2>
        <SlideText
          className="mt-1 text-ink-2"
          text={text ?? 'The sentence above the map says what is happening now.'}
        />
        <LessonTerminal run={run} className="mt-2 max-h-44 rounded-md p-2 text-2xs whitespace-pre-wrap empty:hidden" />
        <Figures run={run} className="mt-2" />
        <Explanation run={run} className="text-xs" />
        <WaitLine run={run} />
        <HandoutButton run={run} />
        {run.isAboutHosts === true && !isSlim && (
          <>
            <Racks size={12} className="mt-3" />
            <LastPage size={13} className="mt-2" />
          </>
        )}
      </div>
      <div className="sticky bottom-0 flex items-center gap-1.5 border-t border-line-2 bg-inherit px-3 py-2.5">
        <Button icon={RotateCcw} spokenName="Repeat step" onClick={player.repeat}>
          Repeat
        </Button>
        <Button
          icon={run.paused ? Play : Pause}
          spokenName={run.paused ? 'Resume scenario' : 'Pause scenario'}
          onClick={player.pause}
        >
          {run.paused ? 'Resume' : 'Pause'}
        </Button>
        <Button
          look="primary"
          icon={StepForward}
          spokenName="Next step"
          isOff={!player.canGoOn}
          className="ml-auto"
          onClick={player.next}
        >
          {run.finished ? 'Finish' : 'Next'}
        </Button>
      </div>
      <LeaveDialog isOpen={player.isLeaving} onClose={player.stay} />
    </div>
  );
}

/** Draws one short bar per step. The step titles are available to screen readers. */
function StepDots({ run }: { readonly run: ScenarioRun }): ReactElement {
  return (
    <ol aria-label="Steps" className="flex gap-1 px-4 py-2">
      {run.steps.map((step, index) => (
        <li
          key={step.title}
          aria-label={`${step.title} ${stepWord(step.state)}`}
          aria-current={index === run.current ? 'step' : undefined}
          className={classes('h-1 flex-1 rounded-full', barInk(step.state, index === run.current))}
        />
      ))}
    </ol>
  );
}

function barInk(state: ScenarioRun['steps'][number]['state'], isCurrent: boolean): string {
  if (state === 'past' || state === 'fulfilled') return 'bg-ink-1';
  return isCurrent ? 'bg-ink-3' : 'bg-line-2';
}

function stepWord(state: ScenarioRun['steps'][number]['state']): string {
  switch (state) {
    case 'past':
    case 'fulfilled':
      return 'done';
    case 'failed':
      return 'failed';
    case 'ahead':
      return 'upcoming';
    case 'acting':
    case 'waiting':
      return 'in progress';
  }
}

export function WaitLine({
  run,
  isLarge = false,
}: {
  readonly run: ScenarioRun;
  readonly isLarge?: boolean;
}): ReactElement {
  const now = useNow(100);
  const step = run.steps[run.current];
  if (run.error !== null || step?.state === 'failed') {
    return (
      <p role="alert" className={`mt-2 ${isLarge ? '' : 'text-xs'} text-dead`}>
        This step failed. {capital(run.error ?? '')}.
      </p>
    );
  }
  if (step?.state === 'acting') {
    return (
      <p className={`flex items-center gap-2 font-[550] ${isLarge ? 'text-[17px]' : 'mt-2 text-xs'}`}>
        <StatusGlyph of="starting" size={isLarge ? 18 : 12} />
        Waiting for {run.waitingFor ?? 'this step to finish'}
      </p>
    );
  }
  if (run.waitingFor === null || run.waitingSince === null || run.limitMs === null) {
    return (
      <p className={`flex items-center gap-2 ${isLarge ? 'text-[17px] font-[550]' : 'mt-2 text-xs'} text-ink-2`}>
        <Icon of={Check} size={isLarge ? 19 : 14} className="text-alive" />
        {restingText(run)}
      </p>
    );
  }
  const waited = Math.max(0, now - run.waitingSince);
  const words = `${span(waited)} (limit ${span(run.limitMs).replace('.0', '')})`;
  return isLarge ? (
    <>
      <StatusGlyph of="starting" size={18} />
      <div className="shrink-0">
        <div className="text-[17px] leading-6 font-[550]">Waiting for {run.waitingFor}</div>
        <div className="num text-sm text-ink-3">{words}</div>
      </div>
      <Bar label="Wait" fraction={waited / run.limitMs} className="mx-3 flex-1" valueText={words} />
    </>
  ) : (
    <div className="mt-2.5">
      <div className="flex items-center gap-2 text-xs">
        <StatusGlyph of="starting" size={12} />
        <span className="font-[550]">Waiting for {run.waitingFor}</span>
        <span className="num ml-auto text-ink-3">{words}</span>
      </div>
      <Bar label="Wait" fraction={waited / run.limitMs} className="mt-1.5" valueText={words} />
    </div>
  );
}

function restingText({ finished, paused, isDisturbed }: ScenarioRun): string {
  if (finished) return 'The scenario has ended.';
  if (isDisturbed === true) return 'Next undoes your changes, then continues.';
  return paused ? 'Paused. The lab keeps running.' : "Done. Continue when you're ready.";
}

export interface Player {
  readonly canGoOn: boolean;
  readonly isLeaving: boolean;
  readonly next: () => Promise<void>;
  readonly back: () => Promise<void>;
  readonly repeat: () => Promise<void>;
  readonly pause: () => Promise<void>;
  readonly leave: () => void;
  readonly stay: () => void;
}

/**
 * The keys that presentation remotes send. They apply only in presenter mode, because the regular map uses the arrow
 * keys to move between members.
 */
const remoteKeys: Readonly<Record<string, 'next' | 'back'>> = {
  ArrowRight: 'next',
  PageDown: 'next',
  ArrowLeft: 'back',
  PageUp: 'back',
};

/**
 * Keyboard shortcuts for playing a scenario: Space continues, P pauses and R repeats. In presenter mode, Escape leaves
 * the scenario, and a presentation remote works too.
 */
export function usePlayer(run: ScenarioRun): Player {
  const actions = useActions();
  const [isLeaving, setLeaving] = useState(false);
  const hasFaults = useHost((host) => host.faults.length > 0);
  const state = run.steps[run.current]?.state;
  const isLast = run.current === run.steps.length - 1;
  const canGoOn = state === 'fulfilled' || state === 'failed' || run.finished;
  const player: Player = {
    canGoOn,
    isLeaving,
    next: async () => {
      if (!isLast) await actions.scenarioStep('scenario.next');
      else if (hasFaults) setLeaving(true);
      else await actions.leaveScenario(true);
    },
    back: () => actions.scenarioStep('scenario.back'),
    repeat: () => actions.scenarioStep('scenario.repeat'),
    pause: () => actions.pauseScenario(!run.paused),
    leave: () => setLeaving(true),
    stay: () => setLeaving(false),
  };
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (
        isLeaving ||
        // Skip keys that a menu has already handled. The check for open menus below would miss a menu that this key has
        // just closed.
        event.defaultPrevented ||
        isTyping(event.target) ||
        isOnSwitch(event.target) ||
        event.ctrlKey ||
        event.metaKey ||
        event.altKey ||
        document.querySelector('[role="dialog"],[role="menu"]') !== null
      )
        return;
      const isOnControl =
        event.target instanceof HTMLElement &&
        event.target.closest('button, a, summary, [role="button"], [role="option"]') !== null;
      const remote = session.getState().isPresenting ? remoteKeys[event.key] : undefined;
      if (remote === 'back') void player.back();
      else if ((remote === 'next' || (event.key === ' ' && !isOnControl)) && canGoOn) void player.next();
      else if (event.key.toLowerCase() === 'p' && !isOnMap(event.target)) void player.pause();
      else if (event.key.toLowerCase() === 'r' && !isOnMap(event.target)) void player.repeat();
      else if (event.key === 'Escape' && session.getState().isPresenting) player.leave();
      else return;
      event.preventDefault();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  });
  return player;
}

function isOnMap(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('[data-region="canvas"]') !== null;
}
