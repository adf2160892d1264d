import { expect, it } from 'vitest';
import { testBases } from './test-basis.ts';

const files = [
  { path: 'a.test.yml', kind: 'test', text: 'test', uses: ['a.yaml', 'a.lp'], stamp: '1' },
  { path: 'a.yaml', kind: 'task', text: 'task', definition: { body: { 'template-id': 'limit' } } },
  { path: 'templates/limit.tick', kind: 'template', text: 'template' },
  { path: 'b.tick', kind: 'task', text: 'other' },
];
const basis = (drafts, all = files) => testBases({ files: all }, drafts).get('a');

it.each(['a.test.yml', 'a.yaml', 'templates/limit.tick'])("ends a test's result when %s changes", (path) => {
  expect(basis({ [path]: 'changed' })).not.toBe(basis({}));
});

it("ends a test's result when its data changes, but not when another script does", () => {
  expect(basis({}, [{ ...files[0], stamp: '2' }, ...files.slice(1)])).not.toBe(basis({}));
  expect(basis({ 'b.tick': 'changed' })).toBe(basis({}));
});
