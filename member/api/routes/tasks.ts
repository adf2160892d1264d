/** The routes for tasks and templates (http-api.md#tasks). */
import { z } from 'zod';
import { fluxTasksPath, tasksPath, templatesPath, taskPath, templatePath, wholeTaskPath } from '../paths.ts';
import { reportedReceiver, taskFindings } from '../task-health.ts';
import { FieldTable } from './field-table.ts';
import { change, ignoredBody, listOrNull, read, readItem, type QueryParameters } from './route.ts';

export const dbrp = z.object({ db: z.string(), rp: z.string() });

const scriptVar = z.object({ type: z.string(), value: z.unknown().optional(), description: z.string().default('') });

export const templateBody = z.object({
  link: z.unknown().optional(),
  id: z.string(),
  type: z.enum(['stream', 'batch']),
  script: z.string(),
  vars: z.record(z.string(), scriptVar).nullish(),
  dot: z.string(),
  error: z.string().default(''),
  created: z.string().default(''),
  modified: z.string().default(''),
});

const lastError = z.object({
  error: z.string(),
  /** Of the names that the node's lambdas have missed, those that no point has had. A member up to 0.10.0 doesn't say. */
  'never-found': z.array(z.string()).readonly().optional(),
});

export const taskBody = templateBody.extend({
  /** Empty if the task has its own script. An original refuses this field in a list. */
  'template-id': z.string().optional(),
  dbrps: listOrNull(dbrp),
  status: z.enum(['enabled', 'disabled']),
  executing: z.boolean(),
  /** Null or empty while the task is not running. */
  stats: z
    .object({
      'task-stats': z.object({ throughput: z.number().default(0) }).optional(),
      'node-stats': z.record(z.string(), z.record(z.string(), z.number())).optional(),
    })
    .nullish(),
  'last-enabled': z.string().default(''),

  // An original lacks the fields below. A list that asks for an unknown field is refused with status 400.
  members: z.array(z.string()).optional(),
  warnings: z.array(z.string()).optional(),
  'last-errors': z.record(z.string(), lastError).nullish(),
  /** Only lists have it. */
  health: listOrNull(taskFindings.element),
  /** Only lists have it. Null while the task is not running. */
  receivers: z.array(reportedReceiver).nullish(),
});

export type TaskBody = z.output<typeof taskBody>;
export type TemplateBody = z.output<typeof templateBody>;

const taskTable = new FieldTable(taskBody);
const templateTable = new FieldTable(templateBody);

export interface ListOptions<Field extends string> {
  /** The ID always comes too. A script comes as it was written, without formatting. */
  readonly fields: readonly Field[];
  readonly pattern?: string;
  readonly offset?: number;
  /** Without it, the list is complete. */
  readonly limit?: number;
}

/** A limit that no server reaches. */
export const unlimited = 1_000_000;

function scriptFormat(fields: readonly string[]): QueryParameters {
  return fields.includes('script') ? { 'script-format': 'raw' } : {};
}

function listQuery({ fields, pattern, offset, limit = unlimited }: ListOptions<string>): QueryParameters {
  return { pattern, offset, limit, ...scriptFormat(fields), fields };
}

export function listTasks<Field extends keyof TaskBody>(options: ListOptions<Field>) {
  return read(tasksPath, taskTable.list('tasks', ['id', ...options.fields]), listQuery(options));
}

export function getTask<Field extends keyof TaskBody>(id: string, fields: readonly Field[]) {
  return readItem(taskPath(id), taskTable.pick(fields), scriptFormat(fields));
}

/** A var as a request has it. Its type decides what its value must be. */
export interface SentVar {
  readonly type: string;
  readonly value?: unknown;
}

/**
 * All that defines a task, apart from its ID and status. The server resets what a POST or a PUT leaves out, so each field
 * must be named, even if it is undefined.
 */
export interface TaskFields {
  readonly 'template-id': TaskBody['template-id'];
  /** Undefined if the task has a template. */
  readonly script: TaskBody['script'] | undefined;
  /** Servers work it out from the script. */
  readonly type?: string | undefined;
  /** Undefined if the script has `dbrp` statements. */
  readonly dbrps: Readonly<TaskBody['dbrps']> | undefined;
  readonly vars: Readonly<Record<string, SentVar>> | undefined;
  readonly members: Readonly<TaskBody['members']>;
}

/** The fields of a task that has nothing but this script. */
export function scriptFields(script: string): TaskFields {
  return { 'template-id': undefined, script, dbrps: undefined, vars: undefined, members: undefined };
}

export type NewTaskBody = TaskFields & Pick<TaskBody, 'id' | 'status'>;

/** A PATCH keeps what it doesn't mention. With `restart`, an enabled task runs the result at once. */
export type TaskPatch = Partial<NewTaskBody & { readonly restart: true }>;

export const createTask = (task: NewTaskBody) => change('POST', tasksPath, task);
export const updateTask = (id: string, fields: TaskPatch) => change('PATCH', taskPath(id), fields);
export const deleteTask = (id: string) => change('DELETE', taskPath(id));

/** Replaces all of a task in one step. Originals and older members can't. */
export function replaceTask(id: string, task: TaskFields & Pick<TaskBody, 'status'>) {
  return change('PUT', wholeTaskPath(id), task);
}

/** Succeeds if the server has this task, and takes `replaceTask`. */
export const probeTaskReplacement = (id: string) => readItem(wholeTaskPath(id), ignoredBody);

export function listTemplates<Field extends keyof TemplateBody>(options: ListOptions<Field>) {
  return read(
    templatesPath,
    templateTable.listWithNameless('templates', ['id', ...options.fields]),
    listQuery(options),
  );
}

export function getTemplate<Field extends keyof TemplateBody>(id: string, fields: readonly Field[]) {
  return readItem(templatePath(id), templateTable.pick(fields), scriptFormat(fields));
}

type TemplateFields = Pick<TemplateBody, 'id' | 'script'>;

export const createTemplate = (template: TemplateFields) => change('POST', templatesPath, template);
export const updateTemplate = (id: string, fields: Partial<TemplateFields>) =>
  change('PATCH', templatePath(id), fields);
export const deleteTemplate = (id: string) => change('DELETE', templatePath(id));

const fluxTaskList = z.object({ tasks: listOrNull(z.object({ id: z.string(), name: z.string() })) });

/** Only Kapacitor 1.6 to 1.8 have Flux tasks. `after` is the last ID of the previous page. */
export const listFluxTasks = (limit: number, after?: string) => read(fluxTasksPath, fluxTaskList, { limit, after });
