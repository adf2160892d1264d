/** Text in which secrets are shown as dots until the user clicks on them. */
import type { Language } from '@codemirror/language';
import { Fragment, useState, type ReactElement } from 'react';
import { coloursIn, type ColouredSpan } from './editor/code-colours.ts';

/** A range of text, given by its offsets. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Finds the text ranges that must be masked. They are in order and don't overlap. */
export type FindSecrets = (text: string) => readonly Span[];

export const dots = '••••••••';

interface Line {
  readonly text: string;
  readonly secrets: readonly Span[];
  readonly colours: readonly ColouredSpan[];
}

export function HiddenText({ text, secrets, colours }: Line): ReactElement {
  return (
    <>
      {secrets.map(({ from, to }, index) => (
        <span key={from}>
          <Coloured text={text} colours={colours} from={secrets[index - 1]?.to ?? 0} to={from} />
          <Secret text={text.slice(from, to)} />
        </span>
      ))}
      <Coloured text={text} colours={colours} from={secrets.at(-1)?.to ?? 0} to={text.length} />
    </>
  );
}

function Secret({ text }: { readonly text: string }): ReactElement {
  const [isShown, setShown] = useState(false);
  return (
    <button
      type="button"
      {...(isShown ? {} : { 'aria-label': 'Show secret' })}
      title={isShown ? 'Hide secret' : 'Show secret'}
      onClick={() => setShown(!isShown)}
      className="rounded-xs bg-hover px-1 text-left text-ink-2 hover:text-ink-1"
    >
      {isShown ? text : dots}
    </button>
  );
}

function Coloured({ text, colours, from, to }: Pick<Line, 'text' | 'colours'> & Span): ReactElement {
  const [part, spans] = [text.slice(from, to), within(colours, { from, to })];
  return (
    <>
      {spans.map((span, index) => (
        <Fragment key={span.from}>
          {part.slice(spans[index - 1]?.to ?? 0, span.from)}
          <span className={span.className}>{part.slice(span.from, span.to)}</span>
        </Fragment>
      ))}
      {part.slice(spans.at(-1)?.to ?? 0)}
    </>
  );
}

/** The parts of the spans that lie in a range, with offsets from the start of that range. */
function within<S extends Span>(spans: readonly S[], { from, to }: Span): readonly S[] {
  return spans
    .filter((span) => span.from < to && span.to > from)
    .map((span) => ({ ...span, from: Math.max(span.from, from) - from, to: Math.min(span.to, to) - from }));
}

/** Splits text into lines, each with its own secrets and syntax colours. */
export function hiddenLines(text: string, find: FindSecrets, language: Language | null = null): readonly Line[] {
  const [secrets, colours] = [find(text), language === null ? [] : coloursIn(text, language)];
  let start = 0;
  return text.split('\n').map((line) => {
    const range = { from: start, to: start + line.length };
    start = range.to + 1;
    return { text: line, secrets: within(secrets, range), colours: within(colours, range) };
  });
}
