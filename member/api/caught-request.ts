/**
 * Describes the request that a handler would have sent, had the member not redirected the alert to a lab's inbox. The
 * member posts the event to the inbox as JSON, with this object in the `caught` property. Secrets are masked.
 */
import { z } from 'zod';

export const caughtRequest = z.object({
  /** The ID of the handler. */
  handler: z.string(),
  kind: z.string(),
  /** The host, program or file that the request was meant for. */
  to: z.string(),
  /** True if the service is not configured, so its address and keys are only examples. */
  isExample: z.boolean(),
  /** The request's first line, such as `POST /services/x` or `MAIL FROM a@example.com`. */
  line: z.string(),
  /** Null for protocols other than HTTP. */
  url: z.string().nullable(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  body: z.string(),
});

export type CaughtRequest = z.infer<typeof caughtRequest>;
