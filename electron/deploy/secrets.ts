/** Removes the secrets from definitions before they are shown, or written to a lab or to a file. */
import {
  objectWithoutSecrets,
  placeholder,
  scriptWithoutSecrets,
  textWithoutSecrets,
  valueWithoutSecrets,
  withPlaceholder,
  type Replace,
} from '../../member/base/find-secrets.ts';
import type { Definitions } from './server/definitions.ts';

export interface CleanDefinitions {
  readonly definitions: Definitions;
  /** Where each secret was removed, for example `handler ops of topic cpu: token`. */
  readonly removed: readonly string[];
  /** The original values that were removed because their names, such as `token`, suggest a secret. */
  readonly secrets: readonly string[];
}

export function withoutSecrets(definitions: Definitions, replace = withPlaceholder): CleanDefinitions {
  const removed: string[] = [];
  const secrets: string[] = [];
  const noted =
    (what: string): Replace =>
    (found) => {
      const instead = replace(found);
      if (found.by === 'name') secrets.push(found.text);
      if (found.by === 'name' || instead !== found.text) removed.push(`${what}: ${found.name}`);
      return instead;
    };
  const templates = definitions.templates.map((template) => ({
    ...template,
    script: scriptWithoutSecrets(template.script, noted(`template ${template.id}`)),
  }));
  const tasks = definitions.tasks.map((task) => {
    const own = noted(`task ${task.id}`);
    // A templated task's script is a copy of the template's, so its secrets are reported under the template's name.
    const script = scriptWithoutSecrets(
      task.script,
      task['template-id'] === '' ? own : noted(`template ${task['template-id']}`),
    );
    const vars = Object.entries(task.vars).map(([name, one]) => [
      name,
      { ...one, value: valueWithoutSecrets(name, one['value'], own) },
    ]);
    return { ...task, script, vars: Object.fromEntries(vars) };
  });
  const handlers = definitions.handlers.map((handler) => {
    if (handler.options === null) return handler;
    const options = objectWithoutSecrets(handler.options, noted(`handler ${handler.id} of topic ${handler.topic}`));
    for (const name of handler.secretOptions ?? []) if (Object.hasOwn(options, name)) options[name] = placeholder;
    return { ...handler, options };
  });
  return { definitions: { ...definitions, templates, tasks, handlers }, removed: [...new Set(removed)], secrets };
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
