/** While a template changes together with a task's vars, the task runs on its own copy of the old script. */
import { isTask, type Definition } from '../definition.ts';
import type { TaskDefinition } from '../server/definitions.ts';

/** The comment makes this an edit, because a restart with the same script empties the task's windows (rule D32). */
const mark = '// A copy, until the template has been changed.\n';

export function detached(task: TaskDefinition): TaskDefinition {
  return { ...task, 'template-id': '', script: mark + task.script };
}

/** The task as it was before an interrupted change detached it from the template of `original`. Anything else stays as it is. */
export function reattached(definition: Definition | null, original: Definition | null): Definition | null {
  if (!isTask(definition) || !isTask(original) || !definition.script.startsWith(mark)) return definition;
  return { ...definition, 'template-id': original['template-id'], script: definition.script.slice(mark.length) };
}
