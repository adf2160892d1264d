/** The course: the lessons and exercises that come with the app, in the order in which to take them. */
import { exerciseKey, lessonKey } from '../app/course.ts';
import { shippedExercises } from '../files/shipped-exercises.ts';

export interface Lesson {
  readonly name: string;
  readonly aboutMs: number;
  /** The fewest members that it can be played with. */
  readonly members: number;
}

export type Exercise = (typeof shippedExercises)[number];

export type CourseRow = { readonly key: string; readonly title: string; readonly text: string } & (
  | { readonly lesson: Lesson }
  | { readonly exercise: Exercise }
);

const files = import.meta.glob<string>('../../../resources/scenarios/*.yml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Home has no lab to ask, and a YAML parser would slow down the app's start. A test compares this with the parser. */
const lessons = Object.entries(files)
  .map(([path, yaml]) => {
    const field = (key: string): string => new RegExp(`^${key}: (.*)$`, 'm').exec(yaml)?.[1] ?? '';
    const number = (key: string): number => Number(/\d+/.exec(field(key))?.[0]);
    const name = path.replace(/^.*\/|\.yml$/g, '');
    const lesson = { name, aboutMs: number('about') * 1_000, members: number('needs') };
    return { key: lessonKey(name), title: field('title'), text: field('description'), place: number('lesson'), lesson };
  })
  .toSorted((a, b) => a.place - b.place);

export function shippedLesson(name: string): Lesson | undefined {
  return lessons.find(({ lesson }) => lesson.name === name)?.lesson;
}

/** Failover comes first, because it needs no typing. */
const opening = 'failover';
/** For each exercise, the lesson that prepares for it. */
const preparedBy = ['build', 'join', 'inline', 'redundancy'];

export function exerciseAfter(lesson: string): Exercise | undefined {
  return shippedExercises[preparedBy.indexOf(lesson)];
}

export const courseRows: readonly CourseRow[] = lessons
  .toSorted((a, b) => Number(b.lesson.name === opening) - Number(a.lesson.name === opening))
  .flatMap((row): readonly CourseRow[] => {
    const exercise = exerciseAfter(row.lesson.name);
    if (exercise === undefined) return [row];
    return [row, { key: exerciseKey(exercise.title), title: exercise.title, text: exercise.assignment, exercise }];
  });

/** The first item after this one that is not done, or else an earlier one. Undefined outside the course, or at its end. */
export function nextCourseRow(key: string, passed: readonly string[]): CourseRow | undefined {
  const place = courseRows.findIndex((row) => row.key === key);
  if (place < 0) return undefined;

  const others = [...courseRows.slice(place + 1), ...courseRows.slice(0, place)];
  return others.find((row) => !passed.includes(row.key));
}
