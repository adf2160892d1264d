/** Read-only code with line numbers and JSON syntax highlighting. */
import type { ReactElement } from 'react';
import { classes } from './class-names.ts';

const token = /(?<!\\)("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|\btrue\b|\bfalse\b|\bnull\b)/g;

export function JsonText({
  text,
  isPlain = false,
  className,
}: {
  readonly text: string;
  /** True if the text is not JSON and should not be highlighted. */
  readonly isPlain?: boolean;
  readonly className?: string;
}): ReactElement {
  const lines = text.split('\n');
  return (
    <div
      className={classes(
        'grid grid-cols-[auto_minmax(0,1fr)] font-mono text-[length:var(--kl-text-code)] leading-(--kl-lead-code)',
        className,
      )}
    >
      {lines.map((line, index) => (
        <div key={index} className="contents">
          <span aria-hidden="true" className="w-11 pr-3.5 text-right text-2xs leading-(--kl-lead-code) text-ink-3">
            {index + 1}
          </span>
          <span className="pr-3.5 break-words whitespace-pre-wrap">{isPlain ? line : coloured(line)}</span>
        </div>
      ))}
    </div>
  );
}

function coloured(line: string): (ReactElement | string)[] {
  const parts: (ReactElement | string)[] = [];
  let end = 0;
  for (const match of line.matchAll(token)) {
    const [whole, text, colon] = match;
    parts.push(line.slice(end, match.index));
    end = match.index + whole.length;
    const ink = text === undefined ? 'text-code-num' : colon === undefined ? 'text-code-str' : 'text-code-fn';
    parts.push(
      <span key={match.index} className={ink}>
        {text ?? whole}
      </span>,
      colon ?? '',
    );
  }
  return [...parts, line.slice(end)];
}
