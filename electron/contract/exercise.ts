/** What a student sees of an exercise. The cause and the hints that were not asked for stay in the host. */
import { z } from 'zod';

export const exerciseState = z.object({
  title: z.string(),
  assignment: z.string(),
  hints: z.array(z.string()),
  hintsLeft: z.number(),
  /** The running check, or the last one. */
  check: z.object({ state: z.enum(['running', 'passed', 'failed']), text: z.string(), at: z.number() }).nullable(),
});

export type ExerciseState = z.infer<typeof exerciseState>;
