/** The alerts that are not OK at the moment, as the members list them. */
import { CircleCheck, CircleHelp } from 'lucide-react';
import { useCallback, useEffect, useMemo, useRef, useState, type ReactElement } from 'react';
import {
  filterFiring,
  noFilter,
  searchTexts,
  stateFilters,
  type Firing,
  type FiringLevel,
  type FiringFilter,
} from '../../../../member/api/firing-account.ts';
import { countLevels, type UnreadTopic } from '../../../shared/alerts/firing.ts';
import { firingLevels, LevelCounts } from '../../../shared/alerts/level-counts.tsx';
import { firingLists, useAlertViewCounts, useFiring, type ClusterFiring } from '../../../shared/alerts/use-firing.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { useLives } from '../../../shared/api/use-source.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useAddress, useCanChange, useLab } from '../../../shared/app/lab-context.tsx';
import {
  Choice,
  countedSegment,
  FilterBar,
  greyWhenStale,
  NoMatches,
  ReadAge,
  TroubleLine,
} from '../../../shared/screen/list-parts.tsx';
import { Fact, ScreenHeader } from '../../../shared/screen/screen-header.tsx';
import { kapacitorCommand, showTopicCommand } from '../../../state/selectors/commands.ts';
import { counted, figure, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Kbd } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { EmptyPanel, ErrorPanel, Foot, LoadingPanel } from '../../../ui/panels.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { FiringInspector } from './firing-inspector.tsx';
import { FiringList, type Selection } from './firing-list.tsx';
import { filterUnread } from './firing-rows.ts';
import { RefusedRecoveries } from './refused-recoveries.tsx';
import { useAlertActions } from './use-alert-actions.tsx';
import { isFromChronograf, mentionsRule } from '../../../../member/base/rule-name.ts';
import { useRuleNames } from '../../../shared/tasks/rule-names.tsx';

const none: readonly Firing[] = [];

export default function FiringView(): ReactElement {
  const firing = useFiring();
  const { isSlim } = useFrame();
  const [filter, setFilter] = useState(noFilter);
  const [wanted, setGrouping] = useState<string | null>(null);
  const alerts = firing.alerts ?? none;
  const { tasks, groupings } = useMemo(() => choicesOf(alerts), [alerts]);
  const grouping = wanted ?? (firing.capable.length > 0 ? 'task' : 'topic');
  return (
    <div className={classes('flex min-h-0 flex-1 flex-col', greyWhenStale)}>
      <ScreenHeader
        title="Alerts"
        counts={useAlertViewCounts()}
        facts={
          firing.alerts !== null && (
            <>
              <Fact>
                <FiringAge members={firing.members} />
              </Fact>
              {firing.capable.length > 0 && tasks.length > 0 && <Fact>from {counted(tasks.length, 'task')}</Fact>}
            </>
          )
        }
        actions={
          <>
            {!isSlim && <Choice label="Group by" value={grouping} options={groupings} onChange={setGrouping} />}
            <SearchField
              label="Search ID, message or tag=value"
              value={filter.text}
              onChange={(text) => setFilter({ ...filter, text })}
              className="w-64 min-w-20 [&>input]:text-ellipsis"
            />
          </>
        }
      />
      <Trouble firing={firing} onShowFailing={() => setFilter({ ...noFilter, state: 'failing' })} />
      <RefusedRecoveries lists={firing.lists} />
      {firing.alerts === null ? (
        <Unread members={firing.members} />
      ) : alerts.length > 0 ? (
        <FiringBody
          firing={firing}
          alerts={alerts}
          tasks={tasks}
          grouping={grouping}
          filter={filter}
          onFilter={setFilter}
        />
      ) : (
        <div data-region="canvas" className="min-h-0 flex-1">
          <EmptyPanel icon={firing.isWhole ? CircleCheck : CircleHelp} title={emptyTitle(firing)} />
        </div>
      )}
    </div>
  );
}

function emptyTitle({ isWhole, unreadOpen }: ClusterFiring): string {
  if (isWhole) return 'Nothing is firing';
  const isKnown = unreadOpen.length > 0;
  return isKnown ? 'The alerts that are firing have not been read' : 'It is unknown whether anything is firing';
}

