/** What the program that replays a rule for its view is asked. `base/rule-view.ts` has its answer. */
import { z } from 'zod';
import type { ViewAnswer } from '../../../member/base/rules/rule-view.ts';
import { backtestJob, scriptVersion } from './backtest.ts';

const tags = z.record(z.string(), z.string());

/** See `ViewQuestion`. */
const viewQuestion = z.object({
  draft: scriptVersion,
  saved: scriptVersion.nullable(),
  chart: z.number().int().min(0).optional(),
  wanted: z
    .array(z.object({ id: z.string(), tags: tags.optional() }))
    .max(20)
    .optional(),
  firedMs: z.number().optional(),
  step: z.string().optional(),
});

export const viewJob = viewQuestion
  .extend(backtestJob.pick({ influx: true, skipVerify: true, toMs: true }).shape)
  .extend({
    lengthMs: z
      .number()
      .int()
      .min(1_000)
      .max(7 * 86_400_000),
    /** Names the question, so that it can be withdrawn. */
    ticket: z.string().optional(),
    /** True if `toMs` is now. The points that were read for an earlier question then stay in use. */
    isLive: z.boolean(),
    /** Asks for one group only, if the script allows that. */
    only: tags.optional(),
    /** `nothing` sends no query. `missing` reads only if no points are kept, and `newest` also adds the latest ones. */
    reads: z.enum(['nothing', 'missing', 'newest']),
    /** The `consent` of each read that the user has agreed to. `all` is for data that is the user's own. */
    agreed: z.union([z.literal('all'), z.array(z.string()).max(100)]),
  });

export type ViewJob = z.infer<typeof viewJob>;

/** The answer comes from our own program. */
export const viewAnswer = z.custom<ViewAnswer>(
  (value) => typeof value === 'object' && value !== null && 'kind' in value,
);
