import { expect, test } from 'vitest';
import { shownEntries, withOlder } from './held-entries.ts';

const entry = (second: number, outcome = 'waiting') => ({
  key: String(second),
  time: new Date(second * 1000).toISOString(),
  outcome,
});

test('leaves new entries out, and updates the held ones in their places', () => {
  const held = { entries: [entry(3), entry(2), entry(1)], next: null };
  const newest = { entries: [entry(4), entry(3, 'accepted'), entry(2)], next: 'more' };
  expect(shownEntries(held, newest)).toEqual({
    entries: [entry(3, 'accepted'), entry(2), entry(1)],
    unseen: 1,
    hasOlder: true,
  });
});

test('drops an entry that no longer matches, such as one that has stopped waiting', () => {
  const held = { entries: [entry(3), entry(2)], next: null };
  expect(shownEntries(held, { entries: [entry(2)], next: null })).toEqual({
    entries: [entry(2)],
    unseen: 0,
    hasOlder: false,
  });
});

test('lists an entry once if two pages have it', () => {
  const pages = [
    { entries: [entry(3), entry(2)], next: 'a' },
    { entries: [entry(2), entry(1)], next: null },
  ];
  expect(withOlder(...pages)).toEqual({ entries: [entry(3), entry(2), entry(1)], next: null });
});
