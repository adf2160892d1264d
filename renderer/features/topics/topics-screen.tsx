import { FileCode, Plus, SearchX, Split } from 'lucide-react';
import { useEffect, useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { hasMod } from '../../shared/app/keys.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanChange, useHost, useLacks } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { openNewHandler, session, useSession } from '../../shared/app/session.ts';
import { stepsInText, topicScene, type Owner } from '../../state/selectors/deliveries.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { age, counted, figure, listed } from '../../state/selectors/words.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { Button } from '../../ui/button.tsx';
import { Chip, SeverityChip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { EmptyPanel, ErrorPanel, Foot, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { useNow } from '../../ui/use-now.ts';
import { BacklogList } from './backlog-list.tsx';
import { HandlerPane } from './handler-pane.tsx';
import { TopicTable } from './topic-table.tsx';
import { useEditing, type Editing } from './use-editing.ts';
import { filterTopics, useTopicData, type TopicData, type TopicRow } from './use-topic-data.ts';
import { fedTopics } from '../../../member/handlers/check/routes.ts';
import { handlerRows, lastEvents } from './who-gets-it.ts';
import { WhoTable } from './who-table.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';

/** What a new handler's topic is called at first, if there is none to choose. */
const firstTopic = 'alerts';

export default function TopicsScreen(): ReactElement {
  const asked = useSession((state) => state.wantedHandler);
  const [own, setOwn] = useState<string | null>(null);
  const [filter, setFilter] = useState('');
  const keepListed = (name: string): void => {
    setOwn(name);
    setFilter('');
  };
  if (asked !== null && asked !== own) keepListed(asked);
  const [shown, setShown] = useState<readonly string[]>([]);
  const data = useTopicData(own, shown);
  const host = useHost((state) => state);
  const wanted = useSession((state) => state.topic);
  const rows = filterTopics(data.rows, filter);
  const usual = shownTopic(host, wanted)?.topic;
  const topic = rows.find((row) => row.topic === wanted) ?? rows.find((row) => row.topic === usual) ?? rows[0] ?? null;
  const editing = useEditing(data, topic?.topic ?? null, (name) => {
    keepListed(name);
    session.setState({ topic: name });
  });
  const needed = neededTopics(topic, data, editing);
  if (needed.join() !== shown.join()) setShown(needed);
  useEffect(() => {
    if (asked === null || asked !== topic?.topic) return;
    session.setState({ wantedHandler: null });
    editing.create();
  });
  const create = topic === null ? () => openNewHandler(own ?? firstTopic) : editing.create;
  const canChange = useCanChange();
  return (
    <>
      <ScreenHeader
        title="Topics and handlers"
        facts={<TopicFacts data={data} />}
        actions={
          <>
            <SearchField label="Filter topics" value={filter} onChange={setFilter} className="w-44" />
            {canChange && (
              <Button needs="change" icon={Plus} onClick={create}>
                New handler
              </Button>
            )}
          </>
        }
      />
      <BacklogList />
      {data.rows.length === 0 ? (
        <EmptyPanel icon={Split} title="No topics yet">
          A topic appears when a task names it, as with <span className="mono">.topic(&apos;cpu&apos;)</span>, or when
          you give it a handler.
        </EmptyPanel>
      ) : topic === null ? (
        <EmptyPanel
          icon={SearchX}
          title="No matching topics"
          action={<Button onClick={() => setFilter('')}>Clear filter</Button>}
        />
      ) : (
        <Body data={data} rows={rows} topic={topic} editing={editing} />
      )}
    </>
  );
}

/** The chosen topic, that of the edited handler, and all that they feed. The search for a loop needs their handlers. */
function neededTopics(topic: TopicRow | null, data: TopicData, editing: Editing): readonly string[] {
  const handlers = withEdited(data, editing);
  const needed = new Set([topic?.topic ?? [], editedTopic(editing) ?? []].flat());
  for (const name of needed) for (const fed of handlers.get(name)?.flatMap(fedTopics) ?? []) needed.add(fed);
  return [...needed];
}

function TopicFacts({ data }: { readonly data: TopicData }): ReactElement | null {
  const { isNarrow } = useFrame();
  const areOriginals = useLacks('members');
  const count = data.rows.reduce((sum, { state, handlers }) => sum + (state.handlers?.length ?? handlers), 0);
  const publishing = [...data.handlers.values()].flat().filter((handler) => fedTopics(handler).length > 0).length;
  if (isNarrow || data.rows.length === 0) return null;
  return (
    <>
      {areOriginals && <Fact>handlers on {data.member} only; InfluxData’s Kapacitor does not sync them</Fact>}
      <Fact>
        <b className="num">{figure(data.rows.length)}</b> {data.rows.length === 1 ? 'topic' : 'topics'}
      </Fact>
      <Fact>
        <b className="num">{figure(count)}</b> {count === 1 ? 'handler' : 'handlers'}
        {areOriginals && data.rows.some(({ state }) => state.handlers === null) && ' so far'}
      </Fact>
      {publishing > 0 && (
        <Fact>
          <b className="num">{figure(publishing)}</b> {publishing === 1 ? 'publishes' : 'publish'} to another topic
        </Fact>
      )}
    </>
  );
}

interface BodyProps {
  readonly data: TopicData;
  readonly rows: readonly TopicRow[];
  readonly topic: TopicRow;
  readonly editing: Editing;
}

const wideColumns = 7;
const narrowColumns = 4;

function Body({ data, rows, topic, editing }: BodyProps): ReactElement {
  const { isNarrow, isSlim } = useFrame();
  const alerts = useHost((host) => host.alerts);
  const count = isNarrow ? narrowColumns : wideColumns;
  const events = useMemo(() => lastEvents(alerts, topic.topic, count), [alerts, topic.topic, count]);
  const canChange = useCanChange();
  const { choice, valid } = editing;
  const who = handlerRows(topic.topic, withEdited(data, editing), events);
  const ownTopic = editedTopic(editing) ?? topic.topic;
  const own = useMemo(() => lastEvents(alerts, ownTopic, count), [alerts, ownTopic, count]);
  const others = (data.handlers.get(ownTopic) ?? []).filter(({ id }) => id !== choice?.id);
  const onKey = (event: KeyboardEvent): void => {
    if (hasMod(event) && event.key.toLowerCase() === 's') {
      event.preventDefault();
      if (editing.isEdited) void editing.save();
    }
    if (hasMod(event) && event.key === 'Enter') {
      event.preventDefault();
      event.currentTarget.querySelector<HTMLElement>('[data-send-test]')?.click();
    }
  };
  return (
    <div
      data-region="canvas"
      onKeyDownCapture={onKey}
      className={classes('flex min-h-0 flex-1', isSlim && 'flex-col overflow-y-auto')}
    >
      <div className={classes('flex min-w-0 flex-1 flex-col border-line-1', isSlim ? 'shrink-0' : 'min-h-0 border-r')}>
        <div
          className={classes(
            'shrink-0 overflow-y-auto',
            rows.length > 12 && (isSlim ? 'max-h-56' : rows.length > 40 ? 'max-h-1/2' : 'max-h-1/3'),
          )}
        >
          <TopicTable rows={rows} shown={topic.topic} onShow={(name) => session.setState({ topic: name })} />
        </div>
        <TopicHead topic={topic} />
        <div className="min-h-0 flex-1 overflow-y-auto">
          {topic.state.handlers === null && topic.state.error !== null ? (
            <ErrorPanel
              title="The handlers could not be read."
              original={topic.state.error}
              next="Retrying shortly."
              onRetry={readAgain}
            />
          ) : topic.state.handlers === null ? (
            <LoadingPanel what={`Reading the handlers from ${data.member ?? 'a member'}`} />
          ) : (
            <WhoTable
              topic={topic.topic}
              rows={who}
              events={events}
              chosen={valid === null || choice === null ? null : { ...valid, id: choice.id ?? valid.id }}
              onChoose={editing.choose}
              onShowTopic={(name) => session.setState({ topic: name })}
              {...(canChange
                ? { onNew: editing.create, onDelete: (handler: HandlerSpec) => void editing.remove(handler) }
                : {})}
            />
          )}
        </div>
        <OfferCommand line={kapacitorCommand(editing.address, 'show-topic', topic.topic)} />
        {!isNarrow && events.length > 0 && (
          <Foot>
            <i className="size-[9px] rounded-full bg-ink-1" />
            receives it
          </Foot>
        )}
      </div>
      <div className={classes('flex min-w-0 flex-col', isSlim ? 'shrink-0' : 'min-h-0 max-w-[542px] basis-[44%]')}>
        {choice === null && topic.state.handlers === null ? null : choice === null ? (
          <EmptyPanel icon={FileCode} title="No handler selected">
            Create a handler to deliver events from <Named text={topic.topic} />.
          </EmptyPanel>
        ) : (
          <HandlerPane
            editing={editing}
            others={others}
            all={[...data.handlers.values()].flat()}
            events={own}
            topics={data.rows.map((row) => row.topic)}
          />
        )}
      </div>
    </div>
  );
}

/**
 * All handlers, including unsaved changes to the one being edited. That way, the table of who receives each event
 * reflects every edit immediately.
 */
function withEdited({ handlers }: TopicData, editing: Editing): ReadonlyMap<string, readonly HandlerSpec[]> {
  const [{ choice, valid }, topic] = [editing, editedTopic(editing)];
  if (choice === null || valid === null || topic === null) return handlers;
  const before = handlers.get(topic) ?? [];
  const shown = { ...valid, topic, id: choice.id ?? valid.id };
  // A new handler is listed already if the members have stored it, but have not answered yet.
  const isListed = before.some(({ id }) => id === shown.id);
  const next = isListed ? before.map((handler) => (handler.id === shown.id ? shown : handler)) : [...before, shown];
  return new Map(handlers).set(topic, next);
}

/** Only a new handler's topic can be changed. */
function editedTopic({ choice, valid }: Editing): string | null {
  return (choice?.id === null ? valid?.topic : undefined) ?? choice?.topic ?? null;
}

/**
 * Shows which member currently handles the topic's events. If the topic's state could not be refreshed, also shows how
 * old it is.
 */
function TopicHead({ topic }: { readonly topic: TopicRow }): ReactElement {
  const host = useHost((state) => state);
  const now = useNow(1000);
  const { owners } = topicScene(host, topic.topic, now);
  const { error, readAt } = topic.state;
  const isDown = owners.some(({ role }) => role === 'silent');
  return (
    <div className="flex h-11 shrink-0 items-center gap-2 border-y border-line-1 pr-3.5 pl-5">
      <h2 className="overflow-hidden text-md font-semibold text-ellipsis whitespace-nowrap">
        <Named text={topic.topic} />
      </h2>
      {isDown ? <Chip tone="dead">owner down</Chip> : (topic.events ?? 0) > 0 && <SeverityChip of={topic.level} />}
      <span className="overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-2">
        {ownersInWords(owners)}
      </span>
      {error !== null && readAt !== null && (
        <span className="ml-auto" title={error}>
          <Chip tone="suspect">{age(now - readAt)} old</Chip>
        </span>
      )}
    </div>
  );
}

function ownersInWords(owners: readonly Owner[]): string {
  const named = (role: Owner['role']): readonly string[] =>
    owners.filter((owner) => owner.role === role).map(({ name }) => name);
  const [handles, silent] = [named('delivers'), named('silent')];
  const doNotAnswer = `${listed(silent)} ${silent.length === 1 ? 'is' : 'are'} not responding`;
  if (owners.length === 0) return '';
  if (silent.length === owners.length) return doNotAnswer;
  const next = owners.find(({ role }) => role === 'standby' || role === 'waits');
  const stepsIn = next === undefined ? '' : `, ${next.name} ${stepsInText(next)}`;
  if (handles.length === 0) return silent.length === 0 ? counted(owners.length, 'owner') : `${doNotAnswer}${stepsIn}`;
  const who = `${listed(handles)} ${handles.length === 1 ? 'handles' : 'handle'}`;
  if (silent.length > 0) return `${who} while ${listed(silent)} ${silent.length === 1 ? 'is' : 'are'} down`;
  return `${who}${stepsIn}`;
}
