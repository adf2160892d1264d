import { PanelRightOpen, Play, Plus, Zap } from 'lucide-react';
import { lazy, Suspense, useMemo, useRef, type ComponentProps, type ReactElement, type ReactNode } from 'react';
import { stirTopic } from '../../../electron/contract/stir.ts';
import { useReceivers } from '../../shared/api/use-receivers.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useAreOriginals, useCanBreak, useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { openFaults, useSession } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { useSharedInflux } from '../../shared/backtest/influx-choice.tsx';
import { useHasExercisePane } from '../../shared/course/assignment.tsx';
import { PlayerCard } from '../../shared/player/player-card.tsx';
import { FolderBanner } from '../../shared/screen/lost-banner.tsx';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { FloatingStory, StoryLine } from '../../shared/screen/story-line.tsx';
import { fitMap } from '../../state/layout/map-places.ts';
import { clusterSides } from '../../state/selectors/sides.ts';
import { inWords } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { useSize, type Size } from '../../ui/use-size.ts';
import { ClusterMap } from './cluster-map.tsx';
import { ExercisePane } from './exercise-pane.tsx';
import { Inspector } from './inspector.tsx';
import { RaiseButton } from './raise-button.tsx';
import { ShownReceivers } from './shown-receivers.ts';
import { StirCard } from './stir-card.tsx';
import { TopicChoice, useIsOverview, useTopic } from './topic-choice.tsx';

// It needs the compiler, which a lab's first screen should not wait for.
const ServerMap = lazy(() => import('./servers/server-map.tsx'));

/** If the map is less than this many pixels high, the inspector is hidden to give the map the full width. */
const lowBelow = 220;
/** In a slim window, a card takes its room from the map's height. */
const slimLowBelow = 300;

/** One column of faults scrolls below this height. Two need this width, together with the map. */
const twoColumns = { belowHeight: 517, fromWidth: 1_060 };

export function TopologyScreen(): ReactElement {
  useSharedInflux();
  const exercise = useHost((host) => host.exercise);
  const hasPane = useHasExercisePane() && exercise !== undefined;
  return <WithReceivers>{hasPane ? <ExerciseScreen exercise={exercise} /> : <ClusterScreen />}</WithReceivers>;
}

/**
 * The terminals need the height, so the assignment reaches up beside the header. While they are open, the headline floats
 * on the map. A higher map spreads its members into that corner.
 */
function ExerciseScreen({ exercise }: ComponentProps<typeof ExercisePane>): ReactElement {
  const map = useRef<HTMLDivElement>(null);
  const size = useSize(map);
  const hasTerminals = useSession(({ dockTab, panes }) => dockTab === 'terminals' && panes.topology.isDockOpen);

  return (
    <div className="flex min-h-0 flex-1">
      <div className="flex min-w-0 flex-1 flex-col">
        <ScreenHeader title="Topology" facts={<TopicChoice />} actions={<TopologyActions canOpenInspector={false} />} />
        {hasTerminals ? <FolderBanner /> : <StoryLine />}
        <div ref={map} className="relative flex min-h-0 flex-1 overflow-hidden">
          {size !== null && <FittedMap size={size} />}
          {hasTerminals && <FloatingStory />}
        </div>
      </div>
      <ExercisePane exercise={exercise} />
    </div>
  );
}

function WithReceivers({ children }: { readonly children: ReactNode }): ReactElement {
  const topic = useTopic() ?? '';
  const isOverview = useIsOverview();
  const all = useReceivers(isOverview ? undefined : topic, isOverview ? { everyMs: 60_000 } : {});
  // A student must find out where the alerts go. A stir sends to the inbox, and has removed its handler when its verdict shows.
  const isAboutInbox = useHost(({ exercise }) => exercise !== undefined) || topic === stirTopic;
  return <ShownReceivers value={isAboutInbox ? null : all}>{children}</ShownReceivers>;
}

