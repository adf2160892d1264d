import { ChevronRight } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { Icon } from './icon.tsx';

interface FoldProps {
  readonly summary: ReactNode;
  /** Shown at the right end of the line. */
  readonly note?: ReactNode;
  readonly children: ReactNode;
}

/** One line that unfolds into more. */
export function Fold({ summary, note, children }: FoldProps): ReactElement {
  return (
    <details className="group/fold text-xs">
      <summary className="flex gap-1.5 rounded-sm py-1.5 hover:bg-hover">
        <Icon of={ChevronRight} size={13} className="mt-px text-ink-2 group-open/fold:rotate-90" />
        <span className="min-w-0 flex-1">{summary}</span> <span className="num shrink-0 text-ink-2">{note}</span>
      </summary>
      <div className="grid grid-cols-1 gap-1.5 pb-1.5 pl-[19px]">{children}</div>
    </details>
  );
}
