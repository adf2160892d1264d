import type { KeyboardEvent, ReactElement } from 'react';
import { shape as shapes, type Shape } from '../../../electron/contract/sample-data.ts';

const drawings: Readonly<Record<Shape, string>> = {
  steady: 'M2 8c2-2 4-2 6 0s4 2 6 0 4-2 6 0 4 2 6 0',
  spike: 'M2 12h8l4-10 4 10h8',
  gap: 'M2 7h7M19 7h7M12 10.5v-7M16 10.5v-7',
  flapping: 'M2 12h4V3h5v9h5V3h5v9h5',
};

/** `spike` is the command's word. The window says everywhere that it raises an alert. */
export const shapeName = (shape: Shape): string => (shape === 'spike' ? 'alert' : shape);

export function ShapeDrawing({ of, scale = 1 }: { readonly of: Shape; readonly scale?: number }): ReactElement {
  return (
    <svg
      aria-hidden="true"
      width={28 * scale}
      height={14 * scale}
      viewBox="0 0 28 14"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.6"
    >
      <path d={drawings[of]} strokeLinecap="round" strokeLinejoin="round" />
    </svg>
  );
}

/** The delay before a sample data pattern takes effect if the user holds Shift while choosing it. */
export const laterSeconds = 30;

/**
 * Handles key presses in the host list. Up and Down move between hosts. 1 to 4 choose the pattern (`Shape`) of the
 * host's sample data, and H (for "hot") chooses a spike. With Shift held, the pattern starts after `laterSeconds`.
 */
export function onHostKey(
  event: KeyboardEvent<HTMLElement>,
  choose: (shape: Shape, afterSeconds?: number) => void,
): void {
  // React also reports the keys of the row's open menu.
  const isInRow = event.target instanceof Node && event.currentTarget.contains(event.target);
  if (event.ctrlKey || event.metaKey || event.altKey || !isInRow) return;
  // Use the key code, because with Shift the character depends on the keyboard layout.
  const [, digit] = /^(?:Digit|Numpad)(\d)$/.exec(event.code) ?? [];
  const chosen = event.key.toLowerCase() === 'h' ? 'spike' : shapes.options[Number(digit ?? event.key) - 1];
  const row = event.currentTarget;
  const next =
    event.key === 'ArrowDown'
      ? row.nextElementSibling
      : event.key === 'ArrowUp'
        ? row.previousElementSibling
        : undefined;
  if (chosen === undefined && next === undefined) return;
  event.preventDefault();
  // Stop the event here, or Down would also open the menu.
  event.stopPropagation();
  if (chosen !== undefined) choose(chosen, event.shiftKey ? laterSeconds : 0);
  next?.querySelector<HTMLElement>('[data-host-menu]')?.focus();
}
