/** Follows the verdicts of the labs that run without a window, for the tray icon. */
import { applyChanges } from '../contract/apply-change.ts';
import type { HostLinks } from '../contract/bridge.ts';
import type { HostState } from '../contract/state.ts';
import { verdictOf, verdictWords } from '../contract/verdict/verdict.ts';

/** Calls `show` at once, and whenever the words for one of the labs change. Returns a function that stops that. */
export function followVerdicts(
  links: Pick<HostLinks, 'subscribe'>,
  labs: readonly string[],
  show: (words: ReadonlyMap<string, string>) => void,
): () => void {
  const all = new Map<string, string>(labs.map((lab) => [lab, verdictWords.unknown]));
  show(all);
  const stops = labs.map((lab) => {
    let state: HostState | null = null;
    return links.subscribe(lab, 'state', null, (notice) => {
      state = notice.kind === 'snapshot' ? notice.state : state && applyChanges(state, notice.changes);
      const words = state && verdictOf(state).words;
      if (words !== null && words !== all.get(lab)) show(all.set(lab, words));
    });
  });
  return () => {
    for (const stop of stops) stop();
  };
}
