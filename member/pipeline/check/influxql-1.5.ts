/** The InfluxQL that Kapacitor 1.5.4 refuses, although later releases and our members accept it. */
import { operandsOf, type Expression, type SelectStatement } from '../../influx/influxql/tree.ts';
import { callProblem } from './influxql-1.5-calls.ts';

/** Returns the reason for the refusal. `query` is the statement's text. */
export function refusalIn15(query: string, statement: SelectStatement): string | undefined {
  const later = laterSyntax(query, statement);
  return later === undefined ? statementProblem(statement) : `${later} came with a later release`;
}

function laterSyntax(query: string, { timeZone, fields, condition }: SelectStatement): string | undefined {
  if (timeZone !== undefined) return 'tz()';
  const withoutTexts = query.replace(/(?<!\\)(?:'(\\.|[^'\\])*'|"(\\.|[^"\\])*")|[~.]\s*\/(?!\*)(\\.|[^/\\])*\//g, '');
  if (/--(?!\.?\d)|\/\*/.test(withoutTexts)) return 'comments';
  return laterOperator([...fields.map(({ expression }) => expression), ...(condition ? [condition] : [])]);
}

function laterOperator(expressions: readonly Expression[]): string | undefined {
  const waiting = [...expressions];
  for (const expression of waiting) {
    if (expression.kind === 'negated') return 'a minus before a field';
    if (expression.kind === 'paren') waiting.push(expression.inner);
    if (expression.kind === 'call') for (const arg of expression.args) waiting.push(arg);
    if (expression.kind !== 'binary') continue;
    if ('%&|^'.includes(expression.operator)) return `the operator ${expression.operator}`;
    waiting.push(expression.left, expression.right);
  }
  return undefined;
}

/** Error messages match Kapacitor 1.5.4. */
function statementProblem(statement: SelectStatement): string | undefined {
  const names = statement.fields.flatMap((field) => namesIn(field.expression));
  if (names.length === 1 && names[0] === 'time') return 'at least 1 non-time field must be queried';
  for (const { expression } of statement.fields) {
    if (expression.kind === 'binary' && hasOperand(expression, 'call') && hasOperand(expression, 'reference'))
      return 'binary expressions cannot mix aggregates and raw fields';
  }
  return dimensionProblem(statement.dimensions) ?? callProblem(statement) ?? intervalProblem(statement);
}

function namesIn(expression: Expression): readonly string[] {
  return operandsOf(expression).flatMap((operand) => {
    if (operand.kind === 'call') return operand.args.flatMap(namesIn);
    return operand.kind === 'reference' ? [operand.name] : [];
  });
}

function hasOperand(expression: Expression, wanted: Expression['kind']): boolean {
  return operandsOf(expression).some(({ kind }) => kind === wanted);
}

function dimensionProblem(dimensions: readonly Expression[]): string | undefined {
  let hasTime = false;
  for (const dimension of dimensions) {
    if (dimension.kind === 'reference' && dimension.name.toLowerCase() === 'time')
      return 'time() is a function and expects at least one argument';
    if (dimension.kind === 'reference' || dimension.kind === 'wildcard' || dimension.kind === 'regex') continue;
    if (dimension.kind !== 'call') return 'only time and tag dimensions allowed';
    if (dimension.name !== 'time') return 'only time() calls allowed in dimensions';
    const [interval] = dimension.args;
    if (dimension.args.length < 1 || dimension.args.length > 2) return 'time dimension expected 1 or 2 arguments';
    if (interval?.kind !== 'duration') return 'time dimension must have duration argument';
    if (hasTime) return 'multiple time dimensions not allowed';
    const offset = offsetProblem(dimension.args[1]);
    if (offset !== undefined) return offset;
    hasTime = true;
  }
  return undefined;
}

function offsetProblem(offset: Expression | undefined): string | undefined {
  if (offset === undefined || offset.kind === 'duration') return undefined;
  if (offset.kind !== 'call') return 'time dimension offset must be duration or now()';
  if (offset.name !== 'now') return 'time dimension offset function must be now()';
  return offset.args.length === 0 ? undefined : 'time dimension offset now() function requires no arguments';
}

function intervalProblem({ fields, dimensions, condition }: SelectStatement): string | undefined {
  if (!dimensions.some((dimension) => dimension.kind === 'call')) return undefined;
  const hasCalls = fields.some(({ expression }) => hasOperand(expression, 'call'));
  if (!hasCalls) return 'GROUP BY requires at least one aggregate function';
  const isTimed = condition !== undefined && namesIn(condition).includes('time');
  return isTimed ? undefined : 'aggregate functions with GROUP BY time require a WHERE time clause';
}
