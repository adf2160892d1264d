import { ChevronDown, ChevronUp } from 'lucide-react';
import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { firingLevels } from '../../shared/alerts/level-counts.tsx';
import { useReadFirst } from '../../shared/alerts/use-firing.ts';
import { useHasOriginalApi, useHost } from '../../shared/app/lab-context.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { memberFacts } from '../../state/selectors/members.ts';
import { memberOf, nameOf } from '../../state/selectors/names.ts';
import { clock, counted, figure, listed, numberOf } from '../../state/selectors/words.ts';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { VisibleRows, type RowPlace } from '../../ui/visible-rows.tsx';
import { handlerColumns, HandlerTableRow } from './handler-row.tsx';
import { moveInRows } from './row-keys.ts';
import { unfoldedLines, type TopicBlock } from './topic-blocks.ts';
import type { Choice } from './use-editing.ts';
import { isInlineTopic } from './who-gets-it.ts';

interface TopicTableProps {
  readonly blocks: readonly TopicBlock[];
  /** What the drawer shows. Without an ID, that is the topic itself. */
  readonly chosen: Choice | null;
  /** The members whose backlogs are known. */
  readonly readFrom: readonly string[];
  readonly onOpenTopic: (topic: string) => void;
  readonly onOpenHandler: (handler: HandlerSpec) => void;
  readonly onDelete: (handler: HandlerSpec) => void;
  /** Asks for a topic's handlers before the others, until the returned function is called. */
  readonly readFirst: (topic: string) => () => void;
}

const blockColumns = 'grid grid-cols-[clamp(170px,20.4%,300px)_minmax(0,1fr)] pr-3 pl-5';
const quietRow = 'col-2 px-3 py-2 text-xs leading-5 text-ink-2';

export function TopicTable(props: TopicTableProps): ReactElement {
  const { blocks, chosen } = props;
  const hasDelivery = !useHasOriginalApi();

  return (
    <div
      role="table"
      aria-label="Topics"
      onKeyDown={moveInRows}
      className="@container relative min-w-0 flex-1 overflow-y-auto [overflow-wrap:anywhere]"
    >
      <div
        role="row"
        className={classes(
          blockColumns,
          'sticky top-0 z-10 h-[30px] items-center border-b border-line-1 bg-canvas text-xs text-ink-3',
        )}
      >
        <div role="columnheader">Topic</div>
        <div className={handlerColumns(hasDelivery)}>
          <div role="columnheader">Sends to</div>
          <div role="columnheader" className="@max-2xl:sr-only">
            Which events
          </div>
          {hasDelivery && (
            <div role="columnheader" className="@max-2xl:sr-only">
              Delivery
            </div>
          )}
        </div>
      </div>
      <VisibleRows
        rows={blocks}
        keyOf={({ topic }) => topic}
        rowPx={76}
        chosen={blocks.findIndex(({ topic }) => topic === chosen?.topic)}
      >
        {(block, place) => <TopicRows block={block} place={place} table={props} />}
      </VisibleRows>
    </div>
  );
}

interface TopicRowsProps {
  readonly block: TopicBlock;
  readonly place: RowPlace;
  readonly table: TopicTableProps;
}

function TopicRows({ block, place, table }: TopicRowsProps): ReactElement {
  const { topic, lines, owners, state } = block;
  const [isUnfolded, setUnfolded] = useState(false);
  useReadFirst(topic);

  const chosen = table.chosen?.topic === topic ? table.chosen : null;
  const alwaysShown = unfoldedLines(lines, chosen?.id ?? null);
  const shown = isUnfolded ? lines : alwaysShown;
  const foldedCount = lines.length - alwaysShown.length;

  const isSenderRead = useHost(({ members }) =>
    table.readFrom.some((name) => owners.length === 0 || owners.some((id) => nameOf(members, id) === name)),
  );
  // Such a backlog may belong to any handler in the script.
  const hasStrayBacklog = lines.some(({ origin }) => origin === 'reported');

  return (
    <div
      {...place}
      role="rowgroup"
      aria-label={topic}
      style={{ gridTemplateRows: `repeat(${shown.length + 1}, auto) 1fr` }}
      className={classes(blockColumns, 'scroll-mt-8 border-b border-line-2 py-2.5')}
    >
      <TopicHeading
        block={block}
        isChosen={chosen?.id === null}
        isFirst={place['data-index'] === 0}
        onOpen={() => table.onOpenTopic(topic)}
      />
      {shown.map((line, index) => (
        <HandlerTableRow
          key={line.origin === 'script' ? index : `handler ${line.handler.id}`}
          line={line}
          isChosen={line.origin === 'topic' && line.handler.id === chosen?.id}
          isDeliveryKnown={isSenderRead && !(hasStrayBacklog && line.origin === 'script')}
          onOpen={() => (line.origin === 'topic' ? table.onOpenHandler(line.handler) : table.onOpenTopic(topic))}
          onDelete={() => table.onDelete(line.handler)}
        />
      ))}
      {foldedCount > 0 && (
        <div role="row" className={quietRow}>
          <div role="cell" aria-colindex={2}>
            <button
              type="button"
              data-row
              tabIndex={-1}
              aria-expanded={isUnfolded}
              onClick={() => setUnfolded(!isUnfolded)}
              className="flex items-center gap-2 hover:text-ink-1"
            >
              <Icon of={isUnfolded ? ChevronUp : ChevronDown} size={14} />
              {isUnfolded ? 'Show fewer' : counted(foldedCount, 'more handler')}
            </button>
          </div>
        </div>
      )}
      {(lines.length === 0 || state.error !== null || (state.handlers === null && !isInlineTopic(topic))) && (
        <HandlersNote block={block} readFirst={table.readFirst} />
      )}
    </div>
  );
}

