/** `WINDOW_SEEDS=300 npx vitest run window-judge.nightly` plays more seeds, from `WINDOW_FIRST_SEED` on. */
import { expect, test } from 'vitest';
import { judge } from './judge.ts';
import { ruleFaults } from './rule-cases.ts';

const first = Number(process.env['WINDOW_FIRST_SEED'] ?? 1);
const seeds = Array.from({ length: Number(process.env['WINDOW_SEEDS'] ?? 13) }, (_, index) => first + index);

test(`the window says nothing false in ${seeds.length} seeds`, { timeout: seeds.length * 600_000 }, async () => {
  const verdicts = [];
  for (const seed of seeds) verdicts.push(await judge(seed));
  expect(verdicts.flatMap(({ untrue }) => untrue)).toEqual([]);
  // A claim that is never made can't be false.
  expect(verdicts.flatMap(({ kinds }) => [...kinds])).toEqual(
    expect.arrayContaining([
      'headline through',
      'headline waiting',
      ...['good', 'degraded', 'at-risk', 'failing', 'unknown'].map((state) => `verdict ${state}`),
      'owners-down',
      'alerts-refused',
      'no-data',
      'topic-unfed',
      'several-clusters',
      ...ruleFaults.flatMap(({ codes }) => codes),
      'held',
      'doubled',
      'taken over',
    ]),
  );
});
