/** A table of any length that draws only the rows in view. It is one tab stop, and the arrow keys choose a row. */
import { useVirtualizer } from '@tanstack/react-virtual';
import {
  useCallback,
  useEffect,
  useEffectEvent,
  useId,
  useRef,
  type HTMLAttributes,
  type KeyboardEvent,
  type ReactElement,
  type ReactNode,
} from 'react';
import { classes } from '../../ui/class-names.ts';

const headPx = 29;
/** The head and the rows would paint over the grid's own outline, so a frame draws it above them. */
const focusFrame = classes(
  'relative flex min-h-0 min-w-0 flex-1 flex-col after:pointer-events-none after:absolute after:inset-0 after:z-10',
  'after:border-focus has-[>:focus-visible]:after:border-2',
);

interface RowGridProps<T> {
  readonly label: string;
  /** Whether rows can be opened and closed. */
  readonly isTree?: boolean;
  /** A value for `grid-template-columns`. */
  readonly columns: string;
  readonly className?: string;
  /** One element with the role `columnheader` for each column. */
  readonly head: ReactNode;
  readonly rows: readonly T[];
  /** The expected height of a row. Rows that are higher are measured. */
  readonly rowPx: number;
  readonly chosen: string | null;
  readonly onChoose: (row: T, event: { readonly shiftKey: boolean }) => void;
  /** Called for the other keys while the grid itself has the focus. Returns true if it has used the key. */
  readonly onKey?: (event: KeyboardEvent, row: T | undefined) => boolean;
  readonly propsOf?: (row: T) => HTMLAttributes<HTMLDivElement>;
  /** Such a row stays at the top while the rows below it scroll. */
  readonly isHeading?: (row: T) => boolean;
  /** Where the grid is scrolled to when it appears. */
  readonly initialTop?: number;
  readonly onScroll?: (top: number) => void;
  /** The key of a row. Whenever it changes, that row is scrolled to the top. */
  readonly revealed?: string | null;
  /** The cells of a row. */
  readonly children: (row: T, isChosen: boolean) => ReactNode;
}

export function RowGrid<T extends { readonly key: string }>(props: RowGridProps<T>): ReactElement {
  const { label, isTree = false, columns, head, rows, rowPx, chosen, onChoose, onKey, propsOf, children } = props;
  const [box, id] = [useRef<HTMLDivElement>(null), useId()];
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => box.current,
    getItemKey: useCallback((index: number) => rows[index]?.key ?? index, [rows]),
    estimateSize: () => rowPx,
    // The offset height is not scaled by the text size setting, and is that of the whole window without a layout.
    measureElement: (element) =>
      element instanceof HTMLElement && element.offsetHeight < 600 ? element.offsetHeight : rowPx,
    scrollMargin: headPx,
    scrollPaddingStart: props.isHeading ? headPx + rowPx : headPx,
    overscan: 4,
    initialOffset: props.initialTop ?? 0,
    initialRect: { width: 800, height: 800 },
  });
  const at = rows.findIndex(({ key }) => key === chosen);
  const items = virtual.getVirtualItems();

  const scrolled = virtual.scrollOffset ?? 0;
  const topIndex = items.find(({ end }) => end - headPx > scrolled)?.index ?? 0;
  const stuck = props.isHeading && scrolled > 0 ? rows.slice(0, topIndex + 1).findLast(props.isHeading) : undefined;

  const reveal = useEffectEvent((wanted: string) =>
    virtual.scrollToIndex(
      rows.findIndex(({ key }) => key === wanted),
      { align: 'start' },
    ),
  );
  useEffect(() => {
    if (props.revealed) reveal(props.revealed);
  }, [props.revealed]);

  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.target !== event.currentTarget || event.ctrlKey || event.metaKey || event.altKey) return;
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: Infinity, PageDown: at + 10, PageUp: at - 10 }[
      event.key
    ];
    if (to === undefined) return void (onKey?.(event, rows[at]) === true && event.preventDefault());
    event.preventDefault();
    const index = Math.min(rows.length - 1, Math.max(0, to));
    if (rows[index] !== undefined) onChoose(rows[index], event);
    virtual.scrollToIndex(index);
  };
  return (
    <div className={classes(focusFrame, props.className)}>
      <div
        ref={box}
        role={isTree ? 'treegrid' : 'grid'}
        aria-label={label}
        aria-rowcount={rows.length + 1}
        aria-activedescendant={items.some(({ index }) => index === at) ? `${id}-${at}` : undefined}
        tabIndex={0}
        onKeyDown={onKeyDown}
        onScroll={(event) => props.onScroll?.(event.currentTarget.scrollTop)}
        className="min-h-0 flex-1 overflow-x-hidden overflow-y-auto outline-none"
      >
        <div
          role="row"
          aria-rowindex={1}
          style={{ gridTemplateColumns: columns, height: headPx }}
          className="sticky top-0 z-10 grid items-center gap-x-3 border-b border-line-1 bg-canvas pr-4 pl-5 text-xs text-ink-3"
        >
          {head}
        </div>
        {stuck !== undefined && (
          <div aria-hidden="true" className="sticky z-10 h-0" style={{ top: headPx }}>
            <div
              onClick={propsOf?.(stuck).onClick}
              className={classes('grid items-center border-b border-line-1 pr-4 pl-5', propsOf?.(stuck).className)}
              style={{ height: headPx }}
            >
              {children(stuck, false)}
            </div>
          </div>
        )}
        <div role="rowgroup" className="relative" style={{ height: virtual.getTotalSize() }}>
          {items.map(({ index, start }) => {
            const row = rows[index];
            if (row === undefined) return null;
            const { className, ...own } = propsOf?.(row) ?? {};
            return (
              <div
                key={row.key}
                ref={virtual.measureElement}
                data-index={index}
                id={`${id}-${index}`}
                role="row"
                aria-rowindex={index + 2}
                aria-selected={index === at}
                onClick={(event) => onChoose(row, event)}
                {...own}
                style={{
                  gridTemplateColumns: columns,
                  minHeight: props.isHeading?.(row) ? headPx : rowPx,
                  transform: `translateY(${start - headPx}px)`,
                }}
                className={classes(
                  'absolute inset-x-0 grid items-center gap-x-3 border-b border-line-1 pr-4 pl-5',
                  index === at
                    ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]'
                    : classes('hover:bg-hover', className),
                )}
              >
                {children(row, index === at)}
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

interface CellProps {
  readonly className?: string | false;
  readonly title?: string | undefined;
  readonly children?: ReactNode;
}

export function Cell({ className, title, children }: CellProps): ReactElement {
  return (
    <div role="gridcell" title={title} className={classes('min-w-0 truncate', className)}>
      {children}
    </div>
  );
}

export function HeadCell({ className, children }: CellProps): ReactElement {
  return (
    <div role="columnheader" className={classes('min-w-0 truncate', className)}>
      {children}
    </div>
  );
}
