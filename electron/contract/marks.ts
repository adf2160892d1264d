/** Marks are moments that the user has named. The timeline shows them, and saved films keep them. */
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

/** Keeps the newest marks, oldest first. Marking a moment again renames its mark. */
export function withMark(marks: readonly Mark[], added: Mark): Mark[] {
  return [...marks.filter(({ at }) => at !== added.at), added].toSorted((a, b) => a.at - b.at).slice(-keptMarks);
}

export function markCommand({ at, name }: Mark): string {
  return `kapacitor-lab mark ${shellWord(name)} ${new Date(at).toISOString()}`;
}
