/** Names the app's own files that can't be read. Otherwise Home would look as if nothing had ever been saved. */
import { TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { counted } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';

export function DamagedFiles(): ReactElement | null {
  const damaged = useTabsState((state) => state.list)?.damaged ?? [];
  if (damaged.length === 0) return null;

  return (
    <div role="alert" className="flex gap-2 border-b border-line-1 bg-suspect-soft px-5 py-2.5">
      <Icon of={TriangleAlert} size={14} className="mt-0.5 shrink-0 text-suspect" />
      <div className="grid min-w-0 gap-1">
        <b className="font-semibold">
          The app can’t read {counted(damaged.length, 'file')}, so what you have saved there is missing.
        </b>
        {damaged.map((sentence) => (
          <p key={sentence} className="text-xs wrap-anywhere text-ink-2 select-text">
            {sentence}
          </p>
        ))}
      </div>
    </div>
  );
}
