import { Plus, Split, X } from 'lucide-react';
import { useCallback, useEffect, useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { fedTopics } from '../../../member/handlers/check/routes.ts';
import { useFiring } from '../../shared/alerts/use-firing.ts';
import { useBacklogs } from '../../shared/api/backlogs.ts';
import { readAgain } from '../../shared/api/read-again.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { hasMod } from '../../shared/app/keys.ts';
import { useCanChange, useHost, useLacks } from '../../shared/app/lab-context.tsx';
import { openNewHandler, session, useSession, useWantedSearch } from '../../shared/app/session.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { NoMatches, ReadAge, UnknownList } from '../../shared/screen-parts/list-parts.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import { handlerProblems } from '../../shared/verdict/handler-problems.ts';
import { useVerdict } from '../../shared/verdict/use-verdict.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { OfferCommand } from '../../ui/command-offer.tsx';
import { EmptyPanel, ErrorPanel, LoadingPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { useStable } from '../../ui/use-stable.ts';
import { HandlerPane } from './handler-pane.tsx';
import { searchBlocks, topicBlocks, type TopicBlock } from './topic-blocks.ts';
import { TopicPane } from './topic-pane.tsx';
import { TopicTable } from './topic-table.tsx';
import { useEditing, type Editing } from './use-editing.ts';
import { useTopicData, type TopicData } from './use-topic-data.ts';
import { isInlineTopic, lastEvents } from './who-gets-it.ts';

/** What a new handler's topic is called at first, if there is none to choose. */
const firstTopic = 'alerts';

const recentEvents = 7;

export default function TopicsScreen(): ReactElement {
  const [search, setSearch] = useState(useWantedSearch());
  /** The topic that is open in the drawer, by itself or with one of its handlers. */
  const [opened, setOpened] = useState<string | null>(null);
  const [needed, setNeeded] = useState<readonly string[]>([]);
  const { data, blocks, readFrom, readFirst } = useTopicBlocks(opened, needed);
  const canChange = useCanChange();
  const lastTopic = useSession((state) => state.topic);
  const usualTopic = useHost((host) => shownTopic(host, lastTopic)?.topic);

  const show = (topic: string): void => {
    setOpened(topic);
    session.setState({ topic });
  };
  const editing = useEditing(data, opened, show);
  const showTopic = (topic: string): void => {
    editing.close();
    show(topic);
  };

  const neededNow = neededTopics(opened, data, editing);
  if (neededNow.join() !== needed.join()) setNeeded(neededNow);

  const wantedHandler = useSession((state) => state.wantedHandler);
  const wanted = useSession((state) => state.wantedTopic) ?? wantedHandler;
  if (wanted !== null && wanted !== opened) setOpened(wanted);
  if (wanted !== null && search !== '') setSearch('');
  useEffect(() => {
    if (wanted === null) return;

    session.setState({ wantedHandler: null, wantedTopic: null });
    if (wantedHandler === null) editing.close();
    else editing.create();
  });

  const found = searchBlocks(blocks, search);
  const block = blocks.find(({ topic }) => topic === opened);
  const isOpen = block !== undefined;
  const namedTopics = found.map(({ topic }) => topic).filter((topic) => !isInlineTopic(topic));
  const topicForNew = opened ?? namedTopics.find((topic) => topic === usualTopic) ?? namedTopics[0] ?? firstTopic;

  const close = (): void => {
    const row = document.querySelector<HTMLElement>('[data-row][aria-current]');
    row?.focus();
    editing.close();
    setOpened(null);
  };

  return (
    <>
      <ScreenHeader
        title="Topics and handlers"
        facts={<TopicFacts data={data} />}
        actions={
          <>
            <SearchField
              label="Search topics and handlers"
              value={search}
              onChange={setSearch}
              className="w-60 min-w-20"
            />
            {canChange && (
              <Button
                needs="change"
                look={isOpen ? 'plain' : 'primary'}
                icon={Plus}
                onClick={() => openNewHandler(topicForNew)}
              >
                New handler
              </Button>
            )}
          </>
        }
      />
      <ReadError data={data} />
      <div
        data-region="canvas"
        className="relative flex min-h-0 flex-1"
        onKeyDownCapture={(event) => onFormKey(event, editing)}
        onKeyDown={(event) => isClosingKey(event) && close()}
      >
        {blocks.length === 0 && <NoTopics data={data} />}
        {blocks.length > 0 && found.length === 0 && <NoMatches what="topics" onClear={() => setSearch('')} />}
        {found.length > 0 && (
          <TopicTable
            blocks={found}
            chosen={opened === null ? null : { topic: opened, id: editing.choice?.id ?? null }}
            readFrom={readFrom}
            readFirst={readFirst}
            onOpenTopic={showTopic}
            onOpenHandler={(handler) => {
              editing.choose(handler);
              show(handler.topic);
            }}
            onDelete={(handler) => void editing.remove(handler)}
          />
        )}
        {isOpen && <Drawer block={block} data={data} editing={editing} onClose={close} />}
      </div>
      <OfferCommand
        line={
          opened === null
            ? kapacitorCommand(editing.address, 'list', 'topics')
            : kapacitorCommand(editing.address, 'show-topic', opened)
        }
      />
    </>
  );
}

/** The handlers of the `needed` topics, and of the unread ones in view, are read before the others. */
function useTopicBlocks(opened: string | null, needed: readonly string[]) {
  const [inView, setInView] = useState<readonly string[]>([]);
  const readFirst = useCallback((topic: string) => {
    setInView((topics) => [...topics, topic]);
    return () => setInView((topics) => topics.filter((other) => other !== topic));
  }, []);
  const urgent = useMemo(() => [...new Set([...needed, ...inView])], [needed, inView]);

  const { rows: backlogs, readFrom } = useBacklogs();
  const data = useTopicData(opened, urgent, backlogs);
  const { incidents: alerts } = useFiring();
  const troubles = useStable(handlerProblems(useVerdict(({ problems }) => problems)));
  const blocks = useMemo(
    () => topicBlocks(data.rows, { backlogs, troubles, alerts: alerts ?? [] }),
    [data, backlogs, troubles, alerts],
  );

  return { data, blocks, readFrom, readFirst };
}

function onFormKey(event: KeyboardEvent, editing: Editing): void {
  if (!hasMod(event)) return;

  if (event.key.toLowerCase() === 's') {
    event.preventDefault();
    if (editing.isEdited) void editing.save();
  } else if (event.key === 'Enter') {
    event.preventDefault();
    event.currentTarget.querySelector<HTMLElement>('[data-send-test]')?.click();
  }
}

/** In the editor, Escape frees the Tab key instead. A menu or a dialog uses it to close itself. */
function isClosingKey({ key, target, defaultPrevented }: KeyboardEvent): boolean {
  const isTaken = target instanceof Element && target.closest('.cm-editor, [role=dialog]') !== null;
  return key === 'Escape' && !defaultPrevented && !isTaken;
}

function ReadError({ data }: { readonly data: TopicData }): ReactElement | null {
  const failed = data.rows.find(({ state }) => state.handlers === null && state.error !== null);
  if (!failed?.state.error) return null;

  return (
    <ErrorPanel
      title="The handlers could not be read."
      original={failed.state.error}
      onRetry={readAgain}
      className="border-b border-line-1"
    />
  );
}

function NoTopics({ data }: { readonly data: TopicData }): ReactElement {
  const { readAt, error } = data.listing;
  const isLost = useAnswering().length === 0;
  if (isLost) return <UnknownList what="topics" emptyAt={readAt} />;

  if (error !== null)
    return (
      <ErrorPanel title="The topics are unknown." original={error.message} onRetry={readAgain} className="flex-1" />
    );
  if (readAt === null)
    return (
      <div className="flex-1">
        <LoadingPanel what="Reading the topics" />
      </div>
    );

  return (
    <div className="flex-1">
      <EmptyPanel icon={Split} title="No topics yet">
        A topic appears when a task names it, as with <span className="mono">.topic(&apos;cpu&apos;)</span>, or when you
        give it a handler.
      </EmptyPanel>
    </div>
  );
}

/** The chosen topic, that of the edited handler, and all that they feed. The search for a loop needs their handlers. */
function neededTopics(topic: string | null, data: TopicData, editing: Editing): readonly string[] {
  const handlers = withEdited(data, editing);
  const needed = new Set([topic ?? [], editedTopic(editing) ?? []].flat());
  for (const name of needed) for (const fed of handlers.get(name)?.flatMap(fedTopics) ?? []) needed.add(fed);
  return [...needed];
}

function TopicFacts({ data: { rows, member, listing } }: { readonly data: TopicData }): ReactElement | null {
  // The levels come from the host, also if this screen has never read the list.
  const readAt = useHost(({ members }) => listing.readAt ?? Math.max(0, ...members.map(({ seenAt }) => seenAt ?? 0)));
  const isLost = useAnswering().length === 0;
  const areOriginals = useLacks('members');
  if (rows.length === 0) return null;

  const handlerCount = rows.reduce(
    (sum, { state, handlers, inline }) => sum + inline.length + (state.handlers?.length ?? handlers),
    0,
  );
  const isPartial = areOriginals && rows.some(({ state }) => state.handlers === null);

  return (
    <>
      <Fact>
        {counted(rows.length, 'topic')}, {counted(handlerCount, 'handler')}
        {isPartial && ' so far'}
      </Fact>
      {areOriginals && (
        <Fact>
          <span title="InfluxData’s Kapacitor does not sync handlers between servers.">on {member} only</span>
        </Fact>
      )}
      {isLost && readAt > 0 && <ReadAge at={readAt} />}
    </>
  );
}

interface DrawerProps {
  readonly block: TopicBlock;
  readonly data: TopicData;
  readonly editing: Editing;
  readonly onClose: () => void;
}

function Drawer({ block, data, editing, onClose }: DrawerProps): ReactElement {
  const { isSlim } = useFrame();
  const { choice, editorKey } = editing;
  const topic = editedTopic(editing) ?? block.topic;
  const alerts = useHost((host) => host.alerts);
  const events = useMemo(() => lastEvents(alerts, topic, recentEvents), [alerts, topic]);

  const focus = useCallback((drawer: HTMLElement | null) => drawer?.focus({ preventScroll: true }), []);
  const closeButton = <Button look="ghost" bare icon={X} aria-label="Close drawer" title="Esc" onClick={onClose} />;

  return (
    <div
      key={choice === null ? block.topic : editorKey}
      ref={focus}
      tabIndex={-1}
      data-region="inspector"
      className={classes(
        'flex w-[min(480px,100%)] shrink-0 flex-col bg-canvas outline-none',
        isSlim ? 'absolute inset-y-0 right-0 z-20 shadow-menu' : 'border-l border-line-2',
      )}
    >
      {choice === null ? (
        <TopicPane block={block} handlers={data.handlers} events={events} closeButton={closeButton} />
      ) : (
        <HandlerPane
          editing={editing}
          line={block.lines.find(({ handler }) => handler.id === choice.id)}
          others={(data.handlers.get(topic) ?? []).filter(({ id }) => id !== choice.id)}
          all={[...data.handlers.values()].flat()}
          events={events}
          topics={data.rows.map((row) => row.topic).filter((name) => name === topic || !isInlineTopic(name))}
          closeButton={closeButton}
        />
      )}
    </div>
  );
}

/** All handlers, including unsaved changes to the one being edited. */
function withEdited({ handlers }: TopicData, editing: Editing): ReadonlyMap<string, readonly HandlerSpec[]> {
  const { choice, valid } = editing;
  const topic = editedTopic(editing);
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
