/**
 * Finds and replaces what looks like a secret in scripts, options and texts. Two kinds are detected: values whose names
 * suggest a secret (`token`, `password` …), and URLs with credentials or a secret path, such as Slack webhooks.
 */
import { secretNames } from './secret-names.ts';

export interface FoundSecret {
  /** A login includes its `@`. */
  readonly text: string;
  /** The option, var or property that holds it. */
  readonly name: string;
  /** `name`: it is a whole value. The others are parts of a text. */
  readonly by: 'name' | 'assignment' | 'path' | 'login';
}

/** Returns what to write in place of a secret. */
export type Replace = (found: FoundSecret) => string;

export const placeholder = 'removed';
export const withPlaceholder: Replace = ({ by }) => (by === 'login' ? '' : placeholder);

const tellingName = new RegExp(`(?:${secretNames})$`, 'i');
/** `name=value` in a URL or a program argument, or a header such as `Authorization: Bearer value`. */
const assignment = new RegExp(String.raw`((?:${secretNames})=|authorization: *\w+ +)([^\s'"&\\]+)`, 'gi');
/** Matches a secret in JSON text, such as `"token": "…"` in a request body. Commands for Windows double its quotes. */
const jsonValue = new RegExp(String.raw`((?:${secretNames})(?:"\s*:\s*"|""\s*:\s*""))((?:\\.|[^"{\\])+)(?=")`, 'gi');
/** Matches secrets in a script: `.token('…')`, `.header('Authorization', '…')`, `var token = '…'`. */
const scriptValue = new RegExp(
  String.raw`((?:(?<![\w-])[\w-]*(?:${secretNames})(?:'\s*,|\()\s*|\bvar\s+\w*(?:${secretNames})\s*=\s*)'(?:'')?)((?<=''')[^]*?(?=''')|(?:\\'|[^'])+(?='))`,
  'gi',
);
/** URLs, which may contain credentials or secret paths. */
const url = /\b(?:https?|wss?|tcp|ssl|mqtts?):\/\/[^\s'"\\]+/gi;
/** InfluxDB and Kapacitor take a password as the parameter `p`. Go's JSON writes `&` as an escape. */
const passwordParameter = /((?:[?&]|\\u0026)p=)([^\s'"&\\]+)/g;

export function scriptWithoutSecrets(script: string, replace = withPlaceholder): string {
  const cleaned = script.replace(scriptValue, (_, before: string, text: string) => {
    return before + replace({ text, name: before.match(/[\w-]+/g)?.at(-1) ?? 'a secret', by: 'name' });
  });
  return textWithoutSecrets(cleaned, replace, 'a URL or argument in the script');
}

/** `name` is that of the option or var. */
export function valueWithoutSecrets(name: string, value: unknown, replace = withPlaceholder): unknown {
  // In an argument list, a flag such as `--password` marks the next argument as a secret.
  if (Array.isArray(value))
    return value.map((one, index) => valueWithoutSecrets(secretFlag(value[index - 1]) ?? name, one, replace));
  if (typeof value === 'object' && value !== null) return objectWithoutSecrets(value, replace);
  if (typeof value !== 'string' || value === '') return value;
  return tellingName.test(name) ? replace({ text: value, name, by: 'name' }) : textWithoutSecrets(value, replace, name);
}

export function objectWithoutSecrets(value: object, replace = withPlaceholder): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, valueWithoutSecrets(name, one, replace)]),
  );
}

function secretFlag(word: unknown): string | null {
  return typeof word === 'string' && /^-[\w-]+$/.test(word) && tellingName.test(word) ? word : null;
}

/** JSON stays valid, because only parts of strings are replaced. */
export function textWithoutSecrets(whole: string, replace = withPlaceholder, name = ''): string {
  const assigned = (_: string, before: string, text: string): string =>
    before + replace({ text, name, by: 'assignment' });
  return (
    whole
      .replace(url, (found) => {
        const [, scheme = '', authority = '', path = ''] = /^(\w+:\/\/)([^/]*)(.*)/is.exec(found) ?? [];
        const host = authority.replace(/^.*@/, (text) => replace({ text, name, by: 'login' }));
        return (
          scheme +
          host +
          path.replace(/[\w-]{16,}/g, (text) => (isKey(text) ? replace({ text, name, by: 'path' }) : text))
        );
      })
      // Without a user, `p` may be a page or a priority, which a task needs.
      .replace(url, (found) => (/[?&]u=/.test(found) ? found.replace(passwordParameter, assigned) : found))
      .replace(assignment, assigned)
      .replace(jsonValue, assigned)
  );
}

/** The credentials of a header that a receiver has echoed. Unlike a word, they are not all small letters. */
const echoedLogin = /\b((?:Bearer|Basic|Token|GenieKey) +)(?=[a-z]*[\dA-Z_+/=~-])[\w+/=.~-]{8,}/g;
/** JSON that a log line has quoted. */
const quotedJsonValue = new RegExp(String.raw`((?:${secretNames})\\"\s*:\s*\\")[^"\\]+`, 'gi');

/** For showing an option's value, or what a server or a receiver has said. Never store the result or send it back. */
export function maskedText(text: string, mask = '[REDACTED]'): string {
  return textWithoutSecrets(text, ({ by, text: found }) =>
    by === 'login' ? `${/^[^:]*:/.exec(found)?.[0] ?? ''}${mask}@` : mask,
  )
    .replace(passwordParameter, `$1${mask}`)
    .replace(echoedLogin, `$1${mask}`)
    .replace(quotedJsonValue, `$1${mask}`);
}

/**
 * Whether part of a URL's path looks like a secret key. `xPnQJ4s9TzRkWc2LmV7bYh3D` and UUIDs do, but
 * `linux-server-metrics-v2` does not.
 */
function isKey(part: string): boolean {
  return part.split(/[-_]/).some((word) => word.length >= 16 || !/^[A-Za-z]*\d*$/.test(word));
}
