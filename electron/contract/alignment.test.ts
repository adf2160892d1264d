import { describe, expect, test } from 'vitest';
import { cellsOf, itemsToAlign } from './alignment.ts';
import type { ComparedItem } from './configuration.ts';

const item = (...texts: (string | null)[]): ComparedItem => ({
  kind: 'task',
  id: 'cpu',
  isOwn: false,
  isShared: false,
  texts: Object.fromEntries(texts.map((text, index) => [String(index + 1), text])),
});
const cells = (...texts: (string | null)[]) => Object.values(cellsOf(item(...texts)));

describe('compared with the majority', () => {
  test.each([
    [
      ['a', 'a', 'a'],
      ['same', 'same', 'same'],
    ],
    [
      ['a', 'a', 'b'],
      ['same', 'same', 'differs'],
    ],
    [
      ['a', 'a', null],
      ['same', 'same', 'missing'],
    ],
    [
      ['a', null, null],
      ['same', 'not placed here', 'not placed here'],
    ],
    [
      ['a', 'b'],
      ['differs', 'differs'],
    ],
    [
      ['a', null],
      ['same', 'missing'],
    ],
    [
      ['a', 'b', 'c'],
      ['differs', 'differs', 'differs'],
    ],
  ] as const)('%j is %j', (texts, expected) => {
    expect(cells(...texts)).toEqual(expected);
  });
});

test('aligns items that differ or are missing, but skips handlers, per-member values and items meant for other members', () => {
  const items = [
    item('a', 'a', 'b'),
    item('a', 'a', null),
    item('a', null, null),
    { ...item('a', 'a', 'b'), kind: 'handler' as const, isShared: true },
    { ...item('a', 'b', 'c'), isOwn: true },
  ];
  expect(itemsToAlign(items, '3', '1')).toEqual(items.slice(0, 2));
  expect(itemsToAlign(items, '1', '3')).toEqual(items.slice(0, 1));
});
