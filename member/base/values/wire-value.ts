import type { JsonValue } from '../cores/store.ts';

/** A decoded request body: JSON in which integers beyond 2^53 are bigints. */
export type WireValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | readonly WireValue[]
  | { readonly [key: string]: WireValue };

export type WireObject = { readonly [key: string]: WireValue };

export function isWireObject(value: WireValue | undefined): value is WireObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** `Array.isArray` alone does not narrow the type of read-only lists. */
export function isWireList(value: WireValue | undefined): value is readonly WireValue[] {
  return Array.isArray(value);
}

/**
 * Converts to plain JSON. Integers beyond 2^53 lose precision. In practice these are durations of over 104 days in
 * nanoseconds, so the loss doesn't matter.
 */
export function plainObject(value: WireObject): { readonly [key: string]: JsonValue } {
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, plainJson(member)]));
}

export function plainJson(value: WireValue): JsonValue {
  if (typeof value === 'bigint') return Number(value);
  if (isWireList(value)) return value.map(plainJson);
  return isWireObject(value) ? plainObject(value) : value;
}
