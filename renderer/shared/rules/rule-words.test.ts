import { expect, test } from 'vitest';
import { freshRule, type Rule } from './rule.ts';
import { ruleSentence } from './rule-words.ts';

const say = (part: Partial<Rule>): string =>
  ruleSentence({ ...freshRule, measurement: 'cpu', field: 'usage_idle', each: ['host'], ...part })
    .map((words) => (typeof words === 'string' ? words : words.strong))
    .join('');

test('a rule reads as one or two sentences, with gaps for what is missing', () => {
  const limits = { warn: { is: '<', value: 20 }, crit: { is: '<=', value: 10 } } as const;
  expect(say({ limits })).toBe(
    'Warn when the mean usage_idle of a host over 10 s is below 20 %. Critical when it is at most 10 %.',
  );
  expect(say({ field: '' })).toBe('Warn when the mean … of a host over 10 s is below …');
  expect(say({ kind: 'relative', changes: { warn: null, crit: 50 }, direction: 'down', take: 'max' })).toBe(
    'Critical when the highest usage_idle of a host over 10 s falls by more than 50 % within 5 min.',
  );
  expect(say({ kind: 'deadman', silence: '90s' })).toBe('Critical when a host has sent no cpu points for 90 s.');
});
