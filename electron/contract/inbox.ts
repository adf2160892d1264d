/** Schemas for the deliveries in the lab's inbox, as shown on the page. */
import { z } from 'zod';
import { level } from './state.ts';

export const inboxDelivery = z.object({
  /** The sequence number, starting at 1, in order of arrival. Numbering continues across lab restarts. */
  seq: z.number(),
  at: z.number(),
  topic: z.string(),
  event: z.string(),
  level,
  /** Event time, in wall-clock milliseconds. */
  eventAt: z.number(),
  message: z.string(),
  /** The alert's link to the on-call page, if it has one. */
  link: z.string().optional(),
  /**
   * Label and value pairs for the event's data: the series, then the values of its last row. They are shown if the
   * inbox can't preview this kind of message. Empty if unknown.
   */
  fields: z.array(z.tuple([z.string(), z.string()])),
  /** Member ID of the sender. Null if the sender is a different Kapacitor implementation. */
  member: z.string().nullable(),
  /** The sender's `host:port`. */
  from: z.string(),
  /**
   * The handler that made the request. It is known only for requests that the lab redirected, so this is null if the
   * handler's own URL points to the inbox.
   */
  handler: z.string().nullable(),
  kind: z.string(),
  /**
   * Where the request would have gone if the lab had not redirected it to the inbox. Null if the handler's own URL
   * points to the inbox.
   */
  to: z.string().nullable(),
  /**
   * True if the alert service is not configured, in which case the request's address and API keys are only examples.
   */
  isExample: z.boolean(),
  line: z.string(),
  url: z.string().nullable(),
  headers: z.array(z.tuple([z.string(), z.string()])),
  body: z.string(),
  /** True if the body was truncated. */
  isCut: z.boolean(),
  /** The HTTP status that the inbox returned. */
  status: z.number(),
  tookMs: z.number(),
});

export const inboxPage = z.object({
  /**
   * The sequence number of the oldest visible delivery. Earlier deliveries have been discarded, or hidden by emptying
   * the inbox.
   */
  first: z.number(),
  deliveries: z.array(inboxDelivery),
});

export type InboxDelivery = z.infer<typeof inboxDelivery>;
export type InboxPage = z.infer<typeof inboxPage>;
