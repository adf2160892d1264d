/** The keys of a presentation. */
import { useEffect } from 'react';
import { isOnSwitch } from '../../shared/app/keys.ts';
import { session } from '../../shared/app/session.ts';

/**
 * On the stage, Space means Next or nothing, whatever has the focus. It must never press a button or choose from a
 * menu. Enter does that. Only a dialog and a fault switch keep the key.
 */
export function useSpaceForNext(next: (() => Promise<void>) | null): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== ' ' || isOnSwitch(event.target) || document.querySelector('[role="dialog"]') !== null) return;

      event.preventDefault();
      event.stopPropagation();
      if (event.type === 'keyup' || event.repeat) return;

      closeOpenMenu();
      void next?.();
    };

    window.addEventListener('keydown', onKey, { capture: true });
    window.addEventListener('keyup', onKey, { capture: true });

    return () => {
      window.removeEventListener('keydown', onKey, { capture: true });
      window.removeEventListener('keyup', onKey, { capture: true });
    };
  });
}

function closeOpenMenu(): void {
  const escape = new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true });
  document.querySelector('[role="menu"]')?.dispatchEvent(escape);
}

export function leavePresenter(): void {
  session.setState({ isPresenting: false });
}

/** Escape leaves the presentation, unless it closes a dialog or a menu. */
export function useEscapeToLeave(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape' || event.defaultPrevented) return;

      const hasOverlay = document.querySelector('[role="dialog"],[role="menu"]') !== null;
      if (!hasOverlay) leavePresenter();
    };

    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, []);
}
