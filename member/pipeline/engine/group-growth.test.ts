import { expect, test } from 'vitest';
import { RunningScript } from '../testing/run-script.ts';
import { GroupGrowth } from './group-growth.ts';

const dayMs = 86_400_000;

test.each([
  ['a steady fleet', () => 50_000, []],
  ['one large jump', (day) => (day < 3 ? 100 : 50_000), []],
  ['few groups', (day) => 100 * day, []],
  ['groups that are freed again', (day) => 20_000 * (1 + (day % 3)), []],
  ['growth that ends on day 6', (day) => 5_000 * Math.min(day, 6), [5, 6, 7, 8]],
])('the days with a warning, for %s', (_, groupsOn, warned) => {
  const growth = new GroupGrowth(0, 0);
  const days = Array.from({ length: 20 }, (_unused, at) => at + 1).filter((day) => {
    growth.note(groupsOn(day), day * dayMs);
    return growth.at(day * dayMs) !== undefined;
  });
  expect(days).toEqual(warned);
});

test.each([
  ['', { from: 2_501, to: 15_001 }],
  ['|barrier().idle(6h).delete(TRUE)', undefined],
])('a task with new series each day and "%s" has the growth %j', (barrier, growth) => {
  const script = new RunningScript(`stream|from().groupBy('id')${barrier}|derivative('v')`);
  for (let day = 1; day <= 6; day++) {
    script.passTo(day * dayMs);
    script.write(...Array.from({ length: 2_500 }, (_, id) => `m,id=${day}-${id} v=1`));
  }
  expect(script.run.growth()).toEqual(growth);
});
