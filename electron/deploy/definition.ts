/** Lets a rollout treat templates, tasks and handlers alike. Null represents a definition that does not exist. */
import { isDeepStrictEqual } from 'node:util';
import { declaresDatabases } from '../../member/base/dbrp-statement.ts';
import { isObject } from '../../member/base/shape.ts';
import { isSameName, type DefinitionName } from '../contract/connections.ts';
import { withoutSecrets } from './secrets.ts';
import type { Definitions, HandlerDefinition, TaskDefinition, TemplateDefinition } from './server/definitions.ts';

export type Definition = TaskDefinition | TemplateDefinition | HandlerDefinition;

export const isTask = (one: Definition | null): one is TaskDefinition => one !== null && 'dbrps' in one;
export const isHandler = (one: Definition): one is HandlerDefinition => 'topic' in one;

export function flattenDefinitions({
  templates,
  tasks,
  handlers,
}: Omit<Definitions, 'unreadable'>): readonly Definition[] {
  return [...templates, ...tasks, ...handlers];
}

export function groupDefinitions(list: readonly Definition[]): Definitions {
  return {
    templates: list.filter((one): one is TemplateDefinition => !isTask(one) && !isHandler(one)),
    tasks: list.filter(isTask),
    handlers: list.filter(isHandler),
    unreadable: [],
  };
}

export function nameOfDefinition(one: Definition): DefinitionName {
  if (isHandler(one)) return { kind: 'handler', id: one.id, topic: one.topic };
  return { kind: isTask(one) ? 'task' : 'template', id: one.id, topic: null };
}

export function findDefinition(list: readonly Definition[], name: DefinitionName): Definition | null {
  return list.find((one) => one.id === name.id && isSameName(nameOfDefinition(one), name)) ?? null;
}

/** A text that is the same for equal names, for maps and sets. */
export const keyOfName = ({ kind, topic, id }: DefinitionName): string => JSON.stringify([kind, topic, id]);

/** The tasks that these steps restart: the changed ones, and those whose template changes. */
export function affectedTasks(
  steps: readonly { readonly wanted: Definition | null }[],
  { tasks }: Definitions,
): ReadonlySet<string> {
  const wanted = groupDefinitions(steps.flatMap((step) => step.wanted ?? []));
  const users = tasks.filter((task) => wanted.templates.some(({ id }) => id === task['template-id']));
  return new Set([...wanted.tasks, ...users].map(({ id }) => id));
}

export function enabledTasks(definitions: readonly (Definition | null)[]): TaskDefinition[] {
  return definitions.filter(isTask).filter(({ status }) => status === 'enabled');
}

export type Body = Readonly<Record<string, unknown>>;

/**
 * The definition as the API takes it. A task with a template gets its script from that template, so the script is left
 * out. The databases are left out if the script names them in `dbrp` lines.
 */
export function requestBody(one: Definition): Body {
  if (isHandler(one)) {
    const { topic: _topic, secretOptions: _secretOptions, ...body } = one;
    return body;
  }
  if (!isTask(one)) return one;
  const { script, dbrps, type, ...rest } = one;
  return {
    ...rest,
    ...(one['template-id'] === '' ? { script, type } : {}),
    ...(declaresDatabases(script) ? {} : { dbrps }),
  };
}

/** Ignores the parts of a task that come from its template, because they change whenever the template does. */
export function isSameDefinition(a: Definition | null, b: Definition | null): boolean {
  return isDeepStrictEqual(a && requestBody(a), b && requestBody(b));
}

/** Removes the secrets. */
export function redactDefinition<D extends Definition>(one: D): D {
  return { ...one, ...flattenDefinitions(withoutSecrets(groupDefinitions([one])).definitions)[0] };
}

export function taskFacts(task: TaskDefinition): readonly string[] {
  const reads = task.dbrps.map(({ db, rp }) => `${db}.${rp}`).sort();
  return [
    `status: ${task.status}`,
    `reads: ${reads.join(', ')}`,
    ...(task['template-id'] === '' ? [] : [`template: ${task['template-id']}`]),
    ...(task.members === undefined ? [] : [`members: ${task.members.join(', ')}`]),
    ...Object.entries(task.vars)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, { value }]) => `var ${name}: ${JSON.stringify(value)}`),
    '',
  ];
}

/** A member and a file may have the same options in different orders. */
function withSortedKeys(_key: string, value: unknown): unknown {
  return isObject(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value;
}

/** The text that the user reviews. It has no secrets. */
export function reviewText(definition: Definition | null): string {
  if (definition === null) return '';
  const one = redactDefinition(definition);
  if (isHandler(one)) {
    const match = one.match === '' ? [] : [`match: ${one.match}`];
    return [`kind: ${one.kind}`, ...match, JSON.stringify(one.options ?? {}, withSortedKeys, 2)].join('\n');
  }
  return [...(isTask(one) ? taskFacts(one) : []), one.script].join('\n');
}

/**
 * Returns the contents of a file from which the `kapacitor` command can recreate the definition, without secrets. The
 * format is TICKscript for a template, and JSON for a handler or a task (see `kapacitor define ID -file FILE`).
 */
export function definitionFileText(definition: Definition): string {
  const one = redactDefinition(definition);
  if (isHandler(one)) {
    const { id, topic, kind, match, options } = one;
    return JSON.stringify({ id, topic, kind, match, options }, null, 2);
  }
  return isTask(one) ? JSON.stringify(requestBody(one), null, 2) : one.script;
}

/** The file from which a `[load]` folder would create the definition, without secrets. */
export function loadFolderFile(definition: Definition): { readonly name: string; readonly text: string } {
  const one = redactDefinition(definition);
  if (!isTask(one)) return { name: `${one.id}.${isHandler(one) ? 'json' : 'tick'}`, text: definitionFileText(one) };
  const { id, script, dbrps, vars, 'template-id': template } = one;
  if (template === '') return { name: `${id}.tick`, text: script };
  const own = 'dbrps' in requestBody(one) ? { dbrps } : {};
  return { name: `${id}.json`, text: JSON.stringify({ 'template-id': template, ...own, vars }, null, 2) };
}

/** A task that uses a template is sent without its script. */
export function asSent(one: Definition | null): Definition | null {
  return isTask(one) && one['template-id'] !== '' ? { ...one, script: '' } : one;
}

/** Every text in a value, at any depth. */
export function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}
