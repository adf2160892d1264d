/** The calls about a long call that is running. They go to the link that runs it: a connection's, or the app's. */
import { z } from 'zod';
import { call, nothing } from './call.ts';

/** A comparison goes by the name of its call. Reading or copying a saved connection goes by that connection's name. */
const work = z.object({ of: z.string().min(1).max(255) });

export const workRequests = {
  /** How far the work has got. Null if it is not running. */
  'work.progress': call(work, z.string().nullable(), false),
  /** Makes the work stop, and its call fail. What has been copied stays in the lab. */
  'work.cancel': call(work, nothing, false),
} as const;
