import { expect, test } from 'vitest';
import { LaterWarnings } from './later-warnings.ts';

/** Each word is one write of the statistics, and each letter in it a subject. Returns the open numbers of each. */
function openNumbers(writes: string): string[] {
  const later = new LaterWarnings();
  return writes.split(' ').map((word) => {
    const all = later.statistics(word.replace('-', '').split(''));
    expect(all).toHaveLength(8);
    return all
      .flatMap(({ tags, values }) => (values.open === 1 ? [tags.number] : []))
      .sort()
      .join('');
  });
}

test('numbers each warning that begins while another lasts, until it ends', () => {
  expect(openNumbers('- a a ab ab abcd acd ac a - e')).toEqual(['', '', '', '2', '2', '23', '3', '3', '', '', '']);
});

test('notices a warning that replaces another between two writes', () => {
  expect(openNumbers('a b c')).toEqual(['', '2', '3']);
});

test('lets a warning wait until a number has been reported as free', () => {
  const open = openNumbers('a ab abc abcd abcde abcdef abcdefg abcdefgh abcdefghi abcdefghij acdefghij acdefghij');
  expect(open.slice(-3)).toEqual(['23456789', '3456789', '23456789']);
});
