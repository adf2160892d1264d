import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { byteOrder } from '../base/go/byte-order.ts';
import { TagTable } from './tag-table.ts';

const tags = fc
  .uniqueArray(fc.tuple(fc.constantFrom('a', 'b', 'ab', 'é'), fc.string({ maxLength: 3 })), {
    selector: ([key]) => key,
  })
  .map((pairs) => pairs.toSorted(([a], [b]) => byteOrder(a, b)));

test('two tag sets have the same ID if and only if their tags are equal', async () => {
  await fc.assert(
    fc.property(fc.array(tags, { maxLength: 200 }), (lists) => {
      const table = new TagTable();
      const numberOf = new Map<string, number>();
      for (const pairs of lists) {
        const text = JSON.stringify(pairs);
        const set = table.intern(
          pairs.map(([key]) => key),
          pairs.map(([, value]) => value),
        );
        expect(set.id).toBe(numberOf.get(text) ?? numberOf.size);
        numberOf.set(text, set.id);
        expect(table.at(set.id)).toBe(set);
        expect(Object.entries(set.toRecord()).toSorted(([a], [b]) => byteOrder(a, b))).toEqual(pairs);
      }
      expect(table.size).toBe(numberOf.size);
    }),
  );
});

test('the boundary between two values matters', () => {
  const table = new TagTable();
  const one = table.intern(['a', 'b'], ['xy', 'z']);
  expect(table.intern(['a', 'b'], ['x', 'yz'])).not.toBe(one);
  expect(table.intern(['a', 'b'], ['xyz', ''])).not.toBe(one);
});

test('distinguishes thousands of sets and finds them again, with the right value for each key', () => {
  const table = new TagTable();
  const values = Array.from({ length: 5000 }, (_, index) => `s${index}`);
  const sets = values.map((value) => table.intern(['id'], [value]));
  expect(new Set(sets).size).toBe(5000);
  expect(values.map((value) => table.intern(['id'], [value]))).toEqual(sets);
  table.intern(['host'], ['h']);
  expect(table.valuesBySet('id')).toEqual([...values, undefined]);
});

test('the caller may reuse its list of keys', () => {
  const table = new TagTable();
  const keys = ['a'];
  const set = table.intern(keys, ['1']);
  keys[0] = 'b';
  expect(table.intern(keys, ['1'])).not.toBe(set);
  expect(set.toRecord()).toEqual({ a: '1' });
});
