/** Polls with a timeout, for tests that use real sockets and processes. */
import { setTimeout as delay } from 'node:timers/promises';

type Read<T> = () => T | Promise<T>;

/**
 * Calls `read` until `isWanted` accepts its value, and returns that value. On a timeout, the error shows the last
 * value. The pauses grow from 20 to 250 ms, so that a long wait leaves the CPU to the programs under test.
 */
export function until<T>(read: Read<T>, isWanted?: (value: T) => boolean, limitMs?: number): Promise<T>;
/** Waits for a truthy value. After a timeout, `describe` supplies the error message. */
export function until<T>(
  read: Read<T | undefined | null | false>,
  limitMs: number,
  describe?: () => string,
): Promise<T>;
export async function until<T>(
  read: Read<T>,
  second: number | ((value: T) => boolean) = Boolean,
  third?: number | (() => string),
): Promise<T> {
  const isWanted = typeof second === 'function' ? second : Boolean;
  const limitMs = [second, third].find((given) => typeof given === 'number') ?? 20_000;
  const startMs = performance.now();
  for (;;) {
    const value = await read();
    if (isWanted(value)) return value;
    const waitedMs = performance.now() - startMs;
    if (waitedMs > limitMs) {
      const cause = typeof third === 'function' ? third() : `the last value was ${shown(value)}`;
      throw new Error(`Timed out after ${limitMs} ms: ${cause}`);
    }
    await delay(Math.min(250, 20 + waitedMs / 5));
  }
}

function shown(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
