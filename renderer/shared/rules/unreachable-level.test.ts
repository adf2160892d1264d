import { expect, test } from 'vitest';
import { withFittingInterval, freshRule, type Limit, type Rule } from './rule.ts';
import { findProblems } from '../../../electron/authoring/check/check-script.ts';
import { ruleOf, scriptOf } from './rule-script.ts';
import { oppositeLevels, unreachableLevel } from './unreachable-level.ts';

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

test('a saved change rule whose step does not divide its time opens with a warning, and can be corrected', () => {
  const saved = { ...freshRule, kind: 'relative', measurement: 'm', field: 'v', over: '1m', every: '30s', ago: '10s' };
  const opened = ruleOf(scriptOf(saved), freshRule);

  expect(unreachableLevel(opened)).toMatch(/never be reached, because it compares each window with itself/);
  expect(unreachableLevel({ ...opened, ago: '45s' })).toMatch(/doesn’t compare with the value from 45 s earlier/);
  expect([withFittingInterval(opened).every, unreachableLevel(withFittingInterval(opened))]).toEqual(['10s', null]);
  expect(findProblems(scriptOf(saved))).toMatchObject([{ rule: 'no-change', severity: 'note' }]);
  expect(findProblems(scriptOf(withFittingInterval(opened)))).toEqual([]);
});

test('opposite comparisons may be a band, so they get only a note', () => {
  const limits = { warn: { is: '<', value: 600 }, crit: { is: '>', value: 900 } };
  const band = ruleOf(scriptOf({ ...freshRule, measurement: 'm', field: 'ms', limits }), freshRule);

  expect([band.limits, unreachableLevel(band)]).toEqual([limits, null]);
  expect(oppositeLevels(band)).toMatch(/opposite directions/);
  expect(findProblems(scriptOf(band))).toMatchObject([{ rule: 'opposite-levels', severity: 'note' }]);
});
