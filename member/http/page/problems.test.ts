import { expect, test } from 'vitest';
import { problemsOf } from './problems.ts';

function fold(groups: Record<string, string[]>, more: Record<string, object> = {}) {
  const keys = new Set([...Object.entries(groups).flat(2), ...Object.keys(more)]);
  const firing = Array.from(keys, (key) => ({ key, level: 'WARNING', delivery: 'delivered', ...more[key] }));
  const grouped = new Map(
    Object.entries(groups).map(([key, own]) => [key, firing.filter((one) => own.includes(one.key))]),
  );
  return problemsOf({ firing, grouped }).map(({ alert, folded }) => [alert, ...folded].map(({ key }) => key).join(' '));
}

test('a group of groups is one problem, and so is an alert of no group', () => {
  expect(fold({ dc: ['r1', 'r2'], r1: ['a'], r2: ['b'] }, { disk: {} })).toEqual(['dc r1 r2 a b', 'disk']);
});

test('a group hides no alert that is worse than it, or whose delivery fails', () => {
  const more = { b: { level: 'CRITICAL' }, c: { delivery: 'failing' } };
  expect(fold({ r1: ['a', 'b', 'c'] }, more)).toEqual(['r1 a', 'b', 'c']);
});

test('groups that report each other both stay', () => {
  expect(fold({ r1: ['r2'], r2: ['r1'] })).toEqual(['r1 r2', 'r2 r1']);
});
