import { expect, test } from 'vitest';
import { seriesToLines } from '../../../electron/contract/series/series-points.ts';
import { freshRule, type Rule } from '../rules/rule.ts';
import { scriptOf } from '../rules/rule-script.ts';
import { runTry } from '../try-script/run-try.ts';
import { madeUpSeries } from './made-up-series.ts';

const limits = (is: string, warn: number | null, crit: number | null) => ({
  warn: { is, value: warn },
  crit: { is, value: crit },
});

test.each<[string, Partial<Rule>]>([
  ['a high value', { limits: limits('>', 100, 500) }],
  ['a low value', { limits: limits('<', 20, 10) }],
  ['a percentage', { field: 'used_percent', limits: limits('>=', null, 90) }],
  ['a negative limit', { limits: limits('<', null, -5) }],
  ['anything but zero', { take: 'last', limits: limits('!=', null, 0) }],
  ['an exact value', { take: 'last', limits: limits('==', null, 2) }],
  ['a sum', { take: 'sum', limits: limits('>', null, 1_000) }],
  ['a count', { take: 'count', limits: limits('<', null, 5) }],
  ['a rate', { take: 'rate', limits: limits('>', null, 50) }],
  ["a counter's rate", { take: 'rate', isCounter: true, limits: limits('>', null, 50) }],
  ['a ratio', { take: 'ratio', whole: 'size', limits: limits('>', null, 5) }],
  ['a ratio of counters', { take: 'ratio', whole: 'size', isCounter: true, limits: limits('<', null, 99) }],
  ['a fall', { kind: 'relative', direction: 'down', ago: '30s' }],
  ['silence', { kind: 'deadman', field: '', silence: '10s' }],
  [
    'odd names',
    { measurement: 'mail queue', field: 'a=b c', only: { tag: 'x', value: 'y|z, w' }, limits: limits('>', null, 1) },
  ],
])('the data for %s makes the rule critical, and lets it recover', (_, part) => {
  const rule = { ...freshRule, measurement: 'queue', field: 'length', each: ['host'], topic: 't', ...part };
  // A test's data ends with its steps, so the rounds are written out.
  const lines = seriesToLines(madeUpSeries(rule).text.replace(/: (.*), repeat/, ': 3 times ($1)'));
  const writes = [{ place: rule, points: lines.value }];
  const { outcome } = runTry({ script: scriptOf(rule), type: 'stream', writes, nowMs: 0, ending: 'open' });
  expect(outcome.alerts.map(({ level }) => level).join()).toMatch(/CRITICAL.*OK.*CRITICAL/);
});
