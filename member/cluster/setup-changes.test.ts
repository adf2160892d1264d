import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changesOf, withChanges } from './setup-changes.ts';

const names = fc.subarray(['a', 'b', 'c', 'd']);
const task = (id) =>
  fc.record({ id: fc.constant(id), digest: fc.constantFrom('1', '2'), members: names, savedMs: fc.nat(1) });
const setup = fc.record({
  tasks: names.chain((ids) => fc.tuple(...ids.map(task))),
  options: fc.constant([]),
  inline: names,
  scripts: names,
});
const sorted = (one) => ({
  ...one,
  tasks: one.tasks.toSorted((a, b) => a.id.localeCompare(b.id)),
  inline: one.inline.toSorted(),
});

test('the changes turn the old setup into the new one', async () => {
  await fc.assert(
    fc.property(setup, setup, (before, now) => {
      const { added, dropped } = changesOf(before, now);
      expect(sorted(withChanges(before, { ...added, dropped }))).toEqual(now);
      expect(changesOf(now, now).added).toMatchObject({ tasks: [], inline: [], scripts: [] });
    }),
  );
});
