/** `GET /config/effective`: the part of a member's configuration that the API can't change. */
import { z } from 'zod';

export const effectiveConfig = z.object({
  /** By path, such as `alert.redundancy`, and as written in TOML. Secrets are replaced. */
  options: z.record(z.string(), z.string()),
  'intended-differences': z.array(z.string()).readonly(),
});

export type EffectiveConfig = z.infer<typeof effectiveConfig>;
