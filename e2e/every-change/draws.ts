/** What the user answers, and what else happens around a change. */
import { randomBelow, seededRandom } from '../../member/base/cores/random.ts';
import type { ClientName } from './clients.ts';
import type { ChangeName } from './rules.ts';

/** Every question of a change, with every answer. The first answer is the usual one. */
export const questions = {
  /** What becomes of the open alerts. For `apply`, `end` is `--clear-alerts`. */
  alerts: ['end', 'keep', 'cancel'],
  /** The change is not finished. */
  unfinished: ['retry', 'anyway', 'stop'],
  /** The change was interrupted. */
  interrupted: ['finish', 'leave'],
} as const;

export type Answers = { readonly [Question in keyof typeof questions]: (typeof questions)[Question][number] };

export interface Draws {
  readonly answers: Answers;
  /** When somebody else defines another rule under the first name. After a deletion, that uses the name again. */
  readonly overtaken: 'never' | 'while asked' | 'before the repeat';
  /** True if the client can write no record of its changes. */
  readonly isDiskFull: boolean;
}

export const usualDraws: Draws = {
  answers: { alerts: 'end', unfinished: 'retry', interrupted: 'finish' },
  overtaken: 'never',
  isDiskFull: false,
};

/** The changes that the app can finish or undo later. */
const storedChanges: readonly ChangeName[] = ['rename', 'disable', 'delete', 'undo'];

function overtakings(change: ChangeName, client: ClientName): readonly Draws['overtaken'][] {
  if (client !== 'intent') return change === 'delete' ? ['before the repeat'] : [];

  // Whoever disables a rule means the version that it has by then.
  if (change === 'disable') return ['before the repeat'];
  if (storedChanges.includes(change)) return ['while asked', 'before the repeat'];
  return change === 'limit' || change === 'destination' ? ['while asked'] : [];
}

export function draw(seed: number, change: ChangeName, client: ClientName): Draws {
  const random = seededRandom(seed);
  const oneOf = <T>(choices: readonly T[]): T => choices[randomBelow(random, choices.length)];

  // A cancelled change shows little, so it is drawn less often.
  const answers = {
    alerts: oneOf(client === 'intent' ? ['end', 'keep', 'end', ...questions.alerts] : ['end', 'end', 'keep']),
    unfinished: oneOf(questions.unfinished),
    interrupted: oneOf(['finish', ...questions.interrupted]),
  };
  const overtaken = oneOf(['never', 'never', 'never', ...overtakings(change, client)]);
  const isDiskFull = oneOf([true, false, false, false, false]);

  if (client === 'intent') return { answers, overtaken, isDiskFull };
  if (client === 'apply') return { answers: { ...usualDraws.answers, alerts: answers.alerts }, overtaken, isDiskFull };
  return { ...usualDraws, overtaken, isDiskFull: isDiskFull && client === 'rollout' };
}
