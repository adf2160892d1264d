import { expect, test } from 'vitest';
import { plant, soughtBugs } from './testing/planting.ts';

const [first] = soughtBugs;
const takenOut = { ...first, name: 'nothing is changed', wrong: first.right };
const trial = await plant([...soughtBugs, takenOut]);

for (const bug of soughtBugs) {
  test(`${bug.finder} finds that ${bug.name}`, async () => {
    expect(await trial(bug, bug.seed), `to find another seed, run: npm run sim:planted -- "${bug.name}"`).toBeNull();
  });
}

test('a bug whose change is taken out is not found', async () => {
  expect(await trial(takenOut, first.seed)).toBe(`seed ${first.seed} doesn't find the bug`);
});

test('no two bugs have the same name, which would switch both on', () => {
  expect(new Set(soughtBugs.map(({ name }) => name)).size).toBe(soughtBugs.length);
});
