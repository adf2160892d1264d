import { invalidateShown } from '../query/query-client.ts';

let changes = 0;

/** Call it once the app has changed something on a member. The views then read their data again. */
export function readAgain(): void {
  changes += 1;
  invalidateShown();
}

/** For a reading that keeps parts of its last answer, and must know whether there has been a change since. */
export function changeCount(): number {
  return changes;
}
