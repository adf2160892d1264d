/** The pane beside the map that describes the selection. In a narrow window it is a drawer over the map. */
import type { ReactElement } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useIsPast } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { classes } from '../../ui/class-names.ts';
import { ClusterInspector } from './cluster-inspector.tsx';
import { OutlookInspector } from './failover/outlook-inspector.tsx';
import { JournalPanel } from './journal-panel.tsx';
import { LinkInspector } from './link-inspector.tsx';
import { MemberInspector } from './member-inspector.tsx';

export function Inspector(): ReactElement {
  const { isNarrow } = useFrame();
  const isPast = useIsPast();
  const selection = useSession((state) => state.selection);
  const names = useHost((host) => host.members.map((member) => member.name).join('\n')).split('\n');
  const OfMember =
    selection.kind === 'member' && selection.isSupposedDown === true ? OutlookInspector : MemberInspector;
  const place = isNarrow ? 'absolute inset-y-0 right-0 z-20 w-(--kl-w-inspector) shadow-menu appear' : 'flex-1';
  return (
    <aside
      data-region="inspector"
      aria-label={isPast ? 'Journal' : 'Inspector'}
      className={classes('flex min-h-0 flex-col overflow-y-auto bg-raised', place)}
    >
      {isPast ? (
        <JournalPanel />
      ) : selection.kind === 'member' && names.includes(selection.name) ? (
        <OfMember key={selection.name} name={selection.name} />
      ) : selection.kind === 'link' && names.includes(selection.a) && names.includes(selection.b) ? (
        <LinkInspector key={`${selection.a}~${selection.b}`} a={selection.a} b={selection.b} />
      ) : (
        <ClusterInspector />
      )}
    </aside>
  );
}
