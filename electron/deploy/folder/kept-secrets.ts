/**
 * An export writes a mark in place of each secret. Here the marks get their secrets back: a line or a value takes the
 * member's version if an export of that member would write exactly this line or value. This module has no side effects.
 */
import { isDeepStrictEqual } from 'node:util';
import { diffArrays } from 'diff';
import {
  placeholder,
  scriptWithoutSecrets,
  valueWithoutSecrets,
  withPlaceholder,
  type FoundSecret,
  type Replace,
} from '../../../member/base/find-secrets.ts';
import { isObject } from '../../../member/base/shape.ts';
import { asSent, groupDefinitions, isHandler, isTask, textsIn, type Definition } from '../definition.ts';
import { withoutSecrets } from '../secrets.ts';

export const secretMark = '__kept_secret__';
export const withMark: Replace = ({ by }) => (by === 'login' ? `${secretMark}@` : secretMark);

/** Exports up to release 0.3.0 wrote this word instead, and dropped a URL's login without a trace. */
const oldMark = new RegExp(String.raw`(?<![\w-])${placeholder}(?![\w-])`, 'g');

/** `keepsLogins`: whether a URL without a login, and without any mark, stands for the member's URL with its login. */
export function withKeptSecrets(own: Definition, had: Definition, keepsLogins: boolean): Definition {
  const formsOf = <T>(exported: (replace: Replace) => T): readonly T[] => {
    const old = exported(withPlaceholder);
    const isOld = keepsLogins || textsIn(old).some((text) => text.search(oldMark) >= 0);
    return [exported(withMark), ...(isOld ? [old] : [])];
  };
  const kept = (name: string, value: unknown, theirs: unknown): unknown => {
    if (isObject(value) && isObject(theirs)) return mapped(value, (one, key) => kept(key, one, theirs[key]));
    const forms = formsOf((replace) => valueWithoutSecrets(name, theirs, replace));
    return forms.some((form) => isDeepStrictEqual(form, value)) ? theirs : value;
  };
  if (isHandler(own) || isHandler(had)) {
    if (!isHandler(own) || !isHandler(had) || own.options === null || own.kind !== had.kind) return own;
    const filled = new Set(own.secretOptions);
    const keptOption = (value: unknown, name: string): unknown =>
      filled.has(name) && !isObject(value) ? value : kept(name, value, had.options?.[name]);
    return { ...own, options: mapped(own.options, keptOption) };
  }
  const script = keptScript(own.script, had.script, formsOf);
  if (!isTask(own) || !isTask(had)) return { ...own, script };
  const vars = mapped(own.vars, (one, name) => ({
    ...one,
    value: kept(name, one['value'], had.vars[name]?.['value']),
  }));
  return { ...own, script, vars };
}

export function mapped<A, B>(
  object: Readonly<Record<string, A>>,
  map: (value: A, key: string) => B,
): Record<string, B> {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value, key)]));
}

function keptScript(own: string, had: string, formsOf: (exported: (replace: Replace) => string) => readonly string[]) {
  // A secret may span lines, so each is first replaced by its number.
  const found: FoundSecret[] = [];
  const numbered = scriptWithoutSecrets(had, (secret) => `\u{E000}${found.push(secret) - 1}\u{E001}`);
  if (found.length === 0) return own;
  const written = (line: string, replace: Replace): string =>
    line.replace(/\u{E000}(\d+)\u{E001}/gu, (number, at: string) => {
      const secret = found[Number(at)];
      return secret === undefined ? number : written(replace(secret), replace);
    });
  const theirs = new Map<string, string[]>();
  for (const line of numbered.split(/\r?\n/))
    for (const form of new Set(formsOf((replace) => written(line, replace))))
      theirs.set(form, [...(theirs.get(form) ?? []), written(line, ({ text }) => text)]);
  const lines = own.split(/\r?\n/);
  const seen = new Map<string, number>();
  const filled = lines.map((line) => {
    const real = theirs.get(line) ?? [];
    const at = seen.get(line) ?? 0;
    seen.set(line, at + 1);
    // Lines that look alike but hold different secrets can only be told apart by their order.
    const areTwins = new Set(real).size > 1;
    const isUnsure = areTwins && (lines.filter((one) => one === line).length !== real.length || hasMoved(had, own));
    return isUnsure ? line : (real[at] ?? line);
  });
  return filled.join(own.includes('\r\n') ? '\r\n' : '\n');
}

function hasMoved(before: string, after: string): boolean {
  const linesOf = (script: string): string[] => script.split('\n').map((line) => line.trim());
  const parts = diffArrays(linesOf(scriptWithoutSecrets(before)), linesOf(withOldMarks(after)));
  const gone = new Set(parts.flatMap(({ removed, value }) => (removed ? value : [])));
  return parts.some(({ added, value }) => added && value.some((line) => line !== '' && gone.has(line)));
}

export const withOldMarks = (text: string): string =>
  text.replaceAll(`${secretMark}@`, '').replaceAll(secretMark, placeholder);

/**
 * Counts the marks that a definition still has. The old mark is an ordinary word too, so it counts only where an export
 * would have put it. In the path of a URL, even that leaves a doubt.
 */
export function marksIn(definition: Definition | null): { readonly certain: number; readonly doubtful: number } {
  const sent = asSent(definition);
  if (sent === null) return { certain: 0, doubtful: 0 };
  const key = 'K'.repeat(20);
  const probe: Definition = JSON.parse(JSON.stringify(sent), (_, value: unknown) =>
    typeof value === 'string' ? value.replace(oldMark, key) : value,
  );
  const places: FoundSecret['by'][] = [];
  withoutSecrets(groupDefinitions([probe]), ({ text, by }) => (text === key && places.push(by), text));
  const count = (wanted: FoundSecret['by']): number => places.filter((by) => by === wanted).length;
  const marks = textsIn(sent).join().split(secretMark).length - 1;
  return { certain: marks + count('name') + count('assignment'), doubtful: count('path') };
}

/**
 * Where `${NAME}` has no value, the member keeps its own text, provided that the rest of the text fits. Undefined if it
 * doesn't. With `isBlind`, the member's text is unknown, so it always fits.
 */
export function withUnsetKept(value: unknown, theirs: unknown, isBlind: boolean): unknown {
  if (typeof value === 'string') {
    const parts = value.split(/(?<!\$)\$\{[A-Za-z_]\w*\}/).map((part) => part.replaceAll('$${', '${'));
    if (parts.length === 1) return parts[0];
    const pattern = new RegExp(`^${parts.map((part) => part.replace(/[^\w\s]/g, String.raw`\$&`)).join('.+')}$`, 's');
    return typeof theirs === 'string' && (isBlind || pattern.test(theirs)) ? theirs : isBlind ? value : undefined;
  }
  if (typeof value !== 'object' || value === null) return value;
  const inTheirs = new Map(Object.entries(typeof theirs === 'object' ? (theirs ?? {}) : {}));
  const kept = Object.entries(value).map(
    ([key, one]) => [key, withUnsetKept(one, inTheirs.get(key), isBlind)] as const,
  );
  if (kept.some(([, one]) => one === undefined)) return undefined;
  return Array.isArray(value) ? kept.map(([, one]) => one) : Object.fromEntries(kept);
}
