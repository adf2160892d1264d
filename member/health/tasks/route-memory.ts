/** Remembers whom a task's alert nodes have reached for long, so that the loss of a receiver is noticed. */
import type { Millis } from '../../base/time/deadline.ts';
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
import { isObject } from '../../base/values/shape.ts';

/** A receiver that a task has had for this long is missed. */
export const settledMs = 10 * 60_000;

/**
 * What a task's alert nodes reach, and are expected to reach. It is saved with the task's health, so its field names
 * are a stored format. Its times are on the clock of the task's `ranMs`.
 */
export type RouteMemory = {
  /** What each node has reached for `settledMs`, and so is expected to go on reaching. */
  readonly settled: readonly Reach[];
  /** What each node reaches now, and since when. */
  readonly present: readonly (Reach & { readonly sinceMs: Millis })[];
  /** Since when some node has reached less than it had settled on. */
  readonly lowSinceMs: Millis | null;
};

export const noRoutes: RouteMemory = { settled: [], present: [], lowSinceMs: null };

const isSame = (a: Reach, b: Reach): boolean => a.key === b.key && a.role === b.role && a.count === b.count;

/**
 * Records what the nodes reach now, and finds those that reach less than expected. Returns the same memory if
 * nothing has changed.
 */
export function updateRouteMemory(
  memory: RouteMemory,
  reach: readonly NodeReach[],
  nowMs: Millis,
): { readonly memory: RouteMemory; readonly shortfalls: readonly Shortfall[] } {
  const shortfalls = shortfallsOf(memory.settled, reach);
  const nodes = mergedByKey(reach);

  const present = nodes.flatMap((node) => {
    if (node.isUnread) return memory.present.find(({ key }) => key === node.key) ?? [];

    const unchanged = memory.present.find((before) => isSame(before, node));
    return unchanged ?? { ...storedReach(node), sinceMs: nowMs };
  });

  const lasting = present.filter(({ key, sinceMs }) => {
    const fallsShort = shortfalls.some(({ now }) => now.key === key);
    return nowMs - sinceMs >= settledMs && !fallsShort;
  });

  // What an edit has replaced stays until the new script has settled, because a second edit may correct the first.
  const settled = lasting.map(storedReach);
  if (lasting.length !== nodes.length) {
    const kept = memory.settled.filter(({ key }) => lasting.every((node) => node.key !== key));
    settled.unshift(...kept);
  }

  const lowSinceMs = shortfalls.length === 0 ? null : (memory.lowSinceMs ?? nowMs);
  const updated = { settled, present, lowSinceMs };
  return { memory: isUnchanged(memory, updated) ? memory : updated, shortfalls };
}

function isUnchanged(before: RouteMemory, after: RouteMemory): boolean {
  return (
    after.lowSinceMs === before.lowSinceMs &&
    after.present.length === before.present.length &&
    after.present.every((node) => before.present.includes(node)) &&
    after.settled.length === before.settled.length &&
    after.settled.every((node) => before.settled.some((other) => isSame(node, other)))
  );
}

/**
 * Expects no more than `left` of the node with that key. The loss may not have reached this member yet, so what the node
 * has now must settle again.
 */
export function lowerExpectation(
  { settled, present, lowSinceMs }: RouteMemory,
  left: Reach,
  nowMs: Millis,
): RouteMemory {
  const before = settled.find(({ key }) => key === left.key);
  let expected: Reach = { key: left.key, role: 'log', count: 0 };
  if (before !== undefined) expected = isLower(left, before) ? left : before;

  return {
    settled: [...settled.filter((node) => node !== before), storedReach(expected)],
    present: present.map((node) => (node.key === left.key ? { ...node, sinceMs: nowMs } : node)),
    lowSinceMs,
  };
}

/** Checks a `Reach` that comes from the store or from a request. */
export function isReach(row: unknown): row is Reach {
  if (!isObject(row)) return false;

  const { key, role, count } = row;
  return typeof key === 'string' && roles.some((name) => name === role) && typeof count === 'number' && count >= 0;
}

/** Checks a `RouteMemory` that comes from the store. */
export function isRouteMemory(row: unknown): row is RouteMemory {
  return isObject(row) && isReachList(row['settled']) && isReachList(row['present']);
}

function isReachList(value: unknown): boolean {
  return Array.isArray(value) && value.every(isReach);
}
