import { expect, test } from 'vitest';
import { matchEntries } from './search.ts';

const entries = [{ title: 'Crash kapacitor-2', detail: 'first owner' }, { title: 'Owners' }, { title: 'Home' }];

test.each([
  [' ', ['Crash kapacitor-2', 'Owners', 'Home']],
  ['2 CRA', ['Crash kapacitor-2']],
  ['owner', ['Owners']],
  ['crash first', ['Crash kapacitor-2']],
  ['crash home', []],
])('the search for "%s"', (query, titles) => {
  expect(matchEntries(entries, query).map(({ title }) => title)).toEqual(titles);
});

test.each([
  ['mute', 'Silences'],
  ['snoo', 'Silences'],
  ['kill 2', 'Crash kapacitor-2'],
  ['revert', 'Undo last fault'],
])('the everyday word "%s" finds %s', (query, title) => {
  const all = [...entries, { title: 'Silences' }, { title: 'Undo last fault' }];
  expect(matchEntries(all, query).map((entry) => entry.title)).toEqual([title]);
});
