/**
 * A mark is a point in time that the user has named. Marks appear on the timeline and are included in saved
 * films.
 */
import { z } from 'zod';
import { shellWord } from './shell-word.ts';

export const markNameLength = 60;
const latestDateMs = 8.64e15;
const keptMarks = 100;

export const mark = z.object({
  /** Wall-clock milliseconds. */
  at: z.number().int().min(0).max(latestDateMs),
  name: z.string().min(1).max(markNameLength),
});

export type Mark = z.infer<typeof mark>;

/**
 * Adds a mark and returns the list, oldest first. If the list is full, the oldest mark is dropped. Marking the same
 * moment again renames the existing mark.
 */
export function withMark(marks: readonly Mark[], added: Mark): Mark[] {
  return [...marks.filter(({ at }) => at !== added.at), added].toSorted((a, b) => a.at - b.at).slice(-keptMarks);
}

export function markCommand({ at, name }: Mark): string {
  return `kapacitor-lab mark ${shellWord(name)} ${new Date(at).toISOString()}`;
}
