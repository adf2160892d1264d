import { type KeyboardEvent, type ReactElement } from 'react';
import { counted, numberOf } from '../../state/selectors/words.ts';
import { taskFigures } from '../../shared/api/task-figures.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useValues } from '../../shared/api/use-source.ts';
import { templateKey } from '../../shared/app/session.ts';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Spoken } from '../../ui/spoken.tsx';
import { isProblem, isWorthNotice, problems } from './health/diagnosis.ts';
import { lookOf } from './health/health-table.tsx';
import type { HealthRow } from './health/use-health.ts';
import { isAlike, type Row, type TemplateRow } from './task-rows.ts';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';
import { useTaskSharing } from '../../shared/tasks/task-sharing.ts';

interface TaskListProps {
  readonly tasks: readonly HealthRow[];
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
  readonly name: string;
  readonly row: Row<unknown>;
  readonly kind: string;
  /** The heading above the row, if the row is the first of its group. */
  readonly group: string | null;
  readonly state: { readonly text: string; readonly ink: string };
}

export function TaskList({ tasks, templates, members, chosen, onChoose }: TaskListProps): ReactElement {
  const answering = useAnswering();
  const figures = [...useValues(taskFigures, answering).values()];
  const sharing = useTaskSharing();
  const isGrouped = tasks.length >= groupsFrom;
  const items: readonly Item[] = [
    ...tasks.map((row, index) => {
      const isFirst = prefixOf(row).toLowerCase() !== prefixOf(tasks[index - 1]).toLowerCase();
      const group = isGrouped && isFirst ? prefixOf(row) : null;
      const events = figures.flatMap((each) => each.get(row.id)?.alerts ?? []);
      return { key: row.id, name: row.facts.name, row, kind: row.model.type, group, state: stateOf(row, events) };
    }),
    ...templates.map((row, index) => ({
      key: templateKey(row.id),
      name: row.id,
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
  };
  return (
    <div
      role="listbox"
      aria-label="Task list"
      tabIndex={0}
      aria-activedescendant={at === -1 ? undefined : `task-${at}`}
      onKeyDown={move}
      className="min-h-0 flex-1 overflow-y-auto"
    >
      <VisibleRows rows={items} keyOf={({ key }) => key} rowPx={77} chosen={at}>
        {(item, place, index) => (
          <div role="presentation" {...place}>
            {item.group !== null && (
              <div role="presentation" className="px-5 pt-3 pb-1 text-2xs font-medium text-ink-3">
                {item.group}
              </div>
            )}
            <ItemRow
              id={`task-${index}`}
              item={item}
              position={positionIn(items, index)}
              members={
                sharing.isShared({ id: item.row.id, isTemplate: item.kind === 'template' }) &&
                isAlike(item.row, answering)
                  ? null
                  : members
              }
              isChosen={index === at}
              onChoose={() => onChoose(item.key)}
            />
          </div>
        )}
      </VisibleRows>
    </div>
  );
}

function prefixOf(row: HealthRow | undefined): string {
  return row?.facts.name.split(/[-_ ]/)[0] ?? '';
}

interface ItemRowProps {
  readonly id: string;
  readonly item: Item;
  readonly position: ReturnType<typeof positionIn>;
  /** Null if the row is shown as shared. */
  readonly members: readonly string[] | null;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function ItemRow({ id, item, position, members, isChosen, onChoose }: ItemRowProps): ReactElement {
  const { name: title, row, kind, state } = item;
  const { holders, differing } = row;
  return (
    <div
      role="option"
      id={id}
      {...position}
      aria-selected={isChosen}
      onClick={onChoose}
      className={classes(
        'block border-b border-line-1 py-2.5 pr-3 pl-5',
        isChosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
      )}
    >
      <Spoken
        layout="through"
        name={`${title}, ${kind}, ${members === null ? 'shared' : `on ${holders.join(', ')}`}, ${state.text}`}
      >
        <span title={row.id} className="block overflow-hidden font-[550] text-ellipsis whitespace-nowrap">
          {title}
        </span>
        <span className={classes('flex items-center text-xs', isChosen ? 'text-ink-2' : 'text-ink-3')}>
          <span>{kind}</span>
          <span className="ml-auto flex min-w-0 flex-wrap justify-end gap-[3px]">
            {members === null && 'shared'}
            {members?.map((name) => (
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

/** `events` has the number of events that the task has raised since it started, for each member that has said so. */
function stateOf(row: HealthRow, events: readonly number[]): Item['state'] {
  const [worst] = row.diagnoses;
  if (isProblem(worst.kind) && isWorthNotice(worst) && worst.kind !== 'differs')
    return { text: problems[worst.kind], ink: lookOf(worst).ink };
  const { status } = row.model;
  const count = events.length === 0 ? 'events unknown' : counted(Math.max(...events), 'event');
  const text = status === 'disabled' ? status : count;
  return driftOf(row) ?? { text, ink: 'text-ink-2' };
}

function driftOf({ differing }: Row<unknown>): Item['state'] | null {
  if (differing.length === 0) return null;
  return { text: `differs on ${differing.map(numberOf).join(', ')}`, ink: 'text-suspect' };
}
