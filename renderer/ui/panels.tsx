/** Panels shown in place of content that is empty, is still loading, or could not be loaded. */
import type { LucideIcon } from 'lucide-react';
import { CircleX } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import { Button } from './button.tsx';
import { classes } from './class-names.ts';
import { clockFace, wallNow } from './clock.ts';
import { StatusGlyph } from './glyphs.tsx';
import { Icon } from './icon.tsx';
import { useWallNow } from './use-now.ts';

export function EmptyPanel({
  icon,
  title,
  children,
  action,
}: {
  readonly icon: LucideIcon;
  readonly title: string;
  readonly children?: ReactNode;
  readonly action?: ReactNode;
}): ReactElement {
  return (
    <div className="flex h-full flex-col items-center justify-center gap-1 p-6 text-center">
      <Icon of={icon} size={26} className="mb-2 text-ink-3" />
      <span className="font-[550]">{title}</span>
      {children !== undefined && <span className="max-w-[260px] text-xs text-balance text-ink-2">{children}</span>}
      {action !== undefined && <div className="mt-2.5">{action}</div>}
    </div>
  );
}

/** A line of small print at the bottom of a pane. */
export function Foot({ children }: { readonly children: ReactNode }): ReactElement {
  return (
    <div className="flex min-h-9 shrink-0 items-center gap-2 border-t border-line-1 pr-4 pl-5 text-xs text-ink-2">
      {children}
    </div>
  );
}

interface LoadingPanelProps {
  readonly what: string;
  /** The accessible name of the status. */
  readonly label?: string;
  readonly note?: string;
  /**
   * Whether to show the elapsed time. Set this to false if the work began before the panel appeared, because the timer
   * starts with the panel and would understate the time.
   */
  readonly isTimed?: boolean;
}

export function LoadingPanel({ what, label, note, isTimed = true }: LoadingPanelProps): ReactElement {
  return (
    <div role="status" aria-label={label} className="px-[18px] py-4">
      <div className="mb-3.5 flex items-center gap-2">
        <StatusGlyph of="starting" size={14} />
        <span className="font-[550]">{what}</span>
      </div>
      {['88%', '64%', '76%', '52%'].map((width) => (
        <div key={width} className="mb-[13px] h-2.5 rounded-[4px] bg-press" style={{ width }} />
      ))}
      <div className="min-h-lh text-xs text-ink-3">
        {note} {isTimed && <Elapsed key={what} />}
      </div>
    </div>
  );
}

/**
 * The elapsed time, shown after the first two seconds. It is hidden from screen readers, which would otherwise announce
 * each update.
 */
function Elapsed(): ReactElement | null {
  const [since] = useState(wallNow);
  const seconds = Math.floor((useWallNow(1000) - since) / 1000);
  if (seconds < 2) return null;
  return (
    <span aria-hidden="true" className="num">
      {seconds} s so far.
    </span>
  );
}

type Retry = () => void | Promise<void>;

/** The message has three parts: what failed, the original error, and the next step. */
export function ErrorPanel({
  title,
  original,
  next,
  actions,
  onRetry,
  className,
}: {
  readonly title: string;
  readonly original: string;
  readonly next?: string | undefined;
  readonly actions?: ReactNode;
  /** Adds a *Try again* button. Leave it out if retrying can't help. */
  readonly onRetry?: Retry | undefined;
  readonly className?: string;
}): ReactElement {
  return (
    <div role="alert" className={classes('px-[18px] py-4', className)}>
      <div className="flex items-start gap-2">
        <Icon of={CircleX} size={17} className="mt-px text-dead" />
        <span className="font-[550]">{title}</span>
      </div>
      <div className="my-2.5 font-mono text-xs leading-[17px] break-words whitespace-pre-wrap text-ink-2">
        {original}
      </div>
      {next !== undefined && <div className="text-xs text-ink-2">{next}</div>}
      {(actions !== undefined || onRetry !== undefined) && (
        <div className="mt-3 flex items-center gap-1.5">
          {actions}
          {onRetry !== undefined && <TryAgain onRetry={onRetry} />}
        </div>
      )}
    </div>
  );
}

/**
 * A retry button that shows the time of the last attempt. Without that, a retry that fails with the same error would
 * seem to do nothing.
 */
function TryAgain({ onRetry }: { readonly onRetry: Retry }): ReactElement {
  const [triedAt, setTriedAt] = useState<number | null>(null);
  const retry = (): void | Promise<void> => {
    setTriedAt(wallNow());
    return onRetry();
  };
  const time = triedAt === null ? null : clockFace(triedAt).map((part) => String(part).padStart(2, '0'));
  return (
    <>
      <Button onClick={retry}>Try again</Button>
      {time !== null && <span className="num ml-1 text-xs text-ink-3">Last tried at {time.join(':')}.</span>}
    </>
  );
}

/** The bar at the bottom of a page: what will happen, and the buttons that do it. */
export function ActionBar({
  actions,
  children,
}: {
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <div className="flex min-h-13 shrink-0 items-center gap-2 border-t border-line-2 bg-raised py-1.5 pr-4 pl-5">
      <div className="mr-auto min-w-0 break-words text-ink-2">{children}</div>
      {actions}
    </div>
  );
}
