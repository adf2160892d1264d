import type { Step } from '../change.ts';
import { definitionKey, groupDefinitions, isTask } from '../definition.ts';
import type { Definitions, HandlerDefinition, TaskDefinition } from '../server/definitions.ts';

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

/** A member's topic handlers after its steps. */
export function handlersAfter({ handlers }: Definitions, steps: readonly Step[]): readonly HandlerDefinition[] {
  const oldVersions = steps.flatMap(({ had }) => had ?? []);
  const replaced = new Set(oldVersions.map((definition) => definitionKey(definition)));

  const kept = handlers.filter((handler) => !replaced.has(definitionKey(handler)));
  const written = groupDefinitions(steps.flatMap(({ wanted }) => wanted ?? [])).handlers;
  return [...kept, ...written];
}
