/** The buttons in the header of the Topology screen. */
import { PanelRightOpen, Play, Plus, Zap } from 'lucide-react';
import type { ReactElement } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanBreak, useHost, useIsLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { openFaults } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { clusterSides } from '../../state/selectors/sides.ts';
import { inWords } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { RaiseButton } from './raise-button.tsx';

export function TopologyActions({ canOpenInspector }: { readonly canOpenInspector: boolean }): ReactElement {
  const isInspectorOpen = useInspectorOpen();
  const canBreak = useCanBreak();

  // A side is a group of running members that reach each other, so a cluster without one is down.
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
        <Button icon={PanelRightOpen} onClick={() => setInspector({ isOpen: true, isNarrow })}>
          {isLab ? 'Details' : 'Problems'}
        </Button>
      )}
    </>
  );
}

/** A button that starts all members. While no member is running, this is the only useful action. */
function StartAll(): ReactElement {
  const names = useMemberNames();
  const { healMember } = useActions();

  const startAll = async (): Promise<void> => {
    await Promise.all(names.map((name) => healMember(name)));
  };

  return (
    <Button look="primary" icon={Play} onClick={startAll}>
      {startLabel(names.length)}
    </Button>
  );
}

function startLabel(memberCount: number): string {
  if (memberCount === 1) return 'Start member';
  return memberCount === 2 ? 'Start both' : `Start all ${inWords(memberCount)}`;
}
