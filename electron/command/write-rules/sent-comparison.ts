/** Decides which messages a change to a project has lost or gained, and which it has only moved. Has no side effects. */
import type { SentDifference } from '../../contract/jobs/backtest.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { quietMs } from '../../contract/backtest-summary.ts';

/** What a change to the project does to one message. */
export type Outcome = Omit<SentDifference, 'kind'> &
  (
    | { readonly kind: SentDifference['kind'] }
    | { readonly kind: 'later' | 'earlier'; readonly byMs: number }
    | { readonly kind: 'renamed'; readonly oldId: string }
  );

/** Timers in two runs differ by less than this. */
const sameTimeMs = 1_000;

/**
 * Turns the raw differences between two runs into outcomes.
 *
 * A lost and a gained message of one handler and level are the same message if they have the same ID and belong to
 * one incident, or if only their IDs differ. The result is sorted by time.
 */
export function toOutcomes(differences: readonly SentDifference[]): readonly Outcome[] {
  const unpaired = new Set(differences.toSorted((a, b) => a.at - b.at));
  const paired: Outcome[] = [];

  for (const [lost, gained] of takePairs(unpaired, ({ series }) => series, sameTimeMs)) {
    if (lost.id !== gained.id) paired.push({ ...gained, kind: 'renamed', oldId: lost.id });
  }

  for (const [lost, gained] of takePairs(unpaired, ({ id }) => id, quietMs)) {
    const byMs = Math.abs(gained.at - lost.at);
    const kind = gained.at > lost.at ? 'later' : 'earlier';
    if (byMs > sameTimeMs) paired.push({ ...gained, kind, byMs });
  }

  return [...unpaired, ...paired].sort((a, b) => a.at - b.at);
}

/** Removes the pairs of a lost and a gained message that have the same key, and lie at most `withinMs` apart. */
function takePairs(
  unpaired: Set<SentDifference>,
  keyOf: (message: SentDifference) => string,
  withinMs: number,
): readonly (readonly [lost: SentDifference, gained: SentDifference])[] {
  const pairs: (readonly [SentDifference, SentDifference])[] = [];
  const groups = grouped([...unpaired], (message) => [message.handler, message.level, keyOf(message)].join('\n'));

  for (const alike of groups.values()) {
    const gained = alike.filter(({ kind }) => kind === 'gained');
    let next = 0;

    for (const lost of alike.filter(({ kind }) => kind === 'lost')) {
      while ((gained[next]?.at ?? Infinity) < lost.at - withinMs) next++;
      const partner = gained[next];
      if (partner === undefined || partner.at > lost.at + withinMs) continue;
      next++;
      pairs.push([lost, partner]);
    }
  }

  for (const message of pairs.flat()) unpaired.delete(message);
  return pairs;
}
