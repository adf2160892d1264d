/** Saves and reads `exercise.json`, which makes a lab an exercise. */
import { z } from 'zod';
import { formatVersions } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { exerciseSchema, type Exercise } from '../../contract/exercise.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { labFiles } from '../storage/lab-files.ts';
import { savedJson } from '../../system/saved-file.ts';

export interface SavedExercise extends Exercise {
  /**
   * True for a file of version 1, which can't name a receiver. The pages of all receivers then count together, because
   * the exercise's fault may be a second page at any of them.
   */
  readonly countsTogether: boolean;
}

export function saveExercise(dir: string, { countsTogether, ...exercise }: SavedExercise): Promise<void> {
  const version = countsTogether ? 1 : formatVersions.exercise;
  return writeWhole(labFiles.exercise(dir), `${JSON.stringify({ version, exercise })}\n`);
}

/** Null if the lab is no exercise. */
export function readExercise(dir: string): Result<SavedExercise | null, string> {
  const file = labFiles.exercise(dir);
  const json = savedJson(file, 'exercise');
  if (!json.ok) return err(json.error.message);
  if (json.value === undefined) return ok(null);

  const { data } = z.object({ version: z.number().default(1), exercise: exerciseSchema }).safeParse(json.value);
  return data === undefined
    ? err(`${file} is damaged; open the exercise again`)
    : ok({ ...data.exercise, countsTogether: data.version === 1 });
}
