import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import type { KeyboardEvent, ReactElement, ReactNode } from 'react';
import { Button, type ButtonProps } from './button.tsx';
import { classes } from './class-names.ts';
import { FocusReturn } from './focus-return.tsx';

interface DialogProps {
  readonly label: string;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Whether to show the label as a heading. Otherwise it is only available to screen readers. */
  readonly hasHeading?: boolean;
  /** Shown after the heading. */
  readonly badge?: ReactNode;
  /** Shown at the start of the usual foot. */
  readonly lead?: ReactNode;
  readonly foot?: ReactNode;
  /** The usual foot: *Cancel*, and then this button. */
  readonly confirm?: ButtonProps;
  readonly cancelName?: string;
  readonly width?: number;
  readonly className?: string;
  /** `alertdialog` interrupts the user with a question. */
  readonly role?: 'dialog' | 'alertdialog';
}

const fields = ':is(input:not([type="file"]), select, textarea):not(:disabled, [readonly])';
const mainButton = '[data-foot] [data-look="primary"]';

/** Without a field, the focus goes to the main button. A question that interrupts the user has no default answer. */
function focusFirst(event: Event): void {
  const box = event.currentTarget;
  if (!(box instanceof HTMLElement)) return;
  event.preventDefault();
  const button = box.getAttribute('role') === 'dialog' ? box.querySelector<HTMLElement>(mainButton) : null;
  (box.querySelector<HTMLElement>(fields) ?? button ?? box).focus();
}

function submitOnEnter(event: KeyboardEvent<HTMLElement>): void {
  const { key, target, currentTarget: box } = event;
  if (key !== 'Enter' || event.defaultPrevented || event.nativeEvent.isComposing) return;
  // React also reports the keys of a dialog that this one has opened.
  const isInField = (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) && box.contains(target);
  const button = isInField ? box.querySelector<HTMLElement>(mainButton) : null;
  if (button === null) return;
  event.preventDefault();
  button.click();
}

/**
 * A modal dialog. It starts in its first field, where Enter presses the primary button of `foot`. It traps focus while
 * open, restores it afterwards, and closes on Escape.
 */
export function Dialog({
  label,
  isOpen,
  onClose,
  children,
  hasHeading = true,
  badge,
  lead,
  confirm,
  cancelName = 'Cancel',
  foot = confirm && <Button look="primary" {...confirm} />,
  width = 520,
  className,
  role = 'dialog',
}: DialogProps): ReactElement {
  return (
    <Radix.Root open={isOpen} onOpenChange={(open) => !open && onClose()}>
      <Radix.Portal>
        <Radix.Overlay className="fixed inset-0 z-40 bg-scrim" />
        <Radix.Content
          role={role}
          aria-label={hasHeading ? undefined : label}
          aria-modal="true"
          aria-describedby={undefined}
          onOpenAutoFocus={focusFirst}
          onKeyDown={submitOnEnter}
          style={{ width }}
          className={classes(
            // Use percentages instead of `vh` and `vw`, because the text size setting zooms the page and would scale
            // those units too.
            'appear fixed top-[15%] left-1/2 z-50 flex max-h-[78%] max-w-[94%] -translate-x-1/2',
            'flex-col overflow-hidden rounded-lg bg-overlay shadow-dialog outline-none',
            className,
          )}
        >
          <FocusReturn />
          <div className={hasHeading ? 'flex shrink-0 items-center gap-2.5 pt-[18px] pr-12 pb-3 pl-[22px]' : 'sr-only'}>
            <Radix.Title className="min-w-0 text-lg font-semibold tracking-[-.012em] wrap-anywhere">
              {label}
            </Radix.Title>
            {badge}
          </div>
          {hasHeading && (
            <Radix.Close asChild>
              <Button
                look="ghost"
                bare
                icon={X}
                iconSize={16}
                aria-label={`Close ${label}`}
                className="absolute top-3.5 right-3.5"
              />
            </Radix.Close>
          )}
          {children}
          {foot !== undefined && (
            <div data-foot className="flex items-center gap-2 border-t border-line-2 px-[22px] py-3">
              {lead}
              {confirm && (
                <Button look="ghost" className="ml-auto" onClick={onClose}>
                  {cancelName}
                </Button>
              )}
              {foot}
            </div>
          )}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
