/** Remembers whom a task's alert nodes have reached for long, so that the loss of a receiver is noticed. */
import type { Millis } from '../../base/deadline.ts';
import {
  isLower,
  mergedByKey,
  shortfallsOf,
  storedReach,
  type NodeReach,
  type Reach,
  type Shortfall,
} from '../routes/reach.ts';
import { roles } from '../routes/route.ts';
import { isObject } from '../../base/shape.ts';

/** A receiver that a task has had for this long is missed. */
export const settledMs = 10 * 60_000;

/** It is stored. Its times are those of the task's `ranMs`. */
export type RouteMemory = {
  readonly settled: readonly Reach[];
  /** What each node reaches now, and since when. */
  readonly present: readonly (Reach & { readonly sinceMs: Millis })[];
  /** Since when some node has reached less than it had settled on. */
  readonly lowSinceMs: Millis | null;
};

export const noRoutes: RouteMemory = { settled: [], present: [], lowSinceMs: null };

const isSame = (a: Reach, b: Reach): boolean => a.key === b.key && a.role === b.role && a.count === b.count;

/** Returns the same memory if nothing has changed. */
export function noteRoutes(
  known: RouteMemory,
  reach: readonly NodeReach[],
  nowMs: Millis,
): { readonly memory: RouteMemory; readonly shortfalls: readonly Shortfall[] } {
  const shortfalls = shortfallsOf(known.settled, reach);
  const nodes = mergedByKey(reach);
  const present = nodes.flatMap((now) => {
    const before = known.present.find((one) => (now.isUnread ? one.key === now.key : isSame(one, now)));
    return before ?? (now.isUnread ? [] : { ...storedReach(now), sinceMs: nowMs });
  });
  const lasting = present.filter(
    ({ key, sinceMs }) => nowMs - sinceMs >= settledMs && shortfalls.every(({ now }) => now.key !== key),
  );
  // What an edit has replaced stays until the new script has settled, because a second edit may correct the first.
  const kept =
    lasting.length === nodes.length ? [] : known.settled.filter(({ key }) => lasting.every((one) => one.key !== key));
  const settled = [...kept, ...lasting.map(storedReach)];
  const lowSinceMs = shortfalls.length === 0 ? null : (known.lowSinceMs ?? nowMs);
  const isUnchanged =
    lowSinceMs === known.lowSinceMs &&
    present.length === known.present.length &&
    present.every((one) => known.present.includes(one)) &&
    settled.length === known.settled.length &&
    settled.every((one) => known.settled.some((other) => isSame(one, other)));
  return { memory: isUnchanged ? known : { settled, present, lowSinceMs }, shortfalls };
}

/**
 * Expects no more than `left` of the node with that key. The loss may not have reached this member yet, so what the node
 * has now must settle again.
 */
export function lowered({ settled, present, lowSinceMs }: RouteMemory, left: Reach, nowMs: Millis): RouteMemory {
  const before = settled.find(({ key }) => key === left.key);
  const expected =
    before === undefined ? ({ key: left.key, role: 'log', count: 0 } as const) : isLower(left, before) ? left : before;
  return {
    settled: [...settled.filter((one) => one !== before), storedReach(expected)],
    present: present.map((one) => (one.key === left.key ? { ...one, sinceMs: nowMs } : one)),
    lowSinceMs,
  };
}

export function isReach(row: unknown): row is Reach {
  if (!isObject(row)) return false;
  const { key, role, count } = row;
  return typeof key === 'string' && roles.some((one) => one === role) && typeof count === 'number' && count >= 0;
}

export function isRouteMemory(row: unknown): row is RouteMemory {
  return isObject(row) && [row['settled'], row['present']].every((all) => Array.isArray(all) && all.every(isReach));
}
