/** Converts between an alert's level and its *rank*, a number by which levels are compared. */
import { levels, type Level } from './publication.ts';

const ranks: Readonly<Record<Level, number>> = { OK: 0, INFO: 1, WARNING: 2, CRITICAL: 3 };

/** OK is 0, INFO is 1, WARNING is 2 and CRITICAL is 3. */
export function levelRank(level: Level): number {
  return ranks[level];
}

export function isLevel(value: unknown): value is Level {
  return typeof value === 'string' && Object.hasOwn(ranks, value);
}

/**
 * The level with this rank. Ranks come from `levelRank`, or from lambdas that use `OK`, `INFO`, `WARNING` and
 * `CRITICAL`.
 */
export function levelOfRank(rank: number): Level {
  return levels[rank] ?? 'OK';
}
