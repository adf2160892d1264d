/** Decides which messages a change to a project has lost or gained, and which it has only moved. Has no side effects. */
import type { SentDifference } from '../../member/api/backtest.ts';
import { grouped } from '../../member/base/grouped.ts';
import { quietMs } from '../contract/backtest-summary.ts';

export type Outcome = Omit<SentDifference, 'kind'> &
  (
    | { readonly kind: SentDifference['kind'] }
    | { readonly kind: 'later' | 'earlier'; readonly byMs: number }
    | { readonly kind: 'renamed'; readonly oldId: string }
  );

/** Timers in two runs differ by less than this. */
const sameTimeMs = 1_000;

/**
 * A lost and a gained message of one handler and level are the same message if they have the same ID and belong to
 * one incident, or if only their IDs differ. The result is sorted by time.
 */
export function outcomesOf(differences: readonly SentDifference[]): readonly Outcome[] {
  const left = new Set(differences.toSorted((a, b) => a.at - b.at));
  const renamed = takePairs(left, ({ series }) => series, sameTimeMs).flatMap(([old, fresh]): Outcome[] =>
    old.id === fresh.id ? [] : [{ ...fresh, kind: 'renamed', oldId: old.id }],
  );
  const moved = takePairs(left, ({ id }) => id, quietMs).flatMap(([old, fresh]): Outcome[] => {
    const byMs = Math.abs(fresh.at - old.at);
    return byMs <= sameTimeMs ? [] : [{ ...fresh, kind: fresh.at > old.at ? 'later' : 'earlier', byMs }];
  });
  return [...left, ...renamed, ...moved].sort((a, b) => a.at - b.at);
}

/** Removes the pairs of a lost and a gained message that have the same key, and lie at most `withinMs` apart. */
function takePairs(
  left: Set<SentDifference>,
  keyOf: (one: SentDifference) => string,
  withinMs: number,
): readonly (readonly [lost: SentDifference, gained: SentDifference])[] {
  const pairs: (readonly [SentDifference, SentDifference])[] = [];
  for (const alike of grouped([...left], (one) => [one.handler, one.level, keyOf(one)].join('\n')).values()) {
    const gained = alike.filter(({ kind }) => kind === 'gained');
    let next = 0;
    for (const old of alike.filter(({ kind }) => kind === 'lost')) {
      while ((gained[next]?.at ?? Infinity) < old.at - withinMs) next++;
      const fresh = gained[next];
      if (fresh === undefined || fresh.at > old.at + withinMs) continue;
      next++;
      pairs.push([old, fresh]);
    }
  }
  for (const one of pairs.flat()) left.delete(one);
  return pairs;
}