/** A topic that is only scrolled past is not read first. */
const inViewMs = 300;

function HandlersNote({
  block,
  readFirst,
}: { readonly block: TopicBlock } & Pick<TopicTableProps, 'readFirst'>): ReactElement {
  const { topic, state } = block;
  const row = useRef<HTMLDivElement>(null);
  const isAwaited = state.handlers === null && state.error === null && !isInlineTopic(topic);

  useEffect(() => {
    if (!isAwaited || row.current === null) return undefined;

    let timer: ReturnType<typeof setTimeout> | undefined;
    let release: (() => void) | undefined;
    const observer = new IntersectionObserver((entries) => {
      clearTimeout(timer);
      if (entries.at(-1)?.isIntersecting) timer = setTimeout(() => (release ??= readFirst(topic)), inViewMs);
    });
    observer.observe(row.current);

    return () => {
      observer.disconnect();
      clearTimeout(timer);
      release?.();
    };
  }, [isAwaited, readFirst, topic]);

  return (
    <div ref={row} role="row" className={quietRow}>
      <div role="cell" aria-colindex={2} className={classes(state.error !== null && 'text-suspect')}>
        {handlersNote(block)}
      </div>
    </div>
  );
}

function handlersNote({ topic, state: { handlers, error, readAt } }: TopicBlock): string {
  if (error !== null && readAt !== null) return `The handlers were last read at ${clock(readAt)}: ${error}`;
  if (error !== null) return 'Could not be read';
  if (isInlineTopic(topic)) return 'The task sends these alerts itself.';
  return handlers === null ? 'Not read yet' : 'This topic has no handlers.';
}

interface TopicHeadingProps {
  readonly block: TopicBlock;
  readonly isChosen: boolean;
  readonly isFirst: boolean;
  readonly onOpen: () => void;
}

function TopicHeading({ block, isChosen, isFirst, onOpen }: TopicHeadingProps): ReactElement {
  const { topic, owners } = block;
  const hasOwners = !useHasOriginalApi() && owners.length > 0;
  const sources = sourcesText(block);

  return (
    <div role="row" className="row-span-full mr-1 -ml-2">
      <div
        role="rowheader"
        onClick={onOpen}
        className={classes('rounded-md px-2 py-1.5 text-xs text-ink-2', isChosen ? 'bg-focus-soft' : 'hover:bg-hover')}
      >
        <div className="flex flex-wrap items-center gap-x-2.5">
          <button
            type="button"
            data-row
            aria-current={isChosen || undefined}
            tabIndex={isChosen || isFirst ? 0 : -1}
            className="scroll-mt-12 text-md leading-6 font-semibold whitespace-normal text-ink-1"
          >
            <Named text={taskOfTopic(topic) ?? topic} />
          </button>
          <TopicLevel block={block} />
        </div>
        <div className="mt-0.5 flex flex-wrap items-center gap-x-1">
          {hasOwners && sources !== '' ? `${sources} · ` : sources}
          {hasOwners && (
            <span className="flex items-center gap-1">
              {owners.length === 1 ? 'owner' : 'owners'} <Owners owners={owners} />
            </span>
          )}
        </div>
      </div>
    </div>
  );
}

const levelInks = { OK: '', INFO: 'text-info', WARNING: 'text-warning', CRITICAL: 'text-critical' };

function TopicLevel({
  block: { topic, firing, events, level: listedLevel },
}: {
  readonly block: TopicBlock;
}): ReactElement | null {
  const level = firingLevels.find((worst) => firing.some((alert) => alert.level === worst)) ?? listedLevel;

  // The alerts of a script that also names a topic are listed under that topic.
  if (level === 'OK' && (events === null || isInlineTopic(topic))) return null;
  if (level === 'OK' && events === 0) return <span>no events</span>;

  return (
    <span className={classes('num flex items-center gap-1', levelInks[level])}>
      <SeverityGlyph of={level} size={12} />
      <span className={classes(firing.length > 0 && 'sr-only')}>{level}</span>
      {firing.length > 0 && ` ${figure(firing.length)} firing`}
    </span>
  );
}

/** Lists the owners in rank order. The first owner handles the events, and the rest take over if it fails. */
function Owners({ owners }: { readonly owners: readonly string[] }): ReactElement | null {
  const host = useHost((state) => state);
  if (owners.length === 0) return null;
  const known = owners.map((owner) => {
    const member = memberOf(host.members, owner);
    const isDead = member !== undefined && memberFacts(host, member).status === 'dead';
    return { name: nameOf(host.members, owner), isDead };
  });
  const words = known.map(({ name, isDead }) => (isDead ? `${name} (dead)` : name));
  return (
    <Spoken name={listed(words)}>
      <span className="flex gap-1">
        {known.map(({ name, isDead }, rank) => (
          <RoundFigure key={name} isHollow={rank > 0} isDead={isDead}>
            {numberOf(name)}
          </RoundFigure>
        ))}
      </span>
    </Spoken>
  );
}

function sourcesText({ topic, sources, hasHiddenSources }: TopicBlock): string {
  if (isInlineTopic(topic)) return 'in its script';
  if (sources === null || hasHiddenSources) return '';

  const byKind = grouped(sources, ({ kind }) => kind);
  return Array.from(byKind, ([kind, { length }]) => counted(length, kind)).join(', ') || 'no task yet';
}
