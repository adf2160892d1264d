/**
 * Presenter mode: large text for an audience, and a single key press to advance. Shows the running scenario, or else
 * one sentence that says what is happening now.
 */
import { Check, Pause, Play, RotateCcw, StepBack, X } from 'lucide-react';
import { useEffect, useRef, type CSSProperties, type ReactElement } from 'react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { stoppageOf } from '../../../electron/contract/stoppage.ts';
import { RaiseButton } from '../../features/topology/raise-button.tsx';
import { OwnFaults } from '../../shared/verdict/own-faults.tsx';
import { smallStageBelow } from '../../state/layout/map-places.ts';
import { StirCard, useStir } from '../../features/topology/stir-card.tsx';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Mark } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useSize } from '../../ui/use-size.ts';
import { RemedyButton } from '../../shared/alerts/remedy.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import { LostBanner } from '../../shared/screen/lost-banner.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { Sentence } from '../../shared/text/sentence.tsx';
import { useStory } from '../../shared/screen/story-line.tsx';
import { LastPage, Racks } from '../../shared/player/host-scene.tsx';
import { LeaveDialog } from '../../shared/player/leave-dialog.tsx';
import { NotesButton } from '../../shared/player/notes-button.tsx';
import { captionOf, Explanation, usePlayer, WaitLine } from '../../shared/player/player-card.tsx';
import { RunScenario } from '../../shared/player/run-scenario.tsx';
import { OwnerSettings, OwnerSettingsNote } from './owner-settings.tsx';
import { StageMap } from './stage-map.tsx';
import { Overlays } from '../../ui/overlays.tsx';
import { Notes } from '../../ui/toasts.tsx';
import { FaultsButton, StageFaults } from './stage-faults.tsx';
import { isOnSwitch } from '../../shared/app/keys.ts';
import { SlowStart } from '../../shared/screen/slow-start.tsx';

export function Presenter(): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const run = useHost((host) => host.scenario);
  const size = useSize(box);
  useFullScreen();
  useWakeLock();
  // The text size depends on the display size, not on the settings. Small displays use smaller fonts.
  const zoom = size === null ? 1 : Math.max(1, Math.min(size.width / 1440, size.height / 900));
  const isSmall = size !== null && size.width < smallStageBelow;
  // Notes (12 px) and menus (13 px) are zoomed to the size of the slide's text.
  const textPx = isSmall ? 18 : 22;
  const isTall = size === null || size.height >= 800;
  const isLow = size !== null && size.height < lowStageBelow;
  return (
    <div ref={box} className="unzoomed h-full">
      <main
        style={{ zoom, '--zoom': zoom } as CSSProperties}
        aria-label="Presenter"
        className="relative flex h-full min-h-0 flex-col bg-backdrop [--halo:var(--kl-backdrop)]"
      >
        <LostBanner />
        <SlowStart />
        {run === null ? (
          <StoryStage isSmall={isSmall} isTall={isTall} />
        ) : (
          <ScenarioStage run={run} isSmall={isSmall} isTall={isTall} isLow={isLow} />
        )}
        <div className="absolute inset-x-0 top-0" style={{ zoom: textPx / 12 }}>
          <Notes edge="top" />
        </div>
        <Overlays zoom={(zoom * textPx) / 13} />
      </main>
    </div>
  );
}

/** Fills the screen while presenting. A window that the user had already put in full screen stays as it is. */
function useFullScreen(): void {
  useEffect(() => {
    const { desktop } = window;
    if (desktop !== undefined) {
      desktop.setFullScreen(true);
      return () => desktop.setFullScreen(false);
    }
    if (!document.fullscreenEnabled) return;
    // Where a browser can, it leaves Escape to the page, which closes a menu with it. Holding the key still leaves.
    const { keyboard } = navigator as { readonly keyboard?: { lock(keys: readonly string[]): Promise<void> } };
    keyboard?.lock(['Escape']).catch(() => undefined);
    // A browser refuses this unless the user has just clicked or typed. The slides then fill the window instead.
    const entered = document.documentElement.requestFullscreen().then(
      () => true,
      () => false,
    );
    return () => {
      void entered.then(async (isEntered) => {
        if (isEntered && document.fullscreenElement !== null && !session.getState().isPresenting)
          await document.exitFullscreen();
      });
    };
  }, []);
}

