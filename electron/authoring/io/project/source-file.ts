/** One file of a project, and what is found in it. */
import { parseDocument } from 'yaml';
import type { ProjectDefinition, ProjectFile } from '../../../../member/api/project.ts';
import { ignoredRules } from '../../../contract/check-ignore.ts';
import { err, type Result } from '../../../../member/base/errors/result.ts';
import { conflictIn, lookAlikeWarnings, parseJson, withWarnings } from '../../../../member/base/files/text-checks.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { blankComments } from '../../check/yaml-comments.ts';
import type { Finding, Span } from '../../../../member/pipeline/check/finding.ts';
import { offsetOf, placeOf } from '../../../../member/pipeline/check/script-text.ts';
import { ignoredKeys } from '../../../../member/tasks/load/definition.ts';
import { readDocument } from '../../../../member/services/load/read-document.ts';
import { laterDocuments } from '../../../../member/io/documents/go-yaml.ts';

export interface Source {
  readonly path: string;
  readonly text: string;
  readonly kind: ProjectFile['kind'];
}

export interface FileFinding extends Finding {
  /** The key whose value is at fault. */
  readonly key?: string | undefined;
  /** Set if it is about the script or template that this file uses. */
  readonly scriptPath?: string;
}

export interface CheckedFile extends ProjectFile {
  readonly findings: readonly FileFinding[];
}

export const stemOf = (path: string): string => path.replace(/\.[^./]*$/, '');
export const idOf = (path: string): string => stemOf(path.slice(path.lastIndexOf('/') + 1));
export const isScript = ({ path }: Pick<Source, 'path'>): boolean => path.endsWith('.tick');

export function fileOf(
  source: Source,
  definition: ProjectDefinition | null,
  findings: readonly FileFinding[],
): CheckedFile {
  const said = ({ from, to, message }: FileFinding): string =>
    to === 0 ? message : `line ${placeOf(source.text, from).line}: ${message}`;
  const error = findings.find(({ severity }) => severity === 'error');
  return {
    ...source,
    definition: error === undefined ? definition : null,
    error: error === undefined ? null : said(error),
    uses: [],
    warnings: findings.filter(({ severity }) => severity === 'warning').map(said),
    findings,
  };
}

/** Adds the warnings and notes that the file doesn't turn off. */
export function withFindings(file: CheckedFile, more: readonly FileFinding[]): CheckedFile {
  const added = more.filter(({ rule }) => !ignoredRules(file).includes(rule));
  if (added.length === 0) return file;
  const { findings, warnings = [] } = fileOf(file, file.definition, [...file.findings, ...added]);
  return { ...file, findings, warnings };
}

export function broken(source: Source, message: string): CheckedFile {
  return fileOf(source, null, [findingIn(source, message)]);
}

/** Points at the line that the message names, or else at the first of its words that is a key or a value in the document. */
export function findingIn(
  source: Pick<Source, 'path' | 'text'>,
  message: string,
  severity: FileFinding['severity'] = 'error',
  rule = 'error',
): FileFinding {
  const [place = '', first, later, column = '1'] = /^line (\d+): | at line (\d+), column (\d+)/.exec(message) ?? [];
  const line = first ?? later;
  if (line === undefined) return { severity, rule, ...namedIn(source, message), message };
  const from = offsetOf(source.text, Number(line), Number(column));
  return { severity, rule, from, to: from + 1, message: message.replace(place, '') };
}

function namedIn(source: Pick<Source, 'path' | 'text'>, message: string): Span {
  const named =
    /invalid keys: ([\w-]+)|\bvar "?(\w+)|supplied for (\w+)|["']([\w./-]+)["']|(?:^|\.)([\w-]+)(?:: | must )/g;
  for (const [, ...words] of isScript(source) ? [] : message.replace(/^options: /, '').matchAll(named)) {
    const word = words.join('');
    const from = blankComments(source.text).search(
      new RegExp(String.raw`(?<![\w-])${word.replaceAll('.', '\\.')}(?![\w-])`),
    );
    if (from >= 0) return { from, to: from + word.length };
  }
  return { from: 0, to: 0 };
}

export function documentOf(source: Pick<Source, 'path' | 'text'>): Result<WireValue, string> {
  const document = documents.get(source) ?? parsedDocument(source);
  documents.set(source, document);
  return document;
}

/** Many checks need a file's document, and YAML is slow to parse. */
const documents = new WeakMap<object, Result<WireValue, string>>();

function parsedDocument({ path, text }: Pick<Source, 'path' | 'text'>): Result<WireValue, string> {
  const conflict = conflictIn(text);
  if (conflict !== undefined) return err(`line ${conflict.line}: ${conflict.message}`);
  const format = path.endsWith('.json') ? 'json' : 'yaml';
  const document = readDocument(format, text);
  if (document.ok) return document;
  // A member's JSON parser doesn't say where the error is.
  const strict = format === 'json' ? parseJson(text) : document;
  const error = (strict.ok ? document : strict).error.replace('error converting YAML to JSON: yaml:', 'invalid YAML:');
  return err(withWarnings(error, lookAlikeWarnings(text, format)));
}

/** The rule of the findings that say that a file was read only in part. */
export const partlyRead = 'ignored-key';

/** Notes on the parts of a document that a member skips. `known` has the keys that it reads, unless it refuses others. */
export function skippedParts(source: Pick<Source, 'path' | 'text'>, known?: readonly string[]): readonly FileFinding[] {
  const document = documentOf(source);
  if (!document.ok) return [];
  const keys = known === undefined ? [] : ignoredKeys(document.value, source.text, known);
  const rest = source.path.endsWith('.json') ? skippedJson(source.text) : laterDocuments(source.text);
  return [...keys, ...rest].map((message) => findingIn(source, message, 'note', partlyRead));
}

/** A member reads the first JSON value of a file, and the last of several equal keys. */
function skippedJson(text: string): readonly string[] {
  if (!parseJson(text).ok) return ['everything after the first JSON value is ignored. Give each value its own file'];
  const twice = parseDocument(text).errors.find(({ code }) => code === 'DUPLICATE_KEY');
  return twice === undefined
    ? []
    : [`line ${twice.linePos?.[0].line ?? 1}: this key replaces an earlier one of the same name`];
}
