/** Shows a shipped rule's vars as a form, and writes the user's values into its script. */
import { withPlace } from '../../../../member/base/dbrp-statement.ts';
import { formatFloatPlain } from '../../../../member/base/plain-float.ts';
import type { Dbrp, ScriptVar } from '../../../shared/api/tasks.ts';
import { templateRows, type TemplateRow } from './template-vars.ts';

/** Each var of a shipped rule has one line of comment above it. `alertsEndWhenGone` only repeats another var. */
const declaration = /^\/\/ (.*)\nvar (?!alerts)(\w+) = (.*)$/gm;

export function shippedRows(script: string, typed: Readonly<Record<string, string>>): readonly TemplateRow[] {
  const vars = Array.from(script.matchAll(declaration), ([, description = '', name = '', literal = '']) => [
    name,
    { ...varOf(literal), description },
  ]);
  return templateRows({ script, vars: Object.fromEntries(vars) }, typed).map((row) =>
    row.name === 'topic' && !/^[\w.-]+$/.test(row.text)
      ? { ...row, value: null, error: 'Use only letters, digits, hyphens, dots and underscores.' }
      : row,
  );
}

function varOf(literal: string): Omit<ScriptVar, 'description'> {
  if (/^['/]/.test(literal)) return { type: literal.startsWith('/') ? 'regex' : 'string', value: literal.slice(1, -1) };
  if (/^[\d.]+$/.test(literal)) return { type: literal.includes('.') ? 'float' : 'int', value: Number(literal) };
  return { type: 'duration', value: literal };
}

/** The values go into the script, and not into the task's vars, so that the script shows what runs. */
export function filledScript(script: string, rows: readonly TemplateRow[], place: Dbrp | undefined): string {
  const filled = script.replace(declaration, (whole, description: string, name: string) => {
    const changed = rows.find((row) => row.name === name)?.value ?? null;
    return changed === null ? whole : `// ${description}\nvar ${name} = ${literalOf(changed)}`;
  });
  return withPlace(filled, place);
}

function literalOf({ type, value }: ScriptVar): string {
  if (type === 'string') return `'${String(value)}'`;
  if (type === 'regex') return `/${String(value).replace(/\\.|\//g, (found) => (found === '/' ? '\\/' : found))}/`;
  const text = typeof value === 'number' ? formatFloatPlain(value) : String(value);
  return type === 'float' && !text.includes('.') ? `${text}.0` : text;
}
