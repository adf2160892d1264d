/**
 * The completions available at a position in a script, with their descriptions. This module has no editor dependency,
 * which makes it easy to test.
 */
import { objectAtEnd } from '../define.ts';
import type { Help } from '../../base/rules/help.ts';
import { offersOf, type Offer } from '../../tick/evaluate/offers.ts';
import { functionHelp } from '../../tick/lambda/functions/help.ts';
import { functionLibrary } from '../../tick/lambda/functions/library.ts';
import type { DataNames } from './data-names.ts';
import { placeAtEnd, type OpenCall, type ScriptPlace } from './script-place.ts';

export interface Word {
  /** The name as it is written in a script. */
  readonly name: string;
  /** For a call, its argument types. Otherwise, where the name comes from, such as `field of cpu`. */
  readonly detail: string;
  readonly help: Help | undefined;
  /** True if the name is followed by parentheses. */
  readonly isCall: boolean;
}

export interface Words {
  /** The start of the word being typed. */
  readonly from: number;
  readonly words: readonly Word[];
  /**
   * True if the completion list should open only when the user asks for it, for example right after a complete call.
   */
  readonly isUnasked?: boolean;
}

const signed = /(?<!\d)([|.])\s*([\p{L}_][\p{L}\p{N}_]*)?$/u;
const plainWord = /(?<![\p{L}\p{N}_])\p{N}*([\p{L}_][\p{L}\p{N}_]*)$/u;

/** `text` is everything before the cursor. */
export function wordsAtEnd(text: string, names: DataNames): Words | null {
  const place = placeAtEnd(text);
  if (place.kind === 'comment' || place.kind === 'regex') return null;
  if (place.kind === 'reference') return { from: place.start + 1, words: columnWords(text, names) };
  if (place.kind === 'string') return stringWords(text, place, names);
  const [before, sign = '', typed = ''] = signed.exec(text) ?? [];
  if (before !== undefined && !place.isInLambda) {
    const words = offersAtEnd(text.slice(0, text.length - before.length))
      .filter((offer) => offer.sign === sign)
      .map(wordOf);
    return { from: text.length - typed.length, words };
  }
  const [, word = ''] = plainWord.exec(text) ?? [];
  const from = text.length - word.length;
  const variables = [...text.matchAll(/^[ \t]*var\s+([\p{L}_][\p{L}\p{N}_]*)/gmu)].map(([, name = '']) =>
    plain(name, 'variable'),
  );
  const words = [...variables, ...(place.isInLambda ? lambdaWords : statementWords)];
  return { from, words, isUnasked: word === '' };
}

/** Describes the word between these offsets. Null if it is not part of the language. */
export function wordAt(script: string, from: number, to: number): Word | null {
  const before = script.slice(0, from);
  const name = script.slice(from, to);
  const place = placeAtEnd(before);
  if (place.kind !== 'code') return null;
  const [, sign] = /([|.])\s*$/.exec(before) ?? [];
  if (sign === undefined) return place.isInLambda ? (functions.find((word) => word.name === name) ?? null) : null;
  const offers = offersAtEnd(before.slice(0, before.lastIndexOf(sign)));
  const found = offers.find((offer) => offer.sign === sign && isSameName(offer.name, name));
  return found === undefined ? null : wordOf(found);
}

/** Compares two names, allowing for the fact that scripts may capitalise the first letter. */
function isSameName(known: string, written: string): boolean {
  return known.slice(1) === written.slice(1) && known.charAt(0) === written.charAt(0).toLowerCase();
}

function offersAtEnd(script: string): readonly Offer[] {
  const object = objectAtEnd(script);
  return object === undefined ? [] : offersOf(object.definition);
}

function wordOf({ name, args, rest, help }: Offer): Word {
  // Names are stored with a lower-case first letter, so `URL` is stored as `uRL`. Offer it as people write it: `URL`.
  const written = /^[a-z][A-Z]{2}/.test(name) ? name.charAt(0).toUpperCase() + name.slice(1) : name;
  const types = [...args, ...(rest === undefined ? [] : [`${rest}…`])];
  return { name: written, detail: `(${types.join(', ')})`, help, isCall: true };
}

