import type { Step } from '../change.ts';
import { groupDefinitions, isTask } from '../definition.ts';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';

/** A member's tasks after its steps. A changed template changes the tasks that use it. */
export function tasksAfter({ tasks }: Definitions, steps: readonly Step[]): readonly TaskDefinition[] {
  const wanted = groupDefinitions(steps.flatMap((step) => step.wanted ?? []));
  const replaced = new Set(steps.flatMap(({ had }) => (isTask(had) ? [had.id] : [])));
  const scripts = new Map(wanted.templates.map(({ id, script }) => [id, script]));
  const kept = tasks.filter(({ id }) => !replaced.has(id));
  return [
    ...kept.map((task) => ({ ...task, script: scripts.get(task['template-id']) ?? task.script })),
    ...wanted.tasks,
  ];
}
