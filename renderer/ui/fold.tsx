import { ChevronRight } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { classes } from './class-names.ts';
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

interface FoldButtonProps {
  readonly isOpen: boolean;
  readonly onChange: (isOpen: boolean) => void;
  readonly className?: string;
  readonly children: ReactNode;
}

/** A row that shows or hides the rows after it. */
export function FoldButton({ isOpen, onChange, className, children }: FoldButtonProps): ReactElement {
  return (
    <button
      type="button"
      aria-expanded={isOpen}
      onClick={() => onChange(!isOpen)}
      className={classes(
        'flex w-full shrink-0 items-center gap-[9px] text-ink-2 -outline-offset-2 hover:bg-hover',
        className,
      )}
    >
      <Icon of={ChevronRight} size={14} className={isOpen ? 'rotate-90' : undefined} />
      {children}
    </button>
  );
}
