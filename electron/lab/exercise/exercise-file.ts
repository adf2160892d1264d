/** The part of a profile that makes it an exercise (guides/exercises.md), and the lab's copy of it. */
import { z } from 'zod';
import { parseGoDuration } from '../../../member/base/duration.ts';
import { formatVersions } from '../../../member/base/format-version.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { labFiles } from '../storage/lab-files.ts';
import { savedJson } from '../../system/saved-file.ts';

export const msOf = (duration: string): number => Number(parseGoDuration(duration) ?? 0n) / 1e6;
export const hintList = z.array(z.string().min(1).max(1_000)).default([]);

export const exerciseSchema = z.strictObject({
  title: z.string().min(1).max(100),
  assignment: z.string().min(1).max(2_000),
  hints: hintList,
  check: z.strictObject({
    /** The rules' incidents are left out, because the lab would define their tasks itself. */
    incident: z.enum(['hot', 'gap']).default('hot'),
    within: z.string().refine((text) => msOf(text) >= 5_000 && msOf(text) <= 600_000, 'must be between 5s and 10m'),
    crash: z.boolean().default(false),
  }),
});

export type Exercise = z.infer<typeof exerciseSchema>;

export function keepExercise(dir: string, exercise: Exercise): Promise<void> {
  return writeWhole(labFiles.exercise(dir), `${JSON.stringify({ version: formatVersions.exercise, exercise })}\n`);
}

/** Null if the lab is no exercise. */
export function keptExercise(dir: string): Result<Exercise | null, string> {
  const file = labFiles.exercise(dir);
  const json = savedJson(file, 'exercise');
  if (!json.ok) return err(json.error.message);
  if (json.value === undefined) return ok(null);
  const { data } = z.object({ exercise: exerciseSchema }).safeParse(json.value);
  return data === undefined ? err(`${file} is damaged; open the exercise again`) : ok(data.exercise);
}