function choicesOf(alerts: readonly Firing[]) {
  const [tasks, tags] = [new Set<string>(), new Set<string>()];
  for (const alert of alerts) {
    if (alert.task) tasks.add(alert.task);
    for (const name in alert.tags) tags.add(name);
  }
  const groupings = [
    { value: 'task', name: 'Task' },
    { value: 'topic', name: 'Topic' },
    { value: 'none', name: 'Nothing' },
    ...[...tags].sort().map((name) => ({ value: `tag:${name}`, name: `Tag ${name}` })),
  ];
  return { tasks: [...tasks], groupings };
}

/** The age of the oldest part of the list. */
function FiringAge({ members }: { readonly members: readonly string[] }): ReactElement | null {
  const times = [...useLives(firingLists, members).values()].flatMap(({ value, readAt }) => [
    readAt ?? Infinity,
    ...Array.from(value?.topics?.values() ?? [], ({ outdatedAt }) => outdatedAt ?? Infinity),
  ]);
  const at = times.reduce((oldest, time) => Math.min(oldest, time), Infinity);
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
  onShowFailing,
}: {
  readonly firing: ClusterFiring;
  readonly onShowFailing: () => void;
}): ReactElement | null {
  const { alerts, isWhole } = firing;
  const failing = useMemo(() => alerts?.filter(stateFilters.failing) ?? [], [alerts]);
  if (alerts === null) return null;
  const stranded = alerts.filter(({ state }) => state === 'no-owner').length;
  const handlers = [...new Set(failing.flatMap(({ failure }) => failure?.handler ?? []))];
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
        <TroubleLine isBad>
          <span className="min-w-0 flex-1 truncate">
            <b className="font-semibold">
              {counted(failing.length, 'alert has', 'alerts have')} not reached{' '}
              {handlers.length > 3 ? counted(handlers.length, 'handler') : listed(handlers)}.
            </b>{' '}
            {failing[0]?.failure?.error}
          </span>
          <Button onClick={onShowFailing}>
            {failing.length === 1 ? 'Show it' : `Show these ${figure(failing.length)}`}
          </Button>
        </TroubleLine>
      )}
      {!isWhole && <Incomplete firing={firing} alerts={alerts} />}
    </>
  );
}

/** An original lists the levels of all topics at once, long before their alerts have been read. */
function Incomplete({
  firing: { topics, unread, unreadOpen: open },
  alerts,
}: {
  readonly firing: ClusterFiring;
  readonly alerts: readonly Firing[];
}): ReactElement {
  return (
    <TroubleLine isBad={false}>
      <span>
        <b className="font-semibold">
          {topics.unread > 0
            ? `${figure(topics.unread)} of ${counted(topics.all, 'topic')} ${topics.failed === topics.unread ? 'could not' : 'must still'} be read.`
            : `${listed(unread)} ${unread.length === 1 ? 'has' : 'have'} not been read.`}
        </b>{' '}
        At least {counted(alerts.length + open.length, 'alert is', 'alerts are')} firing.
      </span>
      {open.length > 0 && <LevelCounts of={[...alerts, ...open]} />}
    </TroubleLine>
  );
}

interface FiringBodyProps {
  readonly firing: ClusterFiring;
  readonly alerts: readonly Firing[];
  readonly tasks: readonly string[];
  readonly grouping: string;
  readonly filter: FiringFilter;
  readonly onFilter: (filter: FiringFilter) => void;
}

