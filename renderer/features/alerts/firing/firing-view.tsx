/** The alerts that are not OK at the moment, as the members list them. */
import { ChevronRight, CircleCheck, CircleHelp, RefreshCw } from 'lucide-react';
import { useCallback, useEffect, useMemo, useRef, useState, type ReactElement } from 'react';
import { unreadTopicsText } from '../../../../electron/contract/firing.ts';
import {
  filterFiring,
  noFilter,
  searchTexts,
  stateFilters,
  type Firing,
  type FiringFilter,
  type FiringLevel,
} from '../../../../member/api/firing-account.ts';
import { isFromChronograf, mentionsRule } from '../../../../member/base/rules/rule-name.ts';
import { LevelCounts } from '../../../shared/alerts/level-counts.tsx';
import { firingLists, useAlertViewCounts, useFiring, type ClusterFiring } from '../../../shared/alerts/use-firing.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useLives } from '../../../shared/api/use-source.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useAddress, useCanChange, useLab } from '../../../shared/app/lab-context.tsx';
import { useWantedSearch } from '../../../shared/app/session.ts';
import { hurry } from '../../../shared/query/query-client.ts';
import { greyWhenStale, NoMatches, ReadAge, TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { ScreenHeader } from '../../../shared/screen-parts/screen-header.tsx';
import { useRuleNames } from '../../../shared/tasks/rule-names.tsx';
import { kapacitorCommand, showTopicCommand } from '../../../state/selectors/commands.ts';
import { staleMs } from '../../../state/selectors/remote-story.ts';
import { age, counted, figure, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { useWallNow } from '../../../ui/use-now.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { FilterButton, FilterChips, type Facet } from '../../../ui/filter.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../../ui/panels.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { groupingOptions, levelOptions, stateOptions } from './firing-facets.ts';
import { FiringInspector } from './firing-inspector.tsx';
import { FiringList, type Selection } from './firing-list.tsx';
import { filterUnread, type Grouping } from './firing-rows.ts';
import { HeartbeatLine } from './heartbeat-line.tsx';
import { RefusedRecoveries } from './refused-recoveries.tsx';
import { useAlertActions } from './use-alert-actions.tsx';
import { useFiringLabels, type FiringLabels } from './use-firing-labels.ts';

const none: readonly Firing[] = [];

export default function FiringView(): ReactElement {
  const firing = useFiring();
  const alerts = firing.incidents ?? none;
  const { filter, setFilter, grouping, facets } = useFiringFilter(firing);
  const labels = useFiringLabels(alerts, firing.capable[0] ?? null);

  const banners = (
    <>
      <Trouble firing={firing} labels={labels} onShowFailing={() => setFilter({ ...noFilter, state: 'failing' })} />
      <HeartbeatLine alerts={firing.alerts ?? none} />
      <RefusedRecoveries lists={firing.lists} />
      <FilterChips facets={facets} />
    </>
  );

  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Alerts"
        counts={useAlertViewCounts()}
        facts={firing.alerts !== null && <FiringAge members={firing.members} />}
        actions={
          <>
            <SearchField
              label="Search ID, message or tag=value"
              value={filter.text}
              onChange={(text) => setFilter({ ...filter, text })}
              className="w-[250px] min-w-20 [&>input]:text-ellipsis"
            />
            <FilterButton facets={facets} />
          </>
        }
      />
      {alerts.length > 0 ? (
        <FiringBody
          firing={firing}
          alerts={alerts}
          labels={labels}
          banners={banners}
          grouping={grouping}
          filter={filter}
          onFilter={setFilter}
        />
      ) : (
        <>
          {banners}
          <NoAlerts firing={firing} />
        </>
      )}
    </div>
  );
}

function useFiringFilter({ incidents: alerts, unreadOpen, capable }: ClusterFiring) {
  const [filter, setFilter] = useState({ ...noFilter, text: useWantedSearch() });
  const [chosenGrouping, setGrouping] = useState<Grouping | null>(null);
  const hasStates = capable.length > 0;
  const usualGrouping = hasStates ? 'task' : 'topic';
  const grouping = chosenGrouping ?? usualGrouping;

  const facets = useMemo((): readonly Facet[] => {
    const read = alerts ?? none;
    const byLevel: Facet<FiringLevel | null> = {
      name: 'Level',
      value: filter.level,
      defaultValue: null,
      options: levelOptions([...read, ...unreadOpen]),
      onChange: (level) => setFilter((before) => ({ ...before, level })),
    };
    const byState: Facet<FiringFilter['state']> = {
      name: 'State',
      value: filter.state,
      defaultValue: null,
      options: stateOptions(read),
      onChange: (state) => setFilter((before) => ({ ...before, state })),
    };
    const groupBy: Facet<Grouping> = {
      name: 'Group by',
      value: grouping,
      defaultValue: usualGrouping,
      options: groupingOptions(read),
      onChange: setGrouping,
    };

    return hasStates ? [byLevel, byState, groupBy] : [byLevel, groupBy];
  }, [alerts, unreadOpen, filter.level, filter.state, grouping, usualGrouping, hasStates]);

  return { filter, setFilter, grouping, facets };
}

function NoAlerts({ firing }: { readonly firing: ClusterFiring }): ReactElement {
  const isLost = useAnswering().length === 0;
  const ageMs = useWallNow(1_000) - useOldestReadAt(firing.members);
  if (firing.alerts === null) return <Unread members={firing.members} />;

  // An original's topics are read in turns, so an old reading alone doesn't mean that it is lost.
  const isOutdated = isLost || (ageMs > staleMs && firing.capable.length > 0);
  if (isOutdated)
    return (
      <div data-region="canvas" className="min-h-0 flex-1">
        <EmptyPanel icon={CircleHelp} title="It is unknown whether anything is firing">
          {firing.isWhole && `Nothing was firing ${age(Math.max(0, ageMs))} ago.`}
        </EmptyPanel>
      </div>
    );

  return (
    <div data-region="canvas" className="min-h-0 flex-1">
      <EmptyPanel icon={firing.isWhole ? CircleCheck : CircleHelp} title={emptyTitle(firing)} />
    </div>
  );
}

function emptyTitle({ isWhole, unreadOpen }: ClusterFiring): string {
  if (isWhole) return 'Nothing is firing';
  const isKnown = unreadOpen.length > 0;
  return isKnown ? 'The alerts that are firing have not been read' : 'It is unknown whether anything is firing';
}

/** When the oldest part of the list was read. Infinite if none has been. */
function useOldestReadAt(members: readonly string[]): number {
  const times = [...useLives(firingLists, members).values()].flatMap(({ value, readAt }) => [
    readAt ?? Infinity,
    ...Array.from(value?.topics?.values() ?? [], ({ outdatedAt }) => outdatedAt ?? Infinity),
  ]);
  return times.reduce((oldest, time) => Math.min(oldest, time), Infinity);
}

function FiringAge({ members }: { readonly members: readonly string[] }): ReactElement | null {
  const at = useOldestReadAt(members);
  return at === Infinity ? null : <ReadAge at={at} />;
}

function Unread({ members }: { readonly members: readonly string[] }): ReactElement {
  const lives = [...useLives(firingLists, members).values()];
  const [first] = lives;
  if (first !== undefined && first.error !== null && lives.every(({ error }) => error !== null))
    return (
      <ErrorPanel
        title="It is unknown what is firing."
        original={first.error.message}
        next="No member could be read."
        onRetry={readAgain}
      />
    );
  return (
    <LoadingPanel what={lives.find(({ progress }) => progress !== undefined)?.progress ?? 'Reading what is firing'} />
  );
}

function Trouble({
  firing,
  labels,
  onShowFailing,
}: {
  readonly labels: FiringLabels;
  readonly firing: ClusterFiring;
  readonly onShowFailing: () => void;
}): ReactElement | null {
  const { incidents: alerts, isWhole } = firing;
  const failing = useMemo(() => alerts?.filter(stateFilters.failing) ?? [], [alerts]);
  if (alerts === null) return null;
  const stranded = alerts.filter(({ state }) => state === 'no-owner').length;
  const handlers = [...new Set(failing.flatMap((alert) => labels.failingReceiver(alert) || []))];
  return (
    <>
      {stranded > 0 && (
        <TroubleLine isBad>
          <span>
            <b className="font-semibold">{counted(stranded, 'alert has', 'alerts have')} reached no owner.</b> Nobody is
            told until an owner of the topic is back.
          </span>
        </TroubleLine>
      )}
      {failing.length > 0 && (
        <TroubleLine isBad icon={RefreshCw}>
          <span className="min-w-0 flex-1" title={failing[0]?.failure?.error}>
            <b className="font-semibold">
              {counted(failing.length, 'alert has', 'alerts have')} not reached{' '}
              {handlers.length > 3 ? counted(handlers.length, 'handler') : listed(handlers)}.
            </b>
          </span>
          <Button look="ghost" className="-mr-1 text-xs text-ink-1!" onClick={onShowFailing}>
            {failing.length === 1 ? 'Show it' : `Show these ${figure(failing.length)}`}
            <Icon of={ChevronRight} size={14} />
          </Button>
        </TroubleLine>
      )}
      {!isWhole && <Incomplete firing={firing} alerts={alerts} />}
    </>
  );
}

/** An original lists the levels of all topics at once, long before their alerts have been read. */
function Incomplete({
  firing: { topics, unread, unreadOpen: open, lists },
  alerts,
}: {
  readonly firing: ClusterFiring;
  readonly alerts: readonly Firing[];
}): ReactElement {
  const read = [...lists.values()].flatMap((list) => [...(list.topics ?? [])]);
  const failed = [...new Set(read.flatMap(([id, { failedAt }]) => (failedAt === undefined ? [] : id)))];

  return (
    <TroubleLine isBad={false}>
      <span>
        <b className="font-semibold">
          {topics.unread > 0
            ? `${figure(topics.unread)} of ${counted(topics.all, 'topic')} ${topics.failed === topics.unread ? 'could not' : 'must still'} be read.`
            : `${listed(unread)} ${unread.length === 1 ? 'has' : 'have'} not been read.`}
        </b>{' '}
        At least {counted(alerts.length + open.length, 'alert is', 'alerts are')} firing.
        {failed.length > 0 && ` ${unreadTopicsText(failed)}`}
      </span>
      {open.length > 0 && <LevelCounts of={[...alerts, ...open]} />}
    </TroubleLine>
  );
}

interface FiringBodyProps {
  readonly firing: ClusterFiring;
  readonly alerts: readonly Firing[];
  readonly labels: FiringLabels;
  /** Shown above the list, beside the inspector. */
  readonly banners: ReactElement;
  readonly grouping: string;
  readonly filter: FiringFilter;
  readonly onFilter: (filter: FiringFilter) => void;
}

function FiringBody({
  firing: { capable, lists, unreadOpen },
  alerts,
  labels,
  banners,
  grouping,
  filter,
  onFilter,
}: FiringBodyProps): ReactElement {
  const { isNarrow } = useFrame();
  const members = [...lists.keys()];
  const address = useAddress(members[0] ?? null);
  const hasRuleIds = useMemo(() => alerts.some(({ task = '' }) => isFromChronograf(task)), [alerts]);
  const nameOf = useRuleNames(hasRuleIds || unreadOpen.some(({ topic }) => mentionsRule(topic)));
  const texts = useMemo(() => searchTexts(alerts, nameOf), [alerts, nameOf]);
  const shown = useMemo(() => filterFiring(texts, filter), [texts, filter]);
  const unread = useMemo(() => filterUnread(unreadOpen, filter, nameOf), [unreadOpen, filter, nameOf]);
  const onMoved = useReadWhenMoved(unread.length > 0, filter.text);
  const [selection, setSelection] = useState<Selection>({ chosen: null, marked: new Set() });
  /** Null until the user opens or closes the inspector. It is then shown if there is room. */
  const [wantsInspector, setWantsInspector] = useState<boolean | null>(null);
  const hasStates = capable.length > 0;
  const offered = useAlertActions(capable);
  const actions = useCanChange() && hasStates ? offered : null;
  const marked = selection.marked.size === 0 ? [] : shown.filter(({ key }) => selection.marked.has(key));
  const alert = shown.find(({ key }) => key === selection.chosen) ?? marked[0] ?? shown[0];

  const closeInspector = (): void => {
    setWantsInspector(false);
    document.querySelector<HTMLElement>('[aria-label="Firing alerts"]')?.focus();
  };

  return (
    <div
      data-region="canvas"
      className="relative flex min-h-0 flex-1"
      onScrollCapture={onMoved}
      onKeyDown={({ key }) => key === 'Escape' && isNarrow && closeInspector()}
    >
      <div className="flex min-h-0 min-w-0 flex-1 flex-col">
        {banners}
        {shown.length + unread.length === 0 ? (
          <NoMatches what="alerts" onClear={() => onFilter(noFilter)} />
        ) : (
          <FiringList
            key={`${grouping} ${filter.level} ${filter.state}`}
            alerts={shown}
            unread={unread}
            grouping={grouping}
            isSearching={filter.text.trim() !== '' || filter.state !== null}
            hasStates={hasStates}
            nameOf={nameOf}
            labels={labels}
            selection={selection}
            onSelect={setSelection}
            onOpen={() => setWantsInspector(true)}
            actions={actions}
          />
        )}
        <OfferCommand
          line={hasStates ? kapacitorCommand(address, 'firing') : showTopicCommand(alert?.topic ?? 'TOPIC')}
        />
      </div>
      {alert !== undefined && (wantsInspector ?? !isNarrow) && (
        <FiringInspector
          alert={alert}
          targets={marked.length > 0 ? marked : [alert]}
          members={members}
          hasStates={hasStates}
          actions={actions}
          onClose={closeInspector}
        />
      )}
      {offered.dialog}
    </div>
  );
}

const settleMs = 400;

/**
 * A large original's next routine reading may be a minute away. So once a search or a scroll has ended, the unread
 * topics that it shows are read at once. Returns the function to call while the list scrolls.
 */
function useReadWhenMoved(hasUnread: boolean, search: string): () => void {
  const { bridge } = useLab();
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const onMoved = useCallback((): void => {
    clearTimeout(timer.current);
    if (hasUnread) timer.current = setTimeout(() => hurry(bridge, firingLists.name), settleMs);
  }, [bridge, hasUnread]);
  useEffect(() => {
    if (search !== '') onMoved();
    return () => clearTimeout(timer.current);
  }, [search, onMoved]);
  return onMoved;
}
