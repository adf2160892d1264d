/**
 * `GET /cluster/sources`: where a member's tasks get their data. It has no secret, so that a plan may read it.
 *
 * A digest leaves out what looks like a secret. `KapacitorPlan` may read this route.
 */
import { z } from 'zod';

export const memberSources = z.object({
  /** The default InfluxDB. Null if there is none. */
  influxdb: z.object({ url: z.string(), 'needs-login': z.boolean() }).nullable(),
  /** The folders that running tasks have loaded, with a digest for each file. */
  sideload: z.array(z.object({ source: z.string(), files: z.record(z.string(), z.string()) })),
});

export type MemberSources = z.infer<typeof memberSources>;
