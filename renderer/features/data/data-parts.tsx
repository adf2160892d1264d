/** What the lists of the Data screen have in common. */
import { ArrowLeft, ChevronRight, type LucideIcon } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { goTo } from '../../shared/app/session.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button, SwitchButton } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { SideSection } from './side-section.tsx';

export const card = 'rounded-md bg-raised shadow-line';
/** The name, the field, the line, the latest value and the actions. */
export const columns = classes(
  'grid items-center gap-x-3 pr-4 pl-3',
  'grid-cols-[minmax(0,3fr)_minmax(0,2fr)_minmax(0,3fr)_64px_118px]',
  '@min-[900px]:grid-cols-[minmax(0,182fr)_minmax(0,108fr)_minmax(0,340fr)_78px_236px]',
);
/** What an expanded row shows. */
export const details = 'grid border-t border-line-1 px-6 @min-[760px]:grid-cols-3 [&>section]:border-b-0';

export function ListTitle({
  title,
  note,
  children,
}: {
  readonly title: string;
  readonly note: ReactNode;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <div className="mb-[7px] flex min-h-7 items-center gap-3">
      <h2 className="text-md font-semibold whitespace-nowrap">{title}</h2>
      <span className="mr-auto text-xs text-ink-3">{note}</span>
      {children}
    </div>
  );
}

/** A row's name, which expands the row. */
export function RowToggle({
  isOpen,
  onToggle,
  children,
}: {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <button
      type="button"
      aria-expanded={isOpen}
      onClick={onToggle}
      className="flex h-7 max-w-full min-w-0 items-center gap-2 rounded-sm pl-[5px]"
    >
      <Icon of={ChevronRight} size={14} className={classes('shrink-0 text-ink-2', isOpen && 'rotate-90')} />
      <span className="truncate">{children}</span>
    </button>
  );
}

interface SparklineProps {
  readonly values: readonly (number | null)[];
  /** The values at the lower and the upper edge. By default those of the data. */
  readonly range?: readonly [number, number];
  readonly className: string;
}

export function Sparkline({ values, range, className }: SparklineProps): ReactElement {
  const points = values.flatMap((value, at) => (value === null ? [] : { at, value }));
  const numbers = points.map(({ value }) => value);
  const [low, high] = range ?? [Math.min(...numbers), Math.max(...numbers)];
  const pauses = points.map(({ at }, index) => at - (points[index - 1]?.at ?? -Infinity));
  // A slow writer leaves regular holes, which are no gaps.
  const longest = 3 * Math.min(values.length, ...pauses);
  const path = points.map(({ at, value }, index) => {
    const place = `${at} ${(high > low ? 26 - (24 * (value - low)) / (high - low) : 14).toFixed(1)}`;
    return (pauses[index] ?? 0) > longest ? `M${place}h0.01` : `L${place}`;
  });
  return (
    <svg
      aria-hidden="true"
      viewBox={`0 0 ${Math.max(1, values.length - 1)} 28`}
      preserveAspectRatio="none"
      className={classes('block h-7 w-full overflow-visible', className)}
    >
      <path
        d={path.join('')}
        fill="none"
        stroke="currentColor"
        strokeWidth={points.length === 1 ? 4 : 1.3}
        strokeLinecap="round"
        strokeLinejoin="round"
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  );
}

export interface ShownPoint {
  readonly at: number;
  /** Its tags and fields. */
  readonly text: string;
  readonly note?: string;
}

export function LatestPoints({ points }: { readonly points: readonly ShownPoint[] }): ReactElement {
  const [held, setHeld] = useState<readonly ShownPoint[] | null>(null);
  return (
    <div className="col-span-full">
      <SideSection
        title="Latest points"
        note={
          <SwitchButton label="Pause list" on={held !== null} onChange={(isOn) => setHeld(isOn ? points : null)}>
            Pause list
          </SwitchButton>
        }
      >
        <ol className="grid gap-1 text-xs">
          {(held ?? points).map(({ at, text, note }) => (
            <li key={`${at} ${text}`} className="flex gap-4">
              <span className="num text-ink-2">{clock(at)}</span>
              <span className="mono min-w-0 flex-1 wrap-anywhere">{text}</span>
              <span className="text-ink-2">{note}</span>
            </li>
          ))}
        </ol>
      </SideSection>
    </div>
  );
}

/** An active source of data, below the address. */
export function SourceLine({
  icon,
  actions,
  children,
}: {
  readonly icon: LucideIcon;
  readonly actions: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <div className="flex min-h-7 items-center gap-2 text-ink-2">
      <Icon of={icon} size={14} className="shrink-0" />
      <div className="mr-auto min-w-0 wrap-anywhere">{children}</div>
      {actions}
    </div>
  );
}

export function BackToData(): ReactElement {
  return (
    <Button
      look="ghost"
      bare
      icon={ArrowLeft}
      iconSize={16}
      aria-label="Back to Data"
      className="-ml-1.5"
      onClick={() => goTo('data')}
    />
  );
}
