/** The pane beside the map with a lab's faults and the selection's details. */
import { Tabs } from 'radix-ui';
import type { ReactElement } from 'react';
import { useCanBreak, useIsPast, useMemberNames } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { ClusterInspector } from './cluster-inspector.tsx';
import { OutlookInspector } from './failover/outlook-inspector.tsx';
import { JournalPanel } from './journal-panel.tsx';
import { LinkInspector } from './link-inspector.tsx';
import { MemberInspector } from './member-inspector.tsx';
import { CloseInspector } from '../../shared/screen/inspector-parts.tsx';
import { FaultPanel } from './faults/fault-panel.tsx';

export function Inspector(): ReactElement {
  const isPast = useIsPast();
  const canBreak = useCanBreak();
  return (
    <aside
      data-region="inspector"
      aria-label={isPast ? 'Journal' : 'Inspector'}
      className="flex min-h-0 flex-1 flex-col overflow-y-auto bg-raised"
    >
      {isPast ? <JournalPanel /> : canBreak ? <LabTabs /> : <Details />}
    </aside>
  );
}

const tabLook =
  'border-y-2 border-transparent font-medium text-ink-2 hover:text-ink-1 aria-selected:border-b-ink-1 aria-selected:font-semibold aria-selected:text-ink-1';
const paneLook = 'min-h-0 flex-1 flex-col overflow-y-auto -outline-offset-2 data-[state=active]:flex';

function LabTabs(): ReactElement {
  const tab = useSession((state) => state.inspectorTab);
  return (
    <Tabs.Root
      value={tab}
      onValueChange={(value) => session.setState({ inspectorTab: value === 'faults' ? 'faults' : 'details' })}
      className="flex min-h-0 flex-1 flex-col"
    >
      <div className="flex h-[38px] shrink-0 items-center border-b border-line-1 pr-2.5 pl-4">
        <Tabs.List aria-label="Inspector" className="flex h-full gap-5">
          <Tabs.Trigger value="faults" className={tabLook}>
            Faults
          </Tabs.Trigger>
          <Tabs.Trigger value="details" className={tabLook}>
            Details
          </Tabs.Trigger>
        </Tabs.List>
        <CloseInspector />
      </div>
      <Tabs.Content value="faults" tabIndex={-1} className={paneLook}>
        <FaultPanel />
      </Tabs.Content>
      <Tabs.Content value="details" className={paneLook}>
        <Details />
      </Tabs.Content>
    </Tabs.Root>
  );
}

function Details(): ReactElement {
  const selection = useSession((state) => state.selection);
  const names = useMemberNames();
  if (selection.kind === 'member' && names.includes(selection.name)) {
    const OfMember = selection.isSupposedDown === true ? OutlookInspector : MemberInspector;
    return <OfMember key={selection.name} name={selection.name} />;
  }
  if (selection.kind === 'link' && names.includes(selection.a) && names.includes(selection.b))
    return <LinkInspector key={`${selection.a}~${selection.b}`} a={selection.a} b={selection.b} />;
  return <ClusterInspector />;
}
