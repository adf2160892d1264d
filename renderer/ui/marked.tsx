import type { ReactElement } from 'react';

/** Shows words between backticks as code. */
export function Marked({ text }: { readonly text: string }): ReactElement {
  return (
    <>
      {text.split('`').map((part, index) =>
        index % 2 === 0 ? (
          part
        ) : (
          <span key={index} className="mono text-ink-1">
            {part}
          </span>
        ),
      )}
    </>
  );
}
