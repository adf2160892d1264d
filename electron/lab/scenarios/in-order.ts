import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { LabError } from '../lab-error.ts';

/** The outcome of something that a scenario does to the lab. */
export type Done<T = unknown> = Promise<Result<T, LabError>>;

/** Runs the steps one after another. Stops at the first failure. */
export async function inOrder(steps: readonly (() => Done)[]): Done<void> {
  for (const step of steps) {
    const done = await step();
    if (!done.ok) return done;
  }
  return ok(undefined);
}
