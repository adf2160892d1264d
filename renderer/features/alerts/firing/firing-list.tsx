import { ArrowUp, ChevronDown, ChevronRight, SquareCheck } from 'lucide-react';
import { useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import type { UnreadTopic } from '../../../shared/alerts/firing.ts';
import { LevelCounts } from '../../../shared/alerts/level-counts.tsx';
import { useReadFirst } from '../../../shared/alerts/use-firing.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { Cell, HeadCell, RowGrid } from '../../../shared/screen/row-grid.tsx';
import { age, counted, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { openSilence } from '../silences/silence-draft.ts';
import { firingRows, groupKey, inHeldOrder, type FiringRow, type Grouping, type Opening } from './firing-rows.ts';
import { groupText, stateLooks, stateText } from './state-words.ts';
import type { AlertActions } from './use-alert-actions.tsx';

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
  readonly selection: Selection;
  readonly onSelect: (selection: Selection) => void;
  /** Called when the user opens an alert. */
  readonly onOpen: () => void;
  /** Null if nothing can be changed. */
  readonly actions: AlertActions | null;
}

export function FiringList(props: FiringListProps): ReactElement {
  const { alerts, unread, grouping, isSearching, hasStates, nameOf, selection, onSelect, onOpen, actions } = props;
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
        columns={`minmax(0,5fr) ${isSlim ? '' : 'minmax(0,5fr)'} ${hasStates ? 'minmax(0,5fr)' : ''} 92px`}
        head={
          <>
            <HeadCell className="text-ink-1">Alert, worst first</HeadCell>
            {!isSlim && <HeadCell>Message</HeadCell>}
            {hasStates && <HeadCell>State</HeadCell>}
            <HeadCell className="text-right">Firing for</HeadCell>
          </>
        }
        rows={rows}
        rowPx={32}
        chosen={chosen}
        onChoose={choose}
        onKey={onKey}
        propsOf={(row) => ({
          onClick: (event) => (choose(row, event), activate(row)),
          ...(row.kind === 'group' ? { 'aria-expanded': row.isOpen, className: 'bg-sunken' } : {}),
          ...(marked.has(row.key) ? { 'aria-selected': true, className: 'bg-focus-soft' } : {}),
        })}
      >
        {(row) =>
          row.kind === 'more' ? (
            <Cell className="col-span-full pl-11 text-xs text-ink-2">Show {figure(row.count)} more</Cell>
          ) : row.kind === 'unread' ? (
            <UnreadCells of={row} name={nameOf(row.topic)} />
          ) : row.kind === 'group' ? (
            <GroupCells row={row} name={nameOf(row.group)} {...layout} />
          ) : (
            <AlertCells alert={row.alert} isMarked={marked.has(row.key)} {...layout} />
          )
        }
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

function GroupCells({
  row,
  name,
  hasMessage,
  hasStates,
}: Layout & { readonly row: Extract<FiringRow, { kind: 'group' }>; readonly name: string }): ReactElement {
  const { alerts, isOpen, group } = row;
  const oldest = useMemo(() => alerts.reduce((since, { sinceMs }) => Math.min(since, sinceMs), Infinity), [alerts]);
  return (
    <>
      <Cell title={group} className="font-semibold">
        <Icon of={isOpen ? ChevronDown : ChevronRight} size={14} className="mr-2 inline align-[-2px] text-ink-2" />
        {name}
        {name !== group && <span className="ml-2 text-xs font-normal text-ink-2">Chronograf</span>}
      </Cell>
      {hasMessage && (
        <Cell>
          <LevelCounts of={alerts} />
        </Cell>
      )}
      {hasStates && <Cell className="text-xs text-ink-2">{!isOpen && groupText(alerts)}</Cell>}
      <Cell className="num text-right text-xs text-ink-2">
        {hasMessage ? !isOpen && <Age since={oldest} isMost /> : counted(alerts.length, 'alert')}
      </Cell>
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

function Age({ since, isMost = false }: { readonly since: number; readonly isMost?: boolean }): string {
  const text = age(useNow(1000) - since);
  return isMost ? `up to ${text.split(' ').slice(0, 2).join(' ')}` : text;
}

function AlertCells({
  alert,
  isMarked,
  hasMessage,
  hasStates,
}: Layout & { readonly alert: Firing; readonly isMarked: boolean }): ReactElement {
  const now = useNow(1000);
  const { id, level, message, state, sinceMs } = alert;
  useReadFirst(alert.topic);
  const [icon, ink] = stateLooks[state];
  return (
    <>
      <Cell
        title={id}
        className={classes(
          'flex items-center gap-2',
          state === 'silenced' || state === 'stale' ? 'text-ink-2' : 'font-[550]',
        )}
      >
        <span className="w-3.5 shrink-0">{isMarked && <Icon of={SquareCheck} size={14} className="text-focus" />}</span>
        <SeverityGlyph of={level} size={14} />
        <span className="sr-only">{level} </span>
        <span className="truncate">{id}</span>
      </Cell>
      {hasMessage && (
        <Cell title={message} className="text-xs text-ink-2">
          {message}
        </Cell>
      )}
      {hasStates && (
        <Cell className={classes('text-xs', ink)}>
          <Icon of={icon} size={13} className="mr-1.5 inline align-[-2px]" />
          {stateText(alert, now)}
        </Cell>
      )}
      <Cell className="num text-right text-xs">{age(now - sinceMs)}</Cell>
    </>
  );
}
