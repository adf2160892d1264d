/**
 * Converts definitions into the API requests that copy them to a member (the target). Each item has a path and a
 * request body.
 */
import {
  handlerSchema,
  taskSchema,
  templateSchema,
  type HandlerDefinition,
  type ItemName,
  type TaskDefinition,
  type TemplateDefinition,
} from './server/definitions.ts';

export interface Item {
  readonly name: ItemName;
  readonly path: string;
  /** The path for creating a new definition. */
  readonly collection: string;
  readonly body: Body;
  /**
   * Converts the target's response into the same format as `body`, so that the two can be compared. Returns null if the
   * response is unexpected.
   */
  readonly read: (answer: unknown) => Body | null;
  /** The task, if the item is one. */
  readonly task?: TaskDefinition;
  /** Why creating a new definition is not allowed, or null if it is allowed. */
  readonly refusal: string | null;
}

export type Body = Readonly<Record<string, unknown>>;

export function templateItem(template: TemplateDefinition): Item {
  return {
    name: { kind: 'template', id: template.id, topic: null },
    path: `/templates/${encodeURIComponent(template.id)}`,
    collection: '/templates',
    body: template,
    read: (answer) => templateSchema.safeParse(answer).data ?? null,
    refusal: null,
  };
}

export function taskItem(given: TaskDefinition, isStarted: boolean): Item {
  const task: TaskDefinition = isStarted ? given : { ...given, status: 'disabled' };
  return {
    name: { kind: 'task', id: task.id, topic: null },
    path: `/tasks/${encodeURIComponent(task.id)}`,
    collection: '/tasks',
    body: taskBody(task),
    read: (answer) => {
      const { data } = taskSchema.safeParse(answer);
      return data === undefined ? null : taskBody(data);
    },
    task,
    refusal: null,
  };
}

export function handlerItem(handler: HandlerDefinition, refusal: string | null): Item {
  const { topic, secretOptions: _secretOptions, ...body } = handler;
  const collection = `/alerts/topics/${encodeURIComponent(topic)}/handlers`;
  return {
    name: { kind: 'handler', id: handler.id, topic },
    path: `${collection}/${encodeURIComponent(handler.id)}`,
    collection,
    body,
    read: (answer) => handlerSchema.safeParse(answer).data ?? null,
    refusal,
  };
}

/**
 * A task with a template gets its script from that template, so the script is left out. The databases are left out if
 * the script names them in `dbrp` lines.
 */
function taskBody(task: TaskDefinition): Body {
  const { script, dbrps, type, ...rest } = task;
  return {
    ...rest,
    ...(task['template-id'] === '' ? { script, type } : {}),
    ...(declaresDatabases(script) ? {} : { dbrps }),
  };
}

export function declaresDatabases(script: string): boolean {
  const code = script.replace(/'''[^]*?'''|'(?:\\'|[^'])*'|\/\/.*/g, '');
  return /(^|\s)dbrp\s+"/.test(code);
}
