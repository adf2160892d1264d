/** Decides how the terminals share the dock. This module has no side effects. */

/** With more panes than this, each would be too small to read. */
export const mostPanes = 4;

/** In a lower dock, two terminals above each other would have fewer than seven lines each. */
export const twoRowsPx = 300;

export interface LayoutFacts {
  readonly memberCount: number;
  /** Null until the user has chosen. */
  readonly layout: 'one' | 'all' | null;
  readonly isLow: boolean;
  readonly isTypingToAll: boolean;
}

/** `rows` has two rows of terminals, and `columns` has them all side by side. */
export type Arrangement = 'tabs' | 'columns' | 'rows';

export function arrangementOf({ memberCount, layout, isLow, isTypingToAll }: LayoutFacts): Arrangement {
  if (layout === 'one' || memberCount > mostPanes) return 'tabs';
  if (memberCount <= 2) return 'columns';
  if (!isLow) return 'rows';

  // Whoever types into all terminals must see them.
  return layout === 'all' || isTypingToAll ? 'columns' : 'tabs';
}
