/** What has happened to alerts: as the members have recorded it, or else as the window has seen it. */
import { History, SearchX, Send } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { memberOf } from '../../../../electron/contract/member-names.ts';
import type { HostState } from '../../../../electron/contract/state.ts';
import { sentenceOf } from '../../../../electron/contract/verdict/reported-problems.ts';
import type { HistoryPage } from '../../../../member/api/history.ts';
import { getHistory } from '../../../../member/api/routes/alerts.ts';
import { RaiseAlert } from '../../../shared/alerts/raise-alert.tsx';
import { useAlertViewCounts } from '../../../shared/alerts/use-firing.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useAddress, useHasOriginalApi, useHost, useIsLab, useIsPast } from '../../../shared/app/lab-context.tsx';
import { useSession } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { ChooseInflux } from '../../../shared/backtest/influx-choice.tsx';
import { FilterBar, greyWhenStale, ReadAge, TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { ScreenHeader } from '../../../shared/screen-parts/screen-header.tsx';
import { useResolvedTask } from '../../../shared/tasks/rule-names.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { viewOf } from '../../../state/selectors/sides.ts';
import { dayAndTime, dayName, hourMinute } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../../ui/panels.tsx';
import {
  freshFilter,
  isNarrowed,
  quoted,
  searchOf,
  toQuery,
  unquoted,
  wholeHistory,
  type HistoryFilter,
} from './history-filter.ts';
import { HistoryFilters } from './history-filters.tsx';
import { HistoryList } from './history-list.tsx';
import { MemberEntries } from './member-entries.tsx';
import { setHistoryFilter, useHistoryFilter } from './open-history.ts';
import { OtherClusters } from './other-clusters.tsx';
import { RaisedHistory } from './raised-history.tsx';
import { RuleSummary } from './rule-summary.tsx';
import { SeeInRule } from './see-in-rule.tsx';
import { SeenEntries } from './seen-entries.tsx';
import { useHistory, useNameOf } from './use-history.ts';
import { useRaised } from './use-raised.ts';

/** A search for a word, or over many days, costs every member more, so it is repeated less often. */
const everyMs = (path: string): number => (/since=\d+h/.test(path) && !path.includes('*') ? 2_000 : 10_000);

const noHolding = { unseen: 0, setHolding: () => undefined, showNew: () => undefined };

/** The filter as a search. The exact name of a rule finds that rule alone. */
function useSearch(filter: HistoryFilter): ReturnType<typeof searchOf> {
  const typed = unquoted(filter.task.trim());
  const task = useResolvedTask(typed);
  if (!task.ok) return task;

  return searchOf(task.value === typed ? filter : { ...filter, task: quoted(task.value) });
}

export default function HistoryView(): ReactElement {
  const filter = useHistoryFilter();
  const cluster = useSession((state) => state.cluster);
  const [answering, areOriginals, isPast, isLab] = [useAnswering(), useHasOriginalApi(), useIsPast(), useIsLab()];
  const [first, setFirst] = useState<string | null>(null);
  const members = answering.toSorted((a, b) => Number(b === first) - Number(a === first));
  const search = useSearch(filter);
  const query = toQuery(search.ok ? search.value : []);
  const { path } = getHistory(query);
  const isAsking = search.ok && !areOriginals && !isPast && !filter.isSeen && !filter.isSummary;
  const { answer, error, isAbsent } = useHistory(isAsking ? members : [], query, everyMs(path));
  const address = useAddress(answer?.member ?? null);
  const written = useRaised(search.ok && areOriginals && !filter.isSeen ? filter.time : null);
  const reasons = [
    [isPast, 'The members’ own history can be searched only live.'],
    [
      written.raised === null && written.error !== null,
      `InfluxData’s Kapacitor keeps no history, and the one of Chronograf’s rules can’t be read, because ${written.error}.`,
    ],
    [isAbsent, 'These members keep no history.'],
    [
      answer === null && !filter.isSummary && answering.length === 0,
      'No member is responding, so their history can’t be read.',
    ],
  ] as const;
  const whyNone = reasons.find(([applies]) => applies)?.[1];
  const why =
    whyNone ??
    (filter.isSeen
      ? `It ${areOriginals ? '' : 'includes repeats, and '}lacks what happened while it was closed.`
      : null);
  const problem = answering.length === 0 ? 'No member is responding.' : error;
  const body = (): ReactElement => {
    if (!search.ok) return <EmptyPanel icon={SearchX} title={search.error} />;
    if (why !== null) return <SeenEntries key={cluster} filter={filter} search={search.value} why={why} />;
    if (written.raised !== null)
      return <RaisedHistory key={cluster} {...written} raised={written.raised} filter={filter} search={search.value} />;
    if (filter.isSummary && !areOriginals)
      return <RuleSummary key={cluster} members={members} filter={filter} search={search.value} onAsk={setFirst} />;
    if (answer === null) {
      const failed = error && (
        <ErrorPanel title="The history could not be read." original={error} onRetry={readAgain} />
      );
      return (
        <HistoryList rows={[]} holding={noHolding} empty={failed || <LoadingPanel what="Reading the history" />} />
      );
    }
    return (
      <>
        {problem !== null && (
          <TroubleLine isBad>
            <span className="min-w-0 truncate" title={problem}>
              <b className="font-semibold">This is the history as of {dayAndTime(answer.at, wallNow())}.</b> {problem}
            </span>
          </TroubleLine>
        )}
        {answer.page.warnings?.map((warning) => (
          <TroubleLine key={warning} isBad={false}>
            {sentenceOf(warning, answer.member)}
          </TroubleLine>
        ))}
        <MemberEntries
          key={`${cluster} ${path}`}
          answer={answer}
          search={search.value}
          renderMissing={(notAsked) => <Missing {...answer} notAsked={notAsked} onAsk={setFirst} />}
          empty={<NoEntries page={answer.page} filter={filter} />}
        />
        <OfferCommand
          line={kapacitorCommand(address, 'history', ...search.value.flatMap(([name, value]) => [`-${name}`, value]))}
        />
      </>
    );
  };
  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Alerts"
        counts={useAlertViewCounts()}
        facts={answer !== null && !filter.isSummary && why === null && <ReadAge at={answer.at} />}
        actions={isLab ? <SendTest /> : areOriginals && <ChooseInflux />}
      />
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
        <FilterBar>
          <HistoryFilters filter={filter} hasHistory={whyNone === undefined} />
        </FilterBar>
        {body()}
      </div>
    </div>
  );
}

