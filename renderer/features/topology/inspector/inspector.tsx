/** The pane beside the map with a lab's faults or a connection's problems, and the selection's details. */
import type { ReactElement } from 'react';
import { isTrouble } from '../../../../electron/contract/verdict/problem.ts';
import { useCanBreak, useIsLab, useIsPast } from '../../../shared/app/lab-context.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import { useVerdict } from '../../../shared/verdict/use-verdict.ts';
import { FaultPanel } from '../faults/fault-panel.tsx';
import { JournalPanel } from './journal-panel.tsx';
import { ProblemsPane } from './problems-pane.tsx';
import { SelectionDetails, TabsWithDetails, useDetailsTab } from './tabs-with-details.tsx';

interface InspectorProps {
  /** Whether it is wide enough for two columns of faults. */
  readonly isWide: boolean;
}

export function Inspector({ isWide }: InspectorProps): ReactElement {
  const isPast = useIsPast();

  return (
    <aside
      data-region="inspector"
      aria-label={isPast ? 'Journal' : 'Inspector'}
      className="flex min-h-0 flex-1 flex-col overflow-y-auto bg-raised"
    >
      {isPast ? <JournalPanel /> : <LiveContent isWide={isWide} />}
    </aside>
  );
}

function LiveContent({ isWide }: InspectorProps): ReactElement {
  const isLab = useIsLab();
  const canBreak = useCanBreak();

  if (!isLab) return <ConnectionTabs />;
  return canBreak ? <LabTabs isWide={isWide} /> : <SelectionDetails />;
}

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

function ConnectionTabs(): ReactElement {
  const tabs = useDetailsTab();

  // Only causes count (`roots`), without their consequences and without notes.
  const count = useVerdict(({ roots }) => roots.filter(isTrouble).length);

  const label = <>Problems {count > 0 && <span className="num ml-1 font-normal text-ink-2">{count}</span>}</>;

  return (
    <TabsWithDetails label={label} {...tabs}>
      <ProblemsPane />
    </TabsWithDetails>
  );
}
