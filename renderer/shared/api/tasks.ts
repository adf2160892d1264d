/** The parts of tasks and templates that the screens read. */
import type { ResponseTo } from '../../../member/api/routes/route.ts';
import { getTask, listTasks, type TaskBody, type TemplateBody } from '../../../member/api/routes/tasks.ts';

/** The fields that change when a task is edited, started or stopped. */
export const stateFields = ['modified', 'last-enabled', 'status', 'executing', 'error'] as const;
/** The fields of a `ListedTask` that every server has. */
export const taskFields = [...stateFields, 'type', 'dbrps', 'script', 'vars'] as const;
export const templateFields = ['type', 'script', 'error', 'vars'] as const;

/** A task as it appears in the list. `useCatalogs` reads the whole list. */
export type ListedTask = Pick<
  TaskBody,
  'id' | 'type' | 'dbrps' | 'script' | 'vars' | 'status' | 'executing' | 'error'
> &
  Partial<Pick<TaskBody, 'modified' | 'last-enabled' | 'template-id' | 'members'>>;

/** Its `vars` are those that its tasks may set, with their defaults. If a default is null, a task must give a value. */
export type ListedTemplate = Pick<TemplateBody, 'id' | (typeof templateFields)[number]>;

/** One task with what the list lacks: its graph, and the statistics and last errors of its nodes. */
export function getTaskDetail(id: string) {
  return getTask(id, ['id', ...taskFields, 'template-id', 'members', 'dot', 'last-errors', 'stats']);
}

export const listTaskIds = listTasks({ fields: ['id'] });

export type TaskDetail = ResponseTo<typeof getTaskDetail>;
export type Dbrp = TaskBody['dbrps'][number];
/** Durations are in nanoseconds. A variable of type `star` has no value. */
export type ScriptVar = NonNullable<TaskBody['vars']>[string];

export type { TaskContent } from '../../../electron/contract/rule-change.ts';
