/**
 * Writes a JSON document piece by piece: one for each item of the lists at its top. An item is read and written in one
 * go, so whatever happens between two pieces, none is half changed.
 */
import { isList } from '../../base/values/lazy-list.ts';
import { encodeJson, type GoJson } from './go-json.ts';

/** `pretty` and `compact` are as in Go. `plain` is as in JavaScript, which is quicker. The last two end with a newline. */
export type JsonStyle = 'pretty' | 'compact' | 'plain';

/** `lineStart` is a newline plus the indentation, or empty. */
type Encode = (value: unknown, lineStart: string) => string;

// The cast is safe, because only the plain style takes other values.
const asInGo: Encode = (value, lineStart) => encodeJson(value as GoJson, lineStart);
const plainly: Encode = (value) => JSON.stringify(value ?? null);

export function* jsonPieces(value: unknown, style: JsonStyle): Generator<string> {
  const [encode, lineStart] = [style === 'plain' ? plainly : asInGo, style === 'pretty' ? '\n' : ''];
  if (isList(value)) yield* listPieces(value, lineStart, encode);
  else if (listedCount(value) === undefined) yield encode(value, lineStart);
  else yield* objectPieces(value ?? {}, lineStart, encode);
  if (style !== 'pretty') yield '\n';
}

/** How many items the lists at the top of a document have. Undefined if there is no such list. */
export function listedCount(value: unknown): number | undefined {
  if (isList(value)) return value.length;
  const lists = typeof value === 'object' && value !== null ? Object.values(value).filter(isList) : [];
  return lists.length === 0 ? undefined : lists.reduce((sum, { length }) => sum + length, 0);
}

function* objectPieces(object: object, lineStart: string, encode: Encode): Generator<string> {
  const [inner, colon] = lineStart === '' ? ['', ':'] : [`${lineStart}    `, ': '];
  let before = '{';
  for (const [key, member] of Object.entries(object)) {
    if (member === undefined) continue;
    yield `${before}${inner}${encode(key, '')}${colon}`;
    if (isList(member)) yield* listPieces(member, inner, encode);
    else yield encode(member, inner);
    before = ',';
  }
  yield `${lineStart}}`;
}

function* listPieces(items: Iterable<unknown>, lineStart: string, encode: Encode): Generator<string> {
  const inner = lineStart === '' ? '' : `${lineStart}    `;
  let before = '[';
  for (const item of items) {
    yield `${before}${inner}${encode(item, inner)}`;
    before = ',';
  }
  yield before === '[' ? '[]' : `${lineStart}]`;
}
