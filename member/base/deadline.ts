/**
 * A time in milliseconds on a monotonic clock, with fractions if the clock provides them. A core never reads a clock.
 * Instead, every input includes the time, and the core reports its next wake-up deadline.
 */
export type Millis = number;

/** No deadline: the core doesn't need to be woken before the next input. */
export const never: Millis = Number.POSITIVE_INFINITY;

export function earliest(...deadlines: readonly Millis[]): Millis {
  return Math.min(never, ...deadlines);
}
