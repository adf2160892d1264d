/** The pane beside the map with a lab's faults or a connection's problems, and the selection's details. */
import { Tabs } from 'radix-ui';
import { useState, type ReactElement, type ReactNode } from 'react';
import { isTrouble } from '../../../electron/contract/verdict/problem.ts';
import { useAreOriginals, useCanBreak, useIsLab, useIsPast, useMemberNames } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { CloseInspector } from '../../shared/screen/inspector-parts.tsx';
import { useVerdict } from '../../shared/verdict/use-verdict.ts';
import { classes } from '../../ui/class-names.ts';
import { ClusterInspector } from './cluster-inspector.tsx';
import { OutlookInspector } from './failover/outlook-inspector.tsx';
import { FaultPanel } from './faults/fault-panel.tsx';
import { JournalPanel } from './journal-panel.tsx';
import { LinkInspector } from './link-inspector.tsx';
import { MemberInspector } from './member-inspector.tsx';
import { ProblemsPane } from './problems-pane.tsx';
import { OriginalInspector } from './servers/original-sections.tsx';

interface InspectorProps {
  /** Whether it is wide enough for two columns of faults. */
  readonly isWide: boolean;
}

export function Inspector({ isWide }: InspectorProps): ReactElement {
  const isPast = useIsPast();
  const canBreak = useCanBreak();
  const labContent = canBreak ? <LabTabs isWide={isWide} /> : <Details />;
  const liveContent = useIsLab() ? labContent : <ConnectionTabs />;

  return (
    <aside
      data-region="inspector"
      aria-label={isPast ? 'Journal' : 'Inspector'}
      className="flex min-h-0 flex-1 flex-col overflow-y-auto bg-raised"
    >
      {isPast ? <JournalPanel /> : liveContent}
    </aside>
  );
}

const tabLook =
  'border-y-2 border-transparent font-medium text-ink-2 hover:text-ink-1 aria-selected:border-b-ink-1 aria-selected:font-semibold aria-selected:text-ink-1';
const paneLook = 'min-h-0 flex-1 flex-col overflow-y-auto -outline-offset-2 data-[state=active]:flex';

function LabTabs({ isWide }: InspectorProps): ReactElement {
  const isOnDetails = useSession((state) => state.inspectorTab === 'details');

  return (
    <TabsWithDetails
      label="Faults"
      isOnDetails={isOnDetails}
      onChange={(toDetails) => session.setState({ inspectorTab: toDetails ? 'details' : 'faults' })}
    >
      <FaultPanel hasTwoColumns={isWide} />
    </TabsWithDetails>
  );
}

/** Selecting something on the map shows its details. */
export function useDetailsTab(): Pick<TabsWithDetailsProps, 'isOnDetails' | 'onChange'> {
  const [wantsDetails, setWantsDetails] = useState(false);
  const hasSelection = useSession(({ selection }) => selection.kind !== 'cluster');

  const onChange = (toDetails: boolean): void => {
    setWantsDetails(toDetails);
    if (!toDetails) session.setState({ selection: { kind: 'cluster' } });
  };
  return { isOnDetails: wantsDetails || hasSelection, onChange };
}

function ConnectionTabs(): ReactElement {
  const tabs = useDetailsTab();
  const count = useVerdict(({ roots }) => roots.filter(isTrouble).length);

  const label = <>Problems {count > 0 && <span className="num ml-1 font-normal text-ink-2">{count}</span>}</>;
  return (
    <TabsWithDetails label={label} {...tabs}>
      <ProblemsPane />
    </TabsWithDetails>
  );
}

interface TabsWithDetailsProps {
  /** The first tab's label. Its content is `children`. */
  readonly label: ReactNode;
  readonly isOnDetails: boolean;
  readonly onChange: (toDetails: boolean) => void;
  /** Stands in for the button that closes the inspector. */
  readonly end?: ReactNode;
  /** Whether the tabs are as high as the screen's header, beside which they are. */
  readonly isTall?: boolean;
  readonly children: ReactNode;
}

export function TabsWithDetails({
  label,
  isOnDetails,
  onChange,
  end,
  isTall,
  children,
}: TabsWithDetailsProps): ReactElement {
  return (
    <Tabs.Root
      value={isOnDetails ? 'details' : 'first'}
      onValueChange={(value) => onChange(value === 'details')}
      className="flex min-h-0 flex-1 flex-col"
    >
      <div
        className={classes(
          'flex shrink-0 items-center border-b border-line-1 pr-2.5 pl-4',
          isTall ? 'h-(--kl-h-header)' : 'h-[38px]',
        )}
      >
        <Tabs.List aria-label="Inspector" className="flex h-full gap-5">
          <Tabs.Trigger value="first" className={tabLook}>
            {label}
          </Tabs.Trigger>
          <Tabs.Trigger value="details" className={tabLook}>
            Details
          </Tabs.Trigger>
        </Tabs.List>
        {end ?? <CloseInspector />}
      </div>
      <Tabs.Content value="first" tabIndex={-1} className={paneLook}>
        {children}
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
  const MemberDetails = useAreOriginals() ? OriginalInspector : MemberInspector;

  if (selection.kind === 'member' && names.includes(selection.name)) {
    const OfMember = selection.isSupposedDown === true ? OutlookInspector : MemberDetails;
    return <OfMember key={selection.name} name={selection.name} />;
  }
  if (selection.kind === 'link' && names.includes(selection.a) && names.includes(selection.b))
    return <LinkInspector key={`${selection.a}~${selection.b}`} a={selection.a} b={selection.b} />;
  return <ClusterInspector />;
}