/** Keeps the screen on in a browser. The desktop app does that while its window fills the screen. */
function useWakeLock(): void {
  useEffect(() => {
    if (window.desktop !== undefined || !('wakeLock' in navigator)) return undefined;
    // A browser drops the lock whenever the page is hidden. It may also refuse it, for example on a low battery.
    const ask = (): Promise<WakeLockSentinel | null> => navigator.wakeLock.request('screen').catch(() => null);
    let lock = ask();
    const renew = (): void => void (lock = ask());
    document.addEventListener('visibilitychange', renew);
    return () => {
      document.removeEventListener('visibilitychange', renew);
      void lock.then((held) => held?.release());
    };
  }, []);
}

/**
 * On the stage, Space means Next or nothing, whatever has the focus. It must never press a button or choose from a
 * menu. Enter does that. Only a dialog and a fault switch keep the key.
 */
function useSpace(next: (() => Promise<void>) | null): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== ' ' || isOnSwitch(event.target) || document.querySelector('[role="dialog"]') !== null) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.type === 'keyup' || event.repeat) return;
      document
        .querySelector('[role="menu"]')
        ?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true }));
      void next?.();
    };
    window.addEventListener('keydown', onKey, true);
    window.addEventListener('keyup', onKey, true);
    return () => {
      window.removeEventListener('keydown', onKey, true);
      window.removeEventListener('keyup', onKey, true);
    };
  });
}

/** Below this window height the list of steps is hidden to make room for the text. */
const lowStageBelow = 620;

/** The CSS classes for presenter mode. The text, including its margins, takes up about 40% of the screen. */
function stageLook({
  isSmall,
  isTall,
}: StageProps): Readonly<Record<'page' | 'text' | 'title' | 'body' | 'story', string>> {
  return isSmall
    ? {
        page: 'px-9 pt-6 pb-5',
        text: 'w-[calc(43%-20px)] pt-7 pr-5',
        title: 'text-[32px] leading-[38px] font-semibold tracking-[-.03em]',
        body: 'mt-3.5 text-[18px] leading-[26px]',
        story: 'text-[22px] leading-[30px]',
      }
    : {
        page: isTall ? 'px-16 pt-10 pb-9' : 'px-12 pt-6 pb-5',
        text: classes('w-[calc(43%-36px)] pr-8', isTall ? 'pt-14' : 'pt-7'),
        title: 'text-stage font-semibold tracking-[-.032em]',
        body: 'mt-5 text-[22px] leading-[33px]',
        story: 'text-[32px] leading-[42px]',
      };
}

interface StageProps {
  readonly isSmall: boolean;
  /** False on a projector with 720 lines, where wide margins would take the room that the map needs. */
  readonly isTall: boolean;
}

interface ScenarioStageProps extends StageProps {
  readonly run: ScenarioRun;
  readonly isLow: boolean;
}

