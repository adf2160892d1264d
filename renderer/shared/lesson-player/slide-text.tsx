/** A step's text, with its emphasis, code and lists. */
import type { ReactElement, ReactNode } from 'react';
import { slideBlocks, type Span } from '../../../electron/contract/slide-text.ts';
import { classes } from '../../ui/class-names.ts';

export function SlideText({ text, className }: { readonly text: string; readonly className: string }): ReactElement {
  return (
    <div className={classes('grid gap-[.4em]', className)}>
      {slideBlocks(text).map(({ kind: Kind, items }, index) => (
        <Kind key={index} className={blockLooks[Kind]}>
          {items.map((spans, item) => (Kind === 'p' ? spansOf(spans) : <li key={item}>{spansOf(spans)}</li>))}
        </Kind>
      ))}
    </div>
  );
}

const blockLooks = { p: '', ul: 'list-disc pl-[1.2em]', ol: 'list-decimal pl-[1.4em]' };
const spanLooks = { strong: 'font-semibold text-ink-1', em: 'italic', code: 'font-mono text-[.9em] text-ink-1' };

function spansOf(spans: readonly Span[]): ReactNode {
  return spans.map(({ look: Look, text }, index) =>
    Look === 'plain' ? (
      <Unbroken key={index} text={text} />
    ) : (
      <Look key={index} className={spanLooks[Look]}>
        <Unbroken text={text} />
      </Look>
    ),
  );
}

/** Matches a name such as kapacitor-1, or a time such as 2 s. */
const nameOrTime = /((?<!\S)\S[^\s-]*-\S+|(?<![\d.])[\d.]+ (?:ms|s|min)\b)/;

/** Keeps each name and each time on one line. */
export function Unbroken({ text }: { readonly text: string }): ReactNode {
  return text.split(nameOrTime).map((part, index) => {
    // `split` puts what the pattern has captured at the odd places.
    const isMatch = index % 2 === 1;
    if (!isMatch) return part;

    return (
      <span key={index} className="whitespace-nowrap">
        {part}
      </span>
    );
  });
}
