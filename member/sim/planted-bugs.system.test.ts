import { afterAll, expect, test } from 'vitest';
import { isOfSpecialDraw, openPlanter, soughtBugs } from './testing/planting.ts';

const planter = await openPlanter();
afterAll(() => planter.close());

for (const bug of soughtBugs.filter((one) => !isOfSpecialDraw(one))) {
  test(`${bug.finder} finds that ${bug.name}`, async () => {
    const trial = await planter.plant(bug);
    expect(await trial(bug.seed), `to find another seed, run: npm run sim:planted -- "${bug.name}"`).toBeNull();
  });
}

test('a bug whose change is taken out is not found', async () => {
  const [bug] = soughtBugs;
  const trial = await planter.plant({ ...bug, wrong: bug.right });
  expect(await trial(bug.seed)).toBe(`seed ${bug.seed} doesn't find the bug`);
});
