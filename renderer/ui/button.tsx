import type { LucideIcon } from 'lucide-react';
import { useState, type ButtonHTMLAttributes, type MouseEvent, type ReactElement, type Ref } from 'react';
import { classes } from './class-names.ts';
import { Icon } from './icon.tsx';
import { useRefusal, type Need } from './refusals.ts';
import { Spoken } from './spoken.tsx';

type ButtonLook = 'plain' | 'primary' | 'ghost' | 'fault' | 'danger';

const looks: Readonly<Record<ButtonLook, string>> = {
  plain: 'bg-raised shadow-line hover:bg-overlay active:bg-press [&_svg]:text-ink-2',
  primary:
    'bg-solid text-ink-inv hover:bg-solid-hover [&_kbd]:bg-[rgb(128_128_128/.22)] [&_kbd]:text-inherit [&_kbd]:shadow-none',
  ghost: 'text-ink-2 hover:bg-hover hover:text-ink-1 active:bg-press [&_svg]:text-ink-2',
  fault: 'bg-fault-soft text-fault shadow-fault hover:brightness-110',
  danger: 'bg-raised text-dead shadow-line hover:bg-dead-soft',
};

/**
 * Uses `aria-disabled` instead of `disabled`, so that the control keeps the focus and can explain why it is disabled.
 */
const off =
  'aria-disabled:bg-transparent aria-disabled:text-ink-3 aria-disabled:hover:bg-transparent aria-disabled:[&_svg]:text-ink-3';

/**
 * The style while the promise from `onClick` is pending. It is delayed by 200 ms, so that quick actions don't flicker.
 */
const busy = 'aria-busy:cursor-progress aria-busy:opacity-80 aria-busy:delay-200';

export interface ButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'onClick'> {
  /** If this returns a promise, further clicks do nothing until the promise settles. */
  readonly onClick?: ((event: MouseEvent<HTMLButtonElement>) => void | Promise<void>) | undefined;
  readonly look?: ButtonLook;
  readonly icon?: LucideIcon | undefined;
  readonly iconSize?: number;
  /** Whether to show only the icon. The button's name then comes from `aria-label`. */
  readonly bare?: boolean;
  readonly large?: boolean;
  readonly isOff?: boolean;
  /** If the user's login may not do this, the button is disabled and says why. */
  readonly needs?: Need;
  /** The accessible name. Set it if the visible text is abbreviated or includes a keyboard shortcut. */
  readonly spokenName?: string;
  readonly ref?: Ref<HTMLButtonElement>;
}

export function Button({
  look = 'plain',
  icon,
  iconSize,
  bare = false,
  large = false,
  isOff: isUnusable = false,
  needs,
  spokenName,
  className,
  children,
  onClick,
  ...rest
}: ButtonProps): ReactElement {
  const refusal = useRefusal(needs);
  const isOff = isUnusable || refusal !== undefined;
  const [isBusy, setBusy] = useState(false);
  const click = (event: MouseEvent<HTMLButtonElement>): void => {
    const done = onClick?.(event);
    if (!(done instanceof Promise)) return;
    setBusy(true);
    void done.finally(() => setBusy(false));
  };
  const size = large ? 'h-10 rounded-md text-md' : 'h-7 rounded-sm text-sm';
  const gutter = bare ? (large ? 'w-10' : 'w-7') : large ? 'px-[18px]' : look === 'ghost' ? 'px-2' : 'px-[11px]';
  return (
    <button
      type="button"
      {...rest}
      title={refusal ?? rest.title}
      data-look={look}
      aria-disabled={isOff || isBusy || undefined}
      aria-busy={isBusy || undefined}
      onClick={isOff || isBusy ? undefined : click}
      className={classes(
        'inline-flex shrink-0 items-center justify-center gap-[7px] font-medium whitespace-nowrap',
        'transition-[color,background-color,opacity] duration-(--kl-t-instant)',
        busy,
        size,
        gutter,
        looks[look],
        isOff && off,
        isOff && look === 'primary' && 'bg-press!',
        className,
      )}
    >
      {icon !== undefined && <Icon of={icon} size={iconSize ?? (large ? 16 : bare ? 15 : 14)} />}
      {spokenName === undefined ? children : <Spoken name={spokenName}>{children}</Spoken>}
    </button>
  );
}

/** A toggle switch, preceded by its label. */
export function SwitchButton({
  label,
  on,
  isOff = false,
  title,
  onChange,
  children,
}: {
  readonly label: string;
  readonly on: boolean;
  /** Whether the switch is disabled. */
  readonly isOff?: boolean;
  readonly title?: string;
  readonly onChange: (on: boolean) => void;
  readonly children?: string;
}): ReactElement {
  return (
    <button
      type="button"
      role="switch"
      aria-checked={on}
      aria-label={label}
      aria-disabled={isOff || undefined}
      title={title}
      onClick={isOff ? undefined : () => onChange(!on)}
      className="inline-flex h-7 items-center gap-[7px] rounded-sm px-2 font-medium text-ink-2 not-aria-disabled:hover:text-ink-1"
    >
      {children}
      <SwitchTrack position={on ? 'on' : 'off'} fill="bg-focus" />
    </button>
  );
}

const knobs = { off: 'left-0.5', pending: 'left-2', on: 'left-3.5 [[data-theme=dark]_&]:bg-ink-inv' } as const;

/** The picture of a switch. `fill` is the class for its colour while it is on. */
export function SwitchTrack({
  position,
  fill,
}: {
  readonly position: keyof typeof knobs;
  readonly fill: string;
}): ReactElement {
  return (
    <span
      className={classes(
        'relative h-4 w-7 shrink-0 rounded-full transition-colors duration-(--kl-t-quick)',
        position === 'on' ? fill : 'bg-line-3',
      )}
    >
      <span
        className={classes(
          'absolute top-0.5 size-3 rounded-full bg-white transition-[left] duration-(--kl-t-quick)',
          knobs[position],
        )}
      />
    </span>
  );
}

/** A quiet action that looks like a link. */
export function LinkButton({ className, ...rest }: ButtonHTMLAttributes<HTMLButtonElement>): ReactElement {
  return (
    <button
      type="button"
      {...rest}
      className={classes(
        'min-h-6 shrink-0 text-xs text-ink-2 underline decoration-line-3 underline-offset-3 hover:text-ink-1',
        className,
      )}
    />
  );
}
