/** The status bar: the cluster’s state on the left, and how fresh the data is on the right. */
import { Clock as ClockIcon, History, Radio, Unplug, Zap } from 'lucide-react';
import { Fragment, type ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useEditingWords } from '../../shared/app/editing.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import {
  useHost,
  useIsLab,
  useIsPast,
  useLab,
  useMoment,
  useWorld,
  useWorldNow,
} from '../../shared/app/lab-context.tsx';
import { openDock, useSession } from '../../shared/app/session.ts';
import { usePresent } from '../../shared/playback/use-present.ts';
import { isDisconnected, staleFor } from '../../state/selectors/remote-story.ts';
import { answers } from '../../state/selectors/sides.ts';
import { age, clock, counted, figure, span, zone } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useWallNow } from '../../ui/use-now.ts';
import { clusterStatus, unknownStatus } from './cluster-status.ts';

export function StatusBar({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const isPast = useIsPast();
  return (
    <footer
      data-region="status"
      aria-label="Status"
      className={classes(
        'num col-span-full flex items-center gap-3.5 overflow-hidden border-t border-line-1 px-3',
        'text-2xs whitespace-nowrap text-ink-2',
      )}
    >
      <Facts isLabOpen={isLabOpen} />
      <span className="flex-1 [anchor-name:--status-gap]" />
      {isLabOpen && !isPast && <EditingFacts />}
      {isLabOpen && !isPast && <Liveness />}
      {isPast && <PastClock />}
      {isLabOpen && <Separator />}
      <Clock />
    </footer>
  );
}

function Facts({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const isLost = useWorld((world) => world.connection === 'lost');
  const since = useWorld((world) => world.connectionSince);
  const isPast = useIsPast();

  if (isPast) return <PastFacts />;
  if (!isLabOpen) return <StartFacts />;
  if (isLost) return <span>Last updated at {clock(since)}</span>;
  return <LabFacts />;
}

/** The status bar during playback. It includes the live status, because the cluster keeps running. */
function PastFacts(): ReactElement {
  const at = useMoment((moment) => moment.at) ?? 0;
  const { replay } = useLab().feed;
  const behind = span(usePresent() - at);
  const text = useWorldNow(({ host }) => clusterStatus(host, { isShort: true }).text);
  const faults = useWorldNow(({ host }) => host?.faults.length ?? 0);

  return (
    <>
      <span className="flex items-center gap-[5px] text-focus">
        <Icon of={History} size={12} />{' '}
        {replay.isFilm ? `Saved history, ${behind} from the end` : `History from ${behind} ago`}
      </span>
      {!replay.isFilm && (
        <>
          <Separator />
          <span>
            The cluster is still running: {text}, {counted(faults, 'fault')}
          </span>
        </>
      )}
    </>
  );
}

function PastClock(): ReactElement {
  const at = useMoment((moment) => moment.at) ?? 0;
  return <span className="font-semibold text-focus">{clock(at, 1)}</span>;
}

function Separator(): ReactElement {
  return <span className="h-3 w-px shrink-0 bg-line-2" />;
}

/** What the open editor reports, such as the cursor’s position. */
function EditingFacts(): ReactElement | null {
  const { isNarrow } = useFrame();
  const words = useEditingWords();
  if (isNarrow || words.length === 0) return null;

  return (
    <>
      {words.map((word) => (
        <Fragment key={word}>
          <span>{word}</span>
          <Separator />
        </Fragment>
      ))}
    </>
  );
}

/** A rollout continues while the user is on another screen, so the status bar shows it too. */
function RolloutFact(): ReactElement | null {
  const rollout = useHost((host) => host.connection?.rollout ?? null);
  if (rollout === null || rollout.status === 'done' || rollout.status === 'rolled-back') return null;

  const reached = `${rollout.members.filter(({ state }) => state !== 'waiting').length} of ${rollout.members.length}`;

  const words = {
    running: `rolling out, ${reached}`,
    paused: `rollout paused, ${reached}`,
    'rolling-back': 'rolling back',
    stuck: 'last rollback failed',
  };

  return (
    <>
      <Separator />
      <span>{words[rollout.status]}</span>
    </>
  );
}

function LabFacts(): ReactElement {
  const { isNarrow } = useFrame();
  const faults = useHost((host) => host.faults.length);
  const isLab = useIsLab();

  return (
    <>
      <ClusterFact isShort={isNarrow} />
      {faults > 0 && !isNarrow && (
        <>
          <Separator />
          <span className="flex items-center gap-[5px] text-fault">
            <Icon of={Zap} size={12} />
            {counted(faults, 'fault')}
          </span>
        </>
      )}
      <RolloutFact />
      {isLab && <Separator />}
      {isLab && <TrafficFacts />}
    </>
  );
}

/** A lab's sample data and deliveries. While the terminals are open, a hint about them takes the place. */
function TrafficFacts(): ReactElement {
  const rate = useHost((host) => (host.members.some(answers) ? host.data.pointsPerSecond : null));
  const deliveries = useHost((host) => host.lab.deliveries);
  const isInTerminals = useSession((state) => state.dockTab === 'terminals' && state.panes[state.screen].isDockOpen);

  if (isInTerminals) {
    return (
      <span className="overflow-hidden text-ellipsis">
        kapacitor, kapacitord and kapacitorctl are on the PATH in these terminals
      </span>
    );
  }

  return (
    <>
      <span title="The lab’s sample data. Points that you write yourself are not counted.">
        {rate === null ? 'data rate unknown' : `${figure(rate)} sample points/s`}
      </span>
      <Separator />
      <button type="button" onClick={() => openDock('inbox')} className="hover:text-ink-1">
        Inbox {figure(deliveries)}
      </button>
    </>
  );
}

/** The cluster's status, unless what is known of it is too old. */
function ClusterFact({ isShort }: { readonly isShort: boolean }): ReactElement {
  const lastKnown = useWorld(useShallow(({ host }) => clusterStatus(host, { isShort })));
  const isStale = useStaleFor() !== null;
  const { text, shape } = isStale ? unknownStatus : lastKnown;

  return (
    <span
      className={classes(
        'flex items-center gap-[5px]',
        shape === 'suspect' && 'text-suspect',
        shape === 'dead' && 'text-dead',
      )}
    >
      <StatusGlyph of={shape} size={10} /> {text}
    </span>
  );
}

/** The status bar on Home, and while a lab starts or stops. */
function StartFacts(): ReactElement | null {
  const isOnHome = useSession((state) => state.isListShown);

  // Null until the list of labs has been read.
  const labCount = useTabsState(({ list }) => {
    const runningLabs = list?.clusters.filter(({ status, connection }) => status === 'running' && connection === null);
    return runningLabs?.length ?? null;
  });

  const lab = useHost((host) => host.lab);
  const running = useHost((host) => host.members.filter((member) => member.process === 'running').length);
  if (lab.status === 'starting' && !isOnHome) {
    return (
      <span className="flex items-center gap-[5px]">
        <StatusGlyph of="starting" size={10} /> Starting {lab.plan.name}, {running} of {lab.plan.members.length} members
      </span>
    );
  }
  if (lab.status === 'failed' && !isOnHome) {
    return (
      <span className="flex items-center gap-[5px] text-dead">
        <StatusGlyph of="failed" size={10} /> {lab.plan.name} did not start
      </span>
    );
  }
  if (lab.status === 'stopping' && !isOnHome) return <span>Stopping {lab.plan.name}</span>;
  if (labCount === null) return null;
  return <span>{labCount === 0 ? 'No lab is running' : `${counted(labCount, 'lab is', 'labs are')} running`}</span>;
}

/** The age of a connection’s data in milliseconds. Null while it is fresh. */
function useStaleFor(): number | null {
  const now = useWallNow(1000);
  return useHost((host) => staleFor(host, now));
}

function Liveness(): ReactElement {
  const staleMs = useStaleFor();
  const isLost = useWorld(isDisconnected);

  if (isLost) {
    return (
      <span className="flex items-center gap-[5px] text-dead">
        <Icon of={Unplug} size={12} /> Not connected
      </span>
    );
  }

  if (staleMs !== null) {
    return (
      <span className="flex items-center gap-[5px] text-suspect">
        <Icon of={ClockIcon} size={12} /> {age(staleMs)} old
      </span>
    );
  }

  return (
    <span className="flex items-center gap-[5px]">
      <Icon of={Radio} size={12} className="text-alive" /> Live
    </span>
  );
}

function Clock(): ReactElement {
  const now = useWallNow(1000);
  const isPast = useIsPast();

  return (
    <span>
      {isPast && 'now '}
      {clock(now)} {zone(now)}
    </span>
  );
}
