/**
 * The speaker's notes, in a separate window: what to say at this step, what the audience sees, and what comes next. The
 * window tracks the lab independently and has the same shortcuts as the presentation.
 */
import { Pause, Play, RotateCcw, StepForward } from 'lucide-react';
import { useLayoutEffect, type ReactElement } from 'react';
import type { ScenarioRun } from '../../../electron/contract/state.ts';
import { followAppearance } from '../../shared/app/appearance.ts';
import { LabProvider, useWorld, type LabHandle } from '../../shared/app/lab-context.tsx';
import { LeaveDialog } from '../../shared/lesson-player/leave-dialog.tsx';
import { usePlayer, WaitLine } from '../../shared/lesson-player/player-card.tsx';
import { RunScenario } from '../../shared/lesson-player/run-scenario.tsx';
import { SlideText } from '../../shared/lesson-player/slide-text.tsx';
import { LostBanner } from '../../shared/screen-parts/lost-banner.tsx';
import { clock } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Kbd } from '../../ui/chip.tsx';
import { Overlays } from '../../ui/overlays.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';
import { Notes } from '../../ui/toasts.tsx';
import { useNow } from '../../ui/use-now.ts';

export function NotesPage({ lab }: { readonly lab: LabHandle }): ReactElement {
  useLayoutEffect(() => followAppearance(document.documentElement), []);
  return (
    <LabProvider handle={lab}>
      <main aria-label="Speaker notes" className="relative flex h-full flex-col bg-canvas">
        <LostBanner />
        <Content />
        <Notes edge="top" />
        <Overlays />
      </main>
    </LabProvider>
  );
}

function Content(): ReactElement {
  // Undefined until the host has answered, and null while no scenario runs.
  const run = useWorld((world) => world.host?.scenario);
  if (run === undefined) return <LoadingPanel what="Connecting to the lab" />;
  if (run !== null) return <StepNotes run={run} />;

  return (
    <div className="m-auto flex max-w-[420px] flex-col items-center gap-4 p-8 text-center">
      <h1 className="text-lg font-semibold">No scenario is running</h1>
      <p className="text-ink-2">Your notes appear here when a scenario starts. This window follows each step.</p>
      <RunScenario />
    </div>
  );
}

function StepNotes({ run }: { readonly run: ScenarioRun }): ReactElement {
  const player = usePlayer(run);
  const now = useNow(1000);
  const step = run.steps[run.current];
  const next = run.steps[run.current + 1];

  return (
    <div role="application" aria-label="Scenario player" className="flex min-h-0 flex-1 flex-col">
      <header className="flex items-center gap-3 border-b border-line-1 px-6 py-3">
        <span className="font-semibold">{run.title}</span>
        <span className="num text-ink-3">
          step {run.current + 1} of {run.steps.length}
        </span>
        <span className="num ml-auto text-lg font-semibold">{clock(now)}</span>
      </header>
      <div className="min-h-0 flex-1 overflow-y-auto px-6 py-5">
        <h1 className="text-lg font-semibold tracking-[-.016em]">{step?.title}</h1>
        <p aria-label="Notes" className="mt-3 max-w-[760px] text-[22px] leading-[33px]">
          {step?.notes === '' ? 'This step has no notes.' : step?.notes}
        </p>
        <h2 className="mt-7 text-xs font-semibold text-ink-3">What the audience sees</h2>
        <SlideText className="mt-1 max-w-[640px] text-ink-2" text={step?.text ?? ''} />
        {next !== undefined && (
          <>
            <h2 className="mt-5 text-xs font-semibold text-ink-3">Next</h2>
            <p className="mt-1 text-ink-2">{next.title}</p>
          </>
        )}
      </div>
      <footer className="flex items-center gap-2 border-t border-line-1 px-6 py-3.5">
        <div className="-mt-2 min-w-0 flex-1 pr-4">
          <WaitLine run={run} />
        </div>
        <Button large icon={RotateCcw} spokenName="Repeat step" onClick={player.repeat}>
          Repeat
          <Kbd isHint>R</Kbd>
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
        <Button
          large
          look="primary"
          icon={StepForward}
          spokenName="Next step"
          isOff={!player.canGoOn}
          onClick={player.next}
        >
          {run.finished ? 'Finish' : 'Next'}
        </Button>
      </footer>
      <LeaveDialog isOpen={player.isLeaving} onClose={player.stay} />
    </div>
  );
}
