/** What has happened to alerts, as the members have recorded it. */
import { History, SearchX } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { HistoryPage } from '../../../../member/api/history.ts';
import { useAlertViewCounts } from '../../../shared/alerts/use-firing.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useAddress, useHost, useLacks } from '../../../shared/app/lab-context.tsx';
import { goTo, useSession } from '../../../shared/app/session.ts';
import { Choice, FilterBar, greyWhenStale, ReadAge, TroubleLine } from '../../../shared/screen/list-parts.tsx';
import { Fact, ScreenHeader } from '../../../shared/screen/screen-header.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { dayAndTime, dayName, hourMinute, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { CommandFoot } from '../../../ui/command-foot.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../../ui/panels.tsx';
import { freshFilter, isNarrowed, pathOf, searchOf, wholeHistory, type HistoryFilter } from './history-filter.ts';
import { HistoryFilters } from './history-filters.tsx';
import { HistoryList } from './history-list.tsx';
import { setHistoryFilter, useHistoryFilter } from './open-history.ts';
import { useHistory, useMemberNames } from './use-history.ts';

/** A search over many days may make every member read its whole history, so it is repeated less often. */
const everyMs = ({ time }: HistoryFilter): number => (typeof time === 'string' && time.endsWith('h') ? 2_000 : 10_000);

export default function HistoryView(): ReactElement {
  const filter = useHistoryFilter();
  const cluster = useSession((state) => state.cluster);
  const [answering, areOriginals] = [useAnswering(), useLacks('alerts')];
  const [first, setFirst] = useState<string | null>(null);
  const members = answering.toSorted((a, b) => Number(b === first) - Number(a === first));
  const search = searchOf(filter);
  const path = search.ok ? pathOf(search.value) : '';
  const { answer, error, isAbsent } = useHistory(search.ok && !areOriginals ? members : [], path, everyMs(filter));
  const address = useAddress(answer?.member ?? null);
  const header = (
    <ScreenHeader
      title="Alerts"
      counts={useAlertViewCounts()}
      facts={
        answer !== null && (
          <Fact>
            <ReadAge at={answer.at} />
          </Fact>
        )
      }
    />
  );
  const hasNone = isAbsent || areOriginals;
  const problem = answering.length === 0 ? 'No member is responding.' : error;
  const missing = (notAsked: HistoryPage['not-asked']): ReactNode =>
    answer !== null && <Missing {...answer} notAsked={notAsked} onAsk={setFirst} />;
  const body = (): ReactElement => {
    if (!search.ok) return <EmptyPanel icon={SearchX} title={search.error} />;
    if (answer === null && problem === null) return <LoadingPanel what="Reading the history" />;
    if (answer === null)
      return (
        <ErrorPanel
          title="The history could not be read."
          original={problem ?? ''}
          onRetry={error === null ? undefined : readAgain}
        />
      );
    if (answer.page.entries.length > 0)
      return <HistoryList key={`${cluster} ${path}`} answer={answer} search={search.value} missing={missing} />;
    return (
      <>
        {missing(answer.page['not-asked'])}
        <NoEntries page={answer.page} filter={filter} />
      </>
    );
  };
  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      {header}
      <div data-region="canvas" className="flex min-h-0 flex-1 flex-col">
        {hasNone ? (
          <NoHistory areOriginals={areOriginals} />
        ) : (
          <>
            <FilterBar>
              <HistoryFilters filter={filter} />
            </FilterBar>
            {answer !== null && problem !== null && (
              <TroubleLine isBad>
                <span className="min-w-0 truncate" title={problem}>
                  <b className="font-semibold">This is the history as of {dayAndTime(answer.at, wallNow())}.</b>{' '}
                  {problem}
                </span>
              </TroubleLine>
            )}
            <div className="flex min-h-0 flex-1 flex-col">{body()}</div>
            <CommandFoot
              line={kapacitorCommand(
                address,
                'history',
                ...(search.ok ? search.value.flatMap(([name, value]) => [`-${name}`, value]) : []),
              )}
            />
          </>
        )}
      </div>
    </div>
  );
}

interface MissingProps {
  readonly page: HistoryPage;
  /** The member that has answered. */
  readonly member: string;
  readonly notAsked: HistoryPage['not-asked'];
  readonly onAsk: (member: string) => void;
}

function Missing({ page, member, notAsked, onAsk }: MissingProps): ReactElement {
  const nameOf = useMemberNames(page.members);
  const all = useHost((host) => host.members);
  const reasons = new Map(notAsked.map(({ member: id, reason }) => [nameOf(id), reason]));
  const answering = useAnswering();
  // The app doesn't know the ID of a member that it has never reached.
  const isApart = (id: string | null): boolean =>
    id === null ? all.length > Object.keys(page.members).length : !Object.hasOwn(page.members, id);
  const apart = all.filter(({ name, id }) => name !== member && isApart(id));
  return (
    <>
      {reasons.size > 0 && (
        <TroubleLine isBad={false}>
          <span>
            <b className="font-semibold">Entries may be missing.</b>{' '}
            {Array.from(reasons, ([name, reason]) => `${name} could not be asked, because ${reason}.`).join(' ')}
          </span>
        </TroubleLine>
      )}
      {apart.length > 0 && (
        <TroubleLine isBad={false}>
          <span className="flex-1">
            <b className="font-semibold">This is not the history of {listed(apart.map(({ name }) => name))}.</b>{' '}
            {member} answers only for the members of its own cluster.
          </span>
          <Choice
            label="Ask"
            value={member}
            options={answering.map((name) => ({ value: name, name }))}
            onChange={onAsk}
          />
        </TroubleLine>
      )}
    </>
  );
}

function NoEntries({ page, filter }: { readonly page: HistoryPage; readonly filter: HistoryFilter }): ReactElement {
  if (page.oldest === null)
    return (
      <EmptyPanel icon={History} title="The history is empty">
        The members record each change of an alert’s level, also while the app is closed.
      </EmptyPanel>
    );
  const oldest = Date.parse(page.oldest);
  const day = dayName(oldest, wallNow());
  const hasId = filter.text.trim() !== '' && !filter.text.includes('=');
  return (
    <EmptyPanel
      icon={SearchX}
      title={isNarrowed(filter) ? 'No matching events' : 'No events in this time'}
      action={
        <span className="flex gap-2">
          {filter.time !== wholeHistory && (
            <Button onClick={() => setHistoryFilter({ ...filter, time: wholeHistory })}>Search all 30 days</Button>
          )}
          {isNarrowed(filter) && <Button onClick={() => setHistoryFilter(freshFilter)}>Clear filters</Button>}
        </span>
      }
    >
      The history begins {/^\d/.test(day) ? `on ${day}` : day.toLowerCase()} at {hourMinute(oldest)}.
      {hasId && ' Words are looked for in alert IDs. To search by a tag, write it like host=db-01.'}
    </EmptyPanel>
  );
}

function NoHistory({ areOriginals }: { readonly areOriginals: boolean }): ReactElement {
  return (
    <EmptyPanel
      icon={History}
      title="These members keep no history"
      action={
        <Button onClick={() => goTo('alerts', areOriginals ? 'firing' : 'traces')}>
          {areOriginals ? 'Show what is firing' : 'Show the events that the app has seen'}
        </Button>
      }
    >
      {areOriginals
        ? 'InfluxData’s Kapacitor lists only the current state of each alert.'
        : 'Members keep one from version 0.3.0 on.'}
    </EmptyPanel>
  );
}
