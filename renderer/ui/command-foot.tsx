import { ChevronRight } from 'lucide-react';
import type { ReactElement, ReactNode } from 'react';
import { CopyButton } from './copy-button.tsx';
import { Icon } from './icon.tsx';

/** A pane's footer, which shows the command line equivalent to what the pane displays or does. */
export function CommandFoot({
  line,
  copied = line,
  children,
}: {
  readonly line: string;
  /** The text to copy, if the displayed command is shortened. */
  readonly copied?: string;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <div className="flex h-11 shrink-0 items-center gap-2.5 border-t border-line-1 pr-3.5 pl-5 text-xs text-ink-2">
      <Icon of={ChevronRight} size={14} className="text-ink-3" />
      <span title={line} className="mono min-w-0 overflow-hidden text-ellipsis whitespace-nowrap">
        {line}
      </span>
      <CopyButton label="Copy command" text={copied} />
      {children !== undefined && <span className="ml-auto flex shrink-0 items-center gap-2">{children}</span>}
    </div>
  );
}
