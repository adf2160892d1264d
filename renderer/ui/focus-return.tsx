import { useEffect, useState } from 'react';

/**
 * Render this inside a dialog. When the dialog closes, the focus returns to the control that had it before. Radix does
 * this only for dialogs opened by a `Dialog.Trigger`.
 */
export function FocusReturn(): null {
  // Record the focused element during the dialog's first render, because a field with `autoFocus` takes the focus
  // before any effect runs.
  const [opener] = useState(() => document.activeElement);
  useEffect(
    () => () => {
      // The dialog's action may have moved the focus already, for example to a terminal.
      if (document.activeElement !== document.body) return;
      if (opener instanceof HTMLElement || opener instanceof SVGElement) opener.focus({ preventScroll: true });
    },
    [opener],
  );
  return null;
}
