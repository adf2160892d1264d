import { expect, test } from 'vitest';
import { memberName } from '../../../electron/contract/testing/states.ts';
import { divisionText, splitsOf } from './splits.ts';

const offered = (count: number, owners: readonly number[]): readonly string[] =>
  splitsOf(
    Array.from({ length: count }, (_, index) => memberName(index + 1)),
    owners.map(memberName),
    memberName(1),
  ).map(({ name, sides }) => `${name}: ${divisionText(sides)}`);

test('offers each way to split six members', () => {
  expect(offered(6, [5, 2])).toEqual([
    'kapacitor-1 alone: 1 from the rest',
    'An owner on each side: 1, 4, 5 from the rest',
    'All owners on one side: 2, 5 from the rest',
    'In halves: 1, 2, 3 from the rest',
    'Every member alone: six sides',
  ]);
});

test('offers no split twice, and none with an empty side', () => {
  expect([offered(2, [1, 2]), offered(1, [1])]).toEqual([['kapacitor-1 alone: 1 from 2'], []]);
});
