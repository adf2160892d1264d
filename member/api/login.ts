/** The response to `GET /login` (users.md#who-may-call). */
import { z } from 'zod';

export const loginReport = z.object({
  /** Empty if the caller needs no login. */
  name: z.string(),
  /** `change` covers tasks, templates, handlers, recordings and alerts. `silence` covers acknowledgements too. */
  may: z.object({ change: z.boolean(), silence: z.boolean(), configure: z.boolean() }),
});

export type LoginReport = z.infer<typeof loginReport>;
