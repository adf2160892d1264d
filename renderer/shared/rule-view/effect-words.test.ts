import { expect, test } from 'vitest';
import { changeWords } from './effect-words.ts';

const fromMs = new Date(2027, 0, 4, 14, 36, 10).getTime();

test.for([
  [20_000, 'would be critical from 14:36:10 to 14:36:30'],
  [300_000, 'would be critical from 14:36 to 14:41'],
])('an alert that would last %i ms %s', ([lengthMs, words]) => {
  const spell = { level: 'CRITICAL', fromMs, toMs: fromMs + lengthMs };

  expect(changeWords({ kind: 'moved', spell })).toBe(words);
});