function ClusterScreen(): ReactElement {
  const area = useRef<HTMLDivElement>(null);
  const map = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  // Measure the map separately. It is shorter than its container when the scenario card is shown as a strip below it.
  const mapSize = useSize(map);
  const { isNarrow, isSlim } = useFrame();
  const isInspectorOpen = useInspectorOpen();
  const isLow = size !== null && size.height < (isSlim ? slimLowBelow : lowBelow);
  const canBreak = useCanBreak();
  // A short map needs its full width, so the inspector is hidden, unless it has the fault switches. In a narrow window,
  // it starts closed, so it is open only because the user wants it.
  const isInspectorShown = isInspectorOpen && (isNarrow || canBreak || !isLow);
  const isWide =
    canBreak &&
    isInspectorShown &&
    size !== null &&
    size.height < twoColumns.belowHeight &&
    size.width >= twoColumns.fromWidth;
  const ShownMap = useIsOverview() ? ServerMap : FittedMap;
  const areOriginals = useAreOriginals();

  const cards = (
    <>
      <PlayerCard />
      {!isLow && <StirCard />}
    </>
  );
  return (
    <>
      <ScreenHeader
        title="Topology"
        facts={!areOriginals && <TopicChoice />}
        actions={<TopologyActions canOpenInspector={isNarrow || !isLow} />}
      />
      <StoryLine />
      <div ref={area} className="relative flex min-h-31 flex-1 overflow-hidden">
        <div className="relative flex min-w-0 flex-1 flex-col">
          <div ref={map} className="flex min-h-0 flex-1">
            <Suspense>{mapSize !== null && <ShownMap size={mapSize} />}</Suspense>
          </div>
          {isSlim && cards}
        </div>
        {/* The cards share the inspector's column, so they never cover the map or take more of its room. */}
        <div
          className={classes(
            'flex shrink-0 flex-col border-l border-line-1 bg-raised empty:hidden',
            isWide ? 'w-120' : 'w-(--kl-w-inspector)',
          )}
        >
          {!isSlim && cards}
          {isInspectorShown && <Inspector isWide={isWide} />}
        </div>
      </div>
    </>
  );
}

function FittedMap({ size: { width, height } }: { readonly size: Size }): ReactElement {
  const { zoom, room } = useMemo(() => fitMap({ width, height }), [width, height]);
  return (
    <div style={{ zoom }} className="flex min-w-0 flex-1">
      <ClusterMap size={room} />
    </div>
  );
}

function TopologyActions({ canOpenInspector }: { readonly canOpenInspector: boolean }): ReactElement {
  const isInspectorOpen = useInspectorOpen();
  const canBreak = useCanBreak();
  const isDown = useHost((host) => host.members.length > 0 && clusterSides(host).sides.length === 0);
  const { isNarrow } = useFrame();
  const isLab = useIsLab();
  const actions = useActions();
  return (
    <>
      {isLab && (
        <Button
          icon={Plus}
          iconSize={15}
          bare={isNarrow}
          aria-label="Add member"
          title="In production, decide the cluster size before you set it up"
          onClick={() => actions.addMember()}
        >
          {isNarrow ? null : 'Add member'}
        </Button>
      )}
      {canBreak && isDown ? <StartAll /> : <RaiseButton />}
      {!isInspectorOpen && canBreak && (
        <Button icon={Zap} onClick={() => openFaults('member')}>
          Faults
        </Button>
      )}
      {!isInspectorOpen && !canBreak && canOpenInspector && (
        <Button icon={PanelRightOpen} onClick={() => setInspector(true, isNarrow)}>
          {isLab ? 'Details' : 'Problems'}
        </Button>
      )}
    </>
  );
}

/** A button that starts all members. While no member is running, this is the only useful action. */
function StartAll(): ReactElement {
  const count = useHost((host) => host.members.length);
  const names = useHost((host) => host.members.map((member) => member.name).join('\n'));
  const { healMember } = useActions();
  return (
    <Button
      look="primary"
      icon={Play}
      onClick={async () => {
        await Promise.all(names.split('\n').map((name) => healMember(name)));
      }}
    >
      {count === 1 ? 'Start member' : count === 2 ? 'Start both' : `Start all ${inWords(count)}`}
    </Button>
  );
}
