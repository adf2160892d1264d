import { ArrowUp, ChevronDown, ChevronRight, SquareCheck } from 'lucide-react';
import { useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { mentionsRule } from '../../../../member/base/rules/rule-name.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import type { UnreadTopic } from '../../../shared/alerts/firing.ts';
import { LevelCounts } from '../../../shared/alerts/level-counts.tsx';
import { useReadFirst } from '../../../shared/alerts/use-firing.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { Cell, HeadCell, RowGrid } from '../../../shared/screen-parts/row-grid.tsx';
import { age, dayAndTime, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { openSilence } from '../silences/silence-draft.ts';
import { alertTitle, shortMessage, withMemberNames } from './alert-words.ts';
import { firingRows, groupKey, inHeldOrder, type FiringRow, type Grouping, type Opening } from './firing-rows.ts';
import { groupText, shortStateText, stateLooks, stateText } from './state-words.ts';
import type { AlertActions } from './use-alert-actions.tsx';
import type { FiringLabels } from './use-firing-labels.ts';

export interface Selection {
  /** The key of the row that the keyboard is on. */
  readonly chosen: string | null;
  /** The keys of the alerts that were selected with Space or Shift. */
  readonly marked: ReadonlySet<string>;
}

interface FiringListProps {
  readonly alerts: readonly Firing[];
  readonly unread: readonly UnreadTopic[];
  readonly grouping: Grouping;
  readonly isSearching: boolean;
  readonly hasStates: boolean;
  readonly nameOf: (task: string) => string;
  readonly labels: FiringLabels;
  readonly selection: Selection;
  readonly onSelect: (selection: Selection) => void;
  /** Called when the user opens an alert. */
  readonly onOpen: () => void;
  /** Null if nothing can be changed. */
  readonly actions: AlertActions | null;
}

export function FiringList(props: FiringListProps): ReactElement {
  const { alerts, unread, grouping, isSearching, hasStates, selection, onSelect, onOpen, actions } = props;
  const { chosen, marked } = selection;
  const { isSlim } = useFrame();
  const [openings, setOpenings] = useState<ReadonlyMap<string, Opening>>(new Map());
  /** The places of the rows while the pointer is over the list. */
  const [places, setPlaces] = useState<ReadonlyMap<string, number> | null>(null);
  const hold = (): void =>
    setPlaces(
      new Map(
        [...alerts.map(({ key }) => key), ...unread.map(({ topic }) => groupKey(topic))].map((key, at) => [key, at]),
      ),
    );
  const shown = useMemo(
    () => (places === null || isSearching ? alerts : inHeldOrder(alerts, places)),
    [alerts, places, isSearching],
  );
  const rows = useMemo(
    () => firingRows(shown, grouping, openings, isSearching, unread),
    [shown, grouping, openings, isSearching, unread],
  );
  const open = (group: string, opening: Opening): void => setOpenings(new Map(openings).set(group, opening));
  const activate = (row: FiringRow): void => {
    if (row.kind === 'alert') onOpen();
    else if (row.kind !== 'unread') open(row.group, row.kind === 'more' ? 'all' : row.isOpen ? 'closed' : 'some');
  };
  const choose = (row: FiringRow, { shiftKey }: { readonly shiftKey: boolean }): void => {
    const passed = shiftKey ? rows.filter((one) => one.kind === 'alert' && (one === row || one.key === chosen)) : [];
    onSelect({ chosen: row.key, marked: new Set([...marked, ...passed.map(({ key }) => key)]) });
  };
  const onKey = ({ key }: KeyboardEvent, row: FiringRow | undefined): boolean => {
    const own = row?.kind === 'alert' ? [row.alert] : row?.kind === 'group' ? row.alerts : [];
    const targets = marked.size > 0 ? alerts.filter((alert) => marked.has(alert.key)) : own;
    const group = row?.group ?? null;
    const keys: Record<string, (() => void) | false> = {
      enter:
        row !== undefined &&
        (() => (activate(row), row.kind === 'more' && onSelect({ marked, chosen: groupKey(row.group) }))),
      arrowright: group !== null && (() => open(group, row?.kind === 'group' && !row.isOpen ? 'some' : 'all')),
      arrowleft: group !== null && (() => (open(group, 'closed'), onSelect({ marked, chosen: groupKey(group) }))),
      ' ': () => onSelect({ chosen, marked: toggled(marked, own) }),
      escape: marked.size > 0 && (() => onSelect({ chosen, marked: new Set() })),
      n: actions !== null && (() => openSilence({})),
      a: actions !== null && targets.length > 0 && (() => void actions.acknowledge(targets)),
      s: actions !== null && targets.length > 0 && (() => actions.silence(targets)),
      delete: actions !== null && targets.length > 0 && (() => actions.clear(targets)),
    };
    const run = keys[key === 'Backspace' ? 'delete' : key.toLowerCase()];
    if (typeof run === 'function') run();
    return typeof run === 'function';
  };
  const layout = { hasMessage: !isSlim, hasStates };
  return (
    <div className="relative flex min-h-0 flex-1 flex-col" onPointerEnter={hold} onPointerLeave={() => setPlaces(null)}>
      {alerts.length > shown.length && (
        <Button
          icon={ArrowUp}
          onClick={hold}
          className="absolute top-0.5 left-1/2 z-20 h-6 -translate-x-1/2 rounded-full text-xs"
        >
          {figure(alerts.length - shown.length)} new
        </Button>
      )}
      <RowGrid
        label="Firing alerts"
        isTree={grouping !== 'none'}
        columns={gridColumns(layout)}
        head={
          <>
            <HeadCell className="pl-[22px]">Alert, worst first</HeadCell>
            {!isSlim && <HeadCell>Message</HeadCell>}
            {hasStates && <HeadCell>State</HeadCell>}
            <HeadCell className="text-right">Firing for</HeadCell>
          </>
        }
        rows={rows}
        rowPx={36}
        chosen={chosen}
        onChoose={choose}
        onKey={onKey}
        propsOf={(row) => ({
          onClick: (event) => (choose(row, event), activate(row)),
          ...(row.kind === 'group' ? { 'aria-expanded': row.isOpen, className: 'min-h-[30px]! bg-backdrop' } : {}),
          ...(marked.has(row.key) ? { 'aria-selected': true, className: 'bg-focus-soft' } : {}),
        })}
      >
        {(row) => <RowCells row={row} list={props} {...layout} />}
      </RowGrid>
    </div>
  );
}

function toggled(marked: ReadonlySet<string>, alerts: readonly Firing[]): ReadonlySet<string> {
  const keys = new Set(alerts.map(({ key }) => key));
  return new Set(
    alerts.every(({ key }) => marked.has(key)) ? [...marked].filter((key) => !keys.has(key)) : [...marked, ...keys],
  );
}

interface Layout {
  readonly hasMessage: boolean;
  readonly hasStates: boolean;
}

function gridColumns({ hasMessage, hasStates }: Layout): string {
  return classes('minmax(0,5fr)', hasMessage && 'minmax(0,8fr)', hasStates && 'minmax(0,5fr)', '56px');
}

interface CellsProps<Row = FiringRow> extends Layout {
  readonly row: Row;
  readonly list: FiringListProps;
}

function RowCells({ row, ...rest }: CellsProps): ReactElement {
  switch (row.kind) {
    case 'more':
      return <Cell className="col-span-full pl-[22px] text-xs text-ink-2">Show {figure(row.count)} more</Cell>;
    case 'unread':
      return <UnreadCells of={row} name={rest.list.nameOf(row.topic)} />;
    case 'group':
      return <GroupCells row={row} {...rest} />;
    case 'alert':
      return <AlertCells row={row} {...rest} />;
  }
}

const twoLines = 'line-clamp-2 whitespace-normal [overflow-wrap:anywhere]';

function GroupCells({
  row,
  list,
  hasMessage,
  hasStates,
}: CellsProps<Extract<FiringRow, { kind: 'group' }>>): ReactElement {
  const { alerts, isOpen, group } = row;
  const name = list.nameOf(taskOfTopic(group) ?? group);
  const oldest = useMemo(() => alerts.reduce((since, { sinceMs }) => Math.min(since, sinceMs), Infinity), [alerts]);

  return (
    <>
      <Cell title={group} className="flex items-center gap-2 py-1">
        <Icon of={isOpen ? ChevronDown : ChevronRight} size={14} className="text-ink-2" />
        <span className={classes(twoLines, 'font-semibold')}>{name}</span>{' '}
        {alerts.length > 1 && <span className="num text-xs text-ink-2">{figure(alerts.length)}</span>}
      </Cell>
      {hasMessage && (
        <Cell className="flex items-center gap-3 text-xs text-ink-2">
          {!isOpen && <LevelCounts of={alerts} />}
          {mentionsRule(group) && 'Chronograf'}
          {list.grouping === 'task' && list.labels.watched(group)}
        </Cell>
      )}
      {hasStates && <Cell className="text-xs text-ink-2">{!isOpen && groupText(alerts)}</Cell>}
      <Cell className="num text-right text-xs text-ink-2">{!isOpen && <Age since={oldest} />}</Cell>
    </>
  );
}

function UnreadCells({
  of: { topic, level },
  name,
}: {
  readonly of: UnreadTopic;
  readonly name: string;
}): ReactElement {
  useReadFirst(topic);
  return (
    <Cell title={topic} className="col-span-full flex items-center gap-2">
      <SeverityGlyph of={level} size={14} />
      <span className="sr-only">{level} </span>
      <span className="truncate font-semibold">{name}</span>
      <span className="shrink-0 text-xs text-ink-2">Its alerts have not been read yet.</span>
    </Cell>
  );
}

/** Only the largest unit, such as `3 h`. */
function Age({ since }: { readonly since: number }): string {
  return age(useNow(1000) - since)
    .split(' ')
    .slice(0, 2)
    .join(' ');
}

function AlertCells({
  row: { alert, group },
  list,
  hasMessage,
  hasStates,
}: CellsProps<Extract<FiringRow, { kind: 'alert' }>>): ReactElement {
  const now = useNow(5000);
  useReadFirst(alert.topic);

  const { key, id, task, level, message, state, sinceMs } = alert;
  const members = useHost((host) => host.members);
  const [title = id, ...moreTags] = alertTitle(alert, members);
  const isUnderItsTask = list.grouping === 'task' || taskOfTopic(group ?? '') === task;
  const { text, limit } = shortMessage(alert);
  const [icon, ink] = stateLooks[state];

  return (
    <>
      <Cell title={id} className="flex items-center gap-2 py-1.5">
        {list.selection.marked.has(key) && <Icon of={SquareCheck} size={14} className="text-focus" />}
        <SeverityGlyph of={level} size={14} />
        <span className="sr-only">
          {level} {title !== id && id}{' '}
        </span>
        <span className="min-w-0 text-ink-2">
          <span className={twoLines}>
            <b className="font-semibold text-ink-1">{list.nameOf(title)}</b> {moreTags.join(' ')}
          </span>
          {!isUnderItsTask && task && <span className="block truncate text-xs">{list.nameOf(task)}</span>}
        </span>
      </Cell>
      {hasMessage && (
        <Cell title={message} className="py-1.5">
          <span className={twoLines}>
            {withMemberNames(text, members)}
            <span className="text-ink-2">{limit}</span>
          </span>
        </Cell>
      )}
      {hasStates && (
        <Cell title={stateText(alert, now)} className={classes('flex items-center gap-1.5 text-xs', ink)}>
          <Icon of={icon} size={13} />
          <span className={twoLines}>{shortStateText(alert, list.labels.failingReceiver(alert), now)}</span>
        </Cell>
      )}
      <Cell title={`Since ${dayAndTime(sinceMs, now)}`} className="num text-right text-xs text-ink-2">
        <Age since={sinceMs} />
      </Cell>
    </>
  );
}
