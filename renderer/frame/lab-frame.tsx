/** The main area of an open lab or connection: the current screen, above the dock. */
import { History } from 'lucide-react';
import { Suspense, useEffect, useMemo, type PointerEvent, type ReactElement } from 'react';
import { SaveExercise } from '../features/scenarios/save-exercise.tsx';
import { useHasOriginalApi, useHost, useIsLab, useIsPast, useLab } from '../shared/app/lab-context.tsx';
import { useSession, type Screen } from '../shared/app/session.ts';
import { Assignment } from '../shared/course/assignment.tsx';
import { ReturnToLive } from '../shared/past-view/past-actions.tsx';
import { LostBanner } from '../shared/screen-parts/lost-banner.tsx';
import { ScreenHeader, ViewsContext } from '../shared/screen-parts/screen-header.tsx';
import { SlowStart } from '../shared/screen-parts/slow-start.tsx';
import { classes } from '../ui/class-names.ts';
import { Overlays } from '../ui/overlays.tsx';
import { EmptyPanel, LoadingPanel } from '../ui/panels.tsx';
import { clearNotes } from '../ui/toasts.tsx';
import { Dock } from './dock/dock.tsx';
import { bodyOf, screensFor, viewTabsOf, withUsableViews, type ScreenPlace } from './places.tsx';

/**
 * The screens that can show the past. The rest get their data from the members, which report only their current state.
 */
const screensWithPast: readonly Screen[] = ['topology', 'alerts', 'settings'];

/** A coloured border around everything that shows the past. */
const pastFrame =
  'relative after:pointer-events-none after:absolute after:inset-0 after:z-30 after:border-2 after:border-focus';

/** While the dock is maximised, the screen is hidden but keeps its state. */
export function LabFrame(): ReactElement {
  const screenId = useSession((state) => state.screen);
  const isHidden = useSession((state) => state.isDockMaximised && state.panes[state.screen].isDockOpen);
  const isSavingExercise = useSession((state) => state.isSavingExercise);
  const isPast = useIsPast();
  const screen = useScreen(screenId);
  const name = screen?.name ?? '';

  useEffect(() => {
    // Clear the toasts, because their Undo buttons only work in the live view.
    if (isPast) clearNotes();
  }, [isPast]);

  return (
    <main
      data-region="main"
      aria-label={isPast ? `${name}, past` : name}
      className={classes('flex min-h-0 min-w-0 flex-col border-l border-line-1 bg-canvas', isPast && pastFrame)}
    >
      <Assignment />
      <SlowStart />
      {isSavingExercise && <SaveExercise />}
      <div className="flex min-h-0 flex-1 flex-col">
        {screenId !== 'topology' && <LostBanner />}
        <div className={isHidden ? 'hidden' : 'flex min-h-0 flex-1 flex-col'}>
          {screen !== undefined && <ScreenBody screen={screen} canShowPast={screensWithPast.includes(screenId)} />}
        </div>
        <Dock />
      </div>
      <Overlays />
    </main>
  );
}

/** The screen with this ID, with the views that it has now. If this cluster lacks the screen, it is the first one. */
function useScreen(id: Screen): ScreenPlace | undefined {
  const isPast = useIsPast();
  const isLab = useIsLab();
  const areOriginals = useHasOriginalApi();

  // The screens and views that only a lab has need live data. In the past, a lab therefore gets those of a connection.
  const showsPast = isPast && screensWithPast.includes(id);
  const hasLabScreens = isLab && !showsPast;
  const places = screensFor(hasLabScreens);
  const place = places.find((candidate) => candidate.id === id) ?? places[0];

  return useMemo(() => place && withUsableViews(place, { isPast, areOriginals }), [place, isPast, areOriginals]);
}

function ScreenBody({
  screen,
  canShowPast,
}: {
  readonly screen: ScreenPlace;
  readonly canShowPast: boolean;
}): ReactElement {
  const views = useSession((state) => state.views);
  const isPast = useIsPast();

  // During playback, `useHost` gives the state at the moment that is shown.
  const wasRunning = useHost((host) => host.lab.status === 'running');
  const hasPastToShow = canShowPast && wasRunning;
  if (isPast && !hasPastToShow) return <NothingShown name={screen.name} wasRunning={wasRunning} />;

  return (
    <ViewsContext value={viewTabsOf(screen)}>
      <Suspense fallback={<Opening name={screen.name} />}>{bodyOf(screen, views)}</Suspense>
    </ViewsContext>
  );
}

/** A placeholder shown while a screen's code loads. It already has the screen's header, so the layout doesn't jump. */
function Opening({ name }: { readonly name: string }): ReactElement {
  return (
    <div className="contents" onPointerDown={chooseTabAtOnce}>
      <ScreenHeader title={name} />
      <LoadingPanel what={`Opening ${name}`} />
    </div>
  );
}

/**
 * Clicks a tab of the placeholder's header as soon as it is pressed. The screen's own header may replace that header
 * before the mouse button is released, and then no click would follow.
 */
function chooseTabAtOnce({ target, button }: PointerEvent): void {
  if (button === 0 && target instanceof Element) target.closest<HTMLElement>('[role=tab]')?.click();
}

/** Says why a screen has nothing to show for a moment in the past. */
function NothingShown({ name, wasRunning }: { readonly name: string; readonly wasRunning: boolean }): ReactElement {
  const { replay } = useLab().feed;
  return (
    <>
      <ScreenHeader title={name} />
      <div className="min-h-0 flex-1">
        <EmptyPanel
          icon={History}
          title={wasRunning ? `${name} shows live data only` : 'The lab was not running'}
          action={replay.isFilm ? undefined : <ReturnToLive />}
        >
          {wasRunning
            ? 'To see history, use Topology, Alerts, the timeline or the logs.'
            : 'Nothing was recorded at that time.'}
        </EmptyPanel>
      </div>
    </>
  );
}
