/** The response to `GET /cluster/shared-tasks`: whether a save on this member reaches all members (rule D46). */
import { z } from 'zod';

const ids = z.object({ tasks: z.array(z.string()).readonly(), templates: z.array(z.string()).readonly() });

export const sharedTasksView = z.object({
  /** Whether this member has `[cluster] share-tasks`. */
  enabled: z.boolean(),
  /** The same as `enabled`, unless a member of 0.11.0 or earlier is still waiting for an older one. */
  active: z.boolean(),
  /** What this member has from the cluster's table. */
  shared: ids,
  /** What stays local, because it or its template comes from the `[load]` folder. */
  loaded: ids,
});

export type SharedTasksView = z.infer<typeof sharedTasksView>;
