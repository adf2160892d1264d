/**
 * Compares a response with the recorded one. Placeholders in recorded strings specify what kind of value is expected.
 */
import { isObject } from '../../../member/base/values/shape.ts';

export interface Leeway {
  /** Whether the object or list at this path may contain more than was recorded. */
  readonly allowsMore?: (path: string) => boolean;
  /** Whether the list at this path may be in any order. */
  readonly isUnordered?: (path: string) => boolean;
}

const uuid = '[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}';
const time = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)`;
export const anyUuid = new RegExp(uuid, 'g');
export const onlyTime = new RegExp(`^${time}$`);

/** The pattern that each placeholder matches inside a longer string. */
const kinds: Readonly<Record<string, string>> = {
  '@TIME@': time,
  '@UUID@': uuid,
  '@NUM@': '[-+0-9.eE]+',
  '@STR@': String.raw`[\s\S]*`,
  '@ANY@': String.raw`[\s\S]*`,
};

/** The first difference with its path, or null. */
export function difference(want: unknown, got: unknown, leeway: Leeway = {}, path = '$'): string | null {
  if (want === got || (typeof want === 'string' && fits(want, got))) return null;
  if (typeof want === 'number' && typeof got === 'number' && isNear(want, got)) return null;
  if (Array.isArray(want) && Array.isArray(got)) return listDifference(want, got, leeway, path);
  if (!isObject(want) || !isObject(got)) return `${path}: want ${shown(want)}, got ${shown(got)}`;
  const keys = leeway.allowsMore?.(path) === true ? Object.keys(want) : [...Object.keys(want), ...Object.keys(got)];
  return first(keys, (key) => difference(want[key], got[key], leeway, `${path}.${key}`));
}

function listDifference(
  want: readonly unknown[],
  got: readonly unknown[],
  leeway: Leeway,
  path: string,
): string | null {
  const allowsMore = leeway.allowsMore?.(path) === true;
  if (got.length < want.length || (got.length > want.length && !allowsMore))
    return `${path}: want ${want.length} items, got ${got.length}: want ${shown(want)}, got ${shown(got)}`;
  if (!allowsMore && leeway.isUnordered?.(path) !== true)
    return first([...want.keys()], (index) => difference(want[index], got[index], leeway, `${path}[${index}]`));
  const left = [...got];
  return first(want, (item) => {
    const index = left.findIndex((candidate) => difference(item, candidate, leeway, `${path}[]`) === null);
    if (index < 0) return `${path}: no item like ${shown(item)} in ${shown(got)}`;
    left.splice(index, 1);
    return null;
  });
}

/**
 * Checks that `got` contains all items of `want` in this order, possibly with others in between. Returns the first
 * missing item, or null.
 */
export function missingInOrder(want: readonly unknown[], got: readonly unknown[]): string | null {
  let next = 0;
  for (const line of got) if (next < want.length && difference(want[next], line) === null) next++;
  return next === want.length ? null : `${shown(want[next])} did not come; got ${shown(got)}`;
}

function fits(want: string, got: unknown): boolean {
  if (want === '@ANY@') return got !== undefined;
  if (want === '@NUM@') return typeof got === 'number' && Number.isFinite(got);
  if (typeof got !== 'string') return false;
  if (want === '@ERROR@') return got.trim() !== '';
  if (!/@(TIME|UUID|NUM|STR|ANY)@/.test(want)) return false;
  const pattern = want
    .replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)
    .replaceAll(/@[A-Z]+@/g, (name) => kinds[name] ?? name);
  return new RegExp(`^${pattern}$`).test(got);
}

function isNear(a: number, b: number): boolean {
  return Math.abs(a - b) <= 1e-9 * Math.max(Math.abs(a), Math.abs(b));
}

function first<T>(items: readonly T[], find: (item: T) => string | null): string | null {
  for (const item of items) {
    const found = find(item);
    if (found !== null) return found;
  }
  return null;
}

export function shown(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > 400 ? `${text.slice(0, 400)}…` : text;
}
