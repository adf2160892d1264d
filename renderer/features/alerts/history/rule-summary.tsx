/** The history summed up by rule, with what it lacks. */
import { ChartBar, Download, SearchX } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { ruleName, summaryCsv, summaryGaps } from '../../../../member/api/history-summary-text.ts';
import type { HistorySummary, RuleSummary as Rule } from '../../../../member/api/history-summary.ts';
import { useCatalog } from '../../../shared/api/catalog.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useAddress } from '../../../shared/app/lab-context.tsx';
import { openBacktest } from '../../../shared/backtest/backtest-run.ts';
import { download } from '../../../shared/files/download.ts';
import { FilterBar, TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { capital, counted, dayAndTime, fieldTime } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { wallNow } from '../../../ui/clock.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { EmptyPanel, ErrorPanel, Foot, LoadingPanel } from '../../../ui/panels.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { isNarrowed, quoted, toQuery, type HistoryFilter, type Search } from './history-filter.ts';
import { setHistoryFilter } from './open-history.ts';
import { OtherClusters } from './other-clusters.tsx';
import { RuleChart } from './rule-chart.tsx';
import { useNameOf, useSummary } from './use-history.ts';
import { isFromChronograf } from '../../../../member/base/rules/rule-name.ts';

interface RuleSummaryProps {
  readonly members: readonly string[];
  readonly filter: HistoryFilter;
  readonly search: Search;
  readonly onAsk: (member: string) => void;
}

const timeText = (time: string): string => dayAndTime(Date.parse(time), wallNow());

export function RuleSummary({ search, ...props }: RuleSummaryProps): ReactElement {
  const [handler, setHandler] = useState('');
  const [by, setBy] = useState('');
  const focus = Object.entries({ handler: handler.trim(), by: by.trim() }).filter(([, value]) => value !== '');
  return (
    <>
      <FilterBar>
        <SearchField label="Pages of one handler" value={handler} onChange={setHandler} className="w-48 min-w-0" />
        <SearchField label="Rows by a tag" value={by} onChange={setBy} className="w-48 min-w-0" />
      </FilterBar>
      <Figures {...props} search={[...search, ...focus]} />
    </>
  );
}

function Figures({ members, filter, search, onAsk }: RuleSummaryProps): ReactElement {
  const { answer, error, isAbsent } = useSummary(members, toQuery(search));
  const address = useAddress(answer?.member ?? null);
  const nameOf = useNameOf(answer?.page.members);
  const tasks = useCatalog(answer?.member ?? null)?.tasks;
  const problem = members.length === 0 ? 'No member is responding.' : error;
  if (isAbsent) return <EmptyPanel icon={ChartBar} title="These members can’t sum up a history" />;
  if (answer === null && problem !== null)
    return <ErrorPanel title="The history could not be summed up." original={problem} onRetry={readAgain} />;
  if (answer === null) return <LoadingPanel what="Summing up the history" />;
  const { page: summary, member, at } = answer;
  const gaps = summaryGaps(summary, timeText, nameOf);
  const showEntries = ({ task, topic, tag }: Rule): void => {
    const term = tag === undefined || tag.value === '' ? '' : `${tag.name}=${quoted(tag.value)}`;
    const named = task === '' ? { topic: quoted(topic) } : { task: quoted(task) };
    const rule = tag === undefined ? named : { text: `${filter.text} ${term}`.trim() };
    setHistoryFilter({ ...filter, ...rule, isSummary: false, outcome: null });
  };
  // Only its script knows the name of a rule that Chronograf has made.
  const shownName = (rule: Rule): string => {
    const task = isFromChronograf(rule.task) ? tasks?.find(({ id }) => id === rule.task) : undefined;
    return task === undefined ? ruleName(rule) : factsOf(task).name;
  };
  const backtestOf = ({ task }: Rule): (() => void) | null =>
    tasks?.some(({ id }) => id === task) === true
      ? () => openBacktest({ subject: task, hours: hoursBackTo(summary.since) })
      : null;
  return (
    <>
      {problem !== null && (
        <TroubleLine isBad>
          <span className="min-w-0 truncate" title={problem}>
            <b className="font-semibold">This is the summary as of {dayAndTime(at, wallNow())}.</b> {problem}
          </span>
        </TroubleLine>
      )}
      {gaps.length > 0 && (
        <TroubleLine isBad={false}>
          <span>
            <b className="font-semibold">The figures may be too low.</b>{' '}
            {gaps.map((gap) => `${capital(gap)}.`).join(' ')}
          </span>
        </TroubleLine>
      )}
      <OtherClusters member={member} addresses={summary.members} onAsk={onAsk} />
      {summary.rules.length === 0 ? (
        <div className="min-h-0 flex-1">
          <EmptyPanel
            icon={SearchX}
            title={isNarrowed({ ...filter, outcome: null }) ? 'No matching changes' : 'No changes in this time'}
          />
        </div>
      ) : (
        <>
          <RuleChart rules={summary.rules} nameOf={shownName} onEntries={showEntries} backtestOf={backtestOf} />
          <Totals summary={summary} />
        </>
      )}
      <OfferCommand
        line={kapacitorCommand(address, 'summary', ...search.flatMap(([name, value]) => [`-${name}`, value]))}
      />
    </>
  );
}

/** A backtest ends now, and offers these lengths. */
function hoursBackTo(since: string): number {
  const hours = Math.round((wallNow() - Date.parse(since)) / 3_600_000);
  return [1, 24, 7 * 24].find((length) => length >= hours) ?? 30 * 24;
}

function Totals({ summary }: { readonly summary: HistorySummary }): ReactElement {
  const { rules, until, handler } = summary;
  const total = (name: 'incidents' | 'pages'): number => rules.reduce((sum, rule) => sum + rule[name], 0);
  // Without the mark, Excel takes the file for one in the system's old encoding.
  const save = (): void =>
    download(`alerts by rule ${fieldTime(Date.parse(until)).slice(0, 10)}.csv`, `\ufeff${summaryCsv(summary)}`);
  return (
    <Foot>
      <span role="status" className="num min-w-0 flex-1 py-1">
        {counted(total('incidents'), 'incident')} and {counted(total('pages'), 'page')} from{' '}
        {counted(rules.length, rules[0]?.tag === undefined ? 'rule' : 'row')}, until {timeText(until)}. A page is a
        CRITICAL that {handler === undefined ? 'a receiver' : `the receiver of ${handler.id}`} has accepted.
      </span>
      <Button icon={Download} onClick={save}>
        Save as CSV
      </Button>
    </Foot>
  );
}
