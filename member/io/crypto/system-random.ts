/** Secure random numbers, read from the operating system in blocks. They are safe to use for cluster keys. */
import { randomFillSync } from 'node:crypto';
import type { Random } from '../../base/cores/random.ts';

export function createSystemRandom(): Random {
  const pool = new Uint32Array(256);
  let next = pool.length;
  return {
    nextUint32() {
      if (next === pool.length) {
        randomFillSync(pool);
        next = 0;
      }
      return pool[next++] ?? 0;
    },
  };
}
