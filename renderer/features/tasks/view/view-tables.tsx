/** The three lists below a rule's chart: its groups, its events and its steps. */
import { ChevronDown } from 'lucide-react';
import { useState, type CSSProperties, type ReactElement } from 'react';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { spanWords } from '../../../shared/rule-view/view-words.ts';
import { countedSegment } from '../../../shared/screen-parts/list-parts.tsx';
import { capital } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { useNow } from '../../../ui/use-now.ts';
import type { ScriptNodes } from '../editor/script-nodes.ts';
import type { MemberCounters } from '../use-pipeline.ts';
import { EventsList } from './events-list.tsx';
import { figureCell, figureWidth, GroupsTable, nameCell } from './groups-table.tsx';
import { SaveAsTest } from './save-as-test.tsx';
import { matchesSearch, type RowOrder } from './selected-row.ts';
import { counterCell, StepsTable } from './steps-table.tsx';
import type { ViewPaneState } from './use-view-pane.ts';

type Tab = 'groups' | 'events' | 'steps';

interface ViewTablesProps {
  readonly pane: ViewPaneState;
  readonly rows: readonly Claim[];
  readonly order: RowOrder;
  readonly chosen: Claim | undefined;
  readonly search: string;
  readonly onSearch: (text: string) => void;
  readonly counters: MemberCounters;
  readonly script: ScriptNodes;
}

const orderWords = { changed: 'Changed first', 'last-fired': 'Last fired first', nearest: 'Nearest first' };

export function ViewTables(props: ViewTablesProps): ReactElement {
  const { pane, rows, order, chosen, search, onSearch, counters, script } = props;
  const [clickedTab, setTab] = useState<Tab | null>(null);
  const view = pane.seen?.sight;
  const hasNoValues = view === undefined ? pane.trouble !== null : view.groupCount === 0;
  const tab = clickedTab ?? (hasNoValues && rows.length === 0 ? 'steps' : 'groups');
  const groupCount = Math.max(rows.length, view?.groupCount ?? 0);

  // A test is about the clicked group, or else one that fires in the replay, or else the selected one.
  const firingInReplay = rows.find(({ group }) => group !== undefined && group.spells.length > 0);
  const testedGroup = pane.chosen ?? firingInReplay ?? chosen;

  const matching = rows.filter((row) => matchesSearch(row, search));
  const widths = { '--figure-width': `${figureWidth(tab === 'groups' ? matching : [])}px` } as CSSProperties;

  return (
    <div className="contents" style={widths}>
      <div className="flex min-h-[38px] shrink-0 flex-wrap items-center gap-x-2 px-6 text-xs text-ink-3 @max-[620px]:px-4">
        <span className={classes('min-w-fit', tab === 'groups' ? nameCell : 'flex flex-1')}>
          <Segmented<Tab>
            label="What to list"
            areTabs
            isTight
            value={tab}
            onChange={setTab}
            segments={[
              countedSegment('groups', 'Groups', groupCount),
              countedSegment('events', 'Events', view?.eventCount ?? 0),
              { value: 'steps', label: 'Steps' },
            ]}
          />
        </span>
        {tab === 'groups' && (
          <>
            <span className={classes(figureCell, '@max-[620px]:hidden')}>
              {pane.choice.kind === 'recent' ? 'Now' : 'Last'}
            </span>
            <span className={classes(figureCell, '@max-[620px]:hidden')}>
              {view?.thresholds[0]?.isAbove === false ? 'Lowest' : 'Highest'}
            </span>
            <span className="min-w-0 flex-1 truncate pl-7 @max-[620px]:hidden">{orderWords[order]}</span>
            <SearchField
              label="Find a group"
              value={search}
              onChange={onSearch}
              className="w-[118px] shrink-0 bg-transparent! shadow-none"
            />
          </>
        )}
        {tab === 'events' && <SaveAsTest pane={pane} tags={testedGroup?.tags ?? {}} />}
        {tab === 'steps' && (
          <>
            <span className={classes(figureCell, '@max-[460px]:hidden')}>Groups</span>
            <span className={classes(figureCell, '@max-[460px]:hidden')}>Passed on</span>
            {counters.live !== null && <MemberChoice counters={counters} />}
          </>
        )}
      </div>
      <div
        role="tabpanel"
        aria-label={capital(tab)}
        tabIndex={tab === 'events' ? 0 : undefined}
        className="min-h-[94px] flex-1 overflow-y-auto"
      >
        {tab === 'groups' && <GroupsTable rows={matching} view={view} chosen={chosen?.key} onChoose={pane.choose} />}
        {tab === 'events' && view !== undefined && <EventsList view={view} />}
        {tab === 'steps' && <StepsTable pane={pane} counters={counters} script={script} />}
      </div>
    </div>
  );
}

/** Counters that are older than this say so. */
const staleMs = 10_000;

/** The menu for the member whose counters the steps show. Null stands for the sum of all. */
function MemberChoice({
  counters: { live, member, holders, setMember },
}: {
  readonly counters: MemberCounters;
}): ReactElement {
  const ageMs = useNow(1_000) - (live?.readAt ?? Infinity);
  const age = ageMs > staleMs ? `, ${spanWords(ageMs)} old` : '';
  const name = `${member ?? 'All members'}${age}`;

  const choices = holders.length > 1 ? [...holders, null] : holders;
  const items = choices.map((choice) => ({
    name: choice ?? 'All members',
    isChecked: choice === member,
    run: () => setMember(choice),
  }));

  return (
    <ButtonMenu
      label="Counters from"
      width={200}
      groups={[items]}
      trigger={
        <button
          type="button"
          aria-label={`Counters from: ${name}`}
          title="What the member has passed on since the task started"
          className={classes(counterCell, 'flex min-h-6 items-center justify-end gap-1 hover:text-ink-1')}
        >
          <span className="truncate">{name}</span>
          <Icon of={ChevronDown} size={12} className="shrink-0" />
        </button>
      }
    />
  );
}
