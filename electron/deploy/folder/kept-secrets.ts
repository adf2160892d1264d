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
  variableCleaner,
  withPlaceholder,
  type FoundSecret,
  type Replace,
} from '../../../member/base/secrets/find-secrets.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { fitsPieces } from '../../../member/base/text/text-search.ts';
import { asSent, groupDefinitions, isHandler, isTask, mapTexts, textsIn, type Definition } from '../definition.ts';
import { withoutSecrets } from '../secrets.ts';
import type { HandlerDefinition } from '../server/definitions.ts';

export const secretMark = '__kept_secret__';

/** Replaces a secret with the mark. */
export const withMark: Replace = ({ by }) => (by === 'login' ? `${secretMark}@` : secretMark);

/** Exports up to release 0.3.0 wrote this word instead, and dropped a URL's login without a trace. */
const oldMark = new RegExp(String.raw`(?<![\w-])${placeholder}(?![\w-])`, 'g');

/** Fills the marks in a file's definition with the secrets from the member's version. */
export function withKeptSecrets(file: Definition, had: Definition): Definition {
  if (isHandler(file) && isHandler(had)) return restoreHandler(file, had);
  if (isHandler(file) || isHandler(had)) return file;

  const script = restoreScript(file.script, had.script);
  if (!isTask(file) || !isTask(had)) return { ...file, script };

  const clean = variableCleaner(had.script);
  const vars = mapEntries(file.vars, (variable, name) => {
    const deployed = had.vars[name]?.['value'];
    const value = restoreValue(variable['value'], deployed, (replace) => clean(name, deployed, replace));
    return { ...variable, value };
  });
  return { ...file, script, vars };
}

function mapEntries<A, B>(object: Readonly<Record<string, A>>, map: (value: A, key: string) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value, key)]));
}

/** The forms in which an export may have written something: with today's marks, and perhaps with the old ones. */
function exportedForms<T>(write: (replace: Replace) => T): readonly T[] {
  const current = write(withMark);
  const old = write(withPlaceholder);

  const hasOldMark = textsIn(old).some((text) => text.search(oldMark) >= 0);
  return hasOldMark ? [current, old] : [current];
}

function restoreHandler(file: HandlerDefinition, had: HandlerDefinition): HandlerDefinition {
  if (file.options === null || file.kind !== had.kind) return file;

  const options = mapEntries(file.options, (value, name) => {
    const isFromVariable = file.secretOptions?.includes(name) === true && !isObject(value);
    const deployed = had.options?.[name];
    const write = (replace: Replace): unknown => valueWithoutSecrets(name, deployed, replace);
    return isFromVariable ? value : restoreValue(value, deployed, write);
  });
  return { ...file, options };
}

/** `write` gives what an export writes for the deployed value. */
function restoreValue(value: unknown, deployed: unknown, write: (replace: Replace) => unknown): unknown {
  if (isObject(value) && isObject(deployed)) {
    const writePart = (key: string) => (replace: Replace) => Object(write(replace))[key];
    return mapEntries(value, (inner, key) => restoreValue(inner, deployed[key], writePart(key)));
  }

  const forms = exportedForms(write);
  const isKept = forms.some((form) => isDeepStrictEqual(form, value)) || isOlderExport(value, deployed, forms[0]);
  return isKept ? deployed : value;
}

/** The words of a URL that exports before 1.0.0 could take for a key. */
export const longWords = /[\w-]{16,}/g;

/**
 * Whether an export before 1.0.0 may have written this for the real value, for which today's writes `exported`. It may
 * have left some secrets in, and marked some long words. All else must be the same.
 */
function isOlderExport(value: unknown, real: unknown, exported: unknown): boolean {
  if (Array.isArray(value) && Array.isArray(real) && Array.isArray(exported)) {
    const fits = (item: unknown, index: number): boolean =>
      item === real[index] || isOlderExport(item, real[index], exported[index]);
    return value.length === real.length && value.every(fits);
  }
  if (typeof value !== 'string' || typeof real !== 'string' || typeof exported !== 'string') return false;
  if (!value.includes(secretMark)) return false;

  const widest = exported.includes('://') ? exported.replace(longWords, secretMark) : exported;
  return fitsPieces(real, value.split(secretMark), 1) && fitsPieces(value, widest.split(secretMark), 1);
}

