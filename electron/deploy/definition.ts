/** Lets a rollout treat templates, tasks and handlers alike. Null represents a definition that does not exist. */
import { isDeepStrictEqual } from 'node:util';
import type { TaskFields } from '../../member/api/routes/tasks.ts';
import type { HandlerFields } from '../../member/api/routes/topics.ts';
import { declaresDatabases } from '../../member/base/rules/dbrp-statement.ts';
import { isObject } from '../../member/base/values/shape.ts';
import { isSameName, type DefinitionName } from '../contract/connections.ts';
import { withoutSecrets } from './secrets.ts';
import type { Definitions, HandlerDefinition, TaskDefinition, TemplateDefinition } from './server/definitions.ts';

export type Definition = TaskDefinition | TemplateDefinition | HandlerDefinition;

export function isTask(definition: Definition | null): definition is TaskDefinition {
  return definition !== null && 'dbrps' in definition;
}

export const isHandler = (definition: Definition): definition is HandlerDefinition => 'topic' in definition;

const isTemplate = (definition: Definition): definition is TemplateDefinition =>
  !isTask(definition) && !isHandler(definition);

export function enabledTasks(definitions: readonly (Definition | null)[]): TaskDefinition[] {
  return definitions.filter(isTask).filter(({ status }) => status === 'enabled');
}

/** Puts the definitions of all kinds into one list. */
export function flattenDefinitions({
  templates,
  tasks,
  handlers,
}: Omit<Definitions, 'unreadable'>): readonly Definition[] {
  return [...templates, ...tasks, ...handlers];
}

/** Sorts a list of definitions by their kinds. */
export function groupDefinitions(list: readonly Definition[]): Definitions {
  return {
    templates: list.filter(isTemplate),
    tasks: list.filter(isTask),
    handlers: list.filter(isHandler),
    unreadable: [],
  };
}

export function nameOfDefinition(definition: Definition): DefinitionName {
  if (isHandler(definition)) return { kind: 'handler', id: definition.id, topic: definition.topic };
  return { kind: isTask(definition) ? 'task' : 'template', id: definition.id, topic: null };
}

export function findDefinition(list: readonly Definition[], name: DefinitionName): Definition | null {
  return list.find((candidate) => candidate.id === name.id && isSameName(nameOfDefinition(candidate), name)) ?? null;
}

/** A text that is the same for equal names, for maps and sets. */
export const keyOfName = ({ kind, topic, id }: DefinitionName): string => JSON.stringify([kind, topic, id]);

export const definitionKey = (definition: Definition): string => keyOfName(nameOfDefinition(definition));

/** The definitions by their keys. */
export function indexDefinitions(definitions: Definitions): ReadonlyMap<string, Definition> {
  return new Map(flattenDefinitions(definitions).map((definition) => [definitionKey(definition), definition]));
}

/** The IDs of the tasks that these steps restart: the changed ones, and those whose template changes. */
export function affectedTasks(
  steps: readonly { readonly wanted: Definition | null }[],
  { tasks }: Definitions,
): ReadonlySet<string> {
  const wanted = groupDefinitions(steps.flatMap((step) => step.wanted ?? []));
  const templateUsers = tasks.filter((task) => wanted.templates.some(({ id }) => id === task['template-id']));
  return new Set([...wanted.tasks, ...templateUsers].map(({ id }) => id));
}

/**
 * What defines a task, as the API takes it. A task with a template gets its script from that template, so the script is
 * left out. The databases are left out if the script names them in `dbrp` lines.
 */
export function taskFields(task: TaskDefinition): TaskFields {
  const hasOwnScript = task['template-id'] === '';
  return {
    'template-id': task['template-id'],
    vars: task.vars,
    members: task.members,
    script: hasOwnScript ? task.script : undefined,
    type: hasOwnScript && task.type !== '' ? task.type : undefined,
    dbrps: declaresDatabases(task.script) ? undefined : task.dbrps,
  };
}

export function handlerFields({ id, kind, match, options }: HandlerDefinition): HandlerFields {
  return { id, kind, match, options };
}

