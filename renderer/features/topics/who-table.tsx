/** A topic's handlers, and which recent events each one receives. */
import { Plus } from 'lucide-react';
import type { ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { moveInRows } from './row-keys.ts';
import { isInlineTopic, isUnknown, type EventColumn, type HandlerRow } from './who-gets-it.ts';

interface WhoTableProps {
  readonly topic: string;
  readonly rows: readonly HandlerRow[];
  readonly events: readonly EventColumn[];
  readonly chosen: HandlerSpec | null;
  readonly onChoose: (handler: HandlerSpec) => void;
  readonly onShowTopic: (topic: string) => void;
  /** Undefined if the user is not allowed to change the cluster. */
  readonly onNew?: () => void;
  readonly onDelete?: (handler: HandlerSpec) => void;
}

export function WhoTable({ rows, events, chosen, onNew, topic, ...rest }: WhoTableProps): ReactElement {
  if (rows.length === 0 && isInlineTopic(topic))
    return (
      <EmptyPanel icon={handlerIcon('post')} title="The task sends these alerts itself.">
        Its script has a handler, such as .post(). Kapacitor makes this topic for it.
      </EmptyPanel>
    );
  if (rows.length === 0) {
    return (
      <EmptyPanel
        icon={handlerIcon('publish')}
        title="This topic has no handlers."
        action={
          onNew !== undefined && (
            <Button needs="change" icon={Plus} onClick={onNew}>
              New handler
            </Button>
          )
        }
      >
        Nobody is notified, unless a task’s script has a handler of its own, such as .post().
      </EmptyPanel>
    );
  }
  const columns = { gridTemplateColumns: `minmax(0, 1fr) repeat(${events.length}, 47px)` };
  const isChosen = ({ handler }: HandlerRow): boolean => handler.id === chosen?.id && handler.topic === chosen.topic;
  const hasChosen = rows.some(isChosen);
  return (
    <>
      <div role="table" aria-label="Who gets which event" onKeyDown={moveInRows}>
        <div role="row" style={columns} className="sticky top-0 z-10 grid border-b border-line-1 bg-canvas pr-3.5 pl-5">
          <div role="columnheader" className="flex min-h-[52px] flex-col justify-center text-xs text-ink-3">
            <span>Handlers for this topic</span>
            {events.length > 0 && <span>and which recent events each one gets</span>}
          </div>
          {events.map(({ key, name, level, at }) => (
            <div
              key={key}
              role="columnheader"
              aria-label={`${level} ${name}, ${clock(at)}`}
              title={clock(at)}
              className="flex flex-col items-center justify-center gap-[3px] overflow-hidden text-2xs text-ink-3"
            >
              <SeverityGlyph of={level} size={13} />
              <span className="max-w-full overflow-hidden text-ellipsis whitespace-nowrap">{name}</span>
            </div>
          ))}
        </div>
        {rows.map((row, index) => (
          <Row
            key={[...row.through, row.handler].map(({ topic, id }) => `${topic}/${id}`).join()}
            row={row}
            events={events}
            columns={columns}
            isLastInside={!hasSiblingAfter(rows, index)}
            isChosen={isChosen(row)}
            isStop={hasChosen ? isChosen(row) : index === 0}
            {...rest}
          />
        ))}
      </div>
      {rows.length > 1 && (
        <p className="px-5 py-2.5 text-xs text-ink-3">
          Handlers run in parallel. Saved handlers are sorted by name.
          {onNew !== undefined && ' To reorder them, change their IDs in the YAML.'}
        </p>
      )}
    </>
  );
}

const indentPx = 22;

function hasSiblingAfter(rows: readonly HandlerRow[], index: number): boolean {
  const depth = rows[index]?.through.length ?? 0;
  return rows.slice(index + 1).find(({ through }) => through.length <= depth)?.through.length === depth;
}

interface RowProps extends Pick<WhoTableProps, 'events' | 'onChoose' | 'onShowTopic' | 'onDelete'> {
  readonly row: HandlerRow;
  readonly columns: { readonly gridTemplateColumns: string };
  readonly isLastInside: boolean;
  readonly isChosen: boolean;
  /** Whether the Tab key lands on this row. Only one row in the table is a tab stop. */
  readonly isStop: boolean;
}

function Row(props: RowProps): ReactElement {
  const { row, events, columns, isChosen, onChoose } = props;
  return (
    <div
      role="row"
      style={columns}
      onClick={() => onChoose(row.handler)}
      className={classes(
        'grid border-b border-line-1 pr-3.5 pl-5',
        isChosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <RowHead {...props} />
      {events.map(({ key, name, level, at, context }, index) => {
        const isReceived = row.receives[index] === true;
        const isOpen = [...row.through, row.handler].some((one) => isUnknown(one.match, context));
        const otherwise = isOpen ? 'unknown, because the match reads a field or a missing tag' : 'does not match';
        return (
          <div
            key={key}
            role="cell"
            aria-label={`${level} ${name}, ${clock(at)}: ${isReceived ? 'receives it' : otherwise}`}
            title={isOpen ? otherwise : undefined}
            className="grid place-items-center text-xs text-ink-3"
          >
            {isOpen ? (
              '?'
            ) : (
              <i className={isReceived ? 'size-[9px] rounded-full bg-ink-1' : 'h-0.5 w-2 rounded-[1px] bg-line-3'} />
            )}
          </div>
        );
      })}
    </div>
  );
}

function RowHead({ row, isLastInside, isChosen, isStop, onChoose, onShowTopic, onDelete }: RowProps): ReactElement {
  const { isNarrow } = useFrame();
  const { handler, through, goesOn } = row;
  const quiet = isChosen ? 'text-ink-2' : 'text-ink-3';
  return (
    <div
      role="rowheader"
      style={{ marginLeft: indentPx * Math.max(0, through.length - 1) }}
      className={classes(
        'relative flex min-w-0 flex-col justify-center py-[7px] pr-3',
        through.length === 0 ? 'min-h-[54px]' : 'min-h-[50px] pl-[30px]',
      )}
    >
      {through.length > 0 && (
        <>
          <span className="absolute top-0 left-2 h-1/2 w-3.5 rounded-bl-md border-b-[1.5px] border-l-[1.5px] border-line-3" />
          {!isLastInside && <span className="absolute top-0 left-2 h-full border-l-[1.5px] border-line-3" />}
        </>
      )}
      <span className="flex min-w-0 items-center gap-[5px]">
        <Icon of={handlerIcon(handler.kind)} size={14} className="text-ink-2" />
        <button
          type="button"
          data-row
          tabIndex={isStop ? 0 : -1}
          aria-current={isChosen || undefined}
          onKeyDown={(event) => {
            if (event.key === 'Delete') onDelete?.(handler);
            if (event.key !== 'Enter') return;
            event.preventDefault();
            onChoose(handler);
            document.querySelector<HTMLElement>('main fieldset select')?.focus();
          }}
          className="max-w-full shrink-0 overflow-hidden font-[550] text-ellipsis"
        >
          {handler.id}
        </button>
        {!isNarrow && (
          <span className={classes('overflow-hidden text-xs text-ellipsis whitespace-nowrap', quiet)}>
            {aboutHandler(handler)}
          </span>
        )}
      </span>
      <span
        className={classes(
          'overflow-hidden pl-[19px] text-xs text-ellipsis whitespace-nowrap',
          handler.match === '' ? quiet : 'mono text-ink-2',
        )}
      >
        {handler.match.trim() || (through.length === 0 ? 'every event' : `every event in ${handler.topic}`)}
      </span>
      {goesOn.map((topic) => (
        <button
          key={topic}
          type="button"
          onClick={(event) => {
            event.stopPropagation();
            onShowTopic(topic);
          }}
          className="self-start pl-[19px] text-xs font-medium underline-offset-2 hover:underline"
        >
          Show {topic}
        </button>
      ))}
    </div>
  );
}

/**
 * A short description, such as `Slack, #ops`. Falls back to the kind's name if this version does not recognise the
 * kind.
 */
export function aboutHandler({ kind, options }: HandlerSpec): string {
  return handlerKind(kind)?.form.about(options ?? {}) ?? kind;
}
