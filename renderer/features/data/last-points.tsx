import { useVirtualizer } from '@tanstack/react-virtual';
import { memo, useMemo, useRef, useState, type KeyboardEvent, type ReactElement, type RefObject } from 'react';
import { cpuFields, hosts, idleAt, isIn } from '../../../electron/contract/sample-data.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { Time } from '../../shared/text/time.tsx';
import { clock, numberOf } from '../../state/selectors/words.ts';
import { SwitchButton } from '../../ui/button.tsx';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { useReceivers, type Taken } from './use-taken.ts';

const shownPoints = 200;
const rowPx = 26;
const columns = 'grid grid-cols-[1.1fr_1fr_1fr_1fr_1fr_1fr_1.6fr] items-center gap-3 pr-3.5 pl-5';
const withMs = (at: number): string => clock(at, 3);

/** The newest points, one row per host per second. */
export function LastPoints({ second, taken }: { readonly second: number; readonly taken: Taken }): ReactElement {
  // Members report each second's data with a short delay, so the newest second is not shown yet.
  const newest = second - 1;
  const box = useRef<HTMLDivElement>(null);
  const [heldAt, setHeldAt] = useState<number | null>(null);
  const hold = (isHeld: boolean): void => setHeldAt(isHeld ? newest : null);
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== ' ') return;
    event.preventDefault();
    hold(heldAt === null);
  };
  return (
    <section aria-label="Latest points" className="flex min-h-[200px] flex-1 flex-col">
      <div className="flex h-9 shrink-0 items-center gap-2 border-b border-line-1 pr-1.5 pl-5">
        <h2 className="font-semibold">Latest points</h2>
        <span className="min-w-0 truncate text-xs text-ink-2">total CPU usage per host, newest first</span>
        <span className="ml-auto" />
        <SwitchButton label="Pause list" on={heldAt !== null} onChange={hold}>
          Pause list
        </SwitchButton>
      </div>
      <div
        ref={box}
        role="table"
        aria-label="Latest points"
        tabIndex={0}
        onKeyDown={onKey}
        onScroll={(event) => {
          if (event.currentTarget.scrollTop > 0 && heldAt === null) hold(true);
        }}
        className="min-h-0 flex-1 overflow-y-auto"
      >
        <div
          role="row"
          className={classes(columns, 'sticky top-0 z-10 h-7 border-b border-line-1 bg-canvas text-2xs text-ink-3')}
        >
          {['Time', 'Measurement', 'host', 'cpu'].map((name) => (
            <span key={name} role="columnheader">
              {name}
            </span>
          ))}
          {['usage_idle', 'usage_user', 'Arrived on'].map((name) => (
            <span key={name} role="columnheader" className="text-right">
              {name}
            </span>
          ))}
        </div>
        <Rows newest={heldAt ?? newest} taken={taken} box={box} />
      </div>
    </section>
  );
}

interface RowsProps {
  readonly newest: number;
  readonly taken: Taken;
  /** The scroll container. */
  readonly box: RefObject<HTMLDivElement | null>;
}

function Rows({ newest, taken, box }: RowsProps): ReactElement {
  const data = useHost((host) => host.data);
  const members = useReceivers()
    .map(({ name }) => name)
    .join(' ');
  const arrived = useMemo(() => {
    const bySecond = new Map<number, string[]>();
    for (const { name, taken: seconds } of taken)
      for (const { second } of seconds) bySecond.set(second, [...(bySecond.get(second) ?? []), name]);
    return bySecond;
  }, [taken]);
  const rows = useMemo(() => {
    const found: { readonly second: number; readonly host: string; readonly idle: number }[] = [];
    for (let second = newest; second > newest - shownPoints && found.length < shownPoints; second--) {
      if (!data.writing.some((span) => isIn(span, second))) continue;
      for (const { host, spans } of data.hosts) {
        const idle = hosts.includes(host) ? idleAt(host, second, spans) : null;
        if (idle !== null) found.push({ second, host, idle });
      }
    }
    return found;
  }, [newest, data.writing, data.hosts]);
  const shown = useVirtualizer({
    count: rows.length,
    getScrollElement: () => box.current,
    estimateSize: () => rowPx,
    overscan: 8,
  });
  return (
    <div role="rowgroup" className="relative" style={{ height: shown.getTotalSize() }}>
      {shown.getVirtualItems().map(({ index, start }) => {
        const row = rows[index];
        if (row === undefined) return null;
        const arrivedOn = arrived.get(row.second)?.join(' ') ?? '';
        return <Row key={`${row.second} ${row.host}`} {...row} top={start} members={members} arrived={arrivedOn} />;
      })}
    </div>
  );
}

interface RowProps {
  readonly top: number;
  readonly second: number;
  readonly host: string;
  readonly idle: number;
  /**
   * The member names, separated by spaces. React compares strings by value, so it can skip re-rendering an unchanged
   * row. An array would count as changed each time.
   */
  readonly members: string;
  readonly arrived: string;
}

const Row = memo(function Row({ top, second, host, idle, members, arrived }: RowProps): ReactElement {
  const all = members.split(' ');
  const there = all.filter((name) => arrived.split(' ').includes(name));
  return (
    <div
      role="row"
      style={{ transform: `translateY(${top}px)`, height: rowPx }}
      className={classes(columns, 'absolute inset-x-0 border-b border-line-1 text-xs')}
    >
      <span role="cell">
        <Time at={second * 1_000} format={withMs} className="num text-ink-2" />
      </span>
      <span role="cell">cpu</span>
      <span role="cell" className="font-[550]">
        {host}
      </span>
      <span role="cell" className="text-ink-2">
        cpu-total
      </span>
      <span
        role="cell"
        className={classes(
          'num text-right',
          idle < 10 && 'font-[550] text-dead',
          idle >= 10 && idle < 20 && 'text-warning',
        )}
      >
        {idle.toFixed(1)}
      </span>
      <span role="cell" className="num text-right text-ink-2">
        {cpuFields(idle).usage_user.toFixed(1)}
      </span>
      <span role="cell" className="flex justify-end gap-1">
        <span className="sr-only">{arrived === '' ? 'no member' : there.join(', ')}</span>
        <span aria-hidden="true" className="flex gap-1">
          {all.map((name) => (
            <RoundFigure key={name} isHollow={!there.includes(name)}>
              {numberOf(name)}
            </RoundFigure>
          ))}
        </span>
      </span>
    </div>
  );
});