function ScenarioStage({ run, isSmall, isTall, isLow }: ScenarioStageProps): ReactElement {
  const look = stageLook({ isSmall, isTall });
  const hasSwitches = useSession((state) => state.areFaultsOnStage);
  const player = usePlayer(run);
  const { title, text } = captionOf(run);
  const { isAboutHosts = false } = run;
  useSpace(player.canGoOn ? player.next : null);
  return (
    <div role="application" aria-label="Scenario player" className={`flex min-h-0 flex-1 flex-col ${look.page}`}>
      <div className="flex items-center gap-4 text-lg">
        <span className="text-ink-2">
          <Mark size={22} />
        </span>
        <span className="truncate font-semibold">{run.title}</span>
        <span className="num shrink-0 text-ink-3">
          step {run.current + 1} of {run.steps.length}
        </span>
        <OwnerSettings isOff={!player.canGoOn} />
        <StepBars run={run} />
      </div>
      <OwnerSettingsNote />
      <div className="flex min-h-0 flex-1">
        {hasSwitches && <StageFaults className={look.text} />}
        <div hidden={hasSwitches} className={`shrink-0 overflow-y-auto ${look.text}`}>
          <h1 className={`text-balance ${look.title}`}>
            <Unbroken text={title} />
          </h1>
          <p className={`text-balance text-ink-2 ${look.body}`}>
            {text === null ? <LiveSentence /> : <Unbroken text={text} />}
          </p>
          <Explanation run={run} className="text-[18px] leading-[26px] font-[550]" />
          {isAboutHosts && <LastPage size={isSmall ? 18 : 22} className="mt-5" />}
          {!isLow && !isAboutHosts && (
            <ol aria-label="Steps" className={isSmall ? 'mt-[18px]' : 'mt-[30px]'}>
              {run.steps.map((each, index) => (
                <StepRow key={each.title} step={each} isCurrent={index === run.current} isSmall={isSmall || !isTall} />
              ))}
            </ol>
          )}
        </div>
        <div className="flex min-w-0 flex-1 flex-col">
          {isAboutHosts && <Racks size={isSmall || !isTall ? 17 : 20} className="mt-3 mb-1" />}
          <StageMap isSmall={isSmall} />
        </div>
      </div>
      <div className="flex min-h-[70px] items-center gap-3 rounded-[14px] bg-raised py-3.5 pr-4 pl-[22px] shadow-line">
        <FaultsButton key={run.current} />
        {hasSwitches ? <RaiseButton isLarge /> : <WaitLine run={run} isLarge />}
        <LiveRemedy />
        <span className="ml-auto" />
        <Button
          large
          bare
          icon={StepBack}
          aria-label="Previous step"
          title="Left"
          isOff={run.current === 0}
          onClick={player.back}
        />
        <Button large icon={RotateCcw} spokenName="Repeat step" onClick={player.repeat}>
          Repeat
        </Button>
        <Button
          large
          icon={run.paused ? Play : Pause}
          spokenName={run.paused ? 'Resume scenario' : 'Pause scenario'}
          onClick={player.pause}
        >
          {run.paused ? 'Resume' : 'Pause'}
          <Kbd isHint>P</Kbd>
        </Button>
        <Button large look="primary" spokenName="Next step" isOff={!player.canGoOn} onClick={player.next}>
          {run.finished ? 'Finish' : 'Next'}
          <kbd aria-hidden="true" className="rounded-xs bg-hover px-[5px] font-sans text-2xs font-medium">
            Space
          </kbd>
        </Button>
        <NotesButton isLarge />
        <Button large look="ghost" bare icon={X} iconSize={19} aria-label="Leave scenario" onClick={player.leave} />
      </div>
      <LeaveDialog isOpen={player.isLeaving} onClose={player.stay} />
    </div>
  );
}

function LiveSentence(): ReactElement {
  return <Sentence parts={useStory().parts} />;
}

function LiveRemedy(): ReactElement {
  const stoppage = stoppageOf(useHost((host) => host));
  return <RemedyButton of={stoppage} isLarge />;
}

/** Keeps a name such as kapacitor-1, or a time such as 2 s, on one line. */
function Unbroken({ text }: { readonly text: string }): ReactElement {
  return (
    <>
      {text.split(/((?<!\S)\S[^\s-]*-\S+|(?<![\d.])[\d.]+ (?:ms|s|min)\b)/).map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          <span key={index} className="whitespace-nowrap">
            {part}
          </span>
        ),
      )}
    </>
  );
}

