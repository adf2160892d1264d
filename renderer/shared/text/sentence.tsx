import type { ReactElement } from 'react';
import type { StoryPart } from '../../state/selectors/story-parts.ts';
import { classes } from '../../ui/class-names.ts';
import { Named } from '../tasks/rule-names.tsx';

/** Text with bold parts. All digits have the same width, so the text doesn't shift when numbers change. */
export function Sentence({ parts }: { readonly parts: readonly StoryPart[] }): ReactElement {
  return (
    <>
      {parts.map((part, index) =>
        typeof part === 'string' ? (
          <span key={index}>
            <Named text={part} />
          </span>
        ) : (
          <b
            key={index}
            className={classes(
              'font-semibold',
              /^[\d.]+ (ms|s|min)/.test(part.strong) && 'num',
              // Keep short text on one line, so that a name such as `kapacitor-2` never breaks at its hyphen. A clause may wrap.
              part.strong.length < 32 && part.strong.split(' ').length < 5 && 'whitespace-nowrap',
            )}
          >
            <Named text={part.strong} />
          </b>
        ),
      )}
    </>
  );
}
