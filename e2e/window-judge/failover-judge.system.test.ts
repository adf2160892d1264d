import { expect, test } from 'vitest';
import { outlookOf } from '../../electron/contract/verdict/failover-outlook.ts';
import { judgeFailover } from './failover-judge.ts';

test('the judge notices an answer that overlooks single hosts', async () => {
  const withoutGroups = ([name, duties]) => [
    name,
    { ...duties, tasks: duties.tasks.map((one) => ({ ...one, groups: [] })) },
  ];
  const blind = (member, cluster, all) => outlookOf(member, cluster, new Map([...all].map(withoutGroups)));
  const seed = 13;
  expect((await judgeFailover(seed, blind)).untrue).toEqual([expect.stringContaining('it was called safe, and lost')]);
  expect((await judgeFailover(seed)).untrue).toEqual([]);
});
