import { useLayoutEffect, useRef, type RefObject } from 'react';

const choices = '[role=tablist], [role=radiogroup]';

/** The name of the choice that had the focus in the previous header. */
let focusedChoice: string | null | undefined;

/**
 * Keeps the focus on a header's tabs or radio buttons, so that the arrow keys keep working. Each view renders its own
 * header, which is therefore remounted whenever the view changes or finishes loading.
 */
export function useKeptFocus(): RefObject<HTMLElement | null> {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const header = ref.current;
    const find = (isWanted: (choice: Element) => boolean): Element | undefined =>
      [...(header?.querySelectorAll(choices) ?? [])].find(isWanted);
    find((choice) => choice.getAttribute('aria-label') === focusedChoice)
      ?.querySelector<HTMLElement>('[tabindex="0"]')
      ?.focus({ preventScroll: true });
    focusedChoice = undefined;
    return () => {
      focusedChoice = find((choice) => choice.contains(document.activeElement))?.getAttribute('aria-label');
    };
  }, []);
  return ref;
}
