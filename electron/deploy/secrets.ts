/** Removes the secrets from definitions before they are shown, or written to a lab or to a file. */
import {
  objectWithoutSecrets,
  placeholder,
  scriptWithoutSecrets,
  textWithoutSecrets,
  variableCleaner,
  withPlaceholder,
  type Replace,
} from '../../member/base/secrets/find-secrets.ts';
import { splitOptionPath } from '../contract/option-path.ts';
import { ownOf } from '../../member/base/values/own-members.ts';
import { isObject } from '../../member/base/values/shape.ts';
import type { Definitions, HandlerDefinition, TaskDefinition } from './server/definitions.ts';

export interface CleanDefinitions {
  readonly definitions: Definitions;
  /** Where each secret was removed, for example `handler ops of topic cpu: token`. */
  readonly removed: readonly string[];
  /** The original values that were removed whole, unlike the parts of a URL or a text. */
  readonly secrets: readonly string[];
}

/** Gives the function that replaces the secrets of one definition, such as `task cpu`. */
type ReplacerFor = (owner: string) => Replace;

/** Replaces every secret in the definitions, by default with a placeholder, and reports what it has replaced. */
export function withoutSecrets(definitions: Definitions, replace = withPlaceholder): CleanDefinitions {
  const removed = new Set<string>();
  const secrets: string[] = [];

  const replacerFor: ReplacerFor = (owner) => (secret) => {
    const replacement = replace(secret);
    if (secret.by === 'name' || secret.by === 'look') secrets.push(secret.text);
    if (secret.by === 'name' || replacement !== secret.text) removed.add(`${owner}: ${secret.name}`);
    return replacement;
  };

  const templates = definitions.templates.map((template) => ({
    ...template,
    script: scriptWithoutSecrets(template.script, replacerFor(`template ${template.id}`)),
  }));
  const tasks = definitions.tasks.map((task) => redactTask(task, replacerFor));
  const handlers = definitions.handlers.map((handler) => redactHandler(handler, replacerFor));

  return { definitions: { ...definitions, templates, tasks, handlers }, removed: [...removed], secrets };
}

function redactTask(task: TaskDefinition, replacerFor: ReplacerFor): TaskDefinition {
  // A templated task's script is a copy of the template's, so its secrets are reported under the template's name.
  const taskName = `task ${task.id}`;
  const scriptOwner = task['template-id'] === '' ? taskName : `template ${task['template-id']}`;
  const script = scriptWithoutSecrets(task.script, replacerFor(scriptOwner));

  const clean = variableCleaner(task.script);
  const vars = Object.entries(task.vars).map(([name, variable]) => {
    const value = clean(name, variable['value'], replacerFor(taskName));
    return [name, { ...variable, value }];
  });
  return { ...task, script, vars: Object.fromEntries(vars) };
}

function redactHandler(handler: HandlerDefinition, replacerFor: ReplacerFor): HandlerDefinition {
  if (handler.options === null) return handler;

  const options = objectWithoutSecrets(handler.options, replacerFor(`handler ${handler.id} of topic ${handler.topic}`));
  for (const path of handler.secretOptions ?? []) {
    const { option, header } = splitOptionPath(path);
    const held = ownOf(options, option);
    if (header === undefined && held !== undefined) options[option] = placeholder;
    else if (header !== undefined && isObject(held) && Object.hasOwn(held, header))
      options[option] = { ...held, [header]: placeholder };
  }
  return { ...handler, options };
}

/** Returns a placeholder for an alert service's secret option, in a form that members accept as valid. */
export function placeholderFor(section: string, option: string): string {
  return option.endsWith('url') ? `https://${section}.invalid/${placeholder}` : placeholder;
}

/** Removes anything that looks like a secret from arbitrary text, such as a log line. */
export function cleanText(text: string): string {
  return textWithoutSecrets(text).replace(bearer, `$1${placeholder}`);
}

const bearer = /\b((?:bearer|basic|token)\s+)[\w+/=.~-]{8,}/gi;
