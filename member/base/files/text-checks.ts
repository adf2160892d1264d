/**
 * Checks a document's text before its parser sees it. Text pasted from a web page or a chat often contains characters
 * that look right but aren't, and parsers either misread these or report something unrelated.
 */
import { errorText } from '../errors/error-text.ts';
import { err, ok, type Result } from '../errors/result.ts';
import { sizeLimits } from './size-limits.ts';
import { lineAt } from './text-decoding.ts';

export type Syntax = 'tick' | 'toml' | 'yaml' | 'json';

// Closing quotes are optional, so that an unterminated string is scanned only once.
const doubleQuoted = String.raw`"[^"\\]*(?:\\[^][^"\\]*)*"?`;
const tripled = (quote: string): string => `${quote.repeat(3)}[^]*?(?:${quote.repeat(3)}|$)`;
/** In YAML, a quote is special only at the start of a value. */
const yamlValueStart = String.raw`(?<=(?:^|\n|[-:?][ \t]|[[{,]|":)[ \t\u00A0]{0,200})`;
const yamlBlock = String.raw`(?<=(?:^|\n)( {0,200})[^ \n][^\n]{0,200} )[|>][-+\d]{0,2}(?=\n)(?:\n+\1 [^\n]*)*`;

/** Matches the strings and comments of each syntax. Any character is allowed there. */
const freeText: Readonly<Record<Syntax, RegExp>> = {
  tick: anyOf('//.*', tripled("'"), String.raw`'[^'\\]*(?:\\[^][^'\\]*)*'?`, doubleQuoted, '~ */.*?/'),
  toml: anyOf('#.*', tripled("'"), tripled('"'), String.raw`'[^'\n]*'?`, doubleQuoted),
  yaml: anyOf(
    String.raw`(?<![^ \t\n])#.*`,
    `(?=['"])${yamlValueStart}(?:'[^']*(?:''[^']*)*'?|${doubleQuoted})`,
    `(?=[|>])${yamlBlock}`,
  ),
  json: anyOf(doubleQuoted),
};

function anyOf(...patterns: readonly string[]): RegExp {
  return new RegExp(patterns.join('|'), 'g');
}

/** Replaces strings and comments with filler. Offsets stay the same. */
function structureOf(text: string, syntax: Syntax): string {
  return text.replace(freeText[syntax], (free) => '_'.repeat(free.length));
}

const curlyQuotes = /[\u2018-\u201F]/;
const lookAlikes = [
  { pattern: /[\u00A0\u2007\u202F]/, name: 'a no-break space', fix: 'Replace it with a normal space' },
  { pattern: /[\u00AD\u200B\u2060\uFEFF]/, name: 'an invisible character', fix: 'Delete it' },
  { pattern: /^```/m, name: 'a Markdown code fence', fix: 'Delete this line and the closing one' },
  { pattern: curlyQuotes, name: 'a curly quote', fix: `Use a straight quote, ' or "` },
];
const yamlCurlyQuotes = new RegExp(`(?=${curlyQuotes.source})${yamlValueStart}.`);

/** Names the first look-alike character of each kind that is outside quotes and comments. */
export function lookAlikeWarnings(text: string, syntax: Syntax): readonly string[] {
  if (!lookAlikes.some(({ pattern }) => pattern.test(text))) return [];
  const structure = structureOf(text, syntax);
  return lookAlikes.flatMap(({ pattern, name, fix }) => {
    const at = structure.search(syntax === 'yaml' && pattern === curlyQuotes ? yamlCurlyQuotes : pattern);
    if (at < 0) return [];
    const code = text.charCodeAt(at).toString(16).toUpperCase().padStart(4, '0');
    return [
      `line ${lineAt(text, at)}: there is ${name}${text[at] === '`' ? '' : ` (U+${code})`} outside quotes. ${fix}`,
    ];
  });
}

/** The first marker of a merge conflict that git has left in the text, if any. */
export function conflictIn(text: string): { readonly line: number; readonly message: string } | undefined {
  const at = text.search(/^(?:<{7}|>{7}) \S/m);
  if (at < 0) return undefined;
  return { line: lineAt(text, at), message: 'This is a conflict marker from git. Resolve the merge conflict.' };
}

/** Appends the warnings to a parser's error, because they often name its real cause. */
export function withWarnings(error: string, warnings: readonly string[]): string {
  return warnings.length === 0 ? error : `${error} (${warnings.join('; ')})`;
}

const tooDeep = `the document is nested deeper than the limit of ${sizeLimits.nestingLevels} levels`;

/** Call this before parsing. Returns the reason to refuse the text, or undefined. */
export function nestingProblem(text: string, syntax: Exclude<Syntax, 'tick'>): string | undefined {
  const tokens = syntax === 'yaml' ? /[[\]{}]|[-?:](?= )|\n *(?=[^ \n])/g : /[[\]{}]/g;
  const indents: number[] = [];
  let [brackets, inLine] = [0, 0];
  for (const { 0: token, index } of structureOf(text, syntax).matchAll(tokens)) {
    if (token === '[' || token === '{') brackets++;
    else if (token === ']' || token === '}') brackets = Math.max(0, brackets - 1);
    else if (brackets > 0) continue;
    else if (token.startsWith('\n')) {
      while ((indents.at(-1) ?? 0) >= token.length) indents.pop();
      indents.push(token.length);
      inLine = 0;
    } else inLine++;
    if (brackets + indents.length + inLine > sizeLimits.nestingLevels)
      return `line ${lineAt(text, index + 1)}: ${tooDeep}`;
  }
  return undefined;
}

/** Call this after parsing YAML, where an alias can make a value contain itself. */
export function aliasProblem(value: unknown, depth = 0): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (depth > sizeLimits.nestingLevels) return `${tooDeep}: an alias (*name) refers to the value that contains it`;
  for (const part of value instanceof Map ? value.values() : Object.values(value)) {
    const problem = aliasProblem(part, depth + 1);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Runs a YAML parser that throws, with the checks for nesting. The error is one line, without an excerpt. */
export function parseYamlWith(parse: (text: string) => unknown, text: string): Result<unknown, string> {
  const deep = nestingProblem(text, 'yaml');
  if (deep !== undefined) return err(deep);
  try {
    const value = parse(text);
    const endless = aliasProblem(value);
    return endless === undefined ? ok(value) : err(endless);
  } catch (error) {
    return err(errorText(error).replace(/:?\n.*/s, ''));
  }
}

/** Parses strict JSON. The error names the line if it is known, and never quotes the text, which may hold secrets. */
export function parseJson(text: string): Result<unknown, string> {
  const deep = nestingProblem(text, 'json');
  if (deep !== undefined) return err(deep);
  try {
    return ok(JSON.parse(text));
  } catch (error) {
    if (text.trim() === '') return err('not valid JSON: the file is empty');
    const habit = /,\s*[}\]]|\/[/*]|#|'/.exec(structureOf(text, 'json'));
    const at = habit?.index ?? Number(/at position (\d+)/.exec(errorText(error))?.[1]);
    const rule = habit === null ? '' : ', which allows no comments, single quotes or trailing commas';
    return err(`${Number.isNaN(at) ? '' : `line ${lineAt(text, at)}: `}not valid JSON${rule}`);
  }
}
