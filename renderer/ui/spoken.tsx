import type { ReactElement, ReactNode } from 'react';

interface SpokenProps {
  readonly name: string;
  /**
   * How the visible part is laid out. `row` makes it a row with the control's gap. `through` makes its child elements
   * part of the control's own layout, so it must not contain text outside an element.
   */
  readonly layout?: 'row' | 'through';
  readonly children: ReactNode;
}

const layouts = { row: 'inline-flex min-w-0 items-center gap-[inherit]', through: 'contents' } as const;

/**
 * Gives a control an accessible name that differs from its visible text. Unlike `aria-label`, this also hides the
 * visible text from assistive technology.
 */
export function Spoken({ name, layout = 'row', children }: SpokenProps): ReactElement {
  return (
    <>
      <span className="sr-only">{name}</span>
      <span aria-hidden="true" className={layouts[layout]}>
        {children}
      </span>
    </>
  );
}
