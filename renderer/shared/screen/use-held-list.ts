import { useMemo, useState } from 'react';

export interface HeldList<T> {
  readonly list: readonly T[];
  readonly unseen: number;
  readonly release: () => void;
  readonly setAtTop: (isAtTop: boolean) => void;
}

/**
 * New items appear immediately while the list is scrolled to the top. Otherwise they are held back, but items already
 * shown still update.
 */
export function useHeldList<T extends { readonly key: string }>(items: readonly T[]): HeldList<T> {
  /** Keys of the items that were listed when the user scrolled down. Null while the list is scrolled to the top. */
  const [held, setHeld] = useState<ReadonlySet<string> | null>(null);
  const list = useMemo(() => (held === null ? items : items.filter((item) => held.has(item.key))), [held, items]);
  const setAtTop = (isAtTop: boolean): void => {
    if (isAtTop) setHeld(null);
    else setHeld((known) => known ?? new Set(items.map((item) => item.key)));
  };
  return { list, unseen: items.length - list.length, release: () => setHeld(null), setAtTop };
}
