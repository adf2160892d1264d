import type { ReactElement, ReactNode } from 'react';

interface SpokenProps {
  readonly name: string;
  /**
   * How the visible children are laid out. `row` puts them in a flex row that inherits the control's gap. `through`
   * uses `display: contents`, so they behave like direct children of the control; all text must then be inside an
   * element.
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
