import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { courseRows, nextCourseRow } from './course-rows.ts';

const parsed = (folder: string) =>
  readdirSync(`resources/${folder}`).map((file) => parse(readFileSync(`resources/${folder}/${file}`, 'utf8')));

test('the course begins with Failover, and has every lesson and exercise as its file describes it', () => {
  expect(courseRows.slice(0, 4).map(({ title }) => title)).toEqual([
    'Failover',
    'Build a cluster',
    'Build your first cluster',
    'A member joins',
  ]);
  const rows = courseRows.map(({ title, text, lesson }) =>
    lesson ? [title, text, `${lesson.aboutMs / 1_000}s`, lesson.members] : [title, text],
  );
  expect(new Set(rows)).toEqual(
    new Set([
      ...parsed('scenarios').map(({ title, description, about, needs }) => [title, description, about, needs.members]),
      ...parsed('exercises').map(({ exercise }) => [exercise.title, exercise.assignment]),
    ]),
  );
});

test('the next item is the following one that is not done, and then one that was skipped', () => {
  const keys = courseRows.map(({ key }) => key);

  expect(nextCourseRow(keys[2], []).title).toBe('A member joins');
  expect(nextCourseRow(keys[1], keys.slice(2)).title).toBe('Failover');
  expect(nextCourseRow(keys[1], keys)).toBeUndefined();
  expect(nextCourseRow("a trainer's own exercise", [])).toBeUndefined();
});
