import { expect, test } from 'vitest';
import { freshRule, type Limit, type Rule } from './rule.ts';
import { unreachableLevel } from './unreachable-level.ts';

function limit(text: string): Limit {
  const [is, value] = text.split(' ');
  return text === '' ? { is: '>', value: null } : { is, value: Number(value) };
}

const warning = (warn: string, crit: string, part: Partial<Rule> = {}) =>
  unreachableLevel({ ...freshRule, field: 'length', limits: { warn: limit(warn), crit: limit(crit) }, ...part });

test.each([
  ['> 80', '> 90'],
  ['< 20', '< 10'],
  ['>= 90', '> 90'],
  ['> 0.1', '> 0.2'],
  ['< 10', '> 90'],
  ['!= 0', '== 2'],
  ['', '> 1000'],
  ['', ''],
])('a warning at %j and a critical level at %j can both be reached', (warn, crit) => {
  expect(warning(warn, crit)).toBeNull();
});

test.each([
  ['< 80', '< 90'],
  ['> 90', '> 80'],
  ['> 90', '>= 90'],
  ['== 2', '!= 0'],
])('a warning at %j is hidden by a critical level at %j', (warn, crit) => {
  expect(warning(warn, crit)).toMatch(/^WARNING can never be reached, because every such value is already CRITICAL/);
});

test('a percentage stays within 0 to 100, unless it is summed up', () => {
  const field = 'used_percent';
  expect(warning('> 80', '> 100', { field })).toBe(
    'CRITICAL can never be reached if used_percent stays within 0 to 100 %.',
  );
  expect(warning('> 80', '>= 100', { field })).toBeNull();
  expect(warning('> 80', '> 100', { field, take: 'sum' })).toBeNull();
});

test('a count is a whole number', () => {
  expect(warning('< 0', '', { take: 'count' })).toMatch(/^WARNING can never be reached, because a number of points/);
  expect(warning('> 1.2', '> 1.8', { take: 'count' })).toMatch(/already CRITICAL/);
});

test('a change must be smaller for a warning than for a critical level', () => {
  expect(warning('', '', { kind: 'relative', changes: { warn: 50, crit: 20 } })).toMatch(/already CRITICAL/);
  expect(warning('', '', { kind: 'relative' })).toBeNull();
});
