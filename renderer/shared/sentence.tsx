import type { ReactElement } from 'react';
import type { StoryPart } from '../state/story.ts';
import { classes } from '../ui/class-names.ts';

/** Text with bold parts. All digits have the same width, so the text doesn't shift when numbers change. */
export function Sentence({ parts }: { readonly parts: readonly StoryPart[] }): ReactElement {
  return (
    <>
      {parts.map((part, index) =>
        typeof part === 'string' ? (
          <span key={index}>{part}</span>
        ) : (
          <b
            key={index}
            className={classes(
              'font-semibold',
              /^[\d.]+ (ms|s|min)/.test(part.strong) && 'num',
              // A name never wraps at its hyphen. Longer text may wrap anywhere.
              part.strong.length < 32 && 'whitespace-nowrap',
            )}
          >
            {part.strong}
          </b>
        ),
      )}
    </>
  );
}
