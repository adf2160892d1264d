import { Check, Copy } from 'lucide-react';
import { useEffect, useState, type ReactElement } from 'react';
import { classes } from './class-names.ts';
import { copyText } from './clipboard.ts';
import { Icon } from './icon.tsx';

/** Copies the text and briefly shows a check mark. */
export function CopyButton({
  label,
  text,
  size = 13,
  className,
  children,
}: {
  readonly label: string;
  readonly text: string;
  readonly size?: number;
  readonly className?: string;
  readonly children?: string;
}): ReactElement {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    if (!isCopied) return undefined;
    const timer = setTimeout(() => setCopied(false), 1200);
    return () => clearTimeout(timer);
  }, [isCopied]);
  return (
    <button
      type="button"
      aria-label={label}
      title={children === undefined ? label : text}
      onClick={() => void copyText(text).then(setCopied)}
      className={classes(
        'flex h-6 min-w-6 shrink-0 items-center justify-center rounded-sm text-ink-3 hover:bg-hover hover:text-ink-1',
        className,
      )}
    >
      <Icon of={isCopied ? Check : Copy} size={size} />
      {children}
    </button>
  );
}

/** For a form that hides the dock, where the Commands tab would show the line. */
export function CopyCommand({ line }: { readonly line: string }): ReactElement {
  return (
    <CopyButton label="Copy as command" text={line} className="w-fit gap-1.5 text-xs">
      Copy as command
    </CopyButton>
  );
}
