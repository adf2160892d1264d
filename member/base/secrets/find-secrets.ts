/** Replaces the secrets in scripts, variables, options and texts. `secret.ts` decides what is one. */
import { argumentUse, isFlag, usesIn, type Use } from './script-strings.ts';
import {
  inOrder,
  isSecretInData,
  secretsInScript,
  secretsInSums,
  secretsInText,
  type SecretSpan,
} from './secret-spans.ts';
import { whySecret, type Place } from './secret.ts';
import { isObject } from '../values/shape.ts';

/** A part of a URL has the name of the option or variable that holds the URL. */
export type FoundSecret = Omit<SecretSpan, 'from'>;

/** Returns what to write in place of a secret. */
export type Replace = (found: FoundSecret) => string;

export const placeholder = 'removed';
export const withPlaceholder: Replace = ({ by }) => (by === 'login' ? '' : placeholder);

export function scriptWithoutSecrets(script: string, replace = withPlaceholder): string {
  return replaced(script, secretsInScript(script), replace, 'a URL or argument in the script');
}

/** JSON stays valid, because only parts of strings are replaced. */
export function textWithoutSecrets(text: string, replace = withPlaceholder, name = ''): string {
  return replaced(text, secretsInText(text), replace, name);
}

function replaced(whole: string, spans: readonly SecretSpan[], replace: Replace, holder: string): string {
  let result = '';
  let end = 0;

  for (const { from, text, name, by } of spans) {
    result += whole.slice(end, from) + replace({ text, name: name || holder, by });
    end = from + text.length;
  }
  return result + whole.slice(end);
}

/** `name` is that of the option or variable. The result has the same form. */
export function valueWithoutSecrets(name: string, value: unknown, replace = withPlaceholder): unknown {
  return usedWithoutSecrets([{ name, place: 'definition' }], value, replace);
}

export function objectWithoutSecrets(
  value: object,
  replace = withPlaceholder,
  place: Place = 'definition',
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, usedWithoutSecrets([{ name, place }], one, replace)]),
  );
}

/** Returns a function that cleans a task's value for a variable. What the script uses the variable for counts too. */
export function variableCleaner(script: string): (name: string, value: unknown, replace?: Replace) => unknown {
  const inScript = usesIn(script);
  const { variables, dataVariables } = inScript;
  return (name, value, replace = withPlaceholder) => {
    if (dataVariables.has(name)) return dataWithoutSecrets(name, value, replace);

    const uses: Uses = [{ name, place: 'definition' }, ...(variables.get(name) ?? [])];
    const inSums = typeof value === 'string' ? secretsInSums(inScript, { name, text: value }) : [];
    return usedWithoutSecrets(uses, value, replace, inSums);
  };
}

function dataWithoutSecrets(name: string, value: unknown, replace: Replace): unknown {
  if (Array.isArray(value)) return value.map((item) => dataWithoutSecrets(name, item, replace));
  if (typeof value !== 'string') return value;
  return replaced(value, secretsInText(value).filter(isSecretInData), replace, name);
}

/** The first has the value's own name. */
type Uses = readonly [Use, ...Use[]];

/** `known` are the secrets that were found in the value's surroundings. */
function usedWithoutSecrets(uses: Uses, value: unknown, replace: Replace, known: readonly SecretSpan[] = []): unknown {
  const [{ name }] = uses;
  if (isObject(value)) return objectWithoutSecrets(value, replace, /^headers$/i.test(name) ? 'request' : 'definition');
  if (Array.isArray(value)) return listWithoutSecrets(uses, value, replace);
  if (typeof value !== 'string') return value;

  const reasons = new Set(uses.map((use) => whySecret(use.name, value, use.place)));
  if (reasons.has('name')) return replace({ text: value, name, by: 'name' });
  if (reasons.has('look')) return replace({ text: value, name, by: 'look' });
  return replaced(value, inOrder([...secretsInText(value), ...known]), replace, name);
}

/** Any list may hold a program's arguments. In that of a variable, each string comes with its type. */
function listWithoutSecrets(uses: Uses, items: readonly unknown[], replace: Replace): readonly unknown[] {
  const isTyped = (item: unknown): item is Record<string, unknown> => isObject(item) && item['type'] === 'string';
  const values = items.map((item) => (isTyped(item) ? item['value'] : item));
  const areArguments = /^args$/i.test(uses[0].name);

  return items.map((item, index) => {
    const asArgument = argumentUse(values[index - 1], values[index]);
    const more = isFlag(values[index - 1]) ? [asArgument] : [];
    const value = usedWithoutSecrets(areArguments ? [asArgument] : [...uses, ...more], values[index], replace);
    return isTyped(item) ? { ...item, value } : value;
  });
}

/** A request to InfluxDB or Kapacitor may have its user elsewhere. */
const passwordParameter = /((?:[?&]|\\u0026)p=)[^\s'"&\\]+/g;
/** The credentials of a header that a receiver has echoed. Unlike a word, they are not all small letters. */
const echoedLogin = /\b((?:Bearer|Basic|Token|GenieKey) +)(?=[a-z]*[\dA-Z_+/=~-])[\w+/=.~-]{8,}/g;
/** The password of a URL that is a parameter of another one, as in a query for InfluxDB. */
const encodedPassword = /(%2F%2F(?:(?!%3A|%2F|%40)[^\s&])*%3A)(?:(?!%2F|%40)[^\s&])+(?=%40)/gi;

export const redacted = '[REDACTED]';

/** Replaces a secret with a mask. A login keeps its user. */
export function withMask(mask: string): Replace {
  return ({ by, text }) => (by === 'login' ? `${/^[^:]*:/.exec(text)?.[0] ?? ''}${mask}@` : mask);
}

/** Masks only the logins of URLs. It is for an error whose other secrets `hideSent` masks later, and must find whole. */
export function maskedLogins(text: string): string {
  const mask = withMask(redacted);
  const masked = textWithoutSecrets(text, (found) => (found.by === 'login' ? mask(found) : found.text));
  return masked.replace(encodedPassword, `$1${redacted}`);
}

/** For showing an address, or what a server or a receiver has said. Never store the result or send it back. */
export function maskedText(text: string, mask = redacted): string {
  return textWithoutSecrets(text, withMask(mask))
    .replace(passwordParameter, `$1${mask}`)
    .replace(echoedLogin, `$1${mask}`)
    .replace(encodedPassword, `$1${mask}`);
}
