/** Detects an alert that changes its level too often, as `.flapping()` does in Kapacitor 1.5.4. */
import { spend } from '../../../base/work.ts';
import type { LevelRank } from './levels.ts';

/** In the flapping calculation, the ratio of the newest change's weight to the oldest change's weight. */
const weightDifference = 1.5;
const largestWeight = 1.2;
/**
 * The cost of each entry in the alert's level history, counted against the work limit (see `spend` in base/work.ts).
 */
export const levelWork = 10;

export interface LevelHistory {
  readonly levels: LevelRank[];
  index: number;
}

/** Adds a level to the history. Returns whether the alert is flapping afterwards. */
export function noteLevel(
  history: LevelHistory,
  level: LevelRank,
  wasFlapping: boolean,
  { flapLow, flapHigh }: { readonly flapLow: number; readonly flapHigh: number },
): boolean {
  history.index = (history.index + 1) % history.levels.length;
  history.levels[history.index] = level;
  const change = changeRate(history);
  return wasFlapping ? !(change < flapLow) : change > flapHigh;
}

/** The proportion of history entries that are level changes. Newer changes carry more weight. */
function changeRate({ levels, index }: LevelHistory): number {
  const { length } = levels;
  spend(levelWork * length);
  let weight = largestWeight / weightDifference;
  const step = (largestWeight - weight) / (length - 1);
  let changes = 0;
  for (let i = 0; i < length - 1; i++) {
    const at = (i + index) % length;
    const before = at === 0 ? length - 1 : at - 1;
    if (levels[at] !== levels[before]) changes += weight;
    weight += step;
  }
  return changes / (length - 1);
}
