/** Finds secrets in configurations and definitions, so that the UI can mask them with dots. */
import { secretsInScript, secretsInText, type SecretSpan } from '../../../member/base/secrets/secret-spans.ts';
import { tomlEntries } from '../../../member/base/config/toml-text.ts';
import { optionAt } from '../../../member/config/schema.ts';
import type { Span } from '../../ui/hidden-text.tsx';

const quoted = /^("""|'''|["'])([\s\S]*)\1$/;

/** Finds the secrets in any text, which may be a script or have one in it. */
export function secretsIn(text: string): readonly Span[] {
  return inOrder([...secretsInScript(text), ...secretsInText(text)].map(shownSpan));
}

/** A login keeps its user and its `@`. */
function shownSpan({ from, text, by }: SecretSpan): Span {
  const to = from + text.length;
  return by === 'login' ? { from: from + text.indexOf(':') + 1, to: to - 1 } : { from, to };
}

/** Secrets in a kapacitor.conf, including the values of options that are always secret, such as Slack's `url`. */
export function configSecrets(text: string): readonly Span[] {
  const options = tomlEntries(text).flatMap((entry) =>
    entry.kind === 'key' && optionAt(entry.path)?.field.secret === true
      ? [valueSpan(text, entry.valueFrom, entry.to)]
      : [],
  );
  return inOrder([...options, ...secretsIn(text)]);
}

/** Secrets in the value of one option, as written in TOML. */
export function optionSecrets(path: string, value: string): readonly Span[] {
  return optionAt(path)?.field.secret === true ? inOrder([valueSpan(value, 0, value.length)]) : secretsIn(value);
}

/** The span of a value without its quotation marks. Leaving them out means that `""` has nothing to mask. */
function valueSpan(text: string, from: number, to: number): Span {
  const [, quote = ''] = quoted.exec(text.slice(from, to)) ?? [];
  return { from: from + quote.length, to: to - quote.length };
}

function inOrder(spans: readonly Span[]): readonly Span[] {
  let end = 0;
  return spans
    .filter(({ from, to }) => from < to)
    .toSorted((a, b) => a.from - b.from || b.to - a.to)
    .filter(({ from, to }) => {
      if (from < end) return false;
      end = to;
      return true;
    });
}
