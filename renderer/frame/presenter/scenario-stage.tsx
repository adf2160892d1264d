/** The presentation of a running scenario: the step’s text beside the map, and the player’s buttons below. */
import { Pause, Play, RotateCcw, StepBack, X } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { RaiseButton } from '../../features/topology/raise-button.tsx';
import { useSession } from '../../shared/app/session.ts';
import { Figures, LessonTerminal } from '../../shared/lesson-player/exhibits.tsx';
import { HandoutButton } from '../../shared/lesson-player/handout-button.tsx';
import { SlideText, Unbroken } from '../../shared/lesson-player/slide-text.tsx';
import { LastPage, Racks } from '../../shared/lesson-player/host-scene.tsx';
import { LeaveDialog } from '../../shared/lesson-player/leave-dialog.tsx';
import { NotesButton } from '../../shared/lesson-player/notes-button.tsx';
import { captionOf, Explanation, usePlayer, WaitLine } from '../../shared/lesson-player/player-card.tsx';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { Mark } from '../../ui/glyphs.tsx';
import { LiveRemedy, LiveSentence } from './live-parts.tsx';
import { OwnerSettings, OwnerSettingsNote } from './owner-settings.tsx';
import { StepBars, StepRow } from './scenario-steps.tsx';
import { FaultsButton, StageFaults } from './stage-faults.tsx';
import { useSpaceForNext } from './stage-keys.ts';
import { stageLook, type StageProps } from './stage-look.ts';
import { StageMap } from './stage-map.tsx';

interface ScenarioStageProps extends StageProps {
  readonly run: ScenarioRun;
  /** Whether the window is too low for the list of steps. */
  readonly isLow: boolean;
}

/** The table of `member list` needs the slide's whole width, so the map above it has less room. */
const mapZoomWithTerminal = 0.7;

export function ScenarioStage({ run, isSmall, isTall, isLow }: ScenarioStageProps): ReactElement {
  const look = stageLook({ isSmall, isTall });
  const hasSwitches = useSession((state) => state.areFaultsOnStage);
  const player = usePlayer(run);
  useSpaceForNext(player.canGoOn ? player.next : null);

  // `text` is null if the live headline takes its place.
  const { title, text } = captionOf(run);

  // A lesson about the monitored hosts shows their racks and the last page, instead of its list of steps.
  const { isAboutHosts = false } = run;
  const hasTerminal = run.terminal !== undefined && !hasSwitches;
  const hasSteps = !isLow && !isAboutHosts && !hasTerminal && run.figures === undefined;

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
          {text === null ? (
            <p className={`text-balance text-ink-2 ${look.body}`}>
              <LiveSentence />
            </p>
          ) : (
            <SlideText text={text} className={`text-balance text-ink-2 ${look.body}`} />
          )}
          <Figures run={run} className={isSmall ? 'mt-4 text-[18px] leading-7' : 'mt-5 text-[22px] leading-9'} />
          <Explanation run={run} className="text-[18px] leading-[26px] font-[550]" />
          {isAboutHosts && <LastPage size={isSmall ? 18 : 22} className="mt-5" />}
          {hasSteps && (
            <ol aria-label="Steps" className={isSmall ? 'mt-[18px]' : 'mt-[30px]'}>
              {run.steps.map((step, index) => (
                <StepRow key={step.title} step={step} isCurrent={index === run.current} isSmall={isSmall || !isTall} />
              ))}
            </ol>
          )}
        </div>
        <div className="flex min-w-0 flex-1 flex-col" style={hasTerminal ? { zoom: mapZoomWithTerminal } : undefined}>
          {isAboutHosts && <Racks size={isSmall || !isTall ? 17 : 20} className="mt-3 mb-1" />}
          <StageMap isSmall={isSmall} />
        </div>
      </div>
      {hasTerminal && (
        <LessonTerminal
          run={run}
          className={`mb-3 h-[40%] shrink-0 rounded-[14px] px-4 py-2 whitespace-pre-wrap ${look.terminal}`}
        />
      )}
      <PlayerBar run={run} player={player} hasSwitches={hasSwitches} />
      <LeaveDialog isOpen={player.isLeaving} onClose={player.stay} />
    </div>
  );
}

interface PlayerBarProps {
  readonly run: ScenarioRun;
  readonly player: ReturnType<typeof usePlayer>;
  /** Whether the fault switches have taken the place of the step's text. */
  readonly hasSwitches: boolean;
}

function PlayerBar({ run, player, hasSwitches }: PlayerBarProps): ReactElement {
  return (
    <div className="flex min-h-[70px] items-center gap-3 rounded-[14px] bg-raised py-3.5 pr-4 pl-[22px] shadow-line">
      <FaultsButton key={run.current} />
      {hasSwitches ? <RaiseButton isLarge /> : <WaitLine run={run} isLarge />}
      {/* A lesson with lone members defines and enables their tasks step by step. */}
      {(run.shownMembers === undefined || run.isDisturbed === true) && <LiveRemedy />}
      <span className="ml-auto" />
      <HandoutButton run={run} isLarge />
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
  );
}
