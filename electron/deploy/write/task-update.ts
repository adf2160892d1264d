/** Applies `taskRequests` to the definitions that are read from members. */
import { isDeepStrictEqual } from 'node:util';
import { isBeyondPatch, taskRequests, wholeTaskPath, type TaskRequest } from '../../contract/task-requests.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { taskItem, type Body } from '../items.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';

function contentOf(task: TaskDefinition): Body {
  const { status: _status, ...content } = taskItem(task, true).body;
  return content;
}

/** A task keeps its own copy of its template's script, so even one with an equal body may need the update. */
export function updateRequests(
  had: TaskDefinition | null,
  wanted: TaskDefinition,
  canReplace: boolean,
): readonly TaskRequest[] {
  const content = contentOf(wanted);
  const isSame = had !== null && had.script === wanted.script && isDeepStrictEqual(contentOf(had), content);
  // A PATCH keeps what it doesn't mention.
  const cleared = had?.members === undefined ? {} : { members: [] };
  return taskRequests({ id: wanted.id, had, wanted, content: isSame ? null : { ...cleared, ...content }, canReplace });
}

/** Whether this update needs the member to replace the task whole, and the member can do that. */
export async function replacesWhole(
  api: KapacitorApi,
  had: TaskDefinition | null,
  wanted: TaskDefinition,
): Promise<boolean> {
  // Removing the first var again, in a rollback, is beyond a PATCH too.
  if (had === null || !(isBeyondPatch(had, wanted) || isBeyondPatch(wanted, had))) return false;
  const answer = await api.call('GET', wholeTaskPath(had.id));
  return answer.ok && answer.value.body.ok;
}
