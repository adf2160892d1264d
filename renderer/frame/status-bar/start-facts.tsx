/** The left part of the status bar on Home, and while a lab starts or stops. */
import type { ReactElement } from 'react';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { counted } from '../../state/selectors/words.ts';
import { StatusGlyph } from '../../ui/glyphs.tsx';

export function StartFacts(): ReactElement {
  const isOnHome = useSession((state) => state.isListShown);
  const lab = useHost((host) => host.lab);
  const running = useHost((host) => host.members.filter((member) => member.process === 'running').length);
  if (isOnHome) return <RunningLabs />;

  if (lab.status === 'starting') {
    return (
      <span className="flex items-center gap-[5px]">
        <StatusGlyph of="starting" size={10} /> Starting {lab.plan.name}, {running} of {lab.plan.members.length} members
      </span>
    );
  }

  if (lab.status === 'failed') {
    return (
      <span className="flex items-center gap-[5px] text-dead">
        <StatusGlyph of="failed" size={10} /> {lab.plan.name} did not start
      </span>
    );
  }

  if (lab.status === 'stopping') return <span>Stopping {lab.plan.name}</span>;
  return <RunningLabs />;
}

function RunningLabs(): ReactElement | null {
  // Null until the list of labs has been read.
  const labCount = useTabsState(({ list }) => {
    const runningLabs = list?.clusters.filter(({ status, connection }) => status === 'running' && connection === null);
    return runningLabs?.length ?? null;
  });

  if (labCount === null) return null;
  return <span>{labCount === 0 ? 'No lab is running' : `${counted(labCount, 'lab is', 'labs are')} running`}</span>;
}
