/** Only the dock's Commands tab shows command lines. A pane offers it the one that does what the pane shows. */
import { useEffect, useId } from 'react';
import { create } from 'zustand';

export interface CommandOffer {
  readonly line: string;
  /** The text to copy, if `line` is shortened. */
  readonly copied?: string | undefined;
}

export const useCommandOffers = create<ReadonlyMap<string, CommandOffer>>(() => new Map());

/** Draws nothing. The offer lasts as long as this component is shown. */
export function OfferCommand({ line, copied }: CommandOffer): null {
  const id = useId();
  useEffect(() => {
    useCommandOffers.setState((all) => new Map(all).set(id, { line, copied }), true);
    return () => useCommandOffers.setState((all) => new Map([...all].filter(([other]) => other !== id)), true);
  }, [id, line, copied]);
  return null;
}
