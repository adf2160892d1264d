/**
 * Replaces the texts in a definition by digests, for a login that may only plan (rule D27). Whoever has the files can
 * tell which texts are the same. What looks like a secret is removed first, so that a digest can't confirm a guess at it.
 *
 * A text is a string in a variable or an option, or a line of a script that has a string, a pattern or a comment.
 */
import { createHash } from 'node:crypto';
import { digestText } from '../../api/hidden.ts';
import {
  scriptWithoutSecrets,
  valueWithoutSecrets,
  variableCleaner,
  placeholder,
} from '../../base/secrets/find-secrets.ts';
import { isObject } from '../../base/values/shape.ts';
import type { GoJson } from '../../io/documents/go-json.ts';

const digestOf = (text: string, hasSecret: boolean): string =>
  digestText(createHash('sha256').update(text).digest('hex'), hasSecret);

/** A line on which every string also ends. */
const isClosed = (line: string): boolean =>
  !line.includes("'") || (!line.includes("'''") && /^(?:[^'"/]|'[^'\\]*'|"[^'"\\]*")*$/.test(line));

/** Lines without a string, a pattern or a comment are shown, until a line may have begun a longer string. */
export function scriptDigests(script: string): string {
  const cleaned = scriptWithoutSecrets(script);
  const lines = cleaned.split(/\r?\n/);
  const open = lines.findIndex((line) => !isClosed(line));
  const isShown = (line: string, at: number): boolean => line === '' || (!/['/]/.test(line) && (open < 0 || at < open));
  return lines.map((line, at) => (isShown(line, at) ? line : `// ${digestOf(line, cleaned !== script)}`)).join('\n');
}

export function optionDigests(options: unknown): GoJson {
  return isObject(options)
    ? mapped(options, (name, value) => valueDigests(value, valueWithoutSecrets(name, value), false))
    : null;
}

/** Only the script tells which vars are secret. Without it, any text may be. */
export function varDigests(vars: unknown, script: unknown): GoJson {
  if (!isObject(vars)) return null;
  const clean = typeof script === 'string' ? variableCleaner(script) : withoutTexts;
  return mapped(vars, (name, one) =>
    isObject(one) ? valueDigests(one, { ...one, value: clean(name, one['value']) }, true) : null,
  );
}

function withoutTexts(name: string, value: unknown): unknown {
  return typeof value === 'string' && value !== '' ? placeholder : valueWithoutSecrets(name, value);
}

/** `cleaned` is `value` without its secrets, and has the same form. */
function valueDigests(value: unknown, cleaned: unknown, isVar: boolean): GoJson {
  if (typeof cleaned === 'string') return cleaned === '' ? '' : digestOf(cleaned, cleaned !== value);
  if (Array.isArray(cleaned))
    return cleaned.map((one, at) => valueDigests(Array.isArray(value) ? value[at] : null, one, isVar));
  // What is left is a number, a boolean or null.
  if (!isObject(cleaned) || !isObject(value)) return cleaned as GoJson;
  return mapped(cleaned, (key, one) => (isVar && key === 'type' ? String(one) : valueDigests(value[key], one, isVar)));
}

function mapped(object: Readonly<Record<string, unknown>>, map: (key: string, value: unknown) => GoJson): GoJson {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(key, value)]));
}
