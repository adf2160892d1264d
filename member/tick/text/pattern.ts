/** Regular expressions in Go's syntax (RE2), with linear matching time. Compiled patterns are cached. */
import { RE2JS, RE2JSException } from 're2js';
import { countText, spend, timed, TooMuchWork } from '../../base/cores/work.ts';
import { nativeTest } from './native-pattern.ts';

export interface Pattern {
  /** Whether the pattern matches anywhere in the text. */
  test(text: string): boolean;
  /** Like Go's `ReplaceAllString`: `$1` and `${name}` in the replacement refer to groups. */
  replaceAll(text: string, replacement: string): string;
}

const cache = new Map<string, Pattern>();
const cacheLimit = 1000;

/** Returns the error that Go would report for this pattern, or undefined if the pattern is valid. */
export function checkPattern(source: string): string | undefined {
  const compiled = compile(source);
  return typeof compiled === 'string' ? compiled : undefined;
}

/** `source` must be a valid pattern (see `checkPattern`). */
export function patternOf(source: string): Pattern {
  const compiled = compile(source);
  if (typeof compiled === 'string') throw new Error(`pattern was not checked: ${compiled}`);
  return compiled;
}

function compile(source: string): Pattern | string {
  const known = cache.get(source);
  if (known !== undefined) return known;
  let program: RE2JS;
  if (sizeOf(source) > longestProgram)
    return `expression too large: at most ${longestProgram} characters are allowed after expanding repetitions`;
  try {
    program = RE2JS.compile(source);
  } catch (error) {
    if (error instanceof RE2JSException) return error.message.includes('`') ? error.message : `${error.message}: \`\``;
    throw error;
  }
  const test = (text: string): boolean => measured(program, text, () => program.test(text));
  const pattern: Pattern = {
    test: nativeTest(source, test) ?? test,
    replaceAll: (text, replacement) => replaceMatches(program, text, replacement),
  };
  if (cache.size >= cacheLimit) cache.clear();
  cache.set(source, pattern);
  return pattern;
}

/**
 * Maximum number of characters in a pattern after its repetitions are expanded (`a{100}` counts as 100). Each character
 * takes a few microseconds to compile.
 */
const longestProgram = 50_000;
/**
 * Limits on the cost of one regex match, in steps (text length times pattern length). If a match needs at least
 * `measuredSteps`, its CPU time is measured. If it needs more than `mostSteps`, it is rejected.
 */
const measuredSteps = 100_000;
const mostSteps = 20_000_000;

/**
 * The pattern's expanded length, where `a{100}` counts as a hundred letters. For an invalid pattern this is only an
 * estimate.
 */
function sizeOf(source: string): number {
  const before: number[] = [];
  let size = 0;
  let atom = 0;
  for (let at = 0; at < source.length; at++) {
    const sign = source[at];
    if (sign === '(') {
      before.push(size);
      size = 0;
      atom = 0;
    } else if (sign === ')') {
      atom = size + 1;
      size = (before.pop() ?? 0) + atom;
    } else if (sign === '{') {
      const [all = '', low = '', high = ''] = /^\{(\d+)(?:,(\d*))?\}/.exec(source.slice(at, at + 16)) ?? [];
      size += atom * Math.max(0, Number(low) - 1, Number(high) - 1);
      at += Math.max(0, all.length - 1);
    } else {
      if (sign === '\\') at++;
      atom = 1;
      size++;
    }
  }
  return before.reduce((sum, part) => sum + part, size);
}

/**
 * Runs a match within the step limits. Matching is linear in the text's length, but a large pattern on a long string
 * can still take minutes.
 */
function measured<T>(program: RE2JS, text: string, match: () => T): T {
  const steps = text.length * program.programSize();
  if (steps < measuredSteps) return match();
  if (steps > mostSteps)
    throw new TooMuchWork(
      `stopped, because a string of ${text.length} characters is too long for the regular expression ${program.pattern().slice(0, 100)}`,
    );
  return timed(match);
}

/** The estimated cost of one match and its replacement. It counts against the work limit (see `spend`). */
const matchWork = 1_200;

function replaceMatches(program: RE2JS, text: string, replacement: string): string {
  const matcher = program.matcher(text);
  const template = parseTemplate(replacement, program.namedGroups());
  let out = '';
  let copiedTo = 0;
  while (measured(program, text, () => matcher.find())) {
    spend(matchWork);
    const start = matcher.start();
    const end = matcher.end();
    // Skip an empty match that directly follows another match or falls inside a surrogate pair.
    if ((end <= copiedTo && start !== 0) || (start === end && isWithinPair(text, start))) continue;
    out += text.slice(copiedTo, start);
    for (const part of template)
      out +=
        typeof part === 'string' ? part : part < 0 || part > program.groupCount() ? '' : (matcher.group(part) ?? '');
    copiedTo = end;
  }
  return countText(out + text.slice(copiedTo));
}

function isWithinPair(text: string, at: number): boolean {
  const before = text.charCodeAt(at - 1);
  const after = text.charCodeAt(at);
  return before >= 0xd800 && before <= 0xdbff && after >= 0xdc00 && after <= 0xdfff;
}

/**
 * Splits a replacement such as `a$1` into literal text and group numbers: `['a', 1]`. A reference to an unknown group
 * name becomes -1. A dollar sign without a name stays literal text.
 */
function parseTemplate(replacement: string, groups: Readonly<Record<string, number>>): (string | number)[] {
  const parts: (string | number)[] = [];
  let from = 0;
  for (const match of replacement.matchAll(/\$(?:\$|(?:\{([\p{L}\p{Nd}_]+)\}|([\p{L}\p{Nd}_]+)))/gu)) {
    parts.push(replacement.slice(from, match.index));
    from = match.index + match[0].length;
    const name = match[1] ?? match[2];
    if (name === undefined) parts.push('$');
    else parts.push(/^\d+$/.test(name) ? Number(name) : (groups[name] ?? -1));
  }
  parts.push(replacement.slice(from));
  return parts;
}
