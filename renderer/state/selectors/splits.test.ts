import { expect, test } from 'vitest';
import { memberName } from '../../../electron/contract/testing/states.ts';
import { splitsOf } from './splits.ts';

const offered = (count: number, owners: readonly number[]): readonly string[] =>
  splitsOf(
    Array.from({ length: count }, (_, index) => memberName(index + 1)),
    owners.map(memberName),
  ).map(({ name, detail, pairs }) => `${name}: ${detail}, ${pairs.length}`);

test('offers each way to split six members, with the links to cut', () => {
  expect(offered(6, [5, 2])).toEqual([
    'An owner on each side: 1 4 5 | 2 3 6, 9',
    'All owners on one side: 2 5 | 1 3 4 6, 8',
    'In halves: 1 2 3 | 4 5 6, 9',
    'Every member alone: , 15',
  ]);
});

test('offers no split twice, and none with an empty side', () => {
  expect([offered(2, [1, 2]), offered(1, [1])]).toEqual([['An owner on each side: 1 | 2, 1'], []]);
});
