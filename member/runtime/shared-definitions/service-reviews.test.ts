import { expect, test } from 'vitest';
import { loadConfig } from '../../config/load.ts';
import { ServiceReviews } from './service-reviews.ts';

const base = loadConfig({ file: '', dataDirWithoutFile: '/data', environment: {}, flags: {} }).value.config;
const key = 'httppost/pager';
const override = { section: 'httppost', element: 'pager', isAdded: true, options: { endpoint: 'pager', url: '/old' } };

const stateWith = (...overrides) => ({ base, current: base, overrides: new Map(overrides) });

function entryWith(url, counter) {
  const row = JSON.stringify({ ...override, options: { endpoint: 'pager', url }, unset: [], isRemoved: false });
  return { stamp: { ms: 1, counter, by: 'a' }, save: { row, after: [], replaces: '' } };
}

test('does not compare a service again because another one was saved', () => {
  const reviews = new ServiceReviews();
  const element = { membership: 'c@1', key, entry: entryWith('/new', 1), last: undefined };
  const first = reviews.of(stateWith([key, override]), element);

  const later = reviews.of(stateWith([key, override], ['httppost/other', override]), { ...element });

  expect(later).toBe(first);
});

test('compares a service again when its entry, its override or what was taken has changed', () => {
  const reviews = new ServiceReviews();
  const element = { membership: 'c@1', key, entry: entryWith('/old', 1), last: undefined };
  const state = stateWith([key, override]);
  const taken = { ...element, last: reviews.of(state, element).taking.taken };
  const nextUrl = (...input) => reviews.of(...input).taking?.next.options.url;

  expect(nextUrl(state, taken)).toBeUndefined();
  expect(nextUrl(stateWith(), taken)).toBe('/old');
  expect(nextUrl(stateWith(), { ...taken, entry: entryWith('/new', 2) })).toBe('/new');
});
