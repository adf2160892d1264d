/**
 * The routes for templates, tasks and handlers, for clients that copy or compare definitions. They read exactly the
 * fields that define one. Most lists leave their items unchecked, so that one unreadable definition doesn't hide the others.
 */
import { z } from 'zod';
import { handlerPath, handlersPath, segmentOf, tasksPath, templatesPath } from '../paths.ts';
import { answeredWith, read, readItem } from './route.ts';
import { createTask, dbrp, taskBody, templateBody, unlimited, type NewTaskBody, type TaskBody } from './tasks.ts';
import { handlerBody } from './topics.ts';

export const templateSchema = z.object({ id: z.string(), type: z.string(), script: templateBody.shape.script });

export const taskSchema = z.object({
  id: z.string(),
  /** The template's ID, or empty if the task has its own script. If set, `script` contains the template's script. */
  'template-id': z.string().default(''),
  type: z.string(),
  dbrps: z.array(dbrp),
  script: taskBody.shape.script,
  status: taskBody.shape.status,
  vars: z
    .record(z.string(), z.looseObject({ type: z.string() }))
    .nullish()
    .transform((vars) => vars ?? {}),
  /** Patterns for the members on which the task is meant to run. Left out if that is all of them. */
  members: taskBody.shape.members,
} satisfies Partial<Record<keyof TaskBody, z.ZodType>>);

export const handlerSchema = handlerBody.extend({
  options: z.record(z.string(), z.unknown()).nullable().default(null),
});

const definingFields: readonly (keyof TaskBody)[] = ['template-id', 'type', 'dbrps', 'script', 'status', 'vars'];
const rawScripts = { 'script-format': 'raw' };

export const getTaskDefinition = (id: string) => readItem(`${tasksPath}/${segmentOf(id)}`, taskSchema, rawScripts);

/** Creates a task, and returns its definition as the server has completed it. */
export const createTaskDefinition = (task: NewTaskBody) => answeredWith(taskSchema, createTask(task));

/** Lists the definitions of all tasks in one response, which is checked as a whole. */
export const listAllTaskDefinitions = read(tasksPath, z.object({ tasks: z.array(taskSchema) }), {
  limit: unlimited,
  ...rawScripts,
  fields: definingFields,
});

const countedTasks = z.object({ tasks: z.array(taskSchema.extend({ stats: taskBody.shape.stats })) });

/** The same with the tasks' statistics. */
export const listCountedTaskDefinitions = read(tasksPath, countedTasks, {
  limit: unlimited,
  ...rawScripts,
  fields: [...definingFields, 'stats'],
});

export function getTemplateDefinition(id: string) {
  return readItem(`${templatesPath}/${segmentOf(id)}`, templateSchema, rawScripts);
}

export const getHandlerDefinition = (topic: string, id: string) => readItem(handlerPath(topic, id), handlerSchema);

/** An item without an ID is one that the server can't show. */
const items = z.array(z.looseObject({ id: z.string().optional() }));
const taskItems = z.object({ tasks: items }).transform(({ tasks }) => tasks);
const templateItems = z.object({ templates: items }).transform(({ templates }) => templates);
const handlerItems = z.object({ handlers: z.array(z.unknown()) }).transform(({ handlers }) => handlers);

interface Page {
  readonly fields: readonly (keyof TaskBody)[];
  readonly offset?: number;
  readonly limit: number;
}

export function listDefinitions(kind: 'task' | 'template', page: Page) {
  const query = { ...page, ...rawScripts };
  return kind === 'task' ? read(tasksPath, taskItems, query) : read(templatesPath, templateItems, query);
}

export const listHandlerDefinitions = (topic: string) => readItem(handlersPath(topic), handlerItems);