/** The definition as the API takes it. */
export function requestBody(definition: Definition): object {
  if (isHandler(definition)) return handlerFields(definition);
  if (!isTask(definition)) return definition;

  const { 'template-id': template, ...rest } = taskFields(definition);
  return { id: definition.id, 'template-id': template, status: definition.status, ...rest };
}

/** Whether two versions are equal. The parts of a task that come from its template don't count. */
export function isSameDefinition(a: Definition | null, b: Definition | null): boolean {
  return isDeepStrictEqual(a && requestBody(a), b && requestBody(b));
}

/** Replaces a definition's secrets with placeholders. */
export function redactDefinition<D extends Definition>(definition: D): D {
  const { definitions } = withoutSecrets(groupDefinitions([definition]));
  const [redacted] = flattenDefinitions(definitions);
  return { ...definition, ...redacted };
}

/** The lines that are shown above a task's script. The last one is empty. */
export function taskFacts(task: TaskDefinition): readonly string[] {
  const databases = task.dbrps.map(({ db, rp }) => `${db}.${rp}`).sort();
  const lines = [`status: ${task.status}`, `reads: ${databases.join(', ')}`];

  if (task['template-id'] !== '') lines.push(`template: ${task['template-id']}`);
  if (task.members !== undefined) lines.push(`members: ${task.members.join(', ')}`);
  for (const [name, { value }] of sortedEntries(task.vars)) lines.push(`var ${name}: ${JSON.stringify(value)}`);

  return [...lines, ''];
}

function sortedEntries<T>(object: Readonly<Record<string, T>>): [string, T][] {
  return Object.entries(object).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** A replacer for `JSON.stringify`. A member and a file may have the same options in different orders. */
export function withSortedKeys(_key: string, value: unknown): unknown {
  return isObject(value) ? Object.fromEntries(sortedEntries(value)) : value;
}

/** The text that the user reviews. It has no secrets. */
export function reviewText(definition: Definition | null): string {
  if (definition === null) return '';

  const redacted = redactDefinition(definition);
  if (isTask(redacted)) return [...taskFacts(redacted), redacted.script].join('\n');
  if (!isHandler(redacted)) return redacted.script;

  const lines = [`kind: ${redacted.kind}`];
  if (redacted.match !== '') lines.push(`match: ${redacted.match}`);
  lines.push(JSON.stringify(redacted.options ?? {}, withSortedKeys, 2));
  return lines.join('\n');
}

/**
 * Returns the contents of a file from which the `kapacitor` command can recreate the definition, without secrets. The
 * format is TICKscript for a template, and JSON for a handler or a task (see `kapacitor define ID -file FILE`).
 */
export function definitionFileText(definition: Definition): string {
  const redacted = redactDefinition(definition);
  if (isTask(redacted)) return JSON.stringify(requestBody(redacted), null, 2);
  if (!isHandler(redacted)) return redacted.script;

  const { id, topic, kind, match, options } = redacted;
  return JSON.stringify({ id, topic, kind, match, options }, null, 2);
}

/** The file from which a `[load]` folder would create the definition, without secrets. */
export function loadFolderFile(definition: Definition): { readonly name: string; readonly text: string } {
  const redacted = redactDefinition(definition);
  if (!isTask(redacted)) {
    const ending = isHandler(redacted) ? 'json' : 'tick';
    return { name: `${redacted.id}.${ending}`, text: definitionFileText(redacted) };
  }

  const { id, script, dbrps, vars, 'template-id': template } = redacted;
  if (template === '') return { name: `${id}.tick`, text: script };

  const databases = declaresDatabases(script) ? {} : { dbrps };
  return { name: `${id}.json`, text: JSON.stringify({ 'template-id': template, ...databases, vars }, null, 2) };
}

/** Empties the script of a task that uses a template, because such a task is sent without one. */
export function asSent(definition: Definition | null): Definition | null {
  return isTask(definition) && definition['template-id'] !== '' ? { ...definition, script: '' } : definition;
}

/** Replaces every text in a definition, at any depth. */
export function mapTexts<One extends Definition>(definition: One, replace: (text: string) => string): One {
  return JSON.parse(JSON.stringify(definition), (_key, value: unknown) =>
    typeof value === 'string' ? replace(value) : value,
  );
}

/** Every text in a value, at any depth. */
export function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}
