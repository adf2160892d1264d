/**
 * Removes secrets from definitions before they are written to a lab's files. A lab sends its alerts to its own inbox,
 * so it needs no secrets. Two kinds are detected: values whose names suggest a secret (`token`, `password` …), and URLs
 * with credentials or a secret path, such as Slack webhooks. Everything else stays unchanged.
 */
import { secretNames } from '../../member/base/hide-passwords.ts';
import type { Definitions } from './server/definitions.ts';

export interface CleanDefinitions {
  readonly definitions: Definitions;
  /** Where each secret was removed, for example `handler ops of topic cpu: token`. */
  readonly removed: readonly string[];
  /** The original values that were removed because their names, such as `token`, suggest a secret. */
  readonly secrets: readonly string[];
}

export const placeholder = 'removed';
const tellingName = new RegExp(`(?:${secretNames})$`, 'i');
/** `name=value` in a URL or a program argument, or a header such as `Authorization: Bearer value`. */
const assignment = new RegExp(String.raw`((?:${secretNames})=|authorization: *\w+ +)([^\s'"&\\]+)`, 'gi');
/** Matches a secret in JSON text, such as `"token": "…"` in a request body. Commands for Windows double its quotes. */
const jsonValue = new RegExp(String.raw`((?:${secretNames})(?:"\s*:\s*"|""\s*:\s*""))(?:\\.|[^"{\\])+(?=")`, 'gi');
/** Matches secrets in a script: `.token('…')`, `.header('Authorization', '…')`, `var token = '…'`. */
const scriptValue = new RegExp(
  String.raw`((?:\b[\w-]*(?:${secretNames})(?:'\s*,|\()\s*|\bvar\s+\w*(?:${secretNames})\s*=\s*)'(?:'')?)((?<=''')[^]*?(?=''')|(?:\\'|[^'])+(?='))`,
  'gi',
);
/** URLs, which may contain credentials or secret paths. */
const url = /\b(?:https?|wss?|tcp|ssl|mqtts?):\/\/[^\s'"\\]+/gi;

export function withoutSecrets(definitions: Definitions): CleanDefinitions {
  const removed: string[] = [];
  const secrets: string[] = [];
  const cleaner = (what: string): Cleaner =>
    new Cleaner((name, secret) => {
      removed.push(`${what}: ${name}`);
      if (secret !== undefined) secrets.push(secret);
    });
  const templates = definitions.templates.map((template) => ({
    ...template,
    script: cleaner(`template ${template.id}`).script(template.script),
  }));
  const tasks = definitions.tasks.map((task) => {
    const clean = cleaner(`task ${task.id}`);
    // A templated task's script is a copy of the template's, so its secrets are reported under the template's name.
    const script = (task['template-id'] === '' ? clean : cleaner(`template ${task['template-id']}`)).script(
      task.script,
    );
    const vars = Object.entries(task.vars).map(([name, one]) => [
      name,
      { ...one, value: clean.value(name, one['value']) },
    ]);
    return { ...task, script, vars: Object.fromEntries(vars) };
  });
  const handlers = definitions.handlers.map((handler) => {
    const clean = cleaner(`handler ${handler.id} of topic ${handler.topic}`);
    if (handler.options === null) return handler;
    const options = clean.object(handler.options);
    for (const name of handler.secretOptions ?? []) if (Object.hasOwn(options, name)) options[name] = placeholder;
    return { ...handler, options };
  });
  return { definitions: { ...definitions, templates, tasks, handlers }, removed: [...new Set(removed)], secrets };
}

/** Returns a placeholder for an alert service's secret option, in a form that members accept as valid. */
export function placeholderFor(section: string, option: string): string {
  return option.endsWith('url') ? `https://${section}.invalid/${placeholder}` : placeholder;
}

/** Removes the secrets from the value of one option, and calls `onRemoved` for each. */
export function valueWithoutSecrets(name: string, value: unknown, onRemoved: () => void): unknown {
  return new Cleaner(onRemoved).value(name, value);
}

/**
 * Removes secrets from text that is exported from the lab. JSON stays valid, because only parts of strings are
 * replaced.
 */
export function textWithoutSecrets(text: string): string {
  return text
    .replace(url, withoutSecretParts)
    .replace(assignment, `$1${placeholder}`)
    .replace(jsonValue, `$1${placeholder}`);
}

class Cleaner {
  private readonly onRemoved: (name: string, secret?: string) => void;

  constructor(onRemoved: (name: string, secret?: string) => void) {
    this.onRemoved = onRemoved;
  }

  script(text: string): string {
    const cleaned = text.replace(scriptValue, (_, before: string, secret: string) => {
      this.onRemoved(/[\w-]+(?=\W*$)/.exec(before)?.[0] ?? 'a secret', secret);
      return `${before}${placeholder}`;
    });
    return this.text('a URL or argument in the script', cleaned);
  }

  value(name: string, value: unknown): unknown {
    // In an argument list, a flag such as `--password` marks the next argument as a secret.
    if (Array.isArray(value)) return value.map((one, index) => this.value(secretFlag(value[index - 1]) ?? name, one));
    if (typeof value === 'object' && value !== null) return this.object(value);
    if (typeof value !== 'string' || value === '') return value;
    if (!tellingName.test(name)) return this.text(name, value);
    this.onRemoved(name, value);
    return placeholder;
  }

  object(value: object): Record<string, unknown> {
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, this.value(name, one)]));
  }

  private text(name: string, text: string): string {
    const cleaned = textWithoutSecrets(text);
    if (cleaned !== text) this.onRemoved(name);
    return cleaned;
  }
}

function secretFlag(word: unknown): string | null {
  return typeof word === 'string' && /^-[\w-]+$/.test(word) && tellingName.test(word) ? word : null;
}

/** Removes anything that looks like a secret from arbitrary text, such as a log line. */
export function cleanText(text: string): string {
  return textWithoutSecrets(text).replace(bearer, `$1${placeholder}`);
}

const bearer = /\b((?:bearer|basic|token)\s+)[\w+/=.~-]{8,}/gi;

function withoutSecretParts(text: string): string {
  const [, scheme = '', authority = '', path = ''] = /^(\w+:\/\/)([^/]*)(.*)$/is.exec(text) ?? [];
  const cleanPath = path.replace(/[\w-]{16,}/g, (part) => (isKey(part) ? placeholder : part));
  return `${scheme}${authority.replace(/^.*@/, '')}${cleanPath}`;
}

/**
 * Whether part of a URL's path looks like a secret key. `xPnQJ4s9TzRkWc2LmV7bYh3D` and UUIDs do, but
 * `linux-server-metrics-v2` does not.
 */
function isKey(part: string): boolean {
  return part.split(/[-_]/).some((word) => word.length >= 16 || !/^[A-Za-z]*\d*$/.test(word));
}
