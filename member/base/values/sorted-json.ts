import { isObject } from './shape.ts';

/** A text for comparing or hashing values. The order of an object's keys makes no difference. */
export function sortedJson(value: unknown): string {
  return JSON.stringify([value], (_key, part: unknown) => {
    if (typeof part === 'bigint') return String(part);
    return isObject(part) ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part;
  });
}

export function isSameJson(a: unknown, b: unknown): boolean {
  return a === b || sortedJson(a) === sortedJson(b);
}
