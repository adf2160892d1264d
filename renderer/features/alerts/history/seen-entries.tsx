/** What the window has seen. It stands in where the members' history is out of reach, and also has the repeats. */
import { Bell, Eye } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { RaiseAlert } from '../../../shared/alerts/raise-alert.tsx';
import { useFiring } from '../../../shared/alerts/use-firing.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { useHeldRows } from '../../../shared/screen-parts/held-grid.tsx';
import { NoMatches } from '../../../shared/screen-parts/list-parts.tsx';
import { counted, figure } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import { EmptyPanel, Foot } from '../../../ui/panels.tsx';
import { freshFilter, seenFilter, type HistoryFilter, type Search } from './history-filter.ts';
import { HistoryList } from './history-list.tsx';
import { levelRow, subjectOf, traceRow } from './history-rows.ts';
import { setHistoryFilter } from './open-history.ts';

interface SeenEntriesProps {
  readonly filter: HistoryFilter;
  readonly search: Search;
  /** Why this is not the members' history. */
  readonly why: string;
}

export function SeenEntries({ filter, search, why }: SeenEntriesProps): ReactElement {
  const [traces, { lists }] = [useHost((host) => host.alerts), useFiring()];
  const oneIn = useHost((host) => host.connection?.eventsOneIn ?? 1);
  const all = useMemo(() => {
    const levels = [...lists].flatMap(([member, { seen }]) => seen.map((one) => levelRow(member, one)));
    return [...traces.map(traceRow), ...levels.sort((a, b) => b.at - a.at)];
  }, [traces, lists]);
  const isWanted = seenFilter(search, filter);
  const { rows, ...holding } = useHeldRows(all.filter((row) => isWanted(subjectOf(row))));
  return (
    <>
      <p role="note" className="flex shrink-0 gap-2 border-b border-line-1 py-2 pr-4 pl-5 text-xs text-ink-2">
        <Icon of={Eye} size={14} className="mt-px shrink-0" />
        <span>
          <b className="font-semibold text-ink-1">This is what the window saw.</b> {why}
          {oneIn > 1 && ` It follows only 1 in ${figure(oneIn)} events.`}
        </span>
      </p>
      <HistoryList
        rows={rows}
        holding={holding}
        foot={<Foot>{counted(rows.length, 'entry', 'entries')}.</Foot>}
        empty={
          all.length > 0 ? (
            <NoMatches what="entries" onClear={() => setHistoryFilter({ ...freshFilter, isSeen: filter.isSeen })} />
          ) : (
            <EmptyPanel icon={Bell} title="The window has seen no alert change yet" action={<RaiseAlert />} />
          )
        }
      />
    </>
  );
}
