/**
 * The two tabs of the pane beside the map. The caller fills the first, and the second shows the selection’s details.
 */
import { Tabs } from 'radix-ui';
import { useState, type ReactElement, type ReactNode } from 'react';
import { useAreOriginals, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import { CloseInspector } from '../../../shared/screen-parts/inspector-parts.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OutlookInspector } from '../failover/outlook-inspector.tsx';
import { OriginalInspector } from '../servers/original-sections.tsx';
import { ClusterInspector } from './cluster-inspector.tsx';
import { LinkInspector } from './link-inspector.tsx';
import { MemberInspector } from './member-inspector.tsx';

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

const tabLook =
  'border-y-2 border-transparent font-medium text-ink-2 hover:text-ink-1 aria-selected:border-b-ink-1 aria-selected:font-semibold aria-selected:text-ink-1';

const paneLook = 'min-h-0 flex-1 flex-col overflow-y-auto -outline-offset-2 data-[state=active]:flex';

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
        <SelectionDetails />
      </Tabs.Content>
    </Tabs.Root>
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

/** The inspector for what is selected on the map. A member that has gone leaves the cluster's inspector. */
export function SelectionDetails(): ReactElement {
  const selection = useSession((state) => state.selection);
  const names = useMemberNames();
  const areOriginals = useAreOriginals();

  if (selection.kind === 'member' && names.includes(selection.name)) {
    const { name } = selection;
    if (selection.isSupposedDown === true) return <OutlookInspector key={name} name={name} />;
    if (areOriginals) return <OriginalInspector key={name} name={name} />;
    return <MemberInspector key={name} name={name} />;
  }

  if (selection.kind === 'link' && names.includes(selection.a) && names.includes(selection.b)) {
    const { a, b } = selection;
    return <LinkInspector key={`${a}~${b}`} a={a} b={b} />;
  }

  return <ClusterInspector />;
}
