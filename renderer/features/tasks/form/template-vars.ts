/** Converts template variable values between form field text and the members' API format. */
import { formatFloatPlain } from '../../../../member/base/go/plain-float.ts';
import { z } from 'zod';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { parseLambda, parseScript } from '../../../../member/tick/syntax/parser.ts';
import { formatDuration, parseDuration } from '../../../../member/tick/text/duration.ts';
import { checkPattern } from '../../../../member/tick/text/pattern.ts';
import type { ListedTemplate, ScriptVar } from '../../../shared/api/tasks.ts';

export interface TemplateRow {
  readonly name: string;
  readonly type: string;
  /** The comment above the variable. */
  readonly description: string;
  /** The default as text. Null if the task must provide a value. */
  readonly preset: string | null;
  /** What the field shows. */
  readonly text: string;
  readonly isChanged: boolean;
  /** Why the text is invalid. Null for an empty field, even a required one. */
  readonly error: string | null;
  readonly isMissing: boolean;
  /** The value to send to the API. Null if there is none, or if it equals the default. */
  readonly value: ScriptVar | null;
  /** The 1-based line number of the variable's declaration in the template. */
  readonly line: number;
}

/** Builds one row per variable, in script order. */
export function templateRows(
  template: Pick<ListedTemplate, 'script' | 'vars'>,
  typed: Readonly<Record<string, string>>,
): readonly TemplateRow[] {
  const lines = declaredLines(template.script);
  return Object.entries(template.vars ?? {})
    .map(([name, variable]) => rowOf(name, variable, typed[name], lines.get(name) ?? 0))
    .toSorted((a, b) => a.line - b.line);
}

/**
 * The variables that differ from their defaults. If there are none and the task already exists, one default value is
 * sent anyway, because the API would ignore an empty list and the task would keep its old values.
 */
export function varsToSend(rows: readonly TemplateRow[], isExisting: boolean): Record<string, ScriptVar> {
  const changed = rows.flatMap(({ name, value }) => (value === null ? [] : [[name, value] as const]));
  const [first] = rows;
  if (changed.length > 0 || !isExisting || first === undefined) return Object.fromEntries(changed);
  const read = readText(first.type, first.text);
  return read.ok ? { [first.name]: { type: first.type, value: read.value, description: '' } } : {};
}

function rowOf(name: string, variable: ScriptVar, typed: string | undefined, line: number): TemplateRow {
  const { type, description } = variable;

  // A star has no value, because its type says it all.
  const hasDefault = variable.value !== null || type === 'star';
  const preset = hasDefault ? textOf(variable) : null;
  const text = typed ?? preset ?? '';
  const isChanged = typed !== undefined && typed !== preset;

  // An empty field counts as missing. A string may be empty, though, so it is missing only if it has no default and the
  // user has not edited the field.
  const isMissing = text === '' && (type !== 'string' || (preset === null && typed === undefined));
  const read = isMissing ? null : readText(type, text);
  const mustBeSent = isChanged || !hasDefault;

  return {
    name,
    type,
    description,
    preset,
    text,
    isChanged,
    isMissing,
    line,
    error: read?.ok === false ? read.error : null,
    value: read?.ok === true && mustBeSent ? { type, value: read.value, description: '' } : null,
  };
}

function declaredLines(script: string): ReadonlyMap<string, number> {
  const parsed = parseScript(script);
  if (!parsed.ok) return new Map();

  return new Map(
    parsed.value.statements.flatMap((statement) =>
      statement.kind === 'declaration' || statement.kind === 'type-declaration'
        ? [[statement.name.name, statement.name.position.line]]
        : [],
    ),
  );
}

const items = z.array(z.object({ type: z.string(), value: z.unknown() }));

/** A value as it would be typed into a field. */
export function textOf({ type, value }: Pick<ScriptVar, 'type' | 'value'>): string {
  if (type === 'star') return '*';

  if (type === 'list') {
    const list = items.safeParse(value);
    return list.success ? list.data.map(textOf).join(', ') : '';
  }
  if (type === 'bool') return value === true ? 'TRUE' : 'FALSE';
  if (type === 'duration' && typeof value === 'number') return formatDuration(BigInt(value));
  if (type === 'float' && typeof value === 'number') return floatText(value);
  return typeof value === 'string' ? value : String(value);
}

function floatText(value: number): string {
  const text = formatFloatPlain(value);
  return text.includes('.') ? text : `${text}.0`;
}

function readText(type: string, text: string): Result<unknown, string> {
  switch (type) {
    case 'float': {
      const value = Number(text);
      return Number.isFinite(value) ? ok(value) : err('Enter a number, such as 10.0.');
    }
    case 'int': {
      const value = Number(text);
      return Number.isSafeInteger(value) ? ok(value) : err('Enter a whole number.');
    }
    case 'bool':
      return /^(true|false)$/i.test(text) ? ok(/^true$/i.test(text)) : err('Enter TRUE or FALSE.');
    case 'duration':
      return parseDuration(text).ok ? ok(text) : err('Enter a duration, such as 10s or 5m.');
    case 'lambda': {
      const parsed = parseLambda(text);
      return parsed.ok ? ok(text) : err(parsed.error.message);
    }
    case 'regex': {
      const problem = checkPattern(text);
      return problem === undefined ? ok(text) : err(problem);
    }
    case 'star':
      return ok('');
    case 'list':
      return ok(
        text
          .split(',')
          .map((item) => item.trim())
          .filter((item) => item !== '')
          .map((item) => (item === '*' ? { type: 'star', value: '' } : { type: 'string', value: item })),
      );
    default:
      return ok(text);
  }
}

/** An example value to show in an empty field. */
export function exampleOf(type: string): string {
  const examples: Readonly<Record<string, string>> = {
    float: 'a number, such as 10.0',
    int: 'a whole number, such as 10',
    bool: 'TRUE or FALSE',
    duration: 'a duration, such as 10s',
    lambda: `a condition, such as "cpu" == 'cpu-total'`,
    regex: 'a pattern, such as ^web-',
    list: 'names, such as host, region',
  };
  return examples[type] ?? 'a string';
}

/** The defaults of those that have one. */
export function presetsOf(rows: readonly TemplateRow[]): ReadonlyMap<string, string> {
  return new Map(rows.flatMap(({ name, preset }) => (preset === null ? [] : [[name, preset]])));
}
