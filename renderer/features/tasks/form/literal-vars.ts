/** Reads the vars of a script that have a literal value, and replaces one such literal. This module has no side effects. */
import { ScriptText } from '../../../../member/pipeline/check/script-text.ts';
import { partsOf } from '../../../../member/pipeline/graph/node-lambdas.ts';
import type { Node, StatementNode } from '../../../../member/tick/syntax/node.ts';
import { parseScript } from '../../../../member/tick/syntax/parser.ts';
import type { ScriptVar } from '../../../shared/api/tasks.ts';
import { stringLiteral } from '../../../shared/rules/tick-literals.ts';
import { templateRows, textOf, type TemplateRow } from './template-vars.ts';

export interface LiteralVar extends ScriptVar {
  readonly name: string;
  /** Where its value is written. */
  readonly from: number;
  readonly to: number;
}

export function literalVars(script: string): readonly LiteralVar[] {
  const program = parseScript(script);
  if (!program.ok) return [];

  const text = new ScriptText(script);
  const { statements } = program.value;
  const descriptions = describeVars(statements, script, text);

  return statements.flatMap((statement) => {
    if (statement.kind !== 'declaration') return [];

    const span = findSpan(statement.value, text);
    if (span === undefined) return [];

    const literal = readLiteral(statement.value, script.slice(span.from, span.to));
    const description = descriptions.get(statement) ?? '';
    return literal === undefined ? [] : [{ ...literal, ...span, name: statement.name.name, description }];
  });
}

/** The comment above each declaration. */
function describeVars(statements: readonly StatementNode[], script: string, text: ScriptText): Map<object, string> {
  const comments = statements.flatMap((statement) => {
    if (statement.kind !== 'declaration' && statement.kind !== 'type-declaration') return [];

    const { words, isAtTop } = commentAbove(script, text.tokenAt(statement.name.position)?.from ?? 0);
    return { statement, words, isAtTop };
  });

  // A comment at the very top is about the whole script, if the other vars have none.
  const areOthersDescribed = comments.some(({ words, isAtTop }) => !isAtTop && words !== '');
  const isTopAboutScript = comments.length > 1 && !areOthersDescribed;
  const aboutVars = comments.filter(({ isAtTop }) => !(isAtTop && isTopAboutScript));
  return new Map(aboutVars.map(({ statement, words }) => [statement, words]));
}

/** The comment lines directly above a declaration. `isAtTop` is true if nothing comes before them. */
function commentAbove(script: string, offset: number): { readonly words: string; readonly isAtTop: boolean } {
  const above = script.slice(0, offset).split('\n').slice(0, -1);
  const start = above.findLastIndex((line) => !line.trimStart().startsWith('//')) + 1;
  const lines = above.slice(start).map((line) => line.trim().replace(/^\/+\s*/, ''));
  return { words: lines.join(' '), isAtTop: above.slice(0, start).every((line) => line.trim() === '') };
}

/** Where a value is written in the script. */
function findSpan(value: Node, text: ScriptText): Pick<LiteralVar, 'from' | 'to'> | undefined {
  const parts = value.kind === 'list' ? [value, ...value.items] : partsOf(value);
  const tokens = parts.flatMap(({ position }) => text.tokenAt(position) ?? []).sort((a, b) => a.from - b.from);

  const first = tokens[0];
  const last = tokens.at(-1);
  return first === undefined || last === undefined ? undefined : { from: first.from, to: text.endOfValue(last) };
}

/** The value of a literal, whose text is `source`. Undefined for anything that a field could not edit. */
function readLiteral(node: Node, source: string): Pick<ScriptVar, 'type' | 'value'> | undefined {
  switch (node.kind) {
    case 'int':
      return Number.isSafeInteger(Number(node.value)) ? { type: 'int', value: Number(node.value) } : undefined;
    case 'float':
    case 'bool':
    case 'string':
      return { type: node.kind, value: node.value };
    case 'duration':
      return { type: 'duration', value: source };
    case 'regex':
      return { type: 'regex', value: node.pattern };
    case 'lambda':
      // A field has one line, in which a comment would swallow the rest.
      return source.includes('\n') ? undefined : { type: 'lambda', value: source.replace(/^lambda:\s*/, '') };
    case 'unary': {
      const operand = node.operator === '-' ? readLiteral(node.operand, '') : undefined;
      return typeof operand?.value === 'number' ? { type: operand.type, value: -operand.value } : undefined;
    }
    case 'list':
      return readList(node.items);
    default:
      return undefined;
  }
}