const functions: readonly Word[] = [...functionLibrary].map(([name, { signatures }]) => {
  const forms = signatures.map(({ args, kernel }) => `(${args.join(', ')}) → ${kernel.result}`);
  return { name, detail: forms[0] ?? '()', help: functionHelp[name], isCall: true };
});

function plain(name: string, detail = ''): Word {
  return { name, detail, help: undefined, isCall: false };
}

const lambdaWords = [...functions, ...['AND', 'OR', 'TRUE', 'FALSE'].map((name) => plain(name))];
const statementWords = ['var', 'stream', 'batch', 'dbrp', 'lambda', 'TRUE', 'FALSE'].map((name) => plain(name));

/** Fields, tags, and the names that the script defines with `.as()`. */
function columnWords(text: string, names: DataNames): readonly Word[] {
  const own = [...text.matchAll(/\.as\(([^()]*)\)/g)].flatMap(([, list = '']) =>
    [...list.matchAll(/'([^']+)'/g)].map(([, name = '']) => plain(name, 'from .as()')),
  );
  return distinct([...own, ...fieldWords(text, names), ...tagWords(text, names)]);
}

function fieldWords(text: string, names: DataNames): readonly Word[] {
  return measurementsOf(text, names).flatMap(({ name, fields }) =>
    fields.map((field) => plain(field, `field of ${name}`)),
  );
}

function tagWords(text: string, names: DataNames): readonly Word[] {
  return measurementsOf(text, names).flatMap(({ name, tags }) => tags.map((tag) => plain(tag.name, `tag of ${name}`)));
}

/** The known measurements that the script in `text` selects, or all known measurements if it selects none of them. */
function measurementsOf(text: string, { measurements }: DataNames): DataNames['measurements'] {
  const read = new Set([...text.matchAll(/\.measurement\('([^']*)'\)/g)].map(([, name]) => name));
  const found = measurements.filter(({ name }) => read.has(name));
  return found.length === 0 ? measurements : found;
}

const takesTags = new Set(['groupBy', 'tag', 'on', 'exclude', 'flatten']);

function stringWords(text: string, { start, calls, isInLambda }: ScriptPlace, names: DataNames): Words | null {
  const call = calls.at(-1);
  const words = isInLambda
    ? tagValues(text.slice(0, start), names)
    : call === undefined
      ? []
      : argumentWords(text, call, names);
  return words.length === 0 ? null : { from: start + 1, words: distinct(words) };
}

function argumentWords(text: string, { sign, name }: OpenCall, names: DataNames): readonly Word[] {
  if (name === 'measurement') return names.measurements.map((each) => plain(each.name));
  if (name === 'database') return names.databases.map((each) => plain(each));
  if (name === 'retentionPolicy') return names.retentionPolicies.map((each) => plain(each));
  if (takesTags.has(name)) return tagWords(text, names);
  const reads = name === 'field' || (sign === '|' && objectKind(name) === 'field');
  return reads ? fieldWords(text, names) : [];
}

/** Returns `field` if the node's first argument is the name of a field, as in `|mean('usage')`. */
function objectKind(node: string): 'field' | null {
  const offer = offersAtEnd('stream|from()').find((each) => each.sign === '|' && each.name === node);
  return offer?.args.includes('string') === true || offer?.name === 'changeDetect' ? 'field' : null;
}

/** Suggests a tag's values after a comparison such as `"host" ==`. */
function tagValues(before: string, names: DataNames): readonly Word[] {
  const [, tag] = /"([^"]+)"\s*[=!]=\s*$/.exec(before) ?? [];
  return measurementsOf(before, names).flatMap(({ tags }) =>
    tags.filter(({ name }) => name === tag).flatMap(({ values }) => values.map((each) => plain(each))),
  );
}

function distinct(words: readonly Word[]): readonly Word[] {
  return [...new Map(words.toReversed().map((word) => [word.name, word])).values()].toReversed();
}
