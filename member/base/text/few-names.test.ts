import { expect, test } from 'vitest';
import { fewNames, listed } from './few-names.ts';

test.each([
  ['', {}, ''],
  ['a', {}, 'a'],
  ['ab', {}, 'a and b'],
  ['abc', { most: 3 }, 'a, b and c'],
  ['abcde', { most: 3 }, 'a, b, c and 2 more'],
  ['abcd', { most: 3, kept: 2, beforeLast: ' or ' }, 'a, b or 2 more'],
  ['abc', { most: 2, separator: '; ', beforeMore: ', and ' }, 'a; b, and 1 more'],
  ['abc', { most: 1, formatCount: () => 'two' }, 'a and two more'],
])('lists the letters of "%s" in the style %o', (letters, style, text) => {
  expect(listed(letters.split(''), style)).toBe(text);
});

test('fewNames says "and" only before the rest', () => {
  expect([fewNames(['a', 'b']), fewNames(['a', 'b', 'c'], 2)]).toEqual(['a, b', 'a, b and 1 more']);
});
