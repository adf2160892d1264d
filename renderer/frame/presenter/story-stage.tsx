/** The presentation while no scenario runs: one large sentence that says what is happening, beside the map. */
import { X } from 'lucide-react';
import type { ReactElement } from 'react';
import { ChaosCard, useChaosRun } from '../../features/topology/chaos-card.tsx';
import { RaiseButton } from '../../features/topology/raise-button.tsx';
import { useSession } from '../../shared/app/session.ts';
import { RunScenario } from '../../shared/lesson-player/run-scenario.tsx';
import { OwnFaults } from '../../shared/verdict/own-faults.tsx';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Mark } from '../../ui/glyphs.tsx';
import { LiveRemedy, LiveSentence } from './live-parts.tsx';
import { OwnerSettings, OwnerSettingsNote } from './owner-settings.tsx';
import { FaultsButton, StageFaults } from './stage-faults.tsx';
import { leavePresenter, useEscapeToLeave, useSpaceForNext } from './stage-keys.ts';
import { stageLook, type StageProps } from './stage-look.ts';
import { StageMap } from './stage-map.tsx';

export function StoryStage({ isSmall, isTall }: StageProps): ReactElement {
  const isChaosTest = useChaosRun() !== null;
  useSpaceForNext(null);
  useEscapeToLeave();
  const look = stageLook({ isSmall, isTall });
  const hasSwitches = useSession((state) => state.areFaultsOnStage);

  return (
    <div className={`flex min-h-0 flex-1 flex-col ${look.page}`}>
      <div className="flex items-center gap-4 text-lg">
        <span className="text-ink-2">
          <Mark size={22} />
        </span>
        <h1 className="font-semibold">Live</h1>
        <OwnerSettings isOff={isChaosTest} />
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
              isChaosTest ? 'text-[22px] leading-[30px]' : look.story,
            )}
          >
            <LiveSentence />
          </div>
          {!isChaosTest && <OwnFaults isLarge />}
          <ChaosCard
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
          <Button
            large
            look="ghost"
            bare
            icon={X}
            iconSize={19}
            aria-label="Leave presenter mode"
            onClick={leavePresenter}
          />
        </span>
      </div>
    </div>
  );
}
