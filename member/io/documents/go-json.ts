/**
 * Writes JSON like Go's encoder: escapes `<`, `>`, `&`, U+2028 and U+2029, keeps 64-bit integers exact, and is compact
 * or indented by four spaces (http-api.md#json). Undefined properties are omitted.
 */
import { jsonFloat, jsonText } from '../../base/go/json-text.ts';
import { LazyList } from '../../base/values/lazy-list.ts';

export type GoJson =
  | null
  | undefined
  | boolean
  | number
  | bigint
  | string
  | readonly GoJson[]
  | LazyList<GoJson>
  | { readonly [key: string]: GoJson };

export function compactJson(value: GoJson): string {
  return encodeJson(value, '');
}

export function prettyJson(value: GoJson): string {
  return encodeJson(value, '\n');
}

/** `lineStart` is a newline plus the current indentation. It is empty for compact JSON. */
export function encodeJson(value: GoJson, lineStart: string): string {
  if (value === null || typeof value !== 'object') return scalar(value);
  const inner = lineStart === '' ? '' : `${lineStart}    `;
  let text = '';
  if (isList(value)) {
    for (const item of value) text += `${text === '' ? '' : ','}${inner}${encodeJson(item, inner)}`;
    return text === '' ? '[]' : `[${text}${lineStart}]`;
  }
  const colon = lineStart === '' ? ':' : ': ';
  for (const key of Object.keys(value)) {
    const member = value[key];
    if (member !== undefined)
      text += `${text === '' ? '' : ','}${inner}${jsonText(key)}${colon}${encodeJson(member, inner)}`;
  }
  return text === '' ? '{}' : `{${text}${lineStart}}`;
}

function isList(value: object): value is readonly GoJson[] | LazyList<GoJson> {
  return Array.isArray(value) || value instanceof LazyList;
}

function scalar(value: null | undefined | boolean | number | bigint | string | object): string {
  switch (typeof value) {
    case 'string':
      return jsonText(value);
    case 'number':
      // Go refuses to encode NaN and infinities. Writing null keeps the response valid JSON.
      return jsonFloat(value) ?? 'null';
    case 'bigint':
    case 'boolean':
      return String(value);
    default:
      return 'null';
  }
}
