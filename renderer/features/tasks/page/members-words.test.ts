import { expect, test } from 'vitest';
import { outcomeWords, processAdvice } from './members-words.ts';

test.each([
  [[], 'Choose where to save this task.'],
  [['refused'], 'This member did not accept the script.'],
  [['refused', 'refused'], 'None of the selected members accepted the script.'],
  [['done', 'done', 'refused'], 'Two of three members accepted the script. The other one was not changed.'],
  [['done', 'unknown'], 'One of two members accepted the script. It is unknown whether m1 saved it.'],
])('the results %j read: %s', (results, words) => {
  const outcomes = new Map(results.map((result, index) => [`m${index}`, { member: `m${index}`, result }]));

  expect(outcomeWords(outcomes)).toBe(words);
});

test.each([
  ['crashed', 'a has crashed. Start it, then try again.'],
  ['frozen', 'a is frozen. Thaw it, then try again.'],
  ['starting', 'a is starting. Try again once it is running.'],
])('the advice for a member that is %s', (process, advice) => {
  expect(processAdvice({ name: 'a', process })).toBe(advice);
});
