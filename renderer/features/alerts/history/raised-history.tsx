/** The history of an original, as far as Chronograf's rules have written it to InfluxDB. */
import { Database, SearchX } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { useWorldParts } from '../../../shared/app/lab-context.tsx';
import { openBacktest } from '../../../shared/backtest/backtest-run.ts';
import { useHeldRows } from '../../../shared/screen-parts/held-grid.tsx';
import { TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { counted, dayAndTime, figure } from '../../../state/selectors/words.ts';
import { wallNow } from '../../../ui/clock.ts';
import { Icon } from '../../../ui/icon.tsx';
import { EmptyPanel, Foot } from '../../../ui/panels.tsx';
import { isNarrowed, quoted, seenFilter, type HistoryFilter, type Search } from './history-filter.ts';
import { HistoryList } from './history-list.tsx';
import { entryRows } from './history-rows.ts';
import { setHistoryFilter } from './open-history.ts';
import { raisedByRule, raisedChanges } from './raised-changes.ts';
import { RuleChart } from './rule-chart.tsx';
import type { Raised } from './use-raised.ts';

interface RaisedHistoryProps {
  readonly raised: Raised;
  /** Why the last attempt to refresh it has failed. */
  readonly error: string | null;
  readonly filter: HistoryFilter;
  readonly search: Search;
}

export function RaisedHistory({ raised, error, filter, search }: RaisedHistoryProps): ReactElement {
  const { events, isWhole, fromMs, untilMs } = raised;
  const ids = useWorldParts(
    ({ host }) =>
      new Map(host?.members.flatMap(({ survey }) => survey?.tasks.map(({ id, name }) => [name, id] as const) ?? [])),
  );
  const all = useMemo(() => raisedChanges(events), [events]);
  // InfluxDB has no topics. A rule is found by its name, and by its ID.
  const isWanted = seenFilter(
    search.filter(([name]) => name !== 'topic'),
    { ...filter, level: null },
  );
  const changes = all.filter((one) =>
    [one.task, ids.get(one.task) ?? one.task].some((task) => isWanted({ ...one, task, members: [] })),
  );
  const { rows, ...holding } = useHeldRows(
    entryRows(
      changes.map((one) => ({ ...one, task: ids.get(one.task) ?? one.task })),
      [],
    ),
  );
  const empty = (
    <EmptyPanel icon={SearchX} title={isNarrowed(filter) ? 'No matching entries' : 'No entries in this time'} />
  );
  const backtestOf = ({ task }: { readonly task: string }): (() => void) | null => {
    const subject = ids.get(task);
    return subject === undefined ? null : () => openBacktest({ subject });
  };
  return (
    <>
      <p role="note" className="flex shrink-0 gap-2 border-b border-line-1 py-2 pr-4 pl-5 text-xs text-ink-2">
        <Icon of={Database} size={14} className="mt-px shrink-0" />
        <span>
          <b className="font-semibold text-ink-1">These alerts were raised. Whether they have arrived is unknown.</b>{' '}
          Chronograf’s rules write them to chronograf.alerts in InfluxDB. For other tasks, choose the entries from this
          app.
        </span>
      </p>
      {error !== null && (
        <TroubleLine isBad>
          <span className="min-w-0 truncate" title={error}>
            <b className="font-semibold">This is the history as of {dayAndTime(untilMs, wallNow())}.</b> {error}
          </span>
        </TroubleLine>
      )}
      {!isWhole && (
        <TroubleLine isBad={false}>
          <span>
            <b className="font-semibold">Older entries are missing.</b> Only the newest {figure(events.length)} events
            were read, back to {dayAndTime(events.at(-1)?.at ?? untilMs, wallNow())}. Choose an earlier time to see the
            others.
          </span>
        </TroubleLine>
      )}
      {filter.isSummary && changes.length > 0 ? (
        <RuleChart
          isRaised
          rules={raisedByRule(changes, fromMs, untilMs)}
          nameOf={({ task }) => task}
          onEntries={({ task }) => setHistoryFilter({ ...filter, task: quoted(task), isSummary: false })}
          backtestOf={backtestOf}
        />
      ) : (
        <HistoryList
          rows={rows}
          holding={holding}
          empty={empty}
          foot={<Foot>{counted(rows.length, 'entry', 'entries')}.</Foot>}
        />
      )}
    </>
  );
}
