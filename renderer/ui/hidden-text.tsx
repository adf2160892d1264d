/** Text in which secrets are shown as dots until the user clicks on them. */
import { useState, type ReactElement } from 'react';

/** A range of text, given by its offsets. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Finds the text ranges that must be masked. They are in order and don't overlap. */
export type FindSecrets = (text: string) => readonly Span[];

export const dots = '••••••••';

export function HiddenText({
  text,
  secrets,
}: {
  readonly text: string;
  readonly secrets: readonly Span[];
}): ReactElement {
  return (
    <>
      {secrets.map(({ from, to }, index) => (
        <span key={from}>
          {text.slice(secrets[index - 1]?.to ?? 0, from)}
          <Secret text={text.slice(from, to)} />
        </span>
      ))}
      {text.slice(secrets.at(-1)?.to ?? 0)}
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

/** Splits text into lines, each with its own secrets. */
export function hiddenLines(
  text: string,
  find: FindSecrets,
): readonly { readonly text: string; readonly secrets: readonly Span[] }[] {
  const found = find(text);
  let start = 0;
  return text.split('\n').map((line) => {
    const [from, to] = [start, start + line.length];
    start = to + 1;
    const secrets = found
      .filter((span) => span.from < to && span.to > from)
      .map((span) => ({ from: Math.max(0, span.from - from), to: Math.min(line.length, span.to - from) }));
    return { text: line, secrets };
  });
}
