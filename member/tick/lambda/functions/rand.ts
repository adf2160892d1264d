import type { Int } from '../column.ts';
import { intFromBig } from '../int64.ts';
import type { KernelContext } from '../kernel.ts';

const draw64 = ({ random }: KernelContext): bigint =>
  (BigInt(random.nextUint32()) << 32n) | BigInt(random.nextUint32());

/** An integer from 0 up to, but not including, 2^63. */
export function rand(context: KernelContext): Int {
  return intFromBig(draw64(context) >> 1n);
}

/** A limit of 0 gives 0, as in Kapacitor 1.8. */
export function randBelow(limit: Int, context: KernelContext): Int {
  if (limit >= 0) return intFromBig((draw64(context) * BigInt(limit)) >> 64n);
  context.fault = `the limit must be 0 or more, not ${limit}`;
  return 0;
}
