/** Converts the arguments of `kapacitor-lab mark` to a host call. Has no side effects. */
import { err, ok, type Result } from '../../member/base/result.ts';
import { markNameLength } from '../contract/marks.ts';
import type { FaultCall } from './fault-command.ts';

export function markCall([name = '', time, surplus]: readonly string[], now: number): Result<FaultCall, string> {
  if (name === '' || name.length > markNameLength || surplus !== undefined)
    return err(`mark needs one name with at most ${markNameLength} characters; see kapacitor-lab help mark`);
  if (time === undefined) return ok({ name: 'lab.mark', input: { name, at: now } });
  // Check the format first, because Date.parse would accept input such as "2".
  const at = /^\d{4}-\d\d-\d\dT/.test(time) ? Date.parse(time) : Number.NaN;
  if (Number.isNaN(at)) return err(`The time must look like 2026-11-25T14:36:04Z, not ${JSON.stringify(time)}.`);
  return ok({ name: 'lab.mark', input: { name, at } });
}
