/** Chooses how many of a remote cluster's events to follow, so that its observations stay within a budget. */

const bytesPerSecond = 15_000;
const mostOneIn = 4_096;

/**
 * Returns the next N for "one in N events", given how much the busiest member has sent with the current one. N is a
 * power of two, so an event that is followed with a larger N is also followed with each smaller one.
 */
export function nextOneIn(oneIn: number, sentPerSecond: number): number {
  const load = sentPerSecond / bytesPerSecond;
  if (load > 0.25 && load <= 1) return oneIn;

  // When following more events again, aim at half of the budget, and at most quadruple their share.
  const factor = load > 1 ? load : Math.max(2 * load, 1 / 4);
  const powerOfTwo = 2 ** Math.ceil(Math.log2(factor));
  return Math.min(mostOneIn, Math.max(1, oneIn * powerOfTwo));
}
