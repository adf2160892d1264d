/** The Topology screen: the headline, the map, and the inspector or an exercise beside it. */
import { lazy, Suspense, useMemo, useRef, type ComponentProps, type ReactElement, type ReactNode } from 'react';
import { stirTopic } from '../../../electron/contract/stir.ts';
import { useReceivers } from '../../shared/api/use-receivers.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useAreOriginals, useHost } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { useSharedInflux } from '../../shared/backtest/influx-choice.tsx';
import { useHasExercisePane } from '../../shared/course/assignment.tsx';
import { PlayerCard } from '../../shared/lesson-player/player-card.tsx';
import { FolderBanner } from '../../shared/screen-parts/lost-banner.tsx';
import { ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { FloatingStory, StoryLine } from '../../shared/screen-parts/story-line.tsx';
import { fitMap } from '../../state/layout/map-places.ts';
import { classes } from '../../ui/class-names.ts';
import { useSize, type Size } from '../../ui/use-size.ts';
import { ChaosCard } from './chaos-card.tsx';
import { ExercisePane } from './exercise-pane.tsx';
import { Inspector } from './inspector/inspector.tsx';
import { ClusterMap } from './map/cluster-map.tsx';
import { ShownReceivers } from './shown-receivers.ts';
import { TopicChoice } from './topic-choice.tsx';
import { TopologyActions } from './topology-actions.tsx';
import { useInspectorLayout } from './use-inspector-layout.ts';
import { useIsOverview, useTopic } from './use-topic.ts';

// The overview is loaded on demand, because it needs the TICKscript compiler, which would delay a lab's first screen.
const ServerMap = lazy(() => import('./servers/server-map.tsx'));

export function TopologyScreen(): ReactElement {
  // Tells the host which InfluxDB the user has chosen for a connection to originals.
  useSharedInflux();

  const exercise = useHost((host) => host.exercise);
  const hasPane = useHasExercisePane() && exercise !== undefined;
  return <WithReceivers>{hasPane ? <ExerciseScreen exercise={exercise} /> : <ClusterScreen />}</WithReceivers>;
}

/**
 * The layout of an exercise. The terminals need the height, so the assignment reaches up beside the header, and the
 * headline floats on the map while they are open.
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

/** Reads the receivers of the map’s topic once, for the map, the menu of topics and the fault switches. */
function WithReceivers({ children }: { readonly children: ReactNode }): ReactElement {
  const topic = useTopic() ?? '';
  const isOverview = useIsOverview();

  // The overview lists the receivers of all topics. That list is long, so it is read less often.
  const listing = useReceivers(isOverview ? undefined : topic, isOverview ? { everyMs: 60_000 } : {});

  // An exercise hides the receivers, because the student must find them. A chaos test always sends to the inbox.
  const isAboutInbox = useHost(({ exercise }) => exercise !== undefined) || topic === stirTopic;
  return <ShownReceivers value={isAboutInbox ? null : listing}>{children}</ShownReceivers>;
}

function ClusterScreen(): ReactElement {
  const area = useRef<HTMLDivElement>(null);
  const map = useRef<HTMLDivElement>(null);
  const areaSize = useSize(area);

  // Measure the map separately. It is shorter than its container when the scenario card is shown as a strip below it.
  const mapSize = useSize(map);

  // A narrow window opens the inspector only on request. A slim one also puts the cards below the map.
  const { isNarrow, isSlim } = useFrame();
  const { isAreaLow, isInspectorShown, hasTwoColumns } = useInspectorLayout(areaSize);
  const ShownMap = useIsOverview() ? ServerMap : FittedMap;
  const areOriginals = useAreOriginals();

  const cards = (
    <>
      <PlayerCard />
      {!isAreaLow && <ChaosCard />}
    </>
  );

  return (
    <>
      <ScreenHeader
        title="Topology"
        facts={!areOriginals && <TopicChoice />}
        actions={<TopologyActions canOpenInspector={isNarrow || !isAreaLow} />}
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
            hasTwoColumns ? 'w-120' : 'w-(--kl-w-inspector)',
          )}
        >
          {!isSlim && cards}
          {isInspectorShown && <Inspector isWide={hasTwoColumns} />}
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
