/** A grid of the newest rows, which stay in their places while somebody reads them. */
import { ArrowUp } from 'lucide-react';
import { useMemo, useState, type ReactElement, type ReactNode, type RefObject } from 'react';
import { figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';

export interface Holding {
  /** How many new rows are left out. */
  readonly unseen: number;
  readonly mayBeMore?: boolean;
  readonly setHolding: (isHolding: boolean) => void;
  readonly showNew: () => void;
}

/** While the rows are held, new ones are left out, but those already shown still change. */
export function useHeldRows<T extends { readonly key: string }>(all: readonly T[]): Holding & { rows: readonly T[] } {
  const [held, setHeld] = useState<ReadonlySet<string> | null>(null);
  const rows = useMemo(() => (held === null ? all : all.filter(({ key }) => held.has(key))), [held, all]);
  const keys = (): ReadonlySet<string> => new Set(all.map(({ key }) => key));
  return {
    rows,
    unseen: all.length - rows.length,
    setHolding: (isHolding) => setHeld((known) => (isHolding ? (known ?? keys()) : null)),
    showNew: () => setHeld(keys()),
  };
}

export const gridIn = (box: RefObject<HTMLElement | null>): HTMLElement | null | undefined =>
  box.current?.querySelector('[role=grid]');

interface HeldGridProps {
  readonly box: RefObject<HTMLDivElement | null>;
  readonly holding: Holding;
  /** If false, only scrolling holds the rows. */
  readonly holdsUnderPointer: boolean;
  readonly children: ReactNode;
}

/** Goes around a `RowGrid`. */
export function HeldGrid({ box, holding, holdsUnderPointer, children }: HeldGridProps): ReactElement {
  const holdIfRead = (isPointedAt: boolean): void =>
    holding.setHolding((isPointedAt && holdsUnderPointer) || (gridIn(box)?.scrollTop ?? 0) > 0);
  const showNewest = (): void => {
    holding.showNew();
    gridIn(box)?.scrollTo({ top: 0 });
    gridIn(box)?.focus();
    holdIfRead(box.current?.matches(':hover') === true);
  };
  return (
    <div
      ref={box}
      className="@container relative flex min-h-0 min-w-0 flex-1 flex-col"
      onPointerEnter={() => holdIfRead(true)}
      onPointerLeave={() => holdIfRead(false)}
      onScrollCapture={({ currentTarget }) => holdIfRead(currentTarget.matches(':hover'))}
    >
      {holding.unseen > 0 && (
        <Button icon={ArrowUp} onClick={showNewest} className="absolute top-0.5 right-4 z-20 h-6 rounded-full text-xs">
          {figure(holding.unseen)}
          {holding.mayBeMore === true && ' or more'} new
        </Button>
      )}
      {children}
    </div>
  );
}
