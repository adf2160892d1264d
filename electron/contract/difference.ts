/**
 * Diffs of plain JSON values, compact enough to record ten times a second. Successive states share their unchanged
 * parts, so diffing is cheap.
 *
 * Invariant: `withDifference(before, differenceOf(before, after))` equals `after`.
 */
import { isObject } from '../../member/base/values/shape.ts';

export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
interface JsonObject {
  readonly [key: string]: Json;
}

/** Where an item of a new list comes from. */
type Item =
  /** A run of `count` items copied from the old list, starting at index `from`. */
  | readonly [from: number, count: number]
  /** The old list's item at this index, with changes applied. */
  | { readonly at: number; readonly by: Difference }
  | { readonly new: Json };

export type Difference =
  | { readonly value: Json }
  | { readonly keys: { readonly [key: string]: Difference } }
  | { readonly items: readonly Item[] };

/** Null if the two values are equal. */
export function differenceOf(before: Json, after: Json): Difference | null {
  if (before === after) return null;
  if (isList(before) && isList(after)) return listDifference(before, after);
  if (!isObject(before) || !isObject(after)) return { value: after };
  const names = Object.keys(after);
  const isSameShape = names.length === Object.keys(before).length && names.every((name) => Object.hasOwn(before, name));
  if (!isSameShape) return { value: after };
  const keys = names.flatMap((name) => {
    const difference = differenceOf(before[name] ?? null, after[name] ?? null);
    return difference === null ? [] : [[name, difference] as const];
  });
  return keys.length === 0 ? null : { keys: Object.fromEntries(keys) };
}

/**
 * Applies a diff. Unchanged parts of the result are shared with `before`. If the diff was computed from a different
 * state, the result may be wrong.
 */
export function withDifference(before: Json, difference: Difference): Json {
  if ('value' in difference) return difference.value;
  if ('keys' in difference) {
    if (!isObject(before)) return before;
    const changed = Object.entries(difference.keys).map(
      ([name, by]) => [name, withDifference(before[name] ?? null, by)] as const,
    );
    return { ...before, ...Object.fromEntries(changed) };
  }
  if (!isList(before)) return before;
  return difference.items.flatMap((item): readonly Json[] => {
    if ('new' in item) return [item.new];
    if ('by' in item) return [withDifference(before[item.at] ?? null, item.by)];
    return before.slice(item[0], item[0] + item[1]);
  });
}

function listDifference(before: readonly Json[], after: readonly Json[]): Difference | null {
  const places = new Map<Json, number>();
  before.forEach((item, index) => places.set(identityOf(item) ?? item, index));
  // An item that has no key, name or ID (see `identityOf`), such as an entry in an alert's `steps`, is compared with
  // the old item at the same index.
  const placeOf = (item: Json, index: number): number | null => {
    const identity = identityOf(item);
    return places.get(identity ?? item) ?? (identity === null ? index : null);
  };
  const items: Item[] = [];
  let isSame = before.length === after.length;
  after.forEach((item, index) => {
    const place = before[index] === item ? index : placeOf(item, index);
    const old = place === null ? undefined : before[place];
    const by = old === undefined ? { value: item } : differenceOf(old, item);
    if (by !== null || place !== index) isSame = false;
    if (place === null || (by !== null && 'value' in by)) items.push({ new: item });
    else if (by === null) addCopy(items, place);
    else items.push({ at: place, by });
  });
  return isSame ? null : { items };
}

function addCopy(items: Item[], place: number): void {
  const last = items.at(-1);
  if (Array.isArray(last) && last[0] + last[1] === place) items[items.length - 1] = [last[0], last[1] + 1];
  else items.push([place, 1]);
}

/**
 * Returns a key that identifies an item even after it has changed or moved. A wrong match only makes the diff longer,
 * never incorrect.
 */
function identityOf(item: Json): string | null {
  if (!isObject(item)) return null;
  const name = item['key'] ?? item['name'] ?? item['id'] ?? item['topic'];
  return typeof name === 'string' ? name : null;
}

function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}