function StepBars({ run }: { readonly run: ScenarioRun }): ReactElement {
  const now = useNow(250);
  const part =
    run.waitingSince === null || run.limitMs === null ? 1 : Math.min(1, (now - run.waitingSince) / run.limitMs);
  return (
    <span aria-hidden="true" className="flex min-w-0 gap-1.5">
      {run.steps.map((step, index) => (
        <span key={step.title} className="h-[5px] w-14 overflow-hidden rounded-full bg-line-2">
          <span
            className="block h-full bg-ink-1"
            style={{ width: `${index < run.current ? 100 : index === run.current ? part * 100 : 0}%` }}
          />
        </span>
      ))}
    </span>
  );
}

function StepRow({
  step,
  isCurrent,
  isSmall,
}: {
  readonly isSmall: boolean;
  readonly step: ScenarioRun['steps'][number];
  readonly isCurrent: boolean;
}): ReactElement {
  const isDone = step.state === 'past' || step.state === 'fulfilled';
  return (
    <li
      aria-current={isCurrent ? 'step' : undefined}
      className={classes(
        'flex items-center gap-3.5',
        isSmall ? 'h-8 text-[16px]' : 'h-[38px] text-lg',
        isCurrent ? 'font-semibold' : isDone ? 'text-ink-2' : 'text-ink-3',
      )}
    >
      <span className="grid w-[22px] place-items-center">
        {step.state === 'failed' ? (
          <Icon of={X} size={19} className="text-dead" />
        ) : isDone ? (
          <Icon of={Check} size={19} className="text-alive" />
        ) : (
          <span
            className={classes(
              'size-2.5 rounded-full',
              isCurrent ? 'bg-ink-1' : 'shadow-[inset_0_0_0_2px_var(--kl-line-3)]',
            )}
          />
        )}
      </span>
      {step.title.replace(/\.$/, '')}
    </li>
  );
}

function leave(): void {
  session.setState({ isPresenting: false });
}

function StoryStage({ isSmall, isTall }: StageProps): ReactElement {
  const stir = useStir();
  useSpace(null);
  const look = stageLook({ isSmall, isTall });
  const hasSwitches = useSession((state) => state.areFaultsOnStage);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (
        event.key === 'Escape' &&
        !event.defaultPrevented &&
        document.querySelector('[role="dialog"],[role="menu"]') === null
      )
        leave();
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, []);
  return (
    <div className={`flex min-h-0 flex-1 flex-col ${look.page}`}>
      <div className="flex items-center gap-4 text-lg">
        <span className="text-ink-2">
          <Mark size={22} />
        </span>
        <h1 className="font-semibold">Live</h1>
        <OwnerSettings isOff={stir !== null} />
      </div>
      <OwnerSettingsNote />
      <div className="flex min-h-0 flex-1">
        {hasSwitches && <StageFaults className={look.text} />}
        <div hidden={hasSwitches} className={`flex shrink-0 flex-col gap-4 pb-4 ${look.text}`}>
          <div
            role="status"
            aria-label="What is happening"
            className={classes(
              'min-h-0 flex-1 overflow-y-auto font-semibold tracking-[-.025em] text-balance',
              stir === null ? look.story : 'text-[22px] leading-[30px]',
            )}
          >
            <LiveSentence />
          </div>
          {stir === null && <OwnFaults isLarge />}
          <StirCard
            className={classes('rounded-lg bg-raised px-3 py-2 shadow-line', isSmall ? '[zoom:1.25]' : '[zoom:1.55]')}
          />
        </div>
        <StageMap isSmall={isSmall} />
      </div>
      <div className="flex items-center gap-3 rounded-[14px] bg-raised px-[22px] py-3.5 shadow-line">
        <FaultsButton />
        <RaiseButton isLarge />
        <span className="text-ink-2">Presenter mode. Press Esc to leave.</span>
        <span className="ml-auto flex gap-2">
          <LiveRemedy />
          <RunScenario />
          <Button large look="ghost" bare icon={X} iconSize={19} aria-label="Leave presenter mode" onClick={leave} />
        </span>
      </div>
    </div>
  );
}
