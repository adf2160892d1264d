/** JSON Patch (RFC 6902) on plain values: add, remove, replace, move, copy, test. Errors are returned as values. */
import { isDeepStrictEqual } from 'node:util';
import { ownOf } from '../../base/values/own-members.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { depthLimit } from './lenient-json.ts';
import { isWireObject, type WireObject, type WireValue } from '../../base/values/wire-value.ts';

const operationLimit = 1_000;
/**
 * Maximum number of values in the document, including those that the patch copies. Without this limit, each `copy`
 * operation could double the document's size.
 */
const valueLimit = 10_000;
const textLimit = 1024 * 1024;

/** Returns the patched document. The original is not changed. */
export function applyJsonPatch(document: WireValue, patch: readonly WireValue[]): Result<WireValue, string> {
  if (patch.length > operationLimit) return err(`a patch may have at most ${operationLimit} operations`);
  const room = { values: valueLimit, text: textLimit };
  if (!takeRoom(document, 0, room)) return err(tooLarge);
  let patched = document;
  for (const operation of patch) {
    if (!isWireObject(operation)) return err('an operation must be an object');
    const result = applyOperation(patched, operation, room);
    if (!result.ok) return result;
    patched = result.value;
  }
  return ok(patched);
}

interface Room {
  values: number;
  text: number;
}

const tooLarge = `the document would grow beyond ${valueLimit} values, ${textLimit} characters or ${depthLimit} levels`;

/** Counts a value against the size limits before it is added to the document. Returns false if a limit is exceeded. */
function takeRoom(value: WireValue, depth: number, room: Room): boolean {
  if (typeof value === 'string') room.text -= value.length;
  if (--room.values < 0 || room.text < 0 || depth > depthLimit) return false;
  if (typeof value !== 'object' || value === null) return true;
  return Object.entries(value).every(([key, item]) => {
    room.text -= key.length;
    return takeRoom(item, depth + 1, room);
  });
}

function applyOperation(document: WireValue, operation: WireObject, room: Room): Result<WireValue, string> {
  const { op, value = null } = operation;
  const path = pointer(operation['path']);
  if (path === undefined) return err(`path must be a JSON pointer, such as "/options/url"`);
  switch (op) {
    case 'add':
    case 'replace':
      return takeRoom(value, path.length, room) ? put(document, path, value, op) : err(tooLarge);
    case 'remove':
      return remove(document, path);
    case 'test': {
      const found = find(document, path);
      return found !== undefined && isDeepStrictEqual(found, value)
        ? ok(document)
        : err(`testing value ${JSON.stringify(operation['path'])} failed`);
    }
    case 'copy':
    case 'move': {
      const from = pointer(operation['from']);
      const found = from === undefined ? undefined : find(document, from);
      if (from === undefined || found === undefined)
        return err(`${op}: there is nothing at ${JSON.stringify(operation['from'] ?? null)}`);
      if (!takeRoom(found, path.length, room)) return err(tooLarge);
      const without = op === 'move' ? remove(document, from) : ok(document);
      return without.ok ? put(without.value, path, found, 'add') : without;
    }
    default:
      return err(`unexpected kind of operation: ${typeof op === 'string' ? op : 'none'}`);
  }
}

function pointer(text: WireValue | undefined): readonly string[] | undefined {
  if (text === '') return [];
  if (typeof text !== 'string' || !text.startsWith('/')) return undefined;
  return text
    .slice(1)
    .split('/')
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

function find(document: WireValue, path: readonly string[]): WireValue | undefined {
  let at: WireValue | undefined = document;
  for (const key of path) {
    if (Array.isArray(at)) at = at[Number(key)];
    else if (isWireObject(at)) at = ownOf(at, key);
    else return undefined;
  }
  return at;
}

function put(
  document: WireValue,
  path: readonly string[],
  value: WireValue,
  mode: 'add' | 'replace',
): Result<WireValue, string> {
  const [key, ...rest] = path;
  if (key === undefined) return ok(value);
  if (Array.isArray(document)) return putItem(document, key, rest, value, mode);
  if (!isWireObject(document)) return err(`doc is missing path: /${path.join('/')}`);
  const held = ownOf(document, key);
  if (held === undefined && (rest.length > 0 || mode === 'replace'))
    return err(`doc is missing path: /${path.join('/')}`);
  const inner = rest.length === 0 ? ok(value) : put(held ?? null, rest, value, mode);
  return inner.ok ? ok({ ...document, [key]: inner.value }) : inner;
}

function putItem(
  list: readonly WireValue[],
  key: string,
  rest: readonly string[],
  value: WireValue,
  mode: 'add' | 'replace',
): Result<WireValue, string> {
  const index = key === '-' && mode === 'add' ? list.length : Number(key);
  const last = mode === 'add' && rest.length === 0 ? list.length : list.length - 1;
  if (!Number.isInteger(index) || index < 0 || index > last) return err(`list has no index ${key}`);
  if (rest.length === 0) return ok(list.toSpliced(index, mode === 'add' ? 0 : 1, value));
  const inner = put(list[index] ?? null, rest, value, mode);
  return inner.ok ? ok(list.with(index, inner.value)) : inner;
}

function remove(document: WireValue, path: readonly string[]): Result<WireValue, string> {
  const [key, ...rest] = path;
  if (key === undefined) return err('the whole document cannot be removed');
  const inner = find(document, [key]);
  if (inner === undefined) return err(`Unable to remove nonexistent key: ${key}`);
  if (rest.length > 0) {
    const removed = remove(inner, rest);
    return removed.ok ? put(document, [key], removed.value, 'replace') : removed;
  }
  if (Array.isArray(document)) return ok(document.filter((_item, i) => i !== Number(key)));
  return ok(Object.fromEntries(Object.entries(document ?? {}).filter(([name]) => name !== key)));
}
