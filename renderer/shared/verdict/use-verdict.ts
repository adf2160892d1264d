import type { Verdict } from '../../../electron/contract/verdict/verdict.ts';
import { shownVerdict } from '../../state/selectors/shown-verdict.ts';
import { useNow } from '../../ui/use-now.ts';
import { useWorld } from '../app/lab-context.tsx';

/** How soon the page notices that its own state has become old. */
export const staleCheckMs = 5_000;

export function useVerdict<T>(select: (verdict: Verdict) => T): T {
  const now = useNow(staleCheckMs);
  return useWorld((world) => select(shownVerdict(world, now)));
}
