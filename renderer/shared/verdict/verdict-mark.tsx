import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { verdictText } from '../../../electron/contract/verdict/verdict.ts';
import { shownVerdict } from '../../state/selectors/shown-verdict.ts';
import { verdictGlyph } from '../../state/selectors/story.ts';
import { useWallNow } from '../../ui/use-now.ts';
import type { LabHandle } from '../app/lab-context.tsx';
import { staleCheckMs } from './use-verdict.ts';
import { VerdictGlyph } from './verdict-glyph.tsx';

/** The present verdict of a cluster, also while another one is in front. */
export function VerdictMark({ of: { feed } }: { readonly of: LabHandle }): ReactElement | null {
  const now = useWallNow(staleCheckMs);
  const mark = useStore(
    feed.live,
    useShallow((world) => {
      const verdict = shownVerdict(world, now);
      return world.host?.lab.status === 'running' ? { state: verdict.state, text: verdictText(verdict) } : null;
    }),
  );
  if (mark === null) return null;
  return (
    <span title={mark.text} data-verdict={mark.state} className="flex">
      <VerdictGlyph of={verdictGlyph(mark.state)} size={10} />
    </span>
  );
}
