import type { ReactElement } from 'react';

/** The thin line between two facts of the status bar. */
export function Separator(): ReactElement {
  return <span className="h-3 w-px shrink-0 bg-line-2" />;
}
