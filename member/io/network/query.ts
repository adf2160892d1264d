import { decodePath } from './clean-path.ts';

/**
 * Query parameters, decoded as in Go: `+` is a space. For a repeated key, `get` returns the first value and `all`
 * returns every value.
 */
export interface Query {
  /** The first value, or an empty string. */
  get(name: string): string;
  all(name: string): readonly string[];
  entries(): readonly (readonly [string, string])[];
}

/** A cache of recently parsed queries. Writers send the same parameters with every request. */
const kept = new Map<string, Query>();
const keptLimit = 32;

export function parseQuery(text: string): Query {
  const known = kept.get(text);
  if (known !== undefined) return known;
  const query = readQuery(text);
  if (kept.size === keptLimit) kept.clear();
  kept.set(text, query);
  return query;
}

function readQuery(text: string): Query {
  const pairs: (readonly [string, string])[] = [];
  for (const part of text.split('&')) {
    if (part === '') continue;
    const equals = part.indexOf('=');
    if (equals < 0) pairs.push([decode(part), '']);
    else pairs.push([decode(part.slice(0, equals)), decode(part.slice(equals + 1))]);
  }
  const firstValues = new Map(pairs.toReversed());
  return {
    get: (name) => firstValues.get(name) ?? '',
    all: (name) => pairs.filter(([key]) => key === name).map(([, value]) => value),
    entries: () => pairs,
  };
}

/** Hides the value of the password parameter `p` in a URI. The parameter's name may also be percent-encoded (`%70`). */
export function withoutPassword(uri: string): string {
  const mark = uri.indexOf('?');
  if (mark < 0) return uri;
  const parts = uri.slice(mark + 1).split('&');
  const shown = parts.map((part) => (decode(part.replace(/=.*/s, '')) === 'p' ? 'p=[REDACTED]' : part));
  return `${uri.slice(0, mark)}?${shown.join('&')}`;
}

function decode(text: string): string {
  return decodePath(text.replaceAll('+', ' '));
}
