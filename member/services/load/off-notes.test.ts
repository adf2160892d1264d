import { expect, test } from 'vitest';
import { offNotes } from './off-notes.ts';

test('many items share a last note, which has them all as its subjects', () => {
  const ids = Array.from({ length: 30 }, (_, index) => `t${index}`);
  const notes = offNotes(ids.map((id) => ({ folder: 'tasks', topic: '', id, edit: 'disabled', path: undefined })));

  expect(notes.map(({ subjects }) => subjects.length)).toEqual([1, 1, 1, 1, 26]);
  expect(notes.flatMap(({ subjects }) => subjects)).toEqual(ids);
  expect(notes.at(-1)?.summary).toMatch(/^26 more tasks or handlers from \[load\] stay disabled or deleted: t4, /);
});
