/** A stir draws faults from a seed, applies them to a lab for a minute, heals them, and judges what the inbox got. */
import { z } from 'zod';

/** A stir raises its alerts on this topic, which exists only while it runs. */
export const stirTopic = 'lab-stir';
export const stirMs = 60_000;
export const stirSeed = z.number().int().min(0).max(999_999_999);

export const stirRun = z.object({
  seed: stirSeed,
  startedAt: z.number(),
  /** `settling`: all faults are healed, and the members send what they still hold. */
  phase: z.enum(['stirring', 'settling', 'over']),
  /** What has been done so far. `afterMs` is the time that the seed drew for it. */
  steps: z.array(z.object({ afterMs: z.number(), text: z.string() })),
  /** Null until the stir is over, and if it was cut short. It is good if there are no violations. */
  verdict: z
    .object({
      changes: z.number(),
      deliveries: z.number(),
      /** The deliveries of a change that the inbox already had. */
      repeats: z.number(),
      violations: z.array(z.object({ invariant: z.number(), text: z.string() })),
    })
    .nullable(),
  /** Why the stir was cut short. */
  error: z.string().nullable(),
});

export type StirRun = z.infer<typeof stirRun>;
export type StirVerdict = NonNullable<StirRun['verdict']>;

export function verdictText({ changes, deliveries, repeats, violations }: StirVerdict): string {
  const counts = `${changes} changes of level led to ${deliveries} deliveries, ${repeats} of them repeated.`;
  if (violations.length > 0) return `${counts} The cluster broke its promises:`;
  const missed = changes - (deliveries - repeats);
  const losses =
    missed > 0
      ? `${missed === 1 ? 'One change' : `${missed} changes`} never arrived, which the rules allow after such faults.`
      : 'No change was lost.';
  return `${counts} ${losses} The inbox ended on the true levels, and the members agree.`;
}
