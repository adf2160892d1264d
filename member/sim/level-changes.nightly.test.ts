import { expect, test } from 'vitest';
import { lostLevels } from './testing/lost-levels.ts';

const seeds = Array.from({ length: 40 }, (_, i) => i + 1);

test('delivers the last level of each event ID, whatever fails meanwhile', async () => {
  const lost: string[] = [];
  for (const seed of seeds) lost.push(...(await lostLevels(seed)));
  expect(lost).toEqual([]);
});
