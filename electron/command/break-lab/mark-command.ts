/** `kapacitor-lab mark`: names a moment on a running lab's timeline. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { markNameLength } from '../../contract/marks.ts';
import { inLab } from '../arguments/common-options.ts';
import { sendCall, type LabCall } from './lab-calls.ts';
import { labCommand } from '../targets/lab-client.ts';

export const markCommand = labCommand({
  name: 'mark',
  words: 'NAME [TIME]',
  text: 'Name a moment on the timeline. Saved films keep their marks.',
  more: ['TIME is written as in 2026-11-25T14:36:04Z. Without it, the current moment is marked.'],
  options: inLab,
  read: (words) => {
    const call = markCall(words, Date.now());
    return call.ok ? ok({ call: call.value }) : call;
  },
  run: (client, { call }, { output }) => sendCall(client, 'mark', call, output),
});

function markCall([name = '', time, surplus]: readonly string[], now: number): Result<LabCall, string> {
  if (name === '' || name.length > markNameLength || surplus !== undefined)
    return err(`mark needs one name with at most ${markNameLength} characters; see kapacitor-lab help mark`);
  if (time === undefined) return ok({ name: 'lab.mark', input: { name, at: now } });

  // Check the format first, because Date.parse would accept input such as "2".
  const at = /^\d{4}-\d\d-\d\dT/.test(time) ? Date.parse(time) : Number.NaN;
  if (Number.isNaN(at)) return err(`The time must look like 2026-11-25T14:36:04Z, not ${JSON.stringify(time)}.`);
  return ok({ name: 'lab.mark', input: { name, at } });
}