/** Sends a test alert from a member that the user chooses, to show how that member's alerts reach the owners. */
function SendTest(): ReactElement {
  const [actions, running] = [useActions(), useAnswering()];
  const wanted = useSession((state) => state.topic);
  const topic = useHost(({ topics }) => (topics.find((each) => each.topic === wanted) ?? topics[0])?.topic);
  const isOff = topic === undefined || running.length === 0;
  const trigger = (
    <Button icon={Send} isOff={isOff}>
      Send test alert
    </Button>
  );
  if (isOff) return trigger;
  const items = running.map((name) => ({
    name: `From ${name}`,
    detail: topic,
    run: () => {
      // From the second time on, it only repeats a level, and the members' history just counts those.
      setHistoryFilter({ ...freshFilter, isSeen: true });
      void actions.testAlert(topic, name);
    },
  }));
  return <ButtonMenu label="Send test alert" width={220} groups={[items]} trigger={trigger} />;
}

interface MissingProps {
  readonly page: HistoryPage;
  /** The member that has answered. */
  readonly member: string;
  readonly notAsked: HistoryPage['not-asked'];
  readonly onAsk: (member: string) => void;
}

function Missing({ page, member, notAsked, onAsk }: MissingProps): ReactElement {
  const nameOf = useNameOf(page.members);
  const host = useHost((state) => state);
  const reasons = new Map(
    notAsked.map(({ member: id, reason }) => [nameOf(id), absenceOf(host, member, id) ?? reason]),
  );
  const completeFrom = page['complete-from'];
  return (
    <>
      {completeFrom !== undefined && (
        <TroubleLine isBad={false}>
          <span>
            <b className="font-semibold">Older entries may be missing.</b> The members that responded have the whole
            history only from {dayAndTime(Date.parse(completeFrom), wallNow())}.
          </span>
        </TroubleLine>
      )}
      {reasons.size > 0 && (
        <TroubleLine isBad={false}>
          <span>
            <b className="font-semibold">Entries may be missing.</b>{' '}
            {Array.from(reasons, ([name, reason]) => `${name} could not be asked, because ${reason}.`).join(' ')}
          </span>
        </TroubleLine>
      )}
      <OtherClusters member={member} addresses={page.members} onAsk={onAsk} />
    </>
  );
}

/** The member that has answered can't tell a crash from a split, but the window often can. Null if it can't. */
function absenceOf(host: HostState, asked: string, id: string): string | null {
  const missed = memberOf(host.members, id);
  if (missed === undefined || viewOf(host, asked, missed.name)?.status !== 'dead') return null;
  if (missed.process === 'running') return `it is cut off from ${asked}`;
  return missed.process === 'crashed' || missed.process === 'stopped' ? 'it is down' : null;
}

function NoEntries({ page, filter }: { readonly page: HistoryPage; readonly filter: HistoryFilter }): ReactElement {
  if (page.oldest === null)
    return (
      <EmptyPanel icon={History} title="The history is empty" action={<RaiseAlert />}>
        The members record each change of an alert’s level, also while the app is closed.
      </EmptyPanel>
    );
  const oldest = Date.parse(page.oldest);
  const day = dayName(oldest, wallNow());
  const hasId = filter.text.trim() !== '' && !filter.text.includes('=');
  return (
    <EmptyPanel
      icon={SearchX}
      title={isNarrowed(filter) ? 'No matching entries' : 'No entries in this time'}
      action={
        <span className="flex flex-wrap justify-center gap-2">
          {filter.time !== wholeHistory && (
            <Button onClick={() => setHistoryFilter({ ...filter, time: wholeHistory })}>Search all 30 days</Button>
          )}
          {isNarrowed(filter) && <Button onClick={() => setHistoryFilter(freshFilter)}>Clear filters</Button>}
          <SeeInRule text={filter.text} />
        </span>
      }
    >
      The history begins {/^\d/.test(day) ? `on ${day}` : day.toLowerCase()} at {hourMinute(oldest)}.
      {hasId && ' Words are looked for in alert IDs. To search by a tag, write it like host=db-01.'}
    </EmptyPanel>
  );
}
