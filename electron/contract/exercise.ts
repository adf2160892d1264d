/** The part of a profile that makes it an exercise (guides/scenarios.md#exercises). */
import { z } from 'zod';
import { parseGoDuration } from '../../member/base/time/duration.ts';

export const msOf = (duration: string): number => Number(parseGoDuration(duration) ?? 0n) / 1e6;
export const hintList = z.array(z.string().min(1).max(1_000)).default([]);

export const exerciseSchema = z.strictObject({
  title: z.string().min(1).max(100),
  assignment: z.string().min(1).max(2_000),
  hints: hintList,
  /** Shown after a pass. */
  explanation: z.string().min(1).max(2_000).exactOptional(),
  check: z.strictObject({
    /** The rules' incidents are left out, because the lab would define their tasks itself. */
    incident: z.enum(['hot', 'gap']).default('hot'),
    within: z.string().refine((text) => msOf(text) >= 5_000 && msOf(text) <= 600_000, 'must be between 5s and 10m'),
    crash: z.boolean().default(false),
    /** A path of the inbox, such as `/pager`, or a kind of handler. Without it, any receiver but a log file counts. */
    receiver: z
      .string()
      .regex(/^(\/[\w./-]+|[a-z][a-z0-9]*)$/, 'must be a path such as /pager, or a kind such as slack')
      .exactOptional(),
  }),
});

export type Exercise = z.infer<typeof exerciseSchema>;

/** What a student sees of an exercise. The cause and the hints that were not asked for stay in the host. */
export const exerciseState = z.object({
  title: z.string(),
  assignment: z.string(),
  hints: z.array(z.string()),
  hintsLeft: z.number(),
  /** The running check, or the last one. */
  check: z.object({ state: z.enum(['running', 'passed', 'failed']), text: z.string(), at: z.number() }).nullable(),
});

export type ExerciseState = z.infer<typeof exerciseState>;
