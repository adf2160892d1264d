import { useMemo, useRef, type KeyboardEvent, type ReactElement } from 'react';
import { keptAlerts } from '../../../electron/contract/apply-change.ts';
import { numberOf } from '../../state/selectors/words.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { templateKey } from '../../shared/app/session.ts';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Spoken } from '../../ui/spoken.tsx';
import type { Row, TaskRow, TemplateRow } from './task-rows.ts';

interface TaskListProps {
  readonly tasks: readonly TaskRow[];
  readonly templates: readonly TemplateRow[];
  readonly members: readonly string[];
  /** The selected task's ID, or the selected template's key (see `templateKey`). */
  readonly chosen: string | null;
  readonly onChoose: (key: string) => void;
}

/** If there are at least this many tasks, the list is grouped by the first part of their names. */
const groupsFrom = 41;

interface Item {
  readonly key: string;
  readonly row: Row<unknown>;
  readonly kind: string;
  /** The heading above the row, if the row is the first of its group. */
  readonly group: string | null;
  readonly state: { readonly text: string; readonly ink: string };
}

/** How many of the listed alert events each task has published, by task ID. */
function useEventCounts(): ReadonlyMap<string, number> {
  const alerts = useHost((host) => host.alerts);
  return useMemo(() => {
    const counts = new Map<string, number>();
    for (const { task } of alerts) counts.set(task, (counts.get(task) ?? 0) + 1);
    return counts;
  }, [alerts]);
}

export function TaskList({ tasks, templates, members, chosen, onChoose }: TaskListProps): ReactElement {
  const list = useRef<HTMLDivElement>(null);
  const events = useEventCounts();
  const isPartial = useHost((host) => host.alerts.length >= keptAlerts);
  const isGrouped = tasks.length >= groupsFrom;
  const items: readonly Item[] = [
    ...tasks.map((row, index) => {
      const isFirst = prefixOf(row.id) !== prefixOf(tasks[index - 1]?.id ?? '');
      const group = isGrouped && isFirst ? prefixOf(row.id) : null;
      return { key: row.id, row, kind: row.model.type, group, state: stateOf(row, events.get(row.id) ?? 0, isPartial) };
    }),
    ...templates.map((row, index) => ({
      key: templateKey(row.id),
      row,
      kind: 'template',
      group: index === 0 ? 'Templates' : null,
      state: driftOf(row) ?? { text: row.model.type, ink: 'text-ink-2' },
    })),
  ];
  const at = items.findIndex(({ key }) => key === chosen);
  const move = (event: KeyboardEvent): void => {
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key];
    const next = to === undefined ? undefined : items[to];
    if (next === undefined) return;
    event.preventDefault();
    onChoose(next.key);
    list.current?.querySelectorAll('[role=option]')[to ?? 0]?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <div
      ref={list}
      role="listbox"
      aria-label="Task list"
      tabIndex={0}
      aria-activedescendant={at === -1 ? undefined : `task-${at}`}
      onKeyDown={move}
      className="min-h-0 flex-1 overflow-y-auto"
    >
      {items.map((item, index) => (
        <div key={item.key} role="presentation">
          {item.group !== null && (
            <div role="presentation" className="px-5 pt-3 pb-1 text-2xs font-medium text-ink-3">
              {item.group}
            </div>
          )}
          <ItemRow
            id={`task-${index}`}
            item={item}
            members={members}
            isChosen={index === at}
            onChoose={() => onChoose(item.key)}
          />
        </div>
      ))}
    </div>
  );
}

function prefixOf(id: string): string {
  return id.split('_')[0] ?? id;
}

interface ItemRowProps {
  readonly id: string;
  readonly item: Item;
  readonly members: readonly string[];
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function ItemRow({ id, item, members, isChosen, onChoose }: ItemRowProps): ReactElement {
  const { row, kind, state } = item;
  const { holders, differing } = row;
  return (
    <div
      role="option"
      id={id}
      aria-selected={isChosen}
      onClick={onChoose}
      className={classes(
        'block border-b border-line-1 py-2.5 pr-3 pl-5',
        isChosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <Spoken layout="through" name={`${row.id}, ${kind}, on ${holders.join(', ')}, ${state.text}`}>
        <span title={row.id} className="block overflow-hidden font-[550] text-ellipsis whitespace-nowrap">
          {row.id}
        </span>
        <span className={classes('flex items-center text-xs', isChosen ? 'text-ink-2' : 'text-ink-3')}>
          <span>{kind}</span>
          <span className="ml-auto flex min-w-0 flex-wrap justify-end gap-[3px]">
            {members.map((name) => (
              <RoundFigure key={name} isHollow={!holders.includes(name) || differing.includes(name)}>
                {numberOf(name)}
              </RoundFigure>
            ))}
          </span>
        </span>
        <span className={classes('block text-xs', state.ink)}>{state.text}</span>
      </Spoken>
    </div>
  );
}

/** `isPartial` is true if the host has dropped older alerts, so the task may have had more events. */
function stateOf(row: TaskRow, events: number, isPartial: boolean): Item['state'] {
  const { error, status } = row.model;
  if (error !== '') return { text: 'stopped by an error', ink: 'text-dead' };
  const count = isPartial ? `${events}+ events` : events === 1 ? '1 event' : `${events} events`;
  const text = status === 'disabled' ? status : count;
  return driftOf(row) ?? { text, ink: 'text-ink-2' };
}

function driftOf({ differing }: Row<unknown>): Item['state'] | null {
  if (differing.length === 0) return null;
  return { text: `differs on ${differing.map(numberOf).join(', ')}`, ink: 'text-suspect' };
}
