import { Clock as ClockIcon, History, Radio, Unplug, Zap } from 'lucide-react';
import { Fragment, type ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { HostState } from '../../electron/contract/state.ts';
import { allMembers, carriesOn } from '../state/selectors/members.ts';
import { isDisconnected, staleFor } from '../state/selectors/remote-story.ts';
import { answers, clusterSides, partedText, separateClusters } from '../state/selectors/sides.ts';
import { age, clock, counted, figure, listed, span, zone } from '../state/selectors/words.ts';
import { StatusGlyph, type StatusShape } from '../ui/glyphs.tsx';
import { Icon } from '../ui/icon.tsx';
import { useWallNow } from '../ui/use-now.ts';
import { useTabsState } from '../shared/app/cluster-tabs.ts';
import { useEditingWords } from '../shared/app/editing.ts';
import { useFrame } from '../shared/app/frame-context.tsx';
import {
  useHost,
  useIsLab,
  useIsPast,
  useLab,
  useMoment,
  useWorld,
  useWorldNow,
  useWorldParts,
} from '../shared/app/lab-context.tsx';
import { usePresent } from '../shared/playback/use-present.ts';
import { openDock, useSession } from '../shared/app/session.ts';
import { classes } from '../ui/class-names.ts';

export function StatusBar({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const isLost = useWorld((world) => world.connection === 'lost');
  const since = useWorld((world) => world.connectionSince);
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
      {isPast ? (
        <PastFacts />
      ) : !isLabOpen ? (
        <StartFacts />
      ) : isLost ? (
        <span>Last updated at {clock(since)}</span>
      ) : (
        <LabFacts />
      )}
      <span className="flex-1 [anchor-name:--status-gap]" />
      {isLabOpen && !isPast && <EditingFacts />}
      {isLabOpen && !isPast && <Liveness />}
      {isPast && <PastClock />}
      {isLabOpen && <Sep />}
      <Clock />
    </footer>
  );
}

/** The status bar during playback. It includes the live status, because the cluster keeps running. */
function PastFacts(): ReactElement {
  const at = useMoment((moment) => moment.at) ?? 0;
  const { replay } = useLab().feed;
  const behind = span(usePresent() - at);
  const [text] = useWorldNow(useShallow(({ host }) => clusterFact(host, true)));
  const faults = useWorldNow(({ host }) => host?.faults.length ?? 0);
  return (
    <>
      <span className="flex items-center gap-[5px] text-focus">
        <Icon of={History} size={12} />{' '}
        {replay.isFilm ? `Saved history, ${behind} from the end` : `History from ${behind} ago`}
      </span>
      {!replay.isFilm && (
        <>
          <Sep />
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

function Sep(): ReactElement {
  return <span className="h-3 w-px shrink-0 bg-line-2" />;
}

function EditingFacts(): ReactElement | null {
  const { isNarrow } = useFrame();
  const words = useEditingWords();
  if (isNarrow || words.length === 0) return null;
  return (
    <>
      {words.map((word) => (
        <Fragment key={word}>
          <span>{word}</span>
          <Sep />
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
      <Sep />
      <span>{words[rollout.status]}</span>
    </>
  );
}

function LabFacts(): ReactElement {
  const { isNarrow } = useFrame();
  const faults = useHost((host) => host.faults.length);
  const rate = useHost((host) => (host.members.some(answers) ? host.data.pointsPerSecond : null));
  const deliveries = useHost((host) => host.lab.deliveries);
  const isLab = useIsLab();
  const isInTerminals = useSession((state) => state.dockTab === 'terminals' && state.panes[state.screen].isDockOpen);
  return (
    <>
      <ClusterFact isShort={isNarrow} />
      {faults > 0 && !isNarrow && (
        <>
          <Sep />
          <span className="flex items-center gap-[5px] text-fault">
            <Icon of={Zap} size={12} />
            {counted(faults, 'fault')}
          </span>
        </>
      )}
      <RolloutFact />
      {isLab && <Sep />}
      {!isLab ? null : isInTerminals ? (
        <span className="overflow-hidden text-ellipsis">
          kapacitor, kapacitord and kapacitorctl are on the PATH in these terminals
        </span>
      ) : (
        <>
          <span title="The lab’s sample data. Points that you write yourself are not counted.">
            {rate === null ? 'data rate unknown' : `${figure(rate)} sample points/s`}
          </span>
          <Sep />
          <button type="button" onClick={() => openDock('inbox')} className="hover:text-ink-1">
            Inbox {figure(deliveries)}
          </button>
        </>
      )}
    </>
  );
}

/**
 * Shows the cluster's status, such as `2 of 3 alive`, `partition, 2 and 1 of 3` or `0 of 3 running`. Members
 * known to be down are not counted as alive.
 */
function ClusterFact({ isShort }: { readonly isShort: boolean }): ReactElement {
  const [known, status] = useWorldParts(({ host }) => clusterFact(host, isShort));
  const [text, worst] = useStaleFor() === null ? [known, status] : (['status unknown', 'unknown'] as const);
  const ink = worst === 'suspect' ? 'text-suspect' : worst === 'dead' ? 'text-dead' : '';
  return (
    <span className={`flex items-center gap-[5px] ${ink}`}>
      <StatusGlyph of={worst} size={10} /> {text}
    </span>
  );
}

function clusterFact(host: HostState | null, isShort: boolean): readonly [string, StatusShape] {
  const members = host === null ? [] : allMembers(host);
  if (host === null || members.length === 0) return ['no members', 'unknown'];
  const { sides } = clusterSides(host);
  if (sides.length === 0)
    return [`0 of ${members.length} ${host.connection === null ? 'running' : 'responding'}`, 'dead'];
  if (separateClusters(host).size > 0) return [partedText(host) ?? '', 'suspect'];
  if (sides.length > 1)
    return [`partition, ${listed(sides.map((side) => String(side.length)))} of ${members.length}`, 'suspect'];
  const bad =
    members.find((member) => member.status === 'dead') ??
    members.find((member) => member.status === 'suspect') ??
    members.find((member) => member.status !== 'alive');
  const state = host.members.find((member) => member.clusterState !== null)?.clusterState;
  const well = members.filter((member) => carriesOn(member) && member.badge === null).length;
  // If every running member is suspect (for example, two members suspect each other), none would count as alive.
  // Show how many are responding instead.
  if (members.every((member) => member.process !== 'running' || member.status === 'suspect'))
    return [`${sides.flat().length} of ${members.length} responding, all marked suspect`, 'suspect'];
  const isUnlisted = host.connection?.lacks.includes('members') === true;
  const alive = `${well} of ${members.length} ${isUnlisted ? 'responding' : 'alive'}`;
  return [
    isShort || isUnlisted || state === 'initialized' ? alive : `${state ?? 'not started'}, ${alive}`,
    bad?.status ?? (well < members.length ? 'unknown' : 'alive'),
  ];
}

function StartFacts(): ReactElement | null {
  const isListShown = useSession((state) => state.isListShown);
  const count = useTabsState(
    (state) =>
      state.list?.clusters.filter(({ status, connection }) => status === 'running' && connection === null).length ??
      null,
  );
  const lab = useHost((host) => host.lab);
  const running = useHost((host) => host.members.filter((member) => member.process === 'running').length);
  if (lab.status === 'starting' && !isListShown) {
    return (
      <span className="flex items-center gap-[5px]">
        <StatusGlyph of="starting" size={10} /> Starting {lab.plan.name}, {running} of {lab.plan.members.length} members
      </span>
    );
  }
  if (lab.status === 'failed' && !isListShown) {
    return (
      <span className="flex items-center gap-[5px] text-dead">
        <StatusGlyph of="failed" size={10} /> {lab.plan.name} did not start
      </span>
    );
  }
  if (lab.status === 'stopping' && !isListShown) return <span>Stopping {lab.plan.name}</span>;
  if (count === null) return null;
  return <span>{count === 0 ? 'No lab is running' : `${counted(count, 'lab is', 'labs are')} running`}</span>;
}

function useStaleFor(): number | null {
  const now = useWallNow(1000);
  return useHost((host) => staleFor(host, now));
}

function Liveness(): ReactElement {
  const staleMs = useStaleFor();
  return useWorld(isDisconnected) ? (
    <span className="flex items-center gap-[5px] text-dead">
      <Icon of={Unplug} size={12} /> Not connected
    </span>
  ) : staleMs !== null ? (
    <span className="flex items-center gap-[5px] text-suspect">
      <Icon of={ClockIcon} size={12} /> {age(staleMs)} old
    </span>
  ) : (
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
