import { expect, test } from 'vitest';
import { judgeFailover } from './failover-judge.ts';

const seeds = Array.from({ length: 200 }, (_, index) => index + 1);

test('"safe" loses no page, and a healthy cluster is safe, in 200 clusters', async () => {
  const runs = [];
  for (const seed of seeds) runs.push(await judgeFailover(seed));
  expect(runs.flatMap(({ untrue }) => untrue)).toEqual([]);
  expect(runs.filter(({ outlook }) => outlook.answer === 'safe').length).toBeGreaterThan(75);
  const said = runs.flatMap(({ outlook }) => [...outlook.losses, ...outlook.doubts]).join();
  for (const words of ['No other member runs', 'gets data for', 'Some hosts', 'No other owner', 'differs between'])
    expect(said).toContain(words);
});
