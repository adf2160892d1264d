/** How `setup --test` waits for a cluster. */
import { setTimeout as pause } from 'node:timers/promises';

export interface Patience {
  readonly waitMs: number;
  /** Ends a wait early. */
  readonly signal?: AbortSignal | undefined;
}

const pauseMs = 500;

/** Reads until a value is final, the time is up or the user interrupts. Returns the last value in any case. */
export async function readUntil<T>(
  read: () => Promise<T>,
  isFinal: (value: T) => boolean,
  { waitMs, signal }: Patience,
): Promise<T> {
  const deadlineMs = performance.now() + waitMs;

  for (;;) {
    const value = await read();
    if (isFinal(value) || signal?.aborted === true || performance.now() > deadlineMs) return value;
    await pause(pauseMs);
  }
}