/** A list's field separates its items with commas, so it can edit only `*` and plain words. */
function readList(nodes: readonly Node[]): Pick<ScriptVar, 'type' | 'value'> | undefined {
  const items = nodes.flatMap((item) => {
    if (item.kind === 'star') return { type: 'star', value: '' };

    const isPlainWord = item.kind === 'string' && /^[^,*\s]+$/.test(item.value);
    return isPlainWord ? { type: 'string', value: item.value } : [];
  });
  return items.length === nodes.length ? { type: 'list', value: items } : undefined;
}

/** Replaces only that literal, and keeps its type. Null if no literal of that type can hold the value. */
export function withLiteral(script: string, name: string, value: ScriptVar['value']): string | null {
  const old = findVar(script, name);
  if (old === undefined) return null;

  const literal = writeLiteral({ type: old.type, value });
  if (literal === null || literal === '') return null;

  // A typed lambda may end its own statement, and begin another. So the var is read back, and must end as expected.
  const changed = script.slice(0, old.from) + literal + script.slice(old.to);
  const now = findVar(changed, name);
  return now?.type === old.type && now.to === old.from + literal.length ? changed : null;
}

function findVar(script: string, name: string): LiteralVar | undefined {
  return literalVars(script).find((variable) => variable.name === name);
}

function writeLiteral({ type, value }: Pick<ScriptVar, 'type' | 'value'>): string | null {
  if (type === 'string') return stringLiteral(String(value));
  if (type === 'regex') return `/${escapeSlashes(String(value))}/`;
  if (type === 'lambda') return `lambda: ${String(value).trim()}`;
  if (type === 'star') return '*';
  if (type !== 'list') return textOf({ type, value });

  const items = (value as readonly ScriptVar[]).map(writeLiteral);
  return items.includes(null) ? null : `[${items.join(', ')}]`;
}

/** Leaves a slash that is already escaped as it is. */
function escapeSlashes(pattern: string): string {
  return pattern.replace(/\\.|\//g, (match) => (match === '/' ? '\\/' : match));
}

/** The script with these values in place of its own. Those that are not valid are left out. */
export function withLiterals(script: string, rows: readonly TemplateRow[]): string {
  let changed = script;
  for (const { name, value } of rows) if (value !== null) changed = withLiteral(changed, name, value.value) ?? changed;
  return changed;
}

/** One row for each literal var. `typed` has the texts that differ from the script's. */
export function literalRows(script: string, typed: Readonly<Record<string, string>>): readonly TemplateRow[] {
  const vars = Object.fromEntries(
    literalVars(script).map(({ name, type, value, description }) => [name, { type, value, description }]),
  );

  return templateRows({ script, vars }, typed).map((row) => {
    const isBadTopic = row.name === 'topic' && row.isChanged && !/^[\w.-]+$/.test(row.text);
    if (isBadTopic) return { ...row, value: null, error: 'Use only letters, digits, hyphens, dots and underscores.' };

    const isUnwritable = row.value !== null && withLiteral(script, row.name, row.value.value) === null;
    return isUnwritable ? { ...row, value: null, error: 'A script can’t hold this value.' } : row;
  });
}

/** The script after a text was typed into a var's field. A value that the `saved` script has gets its spelling back. */
export function withTyped(script: string, saved: string, name: string, text: string): string {
  const changed = withLiterals(script, literalRows(script, { [name]: text }));
  const now = findVar(changed, name);
  const old = findVar(saved, name);
  const isBackAtSaved = now !== undefined && old !== undefined && textOf(now) === textOf(old);
  if (!isBackAtSaved) return changed;

  return changed.slice(0, now.from) + saved.slice(old.from, old.to) + changed.slice(now.to);
}
