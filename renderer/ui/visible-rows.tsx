/**
 * The rows of any list or table. A short one is drawn whole. Of a long one, only the rows in view are drawn, with gaps
 * in place of the others. The nearest element that scrolls decides what is in view.
 */
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual';
import { Fragment, useCallback, useLayoutEffect, useRef, useState, type ReactElement, type ReactNode } from 'react';

export const longestWhole = 100;
/** These are drawn until the scrolling element is known. */
const firstRows = 30;

/** For the outermost element of a row, which must have no margins. */
export interface RowPlace {
  readonly ref: ((element: HTMLElement | null) => void) | undefined;
  readonly 'data-index': number;
  readonly onFocus: (() => void) | undefined;
}

interface VisibleRowsProps<T> {
  readonly rows: readonly T[];
  readonly keyOf: (row: T) => string;
  /** The expected height of a row. Rows that are drawn are measured. */
  readonly rowPx: number;
  /** The kind of element that a row is. */
  readonly as?: 'div' | 'li' | 'tr';
  /** The index of a row that is always drawn. It is scrolled into view when it is chosen. */
  readonly chosen?: number;
  readonly children: (row: T, place: RowPlace, index: number) => ReactNode;
}

export function VisibleRows<T>(props: VisibleRowsProps<T>): ReactElement {
  const { rows, keyOf, rowPx, as: Gap = 'div', chosen = -1, children } = props;
  const isLong = rows.length > longestWhole;
  const { first, box, top } = useScrollBox(props);
  const [focused, setFocused] = useState<string | null>(null);
  const atFocus = isLong && focused !== null ? rows.findIndex((row) => keyOf(row) === focused) : -1;
  // The keyboard must find the ends of the list, and the neighbours of the row that it is on.
  const withKept = (indexes: readonly number[]): number[] =>
    [...new Set([...indexes, 0, rows.length - 1, chosen, atFocus - 1, atFocus, atFocus + 1])]
      .filter((index) => index >= 0 && index < rows.length)
      .sort((a, b) => a - b);
  const isMeasured = isLong && box !== null;
  const virtual = useVirtualizer<HTMLElement, HTMLElement>({
    enabled: isMeasured,
    count: rows.length,
    getScrollElement: () => box,
    initialOffset: () => box?.scrollTop ?? 0,
    initialRect: { width: 800, height: 800 },
    getItemKey: (index) => (rows[index] === undefined ? index : keyOf(rows[index])),
    estimateSize: () => rowPx,
    // The offset height is not scaled by the text size setting.
    measureElement: (element) => element.offsetHeight || rowPx,
    rangeExtractor: (range) => withKept(defaultRangeExtractor(range)),
    scrollMargin: top,
    overscan: 6,
  });
  const measure = isMeasured ? virtual.measureElement : undefined;
  const reveal = useCallback(
    (element: HTMLElement | null): void => {
      measure?.(element);
      element?.scrollIntoView({ block: 'nearest' });
    },
    [measure],
  );
  const drawn = isMeasured
    ? virtual.getVirtualItems().map(({ index, start, end }) => ({ index, start: start - top, end: end - top }))
    : withKept([...rows.slice(0, isLong ? firstRows : undefined).keys()]).map((index) => ({
        index,
        start: index * rowPx,
        end: (index + 1) * rowPx,
      }));
  return (
    <>
      {isLong && (
        <Gap ref={(element: HTMLElement | null) => void (first.current = element)} aria-hidden="true" data-gap />
      )}
      {drawn.map(({ index, start }, at) => {
        const row = rows[index];
        if (row === undefined) return null;
        const [key, before] = [keyOf(row), drawn[at - 1]];
        const onFocus = isLong ? () => setFocused(key) : undefined;
        return (
          <Fragment key={key}>
            {before !== undefined && before.index < index - 1 && (
              <Gap aria-hidden="true" data-gap style={{ height: start - before.end }} />
            )}
            {children(row, { ref: index === chosen ? reveal : measure, 'data-index': index, onFocus }, index)}
          </Fragment>
        );
      })}
    </>
  );
}

/** Tells a screen reader where an item is in a list of which only a part is drawn. */
export const positionIn = (rows: readonly unknown[], index: number) =>
  rows.length > longestWhole ? { 'aria-posinset': index + 1, 'aria-setsize': rows.length } : {};

/** Finds the element that scrolls the one in `first`, and how far below its top that one begins. */
function useScrollBox(props: { readonly rows: readonly unknown[] }) {
  const first = useRef<HTMLElement | null>(null);
  const [place, setPlace] = useState<{ box: HTMLElement | null; top: number }>({ box: null, top: 0 });
  // What is above the list, and even which element scrolls, can change whenever the parent renders.
  useLayoutEffect(() => {
    const box = props.rows.length > longestWhole && first.current !== null ? scrollerOf(first.current) : null;
    const top = box === null || first.current === null ? 0 : offsetIn(box, first.current);
    setPlace((known) => (box === known.box && Math.abs(top - known.top) <= 2 ? known : { box, top }));
  }, [props]);
  return { first, ...place };
}

function scrollerOf(element: HTMLElement): HTMLElement | null {
  const boxes: HTMLElement[] = [];
  for (let box = element.parentElement; box !== null; box = box.parentElement)
    if (/auto|scroll/.test(getComputedStyle(box).overflowY)) boxes.push(box);
  return boxes.find(({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1) ?? boxes[0] ?? null;
}

function offsetIn(box: HTMLElement, element: HTMLElement): number {
  const zoom = box.currentCSSZoom || 1;
  return (element.getBoundingClientRect().top - box.getBoundingClientRect().top) / zoom + box.scrollTop;
}
