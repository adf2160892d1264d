import { expect, test } from 'vitest';
import { warningTexts } from '../../health/warnings/warning.ts';
import { UnreadPoints } from './unread-points.ts';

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
