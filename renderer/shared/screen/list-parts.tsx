/** The parts around a long list: its one-sentence summary, its filters, and the age of its data. */
import { ChevronDown, CircleAlert, CircleX, SearchX } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { staleMs } from '../../state/selectors/remote-story.ts';
import { age, figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { useWallNow } from '../../ui/use-now.ts';

export function TroubleLine({
  isBad,
  children,
}: {
  readonly isBad: boolean;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <div
      role="status"
      className={classes(
        'flex min-h-11 shrink-0 items-center gap-3 border-b border-line-1 bg-linear-to-r to-transparent to-70% py-1.5 pr-4 pl-5 text-md',
        isBad ? 'from-dead-soft' : 'from-suspect-soft',
      )}
    >
      <Icon
        of={isBad ? CircleX : CircleAlert}
        size={16}
        className={classes('shrink-0', isBad ? 'text-dead' : 'text-suspect')}
      />
      {children}
    </div>
  );
}

export function FilterBar({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <div className="flex min-h-11 shrink-0 flex-wrap items-center gap-2 border-b border-line-1 py-1.5 pr-4 pl-5">
      {children}
    </div>
  );
}

/** A segment of a filter, with the number of rows that it leaves. */
export function countedSegment<V extends string>(value: V, name: string, count: number, label: ReactNode = name) {
  return {
    value,
    name: `${name} ${count}`,
    label: (
      <>
        {label} <span className="num text-ink-2">{figure(count)}</span>
      </>
    ),
  };
}

interface ChoiceProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly { readonly value: string; readonly name: string }[];
  readonly onChange: (value: string) => void;
}

export function Choice({ label, value, options, onChange }: ChoiceProps): ReactElement {
  return (
    <ButtonMenu
      label={label}
      isLong
      groups={[
        options.map((one) => ({ name: one.name, isChecked: one.value === value, run: () => onChange(one.value) })),
      ]}
      trigger={
        <button
          type="button"
          className="flex h-7 max-w-56 min-w-0 items-center gap-1.5 rounded-sm bg-sunken px-[9px] text-xs shadow-line hover:bg-overlay"
        >
          <span className="whitespace-nowrap text-ink-3">{label}</span>{' '}
          <span className="truncate">{options.find((one) => one.value === value)?.name}</span>
          <Icon of={ChevronDown} size={13} className="ml-2 shrink-0" />
        </button>
      }
    />
  );
}

export function NoMatches({ what, onClear }: { readonly what: string; readonly onClear: () => void }): ReactElement {
  return (
    <div className="min-h-0 flex-1">
      <EmptyPanel
        icon={SearchX}
        title={`No matching ${what}`}
        action={<Button onClick={onClear}>Clear filters</Button>}
      />
    </div>
  );
}

/** Carries the attribute `data-stale` once the data is old, so that a parent can turn its list grey. */
export function ReadAge({ at }: { readonly at: number }): ReactElement {
  const ms = useWallNow(1000) - at;
  return (
    <span data-stale={ms > staleMs || undefined} className="num data-stale:font-medium data-stale:text-suspect">
      read {age(ms)} ago
    </span>
  );
}

/** For an element that contains a `ReadAge` and a list. */
export const greyWhenStale = 'has-data-stale:[&_[role=rowgroup]]:grayscale';