function FiringBody({
  firing: { capable, lists, unreadOpen },
  alerts,
  tasks,
  grouping,
  filter,
  onFilter,
}: FiringBodyProps): ReactElement {
  const { isNarrow } = useFrame();
  const members = [...lists.keys()];
  const address = useAddress(members[0] ?? null);
  const nameOf = useRuleNames(tasks.some(isFromChronograf) || unreadOpen.some(({ topic }) => mentionsRule(topic)));
  const texts = useMemo(() => searchTexts(alerts, nameOf), [alerts, nameOf]);
  const shown = useMemo(() => filterFiring(texts, filter), [texts, filter]);
  const unread = useMemo(() => filterUnread(unreadOpen, filter, nameOf), [unreadOpen, filter, nameOf]);
  const onMoved = useReadWhenMoved(unread.length > 0, filter.text);
  const [selection, setSelection] = useState<Selection>({ chosen: null, marked: new Set() });
  const [isDrawerOpen, setDrawerOpen] = useState(false);
  const hasStates = capable.length > 0;
  const offered = useAlertActions(capable);
  const actions = useCanChange() && hasStates ? offered : null;
  const marked = selection.marked.size === 0 ? [] : shown.filter(({ key }) => selection.marked.has(key));
  const alert = shown.find(({ key }) => key === selection.chosen) ?? marked[0] ?? shown[0];
  return (
    <div
      data-region="canvas"
      className="relative flex min-h-0 flex-1"
      onScrollCapture={onMoved}
      onKeyDown={({ key }) => key === 'Escape' && setDrawerOpen(false)}
    >
      <div className="flex min-h-0 min-w-0 flex-1 flex-col">
        <Filters alerts={alerts} unread={unreadOpen} filter={filter} onFilter={onFilter} hasStates={hasStates} />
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
            selection={selection}
            onSelect={setSelection}
            onOpen={() => setDrawerOpen(true)}
            actions={actions}
          />
        )}
        <OfferCommand
          line={hasStates ? kapacitorCommand(address, 'firing') : showTopicCommand(alert?.topic ?? 'TOPIC')}
        />
        {actions !== null && !isNarrow && (
          <Foot>
            <Kbd>A</Kbd> acknowledge <Kbd>S</Kbd> silence <Kbd>Space</Kbd> select
          </Foot>
        )}
      </div>
      {alert !== undefined && (isDrawerOpen || !isNarrow) && (
        <FiringInspector
          alert={alert}
          targets={marked.length > 0 ? marked : [alert]}
          members={members}
          hasStates={hasStates}
          actions={actions}
          onClose={() => setDrawerOpen(false)}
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
    if (hasUnread) timer.current = setTimeout(() => firingLists.of(bridge).hurry(), settleMs);
  }, [bridge, hasUnread]);
  useEffect(() => {
    if (search !== '') onMoved();
    return () => clearTimeout(timer.current);
  }, [search, onMoved]);
  return onMoved;
}

const stateNames = {
  failing: 'Delivery failing',
  acknowledged: 'Acknowledged',
  silenced: 'Silenced',
  stale: 'Stale',
} as const;

function Filters({
  alerts,
  unread,
  filter,
  onFilter,
  hasStates,
}: Pick<FiringBodyProps, 'alerts' | 'filter' | 'onFilter'> & {
  readonly unread: readonly UnreadTopic[];
  readonly hasStates: boolean;
}): ReactElement {
  const levels = useMemo(() => countLevels([...alerts, ...unread]), [alerts, unread]);
  const states = useMemo(
    () =>
      (['failing', 'acknowledged', 'silenced', 'stale'] as const).map((state) =>
        countedSegment(state, stateNames[state], alerts.filter(stateFilters[state]).length),
      ),
    [alerts],
  );
  return (
    <FilterBar>
      <Segmented<FiringLevel | 'all'>
        label="Level"
        value={filter.level ?? 'all'}
        onChange={(level) => onFilter({ ...filter, level: level === 'all' ? null : level })}
        className="mr-auto"
        segments={[
          countedSegment('all', 'All', alerts.length + unread.length),
          ...firingLevels.map((level) =>
            countedSegment(level, level, levels[level], <SeverityGlyph of={level} size={12} />),
          ),
        ]}
      />
      {hasStates && (
        <Segmented<keyof typeof stateFilters | 'any'>
          label="State"
          isTight
          value={filter.state ?? 'any'}
          onChange={(state) => onFilter({ ...filter, state: state === 'any' ? null : state })}
          segments={[{ value: 'any', label: 'Any state' }, ...states]}
        />
      )}
    </FilterBar>
  );
}