function restoreScript(script: string, deployed: string): string {
  const originals = exportedLines(deployed);
  const byForm = grouped(
    originals.flatMap(({ real, forms }) => forms.map((form) => ({ real, form }))),
    ({ form }) => form,
  );
  const candidatesFor = (line: string): readonly string[] => {
    const matches = byForm.get(line) ?? originals.filter(({ real, forms }) => isOlderExport(line, real, forms[0]));
    return matches.map(({ real }) => real);
  };

  const lines = script.split(/\r?\n/);
  const timesSeen = new Map<string, number>();

  const restored = lines.map((line) => {
    const candidates = candidatesFor(line);
    const position = timesSeen.get(line) ?? 0;
    timesSeen.set(line, position + 1);

    // Lines that look alike but hold different secrets can only be told apart by their order.
    if (new Set(candidates).size > 1) {
      const count = lines.filter((other) => other === line).length;
      if (count !== candidates.length || hasMovedLines(deployed, script)) return line;
    }

    return candidates[position] ?? line;
  });

  return restored.join(script.includes('\r\n') ? '\r\n' : '\n');
}

interface ExportedLine {
  readonly real: string;
  /** What an export may have written for it. Today's comes first. */
  readonly forms: readonly string[];
}

function exportedLines(script: string): readonly ExportedLine[] {
  // A secret may span lines, so each is first replaced by its number, between two private-use characters.
  const secrets: FoundSecret[] = [];
  const numbered = scriptWithoutSecrets(script, (secret) => {
    secrets.push(secret);
    return `\u{E000}${secrets.length - 1}\u{E001}`;
  });

  const fillIn = (line: string, replace: Replace): string =>
    line.replace(/\u{E000}(\d+)\u{E001}/gu, (whole, index: string) => {
      const secret = secrets[Number(index)];
      return secret === undefined ? whole : replace(secret);
    });

  return numbered.split(/\r?\n/).map((line) => ({
    real: fillIn(line, ({ text }) => text),
    forms: [...new Set(exportedForms((replace) => fillIn(line, replace)))],
  }));
}

function hasMovedLines(before: string, after: string): boolean {
  const trimmedLines = (script: string): string[] => script.split('\n').map((line) => line.trim());
  const parts = diffArrays(trimmedLines(scriptWithoutSecrets(before)), trimmedLines(withOldMarks(after)));

  const removedLines = new Set(parts.filter(({ removed }) => removed).flatMap(({ value }) => value));
  const addedLines = parts.filter(({ added }) => added).flatMap(({ value }) => value);
  return addedLines.some((line) => line !== '' && removedLines.has(line));
}

/** Turns today's marks into what an old export would have written. */
export const withOldMarks = (text: string): string =>
  text.replaceAll(`${secretMark}@`, '').replaceAll(secretMark, placeholder);

/**
 * Counts the marks that a definition still has. The old mark is an ordinary word too, so it counts only where an export
 * would have put it. In the path of a URL, even that leaves a doubt.
 */
export function marksIn(definition: Definition | null): { readonly certain: number; readonly doubtful: number } {
  const sent = asSent(definition);
  if (sent === null) return { certain: 0, doubtful: 0 };

  // Each old mark becomes something that looks like a key. The search for secrets then shows in what place it stands.
  const fakeKey = 'K'.repeat(20);
  const probe = mapTexts(sent, (text) => text.replace(oldMark, fakeKey));
  const places: FoundSecret['by'][] = [];
  withoutSecrets(groupDefinitions([probe]), ({ text, by }) => {
    if (text === fakeKey) places.push(by);
    return text;
  });

  const countOld = (place: FoundSecret['by']): number => places.filter((by) => by === place).length;
  const currentMarks = textsIn(sent).join().split(secretMark).length - 1;
  return { certain: currentMarks + countOld('name') + countOld('assignment'), doubtful: countOld('path') };
}

/**
 * Fills each `${NAME}` that has no value with the member's text, provided that the rest of the text fits. Undefined if it
 * doesn't. With `isBlind`, the member's text is unknown, so it always fits.
 */
export function withUnsetKept(value: unknown, deployed: unknown, isBlind: boolean): unknown {
  if (typeof value === 'string') return fillUnsetText(value, deployed, isBlind);
  if (typeof value !== 'object' || value === null) return value;

  const deployedParts = new Map(typeof deployed === 'object' ? Object.entries(deployed ?? {}) : []);
  const parts = new Map<string, unknown>();
  for (const [key, part] of Object.entries(value)) {
    const filled = withUnsetKept(part, deployedParts.get(key), isBlind);
    if (filled === undefined) return undefined;
    parts.set(key, filled);
  }

  return Array.isArray(value) ? [...parts.values()] : Object.fromEntries(parts);
}

function fillUnsetText(text: string, deployed: unknown, isBlind: boolean): string | undefined {
  const literals = text.split(/(?<!\$)\$\{[A-Za-z_]\w*\}/).map((part) => part.replaceAll('$${', '${'));
  if (literals.length === 1) return literals[0];
  if (typeof deployed !== 'string') return isBlind ? text : undefined;

  return isBlind || fitsPieces(deployed, literals, 1) ? deployed : undefined;
}
