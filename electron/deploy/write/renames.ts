/** In a project, a rename is a removal and a new task. This lets the new task go on with the old one's past. */
import { isUnavailable, type ApiClient } from '../../../member/api/client.ts';
import { inheritPast } from '../../../member/api/routes/task-past.ts';
import type { Step } from '../change.ts';
import { tasksAfter } from '../checks/tasks-after.ts';
import { isSameDefinition, isTask } from '../definition.ts';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';
import { failureCause } from '../server/read-failure.ts';

interface Succession {
  readonly id: string;
  readonly from: string;
}

const deletedBy = (steps: readonly Step[]): readonly TaskDefinition[] =>
  steps.flatMap(({ had, wanted }) => (wanted === null && isTask(had) ? had : []));

/**
 * Each deleted task that exactly one task equals afterwards, apart from its name. An earlier rollout without `--prune`
 * may have added that one.
 */
export function findRenames(before: Definitions, steps: readonly Step[]): readonly Succession[] {
  const deleted = deletedBy(steps);
  const after = deleted.length === 0 ? [] : tasksAfter(before, steps);

  return deleted.flatMap((old) => {
    const [task, other] = after.filter((one) => isRenamed(old, one));
    return task === undefined || other !== undefined ? [] : { id: task.id, from: old.id };
  });
}

/** The script may have the new name in the old one's place. */
function isRenamed(old: TaskDefinition, task: TaskDefinition): boolean {
  const { id, status, script } = task;
  const isSameScript = script === old.script || script === old.script.replaceAll(old.id, () => id);
  const isOfTemplate = old['template-id'] !== '';
  return (isSameScript || isOfTemplate) && isSameDefinition({ ...old, id, status, script }, task);
}

/** The deleted tasks that a rollback has brought back. */
export function findRestored(takenBack: readonly Step[]): readonly Succession[] {
  return deletedBy(takenBack).map(({ id }) => ({ id, from: id }));
}

/** Returns what to tell the user. An original and an earlier release have no versions to pass on. */
export async function passOnPast(
  { name, api }: { readonly name: string; readonly api: ApiClient },
  successions: readonly Succession[],
): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const { id, from } of successions) {
    const answer = await api.send(inheritPast(id, from));
    if (!answer.ok && !isUnavailable(answer.error))
      lines.push(`On ${name}, ${id} may lack its earlier versions: ${failureCause(answer.error)}.`);
  }
  return lines;
}
