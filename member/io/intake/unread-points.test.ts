import { expect, test } from 'vitest';
import { warningTexts } from '../../health/warnings/warning.ts';
import { UnreadPoints } from './unread-points.ts';

test.for([
  ['autogen', []],
  ['', []],
  [
    'week',
    [expect.stringContaining('"d" without a retention policy, while tasks read "d"."week": write with rp=week')],
  ],
])('judges points without a policy while tasks read "%s"', ([policy, expected]) => {
  const runner = { hasTargets: (_, rp) => rp === policy, policiesRead: () => [policy], ingress: () => [] };
  const unread = new UnreadPoints(runner, () => 0);
  unread.count(1, 'd', '', 0);
  expect(warningTexts(unread.warnings())).toEqual(expected);
});

test('warns about another policy only while the tasks have had no points, and for five minutes', () => {
  let nowMs = 0;
  let ingress = [];
  const unread = new UnreadPoints(
    { hasTargets: () => false, policiesRead: () => ['autogen'], ingress: () => ingress },
    () => nowMs,
  );
  unread.count(3, 'd', 'week', 0);
  expect(warningTexts(unread.warnings())).toEqual([
    expect.stringContaining('written to "d"."week", while tasks read "d"."autogen"'),
  ]);
  nowMs = 300_000;
  expect(unread.warnings()).toEqual([]);
  unread.count(1, 'd', 'week', nowMs);
  ingress = [{ db: 'd', rp: 'autogen' }];
  expect(unread.warnings()).toEqual([]);
  expect(unread.statistics()).toEqual([
    { name: 'unread', tags: { database: 'd', retention_policy: 'week' }, values: { points: 4 } },
  ]);
});
