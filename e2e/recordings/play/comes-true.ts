import { setTimeout as delay } from 'node:timers/promises';

/** Polls every 20 ms. Returns false on timeout. The caller's comparison then reports what is missing. */
export async function comesTrue(look: () => boolean | Promise<boolean>, limitMs: number): Promise<boolean> {
  const endMs = performance.now() + limitMs;
  while (!(await look())) {
    if (performance.now() > endMs) return false;
    await delay(20);
  }
  return true;
}
