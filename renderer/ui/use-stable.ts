import { useMemo } from 'react';

/**
 * Returns a copy of `value` that stays the same object until the contents change. Use it for data that is rebuilt or
 * fetched again and again, so that memos and effects don't run needlessly. `value` must be plain JSON.
 */
export function useStable<T extends object | null>(value: T): T {
  const json = JSON.stringify(value);
  return useMemo((): T => JSON.parse(json), [json]);
}
