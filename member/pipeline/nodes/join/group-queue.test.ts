import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { GroupQueue } from './group-queue.ts';

test('it holds what a list would hold', async () => {
  const action = fc.tuple(fc.constantFrom('push', 'push', 'push', 'shift', 'delete'), fc.nat(40));
  await fc.assert(
    fc.property(fc.array(action, { minLength: 300, maxLength: 600 }), (actions) => {
      const queue = new GroupQueue<{ group: number; index: number }>();
      let list: { group: number; index: number }[] = [];
      for (const [index, [kind, group]] of actions.entries()) {
        if (kind === 'push') for (const one of [queue, list]) one.push({ group, index });
        else if (kind === 'shift') for (const one of [queue, list]) one.shift();
        else {
          queue.delete(group);
          list = list.filter((item) => item.group !== group);
        }
        expect(queue.first?.index).toBe(list[0]?.index);
      }
      expect([...queue]).toEqual(list);
    }),
    { numRuns: 20 },
  );
});

test("deleting a group doesn't look at the items of the others", () => {
  let looks = 0;
  const itemOf = (group: number) => ({
    get group() {
      looks++;
      return group;
    },
  });
  const queue = new GroupQueue<{ group: number }>();
  for (let group = 0; group < 1_000; group++) queue.push(itemOf(group));
  for (let group = 999; group >= 0; group--) queue.delete(group);
  expect([[...queue], looks]).toEqual([[], 1_000]);
});
