/** Fetches what `kapacitor-lab replay` needs from a lab's members. */
import { getRecordedData } from '../../../member/api/routes/recordings.ts';
import { getTask } from '../../../member/api/routes/tasks.ts';
import { declaresDatabases } from '../../../member/base/rules/dbrp-statement.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import type { ReadMember } from '../targets/member-reading.ts';

const allPoints = 999_999_999;

/** Returns a recording's data, and a task's script and settings, from the first of these members that has the recording. */
export async function fetchReplayInput(
  members: readonly string[],
  { recording, task }: Readonly<Record<'recording' | 'task', string>>,
  read: ReadMember,
) {
  const source = await findRecording(members, recording, read);
  if (!source.ok) return source;

  const { member, data } = source.value;
  const definition = await read(member, getTask(task, ['script', 'dbrps', 'vars']));
  if (!definition.ok) {
    if (definition.error.code === 'not-found')
      return err(`${member} has the recording ${recording}, but no task ${task}`);
    return err(`the task ${task} could not be read from ${member}: ${definition.error.message}`);
  }

  const { script, dbrps, vars } = definition.value;
  // If the script has its own `dbrp` statements, the task's `dbrps` must not be passed as well.
  return ok({ task, script, dbrps: declaresDatabases(script) ? [] : dbrps, vars, data });
}

async function findRecording(members: readonly string[], recording: string, read: ReadMember) {
  const failures: string[] = [];

  for (const member of members) {
    const data = await read(member, getRecordedData(recording, allPoints));
    if (data.ok) return ok({ member, data: data.value });
    if (data.error.code !== 'not-found') failures.push(`${member}: ${data.error.message}`);
  }

  if (failures.length > 0) return err(`the recording ${recording} could not be read. ${failures.join('; ')}`);
  return err(`no running member has a recording ${recording}; see kapacitor list recordings`);
}
