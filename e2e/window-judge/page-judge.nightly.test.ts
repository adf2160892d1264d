/** `PAGE_SEEDS=200 npx vitest run page-judge.nightly` plays more seeds, from `PAGE_FIRST_SEED` on. */
import { expect, test } from 'vitest';
import { judgePages, playPages } from './page-judge.ts';

const first = Number(process.env['PAGE_FIRST_SEED'] ?? 7);
const seeds = Array.from({ length: Number(process.env['PAGE_SEEDS'] ?? 30) }, (_, index) => first + index);

test.for(seeds)('each page agrees with the receiver in seed %i', async (seed) => {
  expect(judgePages(await playPages(seed))).toEqual([]);
});
