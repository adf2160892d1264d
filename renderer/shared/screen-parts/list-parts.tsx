/** The parts around a long list: its one-sentence summary, its filters, and the age of its data. */
import { ChevronDown, CircleAlert, CircleHelp, CircleX, SearchX, type LucideIcon } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { staleMs } from '../../state/selectors/remote-story.ts';
import { age, figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { useWallNow } from '../../ui/use-now.ts';

interface TroubleLineProps {
  readonly isBad: boolean;
  readonly icon?: LucideIcon;
  readonly children: ReactNode;
}

export function TroubleLine({ isBad, icon = isBad ? CircleX : CircleAlert, children }: TroubleLineProps): ReactElement {
  return (
    <div
      role="status"
      className={classes(
        'flex min-h-10 shrink-0 items-center gap-2 border-b border-line-1 py-1 pr-4 pl-5',
        isBad ? 'bg-dead-soft' : 'bg-suspect-soft',
      )}
    >
      <Icon of={icon} size={14} className={isBad ? 'text-dead' : 'text-suspect'} />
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

/** Stands in for a list that is empty only for lack of an answer. `emptyAt` is when it was last read, with no entry. */
export function UnknownList({
  what,
  emptyAt,
}: {
  readonly what: string;
  readonly emptyAt: number | null;
}): ReactElement {
  const now = useWallNow(1000);

  return (
    <div className="min-h-0 flex-1">
      <EmptyPanel icon={CircleHelp} title={`The ${what} are unknown`}>
        No member is responding.{emptyAt !== null && ` There were none ${age(Math.max(0, now - emptyAt))} ago.`}
      </EmptyPanel>
    </div>
  );
}

/** Appears once the data is overdue. It carries `data-stale`, so that a parent can turn its list grey. */
export function ReadAge({ at }: { readonly at: number }): ReactElement | null {
  const ms = useWallNow(1000) - at;
  if (ms <= staleMs) return null;

  return (
    <span data-stale className="num font-medium text-suspect">
      read {age(ms)} ago
    </span>
  );
}

/** For an element that contains a `ReadAge` and a list. */
export const greyWhenStale = 'has-data-stale:[&_[role=rowgroup]]:grayscale';
