/**
 * A time in milliseconds on a monotonic clock, with fractions if the clock provides them. The cores (the state machines
 * for gossip, the cluster and alerts) never read a clock. Instead, every input includes the time, and each core reports
 * when it next needs to be woken.
 */
export type Millis = number;

/** No deadline: the core doesn't need to be woken before the next input. */
export const never: Millis = Number.POSITIVE_INFINITY;

export function earliest(...deadlines: readonly Millis[]): Millis {
  return Math.min(never, ...deadlines);
}
