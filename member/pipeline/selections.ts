/** Which points can pass a `from` node at all, so that a write need not visit the tasks of other hosts. */
import type { Millis } from '../base/time/deadline.ts';
import type { FromNode } from './nodes/from.ts';
import { filterOf, type TagFilter } from './nodes/tag-filter.ts';

export interface Selection {
  /** Empty for every measurement. */
  readonly measurement: string;
  readonly filter?: TagFilter;
}

/** The points of its measurements that a task was not given, because none of them could pass. */
export interface SkippedPoints {
  readonly count: number;
  /** The time of the last one, in seconds since 1970. */
  readonly lastSeconds: number;
  /** How many of them have come at this time or later. It is exact for the last two seconds. */
  readonly since: (fromMs: Millis) => number;
}

export function selectionOf({ measurement, condition }: FromNode): Selection {
  const expression = condition?.expression;
  const filter = measurement === '' || expression === undefined ? undefined : filterOf(expression);
  return filter === undefined ? { measurement } : { measurement, filter };
}
