import {
  CircleDashed,
  Equal,
  EqualNot,
  FileCode2,
  LayoutTemplate,
  Pencil,
  Plus,
  SlidersHorizontal,
  Split,
  type LucideIcon,
} from 'lucide-react';
import { Fragment, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { Cell } from '../../../electron/contract/alignment.ts';
import type { ComparedItem, Comparison } from '../../../electron/contract/configuration.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { clock, numberOf } from '../../state/selectors/words.ts';
import { SwitchButton } from '../../ui/button.tsx';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { isDifference, type Row } from './rows.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { VisibleRows } from '../../ui/visible-rows.tsx';

const groups: readonly { readonly kind: ComparedItem['kind']; readonly name: string; readonly icon: LucideIcon }[] = [
  { kind: 'task', name: 'Tasks', icon: FileCode2 },
  { kind: 'template', name: 'Templates', icon: LayoutTemplate },
  { kind: 'handler', name: 'Handlers', icon: Split },
  { kind: 'option', name: 'Configuration', icon: SlidersHorizontal },
];

/** If there are more rows than this, only the differences are shown at first. */
const fullAbove = 40;

interface ComparisonTableProps {
  readonly members: readonly string[];
  readonly comparison: Comparison;
  readonly rows: readonly Row[];
  readonly at: number;
  readonly chosen: Row | null;
  readonly onChoose: (row: Row) => void;
  readonly onMove: (by: number) => void;
}

export function ComparisonTable(props: ComparisonTableProps): ReactElement {
  const { members, comparison, rows, at, chosen, onChoose, onMove } = props;
  const { isSlim, isNarrow } = useFrame();
  const [isShort, setShort] = useState(rows.length > fullAbove);
  const shown = isShort ? rows.filter(({ isDifferent }) => isDifferent) : rows;
  const isWide = members.length <= 4;
  const keys = (event: KeyboardEvent): void => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    onMove(by);
  };
  const cells = (content: (member: string) => ReactElement): readonly ReactElement[] =>
    members.map((member) => (
      <td key={member} className={classes('text-center', isWide ? 'w-20' : 'w-7')}>
        {content(member)}
      </td>
    ));
  return (
    <div
      className={classes(
        'flex min-h-0 shrink-0 flex-col border-line-1',
        isSlim ? 'h-1/2 border-b' : isNarrow ? 'w-[420px] border-r' : 'w-[535px] border-r',
      )}
    >
      <div className="min-h-0 flex-1 overflow-y-auto" tabIndex={0} role="group" aria-label="Items" onKeyDown={keys}>
        <table aria-label="Members compared" className="w-full table-fixed text-xs">
          <thead>
            <tr className="h-8 border-b border-line-1 text-ink-3">
              <th scope="col" className="pl-5">
                Compared at {clock(at)}
              </th>
              {members.map((member) => (
                <th key={member} scope="col" className={classes('text-center', isWide ? 'w-20' : 'w-7')}>
                  <span className="sr-only">{member}</span>
                  <span aria-hidden="true">
                    <RoundFigure>{numberOf(member)}</RoundFigure>
                  </span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {groups.map(({ kind, name, icon }) => {
              const own = shown.filter(({ item }) => item.kind === kind);
              const different = own.filter(({ isDifferent }) => isDifferent).length;
              const listed = rows.filter(({ item }) => item.kind === kind).length;
              const count = listed + (kind === 'option' ? comparison.equalOptions : 0);
              if (own.length === 0 && (isShort || kind !== 'option')) return null;
              return (
                <Fragment key={kind}>
                  <tr className="h-8 border-b border-line-1 bg-raised">
                    <th scope="rowgroup" colSpan={members.length + 1} className="pr-5 pl-5">
                      <span className="flex items-center gap-2 font-medium text-ink-2">
                        <Icon of={icon} size={14} />
                        {name} <span className="num font-normal text-ink-3">{count}</span>
                        <span className="ml-auto text-ink-3">
                          {different > 0
                            ? `${different} ${different === 1 ? 'differs' : 'differ'}`
                            : own.some(({ item }) => item.isShared) && 'the cluster keeps them in sync'}
                        </span>
                      </span>
                    </th>
                  </tr>
                  <VisibleRows
                    as="tr"
                    rows={own}
                    keyOf={({ item }) => item.id}
                    rowPx={33}
                    chosen={own.findIndex((row) => row === chosen)}
                  >
                    {(row, place) => (
                      <tr
                        {...place}
                        aria-selected={row === chosen}
                        onClick={() => onChoose(row)}
                        className={classes(
                          'h-[33px] border-b border-line-1',
                          row === chosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
                        )}
                      >
                        <th
                          scope="row"
                          title={row.item.id}
                          className="mono overflow-hidden pl-5 text-ellipsis whitespace-nowrap"
                        >
                          <Named text={row.item.id} />
                        </th>
                        {cells((member) => (
                          <CellMark member={member} cell={row.cells[member]} isWide={isWide} />
                        ))}
                      </tr>
                    )}
                  </VisibleRows>
                </Fragment>
              );
            })}
            {!isShort && <Quiet comparison={comparison} count={members.length} />}
          </tbody>
        </table>
        <Uncompared comparison={comparison} />
      </div>
      <div className="flex h-11 shrink-0 items-center border-t border-line-1 pr-2 pl-5 text-xs text-ink-3">
        “=” is the same as on most members. “–” is not expected on that member.
        <span className="ml-auto">
          <SwitchButton label="Only differences" on={isShort} onChange={setShort}>
            Only differences
          </SwitchButton>
        </span>
      </div>
    </div>
  );
}

function Quiet({ comparison, count }: { readonly comparison: Comparison; readonly count: number }): ReactElement {
  return (
    <>
      <tr className="h-[33px] border-b border-line-1">
        <th scope="row" className="pl-5">
          Addresses and folders
        </th>
        <td colSpan={count} className="text-center text-ink-3">
          are specific to each member
        </td>
      </tr>
      <tr className="h-[33px] border-b border-line-1">
        <th scope="row" className="pl-5">
          {comparison.equalOptions} other options
        </th>
        <td colSpan={count} className="text-center text-ink-3">
          match
        </td>
      </tr>
    </>
  );
}

const marks: Readonly<Record<Cell, readonly [LucideIcon | null, string]>> = {
  same: [Equal, 'text-ink-3'],
  differs: [EqualNot, 'text-suspect'],
  missing: [CircleDashed, 'text-suspect'],
  new: [Plus, 'text-suspect'],
  changed: [Pencil, 'text-suspect'],
  'not placed here': [null, 'text-ink-3'],
  'own value': [null, 'text-ink-3'],
};

function CellMark({
  member,
  cell,
  isWide,
}: {
  readonly member: string;
  readonly cell: Cell | undefined;
  readonly isWide: boolean;
}): ReactElement {
  const [icon, ink] = cell === undefined ? [null, 'text-ink-3'] : marks[cell];
  return (
    <span className={classes('inline-flex items-center gap-1 align-middle font-medium', ink)}>
      <span className="sr-only">{`${member}: ${cell ?? 'not compared'}`}</span>
      <span aria-hidden="true" className="contents">
        {cell === undefined ? '?' : icon === null ? '–' : <Icon of={icon} size={13} />}
        {isWide && isDifference(cell) && cell}
      </span>
    </span>
  );
}

/** The members and the definitions that are missing from the table. */
function Uncompared({ comparison: { unread, leftOut = [] } }: { readonly comparison: Comparison }): ReactElement {
  const lines = [...unread.map(({ member, reason }) => `${member} could not be compared: ${reason}`), ...leftOut];

  return (
    <>
      {lines.map((line, index) => (
        <p key={index} className="px-5 py-2 text-xs text-suspect">
          {line}
        </p>
      ))}
    </>
  );
}
