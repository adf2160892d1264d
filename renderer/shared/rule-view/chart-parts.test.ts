import { expect, test } from 'vitest';
import { recordedChanges, recordedSpells } from './chart-parts.ts';

const iso = (seconds) => new Date(seconds * 1_000).toISOString();
const aChange = (level, eventS, notedS) => ({
  kind: 'change',
  id: 'cpu:a',
  level,
  'event-time': iso(eventS),
  time: iso(notedS),
});

test.for([
  ['a recovery', aChange('OK', 40, 41), 40],
  ['a clear', aChange('OK', 10, 45), 45],
  ['a clear that is noted after the next fault has begun', aChange('OK', 10, 61), 60],
])('the incidents before and after %s are two', ([, ending, endS]) => {
  const entries = [aChange('CRITICAL', 60, 62), ending, aChange('CRITICAL', 10, 11)];

  expect(recordedSpells(recordedChanges(entries, 'cpu:a', false))).toEqual([
    { level: 'CRITICAL', fromMs: 10_000, toMs: endS * 1_000 },
    { level: 'CRITICAL', fromMs: 60_000, toMs: null },
  ]);
});
