/** Polls with a timeout, for tests that use real sockets and processes. */
import { setTimeout as delay } from 'node:timers/promises';

/** Calls `read` every 20 ms until its value is accepted, and returns that value. The error shows the last value. */
export async function until<T>(
  read: () => T | Promise<T>,
  isWanted: (value: T) => boolean = Boolean,
  limitMs = 20_000,
): Promise<T> {
  const endMs = performance.now() + limitMs;
  for (;;) {
    const value = await read();
    if (isWanted(value)) return value;
    if (performance.now() > endMs) throw new Error(`it did not come about within ${limitMs} ms; last: ${shown(value)}`);
    await delay(20);
  }
}

function shown(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
