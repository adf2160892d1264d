/** The events that the app has seen, each with its way through the members. It also works for the past and for films. */
import { Bell, ChevronDown, Clock, Flame, SearchX, Send, Split } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import type { AlertRecord, LevelName } from '../../../../electron/contract/state.ts';
import { useAlertViewCounts } from '../../../shared/alerts/use-firing.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost, useIsLab, useIsPast, useLacks, useWorld } from '../../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../../shared/screen/screen-header.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { useHeldList } from '../../../shared/screen/use-held-list.ts';
import { countAlerts, filterAlerts, type AlertCounts, type AlertFilter } from '../../../state/selectors/alerts.ts';
import { age, counted, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { EmptyPanel } from '../../../ui/panels.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { Spoken } from '../../../ui/spoken.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { AlertDetail } from './alert-detail.tsx';
import { AlertList } from './alert-list.tsx';

export function TracesView(): ReactElement {
  const alerts = useHost((host) => host.alerts);
  const [filter, setFilter] = useState<AlertFilter>({ level: null, topic: null, text: '' });
  const counts = useMemo(() => countAlerts(alerts), [alerts]);
  const viewCounts = useAlertViewCounts();
  return (
    <>
      <ScreenHeader
        title="Alerts"
        counts={viewCounts}
        facts={<AlertFacts counts={counts} />}
        actions={<AlertActions filter={filter} onFilter={setFilter} />}
      />
      {alerts.length === 0 ? (
        <NoAlerts />
      ) : (
        <AlertBody alerts={alerts} filter={filter} onFilter={setFilter} counts={counts} />
      )}
    </>
  );
}

/** These counts are shown even if they are 0. The user should see, for example, that nothing was lost. */
const shownAtZero: ReadonlySet<string> = new Set(['delivered once', 'duplicates', 'lost']);

function AlertFacts({ counts }: { readonly counts: AlertCounts }): ReactElement | null {
  const { isNarrow } = useFrame();
  const isLab = useIsLab();
  if (counts.events === 0) return null;
  if (!isLab) return <RemoteFacts counts={counts} />;
  // Apart from `takenOver`, these counts add up to the number of events in the list. `takenOver` is a subset of `once`.
  const all: readonly (readonly [number, string])[] = [
    [counts.once, 'delivered once'],
    [counts.takenOver, 'of them after a takeover'],
    [counts.inline, 'inline'],
    [counts.partial, 'partly delivered'],
    [counts.unsent, 'not delivered'],
    [counts.unchanged, 'not sent again'],
    [counts.pending, 'in progress'],
    [counts.duplicates, counts.duplicates === 1 ? 'duplicate' : 'duplicates'],
    [counts.lost, 'lost'],
  ];
  const facts = all.filter(([count, word]) => count > 0 || shownAtZero.has(word));
  return (
    <>
      {facts.slice(0, isNarrow ? 2 : facts.length).map(([count, word]) => (
        <Fact key={word}>
          <b className="num">{figure(count)}</b> {word}
        </Fact>
      ))}
    </>
  );
}

/** Only the number of waiting events comes from the members. Nobody counts what the receivers of a remote cluster get. */
function RemoteFacts({ counts }: { readonly counts: AlertCounts }): ReactElement {
  const waiting = useHost((host) => host.topics.reduce((sum, { pending }) => sum + pending, 0));
  const oneIn = useHost((host) => host.connection?.eventsOneIn ?? 1);
  const failed = counts.unsent + counts.partial;
  return (
    <>
      <Fact>
        <b className="num">{figure(waiting)}</b> in progress
      </Fact>
      <Fact>
        {oneIn > 1 ? `a sample: 1 in ${figure(oneIn)} events` : `the last ${counted(counts.events, 'event')} seen`}
      </Fact>
      {failed > 0 && <Fact>{figure(failed)} not fully delivered</Fact>}
      <Fact>
        {counts.duplicates > 0 ? `at least ${counted(counts.duplicates, 'duplicate')}` : 'duplicates unknown'}
      </Fact>
    </>
  );
}

function AlertActions({
  filter,
  onFilter,
}: {
  readonly filter: AlertFilter;
  readonly onFilter: (filter: AlertFilter) => void;
}): ReactElement {
  const { isNarrow } = useFrame();
  const isLab = useIsLab();
  return (
    <>
      <TopicFilter filter={filter} onFilter={onFilter} />
      <SearchField
        label="Filter by ID or member"
        value={filter.text}
        onChange={(text) => onFilter({ ...filter, text })}
        className="w-44 min-w-20 [&>input]:text-ellipsis"
      />
      {isLab && <SendTest isBare={isNarrow} />}
    </>
  );
}

function TopicFilter({
  filter,
  onFilter,
}: {
  readonly filter: AlertFilter;
  readonly onFilter: (filter: AlertFilter) => void;
}): ReactElement {
  const names = useHost((host) =>
    [...new Set([...host.topics.map((topic) => topic.topic), ...host.alerts.map((alert) => alert.topic)])].join('\n'),
  );
  const topics = names === '' ? [] : names.split('\n');
  return (
    <ButtonMenu
      label="Topic filter"
      groups={[
        [{ name: 'All topics', isChecked: filter.topic === null, run: () => onFilter({ ...filter, topic: null }) }],
        ...(topics.length === 0
          ? []
          : [
              topics.map((topic) => ({
                name: topic,
                isChecked: filter.topic === topic,
                run: () => onFilter({ ...filter, topic }),
              })),
            ]),
      ]}
      trigger={
        <button
          type="button"
          className="flex h-7 w-34 min-w-28 items-center gap-2 rounded-sm bg-sunken px-[9px] text-xs shadow-line hover:bg-overlay"
        >
          <Spoken layout="through" name="Topic filter">
            <Icon of={Split} size={13} />
            <span className="overflow-hidden text-ellipsis">{filter.topic ?? 'All topics'}</span>
            <Icon of={ChevronDown} size={13} className="ml-auto" />
          </Spoken>
        </button>
      }
    />
  );
}

/** Sends a test alert from a member that the user chooses, to show how that member's alerts reach the owners. */
function SendTest({ isBare }: { readonly isBare: boolean }): ReactElement | null {
  const actions = useActions();
  const topics = useHost((host) => host.topics);
  const members = useHost((host) => host.members);
  const wanted = useSession((state) => state.topic);
  const topic = topics.find((each) => each.topic === wanted) ?? topics[0];
  const running = members.filter((member) => member.process === 'running');
  const trigger = (
    <Button icon={Send} bare={isBare} aria-label="Send test alert" isOff={topic === undefined || running.length === 0}>
      {isBare ? null : 'Send test alert'}
    </Button>
  );
  if (topic === undefined || running.length === 0) return trigger;
  return (
    <ButtonMenu
      label="Send test alert"
      width={220}
      groups={[
        running.map((member) => ({
          name: `From ${member.name}`,
          detail: topic.topic,
          run: () => void actions.testAlert(topic.topic, member.name),
        })),
      ]}
      trigger={trigger}
    />
  );
}

interface AlertBodyProps {
  readonly alerts: readonly AlertRecord[];
  readonly filter: AlertFilter;
  readonly counts: AlertCounts;
  readonly onFilter: (filter: AlertFilter) => void;
}

function AlertBody({ alerts, filter, counts, onFilter }: AlertBodyProps): ReactElement | null {
  const host = useWorld((world) => world.host);
  const chosenKey = useSession((state) => state.alertKey);
  const held = useHeldList(alerts);
  const shown = useMemo(() => filterAlerts(held.list, filter), [held.list, filter]);
  const { isNarrow, isSlim } = useFrame();
  const width = isSlim ? 'h-2/5 border-b' : isNarrow ? 'w-[324px] border-r' : 'w-[372px] border-r';
  const chosen = shown.find((alert) => alert.key === chosenKey) ?? shown[0];
  if (host === null) return null;
  return (
    <div data-region="canvas" className={classes('flex min-h-0 flex-1', isSlim && 'flex-col')}>
      <div className={classes('flex min-h-0 shrink-0 flex-col border-line-1', width)}>
        <div className="flex h-10 shrink-0 items-center border-b border-line-1 pr-3 pl-5">
          <SeverityChoice filter={filter} counts={counts} onFilter={onFilter} />
          <Staleness />
        </div>
        {shown.length === 0 ? (
          <EmptyPanel
            icon={SearchX}
            title="No matching events"
            action={<Button onClick={() => onFilter({ level: null, topic: null, text: '' })}>Clear filter</Button>}
          />
        ) : (
          <AlertList
            host={host}
            alerts={shown}
            chosen={chosen?.key ?? null}
            onChoose={(key) => session.setState({ alertKey: key })}
            unseen={held.unseen}
            onShowNew={held.release}
            onScrolled={held.setAtTop}
          />
        )}
      </div>
      {chosen !== undefined && <AlertDetail alert={chosen} />}
    </div>
  );
}

function SeverityChoice({
  filter,
  counts,
  onFilter,
}: Pick<AlertBodyProps, 'filter' | 'counts' | 'onFilter'>): ReactElement {
  const levels: readonly LevelName[] = ['CRITICAL', 'WARNING', 'INFO', 'OK'];
  return (
    <Segmented<LevelName | 'All'>
      label="Severity"
      isTight
      value={filter.level ?? 'All'}
      onChange={(value) => onFilter({ ...filter, level: value === 'All' ? null : value })}
      segments={[
        { value: 'All', label: 'All', name: 'All' },
        ...levels.map((level) => ({
          value: level,
          name: level,
          label: (
            <>
              <SeverityGlyph of={level} size={12} />
              <span className="num">{figure(counts.byLevel[level])}</span>
            </>
          ),
        })),
      ]}
    />
  );
}

/** Shows how old the list is. The list is not updated while the connection is down. */
function Staleness(): ReactElement {
  const isLost = useWorld((world) => world.connection === 'lost');
  const since = useWorld((world) => world.connectionSince);
  const { isNarrow } = useFrame();
  const now = useNow(1000);
  if (isLost) {
    return (
      <span className="ml-auto">
        <Chip tone="suspect">
          <Icon of={Clock} size={11} />
          {age(now - since)} old
        </Chip>
      </span>
    );
  }
  return <>{!isNarrow && <span className="ml-auto text-xs text-ink-3">newest first</span>}</>;
}

function NoAlerts(): ReactElement {
  const isPast = useIsPast();
  const isLab = useIsLab();
  const lacksAlerts = useLacks('alerts');
  const actions = useActions();
  const host = useHost(
    (state) => state.data.hosts.find((each) => each.host === 'web-03')?.host ?? state.data.hosts[0]?.host ?? null,
  );
  if (lacksAlerts) return <EmptyPanel icon={Bell} title="These members don't report single events" />;
  return (
    <div data-region="canvas" className="min-h-0 flex-1">
      <EmptyPanel
        icon={Bell}
        title={isLab ? 'No alerts yet' : 'No events seen yet'}
        action={
          host !== null &&
          !isPast && (
            <Button icon={Flame} onClick={() => actions.incident(host, 'hot')}>
              Make {host} run hot
            </Button>
          )
        }
      >
        {isLab
          ? 'Increase the load on one host and watch what the cluster does.'
          : 'While the app is open, it traces events through the members here. Firing lists the alerts that are already open.'}
      </EmptyPanel>
    </div>
  );
}
