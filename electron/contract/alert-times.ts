/** The reference point for an alert's timings. The host and the page share this code, so they show the same numbers. */
import type { AlertRecord } from './state.ts';

/** When the cluster first processed the event. The event's data may be much older, for example from a sample file. */
export function publishedAt({ steps, deliveries, at }: AlertRecord): number {
  const published = steps.find(({ did }) => did === 'published' || did === 'inline') ?? steps[0];
  return (published ?? deliveries[0])?.at ?? at;
}

/** Data that is older than this on arrival is treated as historical rather than delayed. */
const oldDataMs = 60_000;

/**
 * The reference time for labels such as `2.03 s after`. This is normally the event time. For old data, such as a sample
 * file, the publication time is used instead, because every step would otherwise seem to happen years after the event.
 * The same goes for an event that a wrong clock has dated in the future, and for the OK of a cleared alert.
 */
export function startOf(alert: AlertRecord): number {
  const published = publishedAt(alert);
  return alert.isCleared === true || Math.abs(published - alert.at) > oldDataMs ? published : alert.at;
}

/** How long after `startOf` the first delivery arrived. Null if nothing was delivered. */
export function latencyOf(alert: AlertRecord): number | null {
  const [first] = alert.deliveries;
  return first === undefined ? null : Math.max(0, first.at - startOf(alert));
}
