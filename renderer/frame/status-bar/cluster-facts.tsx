/** The left part of the status bar while a lab or connection is open. */
import { Zap } from 'lucide-react';
import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useIsLab, useWorld } from '../../shared/app/lab-context.tsx';
import { openDock, useSession } from '../../shared/app/session.ts';
import { answers } from '../../state/selectors/sides.ts';
import { counted, figure } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { clusterStatus, unknownStatus } from './cluster-status.ts';
import { Separator } from './separator.tsx';
import { useStaleFor } from './use-stale-for.ts';

export function ClusterFacts(): ReactElement {
  const { isNarrow } = useFrame();
  const faultCount = useHost((host) => host.faults.length);
  const isLab = useIsLab();

  return (
    <>
      <StatusFact isShort={isNarrow} />
      {faultCount > 0 && !isNarrow && (
        <>
          <Separator />
          <span className="flex items-center gap-[5px] text-fault">
            <Icon of={Zap} size={12} />
            {counted(faultCount, 'fault')}
          </span>
        </>
      )}
      <RolloutFact />
      {isLab && <Separator />}
      {isLab && <TrafficFacts />}
    </>
  );
}

/** A lab's sample data and deliveries. While the terminals are open, a hint about them takes their place. */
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
function StatusFact({ isShort }: { readonly isShort: boolean }): ReactElement {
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
