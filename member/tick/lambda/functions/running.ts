/** The stateful functions, which remember earlier values. */
import type { KernelContext } from '../kernel.ts';

/** How many times the function has been called, including this call. */
export function count({ state }: KernelContext): number {
  state.count += 1;
  return state.count;
}

/**
 * How many standard deviations the value is from the mean of all values so far, including itself (Welford's method).
 */
export function sigma(value: number, { state }: KernelContext): number {
  const running = state.sigma;
  running.n += 1;
  const delta = value - running.mean;
  running.mean += delta / running.n;
  running.m2 += delta * (value - running.mean);
  const variance = running.m2 / (running.n - 1);
  if (running.n < 2 || variance === 0) return 0;
  return Math.abs(value - running.mean) / Math.sqrt(variance);
}

/** The largest value so far minus the smallest. */
export function spread(value: number, { state }: KernelContext): number {
  const range = state.spread;
  if (value < range.min) range.min = value;
  if (value > range.max) range.max = value;
  return range.max - range.min;
}
