import { useRef, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import { classes } from './class-names.ts';
import { Spoken } from './spoken.tsx';

interface Segment<V extends string> {
  readonly value: V;
  readonly label: ReactNode;
  /** Accessible name, if the label is not plain text. */
  readonly name?: string;
  /** The tooltip for a segment that shows only an icon. */
  readonly title?: string;
  /** Disables the segment, and is its tooltip. */
  readonly whyOff?: string | null;
}

interface SegmentedProps<V extends string> {
  readonly label: string;
  readonly value: V;
  readonly segments: readonly Segment<V>[];
  readonly onChange: (value: V) => void;
  readonly isTight?: boolean;
  readonly isOff?: boolean;
  /** Whether the segments are tabs that open different parts of the screen. */
  readonly areTabs?: boolean;
  readonly className?: string;
}

/**
 * A choice between a few options, shown as a radio group or as tabs. It is a single tab stop. Arrow keys move the
 * selection.
 */
export function Segmented<V extends string>({
  label,
  value,
  segments,
  onChange,
  isTight = false,
  isOff = false,
  areTabs = false,
  className,
}: SegmentedProps<V>): ReactElement {
  const group = useRef<HTMLSpanElement>(null);
  const move = (event: KeyboardEvent): void => {
    const step =
      event.key === 'ArrowRight' || event.key === 'ArrowDown'
        ? 1
        : event.key === 'ArrowLeft' || event.key === 'ArrowUp'
          ? -1
          : 0;
    if (step === 0 || isOff) return;
    event.preventDefault();
    const index = segments.findIndex((segment) => segment.value === value);
    const next = segments[(index + step + segments.length) % segments.length];
    if (next === undefined || next.whyOff) return;
    onChange(next.value);
    group.current?.querySelector<HTMLElement>(`[data-value="${next.value}"]`)?.focus();
  };
  return (
    <span
      ref={group}
      role={areTabs ? 'tablist' : 'radiogroup'}
      aria-label={label}
      onKeyDown={move}
      className={classes(
        'inline-flex h-7 shrink-0 rounded-sm bg-hover p-0.5 shadow-line-1',
        isOff && 'opacity-50',
        className,
      )}
    >
      {segments.map((segment) => (
        <button
          key={segment.value}
          type="button"
          role={areTabs ? 'tab' : 'radio'}
          data-value={segment.value}
          {...{ [areTabs ? 'aria-selected' : 'aria-checked']: segment.value === value }}
          tabIndex={segment.value === value ? 0 : -1}
          title={segment.whyOff ?? segment.title}
          aria-disabled={isOff || Boolean(segment.whyOff) || undefined}
          onClick={isOff || segment.whyOff ? undefined : () => onChange(segment.value)}
          className={classes(
            'flex items-center gap-1.5 rounded-[4px] text-xs font-medium whitespace-nowrap',
            Boolean(segment.whyOff) && 'opacity-50',
            isTight ? 'px-2' : 'px-2.5',
            segment.value === value
              ? 'bg-overlay text-ink-1 shadow-[0_0_0_1px_var(--kl-line-2),0_1px_2px_rgb(0_0_0/.12)]'
              : 'text-ink-2 not-aria-disabled:hover:text-ink-1',
          )}
        >
          {segment.name === undefined ? segment.label : <Spoken name={segment.name}>{segment.label}</Spoken>}
        </button>
      ))}
    </span>
  );
}
