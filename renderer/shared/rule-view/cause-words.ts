/** The words for why a replay differs from the members' record. This module has no side effects. */
import { grouped } from '../../../member/base/values/grouped.ts';
import { figure, hourMinute, listed } from '../../state/selectors/words.ts';
import type { Cause } from './causes.ts';
import type { Claim } from './claims.ts';
import { levelWords, spanWords } from './view-words.ts';

/** Continues "because". `its` is the pronoun for the groups that have this cause. */
export function causeWords(cause: Cause, its: 'its' | 'their' = 'its'): string {
  switch (cause.kind) {
    case 'started':
      return `the task started only at ${hourMinute(cause.atMs)}`;
    case 'late':
      // A query shows only which of its runs lack a group, so its figure would mislead.
      return cause.byMs === 0 || cause.isQueried
        ? `${its} points have arrived late`
        : `${its} points are ${spanWords(cause.byMs)} late, or have stopped`;
    case 'times':
      return cause.by === 'align'
        ? 'without align(), the members test at other times'
        : `${cause.by}() depends on when the task started`;
    case 'absent':
      return `the replay lacks ${its} points`;
    case 'mixed':
      return `${its} series take turns in setting the level`;
    default:
      return plainCauses[cause.kind];
  }
}

const plainCauses = {
  disabled: 'the task is disabled',
  newer: 'the level has only just changed',
  cleared: 'somebody has cleared the alert',
  short: 'the replay is too short for the rule’s windows and holds',
  'shared-id': 'another group or node has overwritten the alert with the same ID',
  'no-recoveries': 'the rule sends no recoveries',
  inhibited: 'another alert may inhibit it',
  older: 'it fired before the replay begins',
  unknown: 'no cause is known',
} as const;

const mostNames = 3;
const mostCauses = 2;

/** As in `a, b and 4 more`. */
export function namesOf(claims: readonly Claim[]): string {
  const names = claims.map(({ name }) => name);
  return listed(names, { most: mostNames, kept: mostNames - 1, formatCount: figure });
}

/** A sentence for each of the commonest causes. An unknown one comes first. Empty if no claim has a cause. */
export function differenceWords(claims: readonly Claim[]): string {
  const explained = claims.flatMap((claim) => (claim.cause === undefined ? [] : { ...claim, cause: claim.cause }));
  const byKind = [...grouped(explained, ({ cause }) => cause.kind).values()];
  byKind.sort(
    (a, b) => Number(b[0].cause.kind === 'unknown') - Number(a[0].cause.kind === 'unknown') || b.length - a.length,
  );

  const sentences = byKind.slice(0, mostCauses).map((alike) => {
    const [{ cause }] = alike;
    const differs = `The replay differs for ${namesOf(alike)}`;
    if (cause.kind === 'unknown') return `${differs}, and no cause is known.${lossWords(alike)}`;

    const because = causeWords(cause, alike.length > 1 ? 'their' : 'its');
    const remedy = cause.kind === 'late' && cause.isQueried ? ' A longer .offset() lets the query wait for them.' : '';
    return `${differs}, because ${because}.${remedy}`;
  });

  return sentences.join(' ');
}

function lossWords(claims: readonly Claim[]): string {
  const lost = claims.find(({ level, replayed }) => level === undefined && replayed !== undefined);
  return lost?.replayed === undefined
    ? ''
    : ` It has ${lost.name} as ${levelWords[lost.replayed]}, so a page may be lost.`;
}
