/** The root of the UI: the title bar and, below it, either Home or the running lab. */
import { Tooltip } from 'radix-ui';
import { useInsertionEffect, useMemo, useRef, type ReactElement } from 'react';
import { ConnectionDialogs } from '../features/connections/connection-dialogs.tsx';
import { HomeScreen } from '../features/home/home-screen.tsx';
import { StartingScreen } from '../features/home/starting-screen.tsx';
import { Manual } from '../features/manual/manual.tsx';
import { OpenQuestion } from '../shared/change-rule/questions.tsx';
import { UnfinishedChanges } from '../features/tasks/change-rule/unfinished-changes.tsx';
import { followAppearance } from '../shared/app/appearance.ts';
import { TabsContext, useTabs, useTabsState, type ClusterTabs } from '../shared/app/cluster-tabs.ts';
import {
  FrameContext,
  lowBelow,
  narrowBelow,
  slimBelow,
  stackedBelow,
  useFrame,
  type Frame,
} from '../shared/app/frame-context.tsx';
import { LabProvider, useHost, useIsPast, useWorld } from '../shared/app/lab-context.tsx';
import { useSession } from '../shared/app/session.ts';
import { useExerciseOffer } from '../shared/course/use-exercise-offer.ts';
import { LoadingPanel } from '../ui/panels.tsx';
import { Notes } from '../ui/toasts.tsx';
import { useNow } from '../ui/use-now.ts';
import { useSize } from '../ui/use-size.ts';
import { ConfirmDialog } from './confirm-dialog.tsx';
import { useDesktopMenu } from './desktop-menu.ts';
import { KeyTable } from './key-table.tsx';
import { LabFrame } from './lab-frame.tsx';
import { LoginLimits } from './login-limits.tsx';
import { Palette } from './palette/palette.tsx';
import { PaletteRecordings } from './palette/palette-recordings.tsx';
import { Presenter } from './presenter/presenter.tsx';
import { RemoveDialog } from './remove-dialog.tsx';
import { Sidebar } from './sidebar/sidebar.tsx';
import { StatusBar } from './status-bar/status-bar.tsx';
import { StopDialog } from './stop-dialog.tsx';
import { TitleBar } from './title-bar/title-bar.tsx';
import { useDemonstratedTopic } from './use-demonstrated-topic.ts';
import { useKeys } from './use-keys.ts';
import { useRest } from './use-rest.ts';

export function App({ tabs }: { readonly tabs: ClusterTabs }): ReactElement {
  // The theme and the text size must apply before any component measures itself, or the page would jump.
  useInsertionEffect(() => followAppearance(document.documentElement), []);
  return (
    <TabsContext value={tabs}>
      <Tooltip.Provider>
        <Window />
      </Tooltip.Provider>
    </TabsContext>
  );
}

/** Measures the window, and tells all components whether it is narrow or low. */
function Window(): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);

  const frame = useMemo<Frame>(
    () => ({
      isNarrow: size !== null && size.width < narrowBelow,
      isSlim: size !== null && size.width < slimBelow,
      isStacked: size !== null && size.width < stackedBelow,
      isLow: size !== null && size.height < lowBelow,
    }),
    [size],
  );

  return (
    <FrameContext value={frame}>
      <div ref={root} className="h-full w-full">
        {/* Screens measure themselves once they are shown, so they wait until the window's size is known. */}
        {size !== null && <FrontTab />}
      </div>
    </FrameContext>
  );
}

/**
 * The content of the active tab. Switching tabs remounts the whole tree, because everything in it belongs to one
 * cluster.
 */
function FrontTab(): ReactElement {
  const cluster = useSession((state) => state.cluster);
  const tab = useTabsState((state) => state.tabs.find(({ name }) => name === cluster));
  const since = useTabs().openedAt;
  if (tab === undefined) return <Connecting since={since} />;

  return (
    <LabProvider key={tab.name} handle={tab.handle}>
      <Content />
    </LabProvider>
  );
}

function Content(): ReactElement {
  const status = useWorld((world) => world.host?.lab.status ?? null);
  const since = useWorld((world) => world.connectionSince);
  const isPast = useIsPast();
  // The host has not sent its first state yet.
  if (status === null) return <Connecting since={since} />;

  return (
    <LoginLimits>
      <Layout isLabRunning={status === 'running' || isPast} />
    </LoginLimits>
  );
}

const frameRows = 'var(--kl-h-title) minmax(0, 1fr) var(--kl-h-status)';

/** Arranges the window's parts, or shows the presentation in their place. */
function Layout({ isLabRunning }: { readonly isLabRunning: boolean }): ReactElement {
  const isOnHome = useSession((state) => state.isListShown);
  const isLabOpen = isLabRunning && !isOnHome;
  const isPast = useIsPast();
  const isPresenting = useSession((state) => state.isPresenting) && isLabOpen && !isPast;
  const { isNarrow } = useFrame();

  useKeys(isLabOpen);
  useDesktopMenu();
  useDemonstratedTopic();
  useExerciseOffer();
  useRest();

  if (isPresenting) {
    return (
      <>
        <Presenter />
        <Palette />
        <KeyTable />
        <Manual />
        <RemoveDialog />
        <StopDialog />
        <OpenQuestion />
        <ConfirmDialog />
      </>
    );
  }

  const sidebarWidth = isNarrow ? '52px' : 'var(--kl-w-sidebar)';
  const columns = `${isLabOpen ? sidebarWidth : '0'} minmax(0, 1fr)`;

  return (
    <div className="relative grid h-full bg-backdrop" style={{ gridTemplate: `${frameRows} / ${columns}` }}>
      <TitleBar isLabOpen={isLabOpen} />
      {isLabOpen ? (
        <>
          <Sidebar />
          <LabFrame />
        </>
      ) : (
        <OutsideLab />
      )}
      <StatusBar isLabOpen={isLabOpen} />
      <Notes edge="bottom" />
      <Palette />
      <KeyTable />
      <Manual />
      <RemoveDialog />
      <StopDialog />
      <ConnectionDialogs />
      {isLabOpen && <PaletteRecordings />}
      {isLabOpen && <UnfinishedChanges />}
      <OpenQuestion />
      <ConfirmDialog />
    </div>
  );
}

/** What fills the window while it shows no running lab or connection. */
function OutsideLab(): ReactElement {
  const isOnHome = useSession((state) => state.isListShown);
  const isStopped = useHost(({ lab }) => lab.status === 'planned' || lab.status === 'stopped');
  return isOnHome || isStopped ? <HomeScreen /> : <StartingScreen />;
}

/** Shown while connecting. After ten seconds, it explains what the app is waiting for. */
function Connecting({ since }: { readonly since: number }): ReactElement {
  const now = useNow(1000);
  const waited = now - since;

  return (
    <main aria-label="Connecting" className="grid h-full place-items-center bg-canvas">
      <div className="w-80">
        <LoadingPanel
          what="Connecting to the lab"
          note={
            waited > 10_000
              ? 'No response yet. Is the window or terminal running the lab still open? This page will keep trying.'
              : 'This usually takes less than a second.'
          }
        />
      </div>
    </main>
  );
}
