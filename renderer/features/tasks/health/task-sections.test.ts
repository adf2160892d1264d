import { expect, test } from 'vitest';
import { lastSections, listRows, noTaskFilter } from './task-sections.ts';

const task = (id, kind = 'well', level = null) => ({
  id,
  facts: { name: id, topics: [], measurements: [] },
  diagnoses: [{ kind }],
  firing: level === null ? [] : [{ level }],
  enabledOn: kind === 'disabled' ? [] : ['m'],
});
const few = [
  task('off', 'disabled'),
  task('warm', 'well', 'WARNING'),
  task('hot', 'well', 'CRITICAL'),
  task('broken', 'stopped', 'CRITICAL'),
];
const many = [...few, ...['a', 'b', 'c', 'd'].map((id) => task(id))];

function shown(tasks, text = '') {
  const { rows, parked } = listRows(tasks, [], { ...noTaskFilter, text }, lastSections);
  return [rows, parked].map((part) => part.map(({ section, key }) => section ?? key).join());
}

test('a task appears once, in the first section that fits', () => {
  expect(shown(many)).toEqual(['Needs attention,broken,Firing,hot,warm,Running,a,b,c,d', 'Disabled']);
});

test('a short list has no headings', () => {
  expect(shown(few)).toEqual(['broken,hot,warm,off', '']);
});

test('a search finds what is folded', () => {
  expect(shown(many, 'off')).toEqual(['Disabled,off', '']);
});
