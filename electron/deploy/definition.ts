/** Lets a rollout treat templates, tasks and handlers alike. Null represents a definition that does not exist. */
import { isDeepStrictEqual } from 'node:util';
import { isSameName, type DefinitionName } from '../contract/connections.ts';
import { taskFacts } from './align.ts';
import type { Definitions, HandlerDefinition, TaskDefinition, TemplateDefinition } from './server/definitions.ts';
import { handlerItem, taskItem, templateItem, type Item } from './items.ts';
import { withoutSecrets } from './secrets.ts';

export type Definition = TaskDefinition | TemplateDefinition | HandlerDefinition;

export const isTask = (one: Definition | null): one is TaskDefinition => one !== null && 'dbrps' in one;
export const isHandler = (one: Definition): one is HandlerDefinition => 'topic' in one;

export function listOf({ templates, tasks, handlers }: Omit<Definitions, 'unreadable'>): readonly Definition[] {
  return [...templates, ...tasks, ...handlers];
}

export function definitionsOf(list: readonly Definition[]): Definitions {
  return {
    templates: list.filter((one): one is TemplateDefinition => !isTask(one) && !isHandler(one)),
    tasks: list.filter(isTask),
    handlers: list.filter(isHandler),
    unreadable: [],
  };
}

export function nameOf(one: Definition): DefinitionName {
  if (isHandler(one)) return { kind: 'handler', id: one.id, topic: one.topic };
  return { kind: isTask(one) ? 'task' : 'template', id: one.id, topic: null };
}

export function named(list: readonly Definition[], name: DefinitionName): Definition | null {
  return list.find((one) => one.id === name.id && isSameName(nameOf(one), name)) ?? null;
}

/** A text that is the same for equal names, for maps and sets. */
export const keyOfName = ({ kind, topic, id }: DefinitionName): string => JSON.stringify([kind, topic, id]);

/** The tasks that these steps restart: the changed ones, and those whose template changes. */
export function affectedTasks(
  steps: readonly { readonly wanted: Definition | null }[],
  { tasks }: Definitions,
): ReadonlySet<string> {
  const wanted = definitionsOf(steps.flatMap((step) => step.wanted ?? []));
  const users = tasks.filter((task) => wanted.templates.some(({ id }) => id === task['template-id']));
  return new Set([...wanted.tasks, ...users].map(({ id }) => id));
}

export function itemOf(one: Definition): Item {
  if (isHandler(one)) return handlerItem(one, null);
  return isTask(one) ? taskItem(one, true) : templateItem(one);
}

/** Ignores the parts of a task that come from its template, because they change whenever the template does. */
export function isSame(a: Definition | null, b: Definition | null): boolean {
  return isDeepStrictEqual(a && itemOf(a).body, b && itemOf(b).body);
}

/** Removes the secrets. */
export function cleaned<D extends Definition>(one: D): D {
  return { ...one, ...listOf(withoutSecrets(definitionsOf([one])).definitions)[0] };
}

/** The text that the user reviews. It has no secrets. */
export function textOf(definition: Definition | null): string {
  if (definition === null) return '';
  const one = cleaned(definition);
  if (isHandler(one)) {
    const match = one.match === '' ? [] : [`match: ${one.match}`];
    return [`kind: ${one.kind}`, ...match, JSON.stringify(one.options ?? {}, null, 2)].join('\n');
  }
  return [...(isTask(one) ? taskFacts(one) : []), one.script].join('\n');
}

/**
 * Returns the contents of a file from which the `kapacitor` command can recreate the definition, without secrets. The
 * format is TICKscript for a template, and JSON for a handler or a task (see `kapacitor define ID -file FILE`).
 */
export function fileOf(definition: Definition): string {
  const one = cleaned(definition);
  if (isHandler(one)) {
    const { id, topic, kind, match, options } = one;
    return JSON.stringify({ id, topic, kind, match, options }, null, 2);
  }
  return isTask(one) ? JSON.stringify(itemOf(one).body, null, 2) : one.script;
}

/** The file from which a `[load]` folder would create the definition, without secrets. */
export function loadFileOf(definition: Definition): { readonly name: string; readonly text: string } {
  const one = cleaned(definition);
  if (!isTask(one)) return { name: `${one.id}.${isHandler(one) ? 'json' : 'tick'}`, text: fileOf(one) };
  const { id, script, dbrps, vars, 'template-id': template } = one;
  if (template === '') return { name: `${id}.tick`, text: script };
  const own = 'dbrps' in itemOf(one).body ? { dbrps } : {};
  return { name: `${id}.json`, text: JSON.stringify({ 'template-id': template, ...own, vars }, null, 2) };
}

/** A task that uses a template is sent without its script. */
export function asSent(one: Definition | null): Definition | null {
  return isTask(one) && one['template-id'] !== '' ? { ...one, script: '' } : one;
}
