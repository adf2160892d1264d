/** The list after SELECT: its columns, their types, and the arithmetic between their operands. */
import { byteOrder } from '../../../member/base/go/byte-order.ts';
import type { FieldType } from '../../../member/influx/block.ts';
import { printExpression } from '../../../member/influx/influxql/print.ts';
import { operandsOf, type Expression, type SelectField } from '../../../member/influx/influxql/tree.ts';
import type { ValueType } from '../../../member/tick/lambda/column.ts';
import {
  count,
  first,
  last,
  max,
  mean,
  median,
  min,
  percentile,
  spread,
  stddev,
  sum,
  type Aggregate,
} from '../../../member/pipeline/nodes/influxql/aggregates.ts';
import { refuse } from './refusal.ts';
import { isTime, type Call, type Schema, type Scope, type Value } from './scope.ts';

/** Undefined if no point has the field. */
export type OperandType = ValueType | 'tag' | undefined;

const aggregates = new Map(Object.entries({ count, sum, mean, median, min, max, first, last, spread, stddev }));

/** Whether the function compares each value with the one before it. */
export const isChange = ({ name }: Call): boolean => /^(non_negative_)?(derivative|difference)$/.test(name);

export const isNumeric = (type: OperandType): boolean => type === undefined || type === 'float' || type === 'int';

export function aggregateOf(call: Call): Aggregate {
  const [plain, rank] = [aggregates.get(call.name), call.args[1]];
  if (plain !== undefined && call.args.length === 1) return plain;
  if (call.name === 'percentile' && call.args.length === 2 && (rank?.kind === 'integer' || rank?.kind === 'number'))
    return percentile(Number(rank.value));
  return refuse(printExpression(call));
}

/** Undefined if the function doesn't take this type. */
function resultType(call: Call, type: ValueType): ValueType | undefined {
  if (isChange(call)) return (call.name.endsWith('derivative') ? mean : sum).resultType(type);
  return aggregateOf(call).resultType(type);
}

const isStar = (one: Expression | undefined): boolean => one?.kind === 'wildcard' && one.type === '';
const reference = (name: string): Expression => ({ kind: 'reference', name, type: '' });

/** Replaces `*` and `f(*)`. `keys` are the tags of GROUP BY. */
export function expanded(
  { expression, alias }: SelectField,
  schema: Schema,
  keys: readonly string[],
): readonly SelectField[] {
  if (isStar(expression)) {
    const names = [...schema.fields.keys(), ...schema.tags].filter((name) => !keys.includes(name));
    return names.sort(byteOrder).map((name) => ({ expression: reference(name), alias: '' }));
  }
  if (expression.kind !== 'call' || !isStar(expression.args[0])) return [{ expression, alias }];
  // InfluxDB includes booleans in min(*) and max(*), so they must reach the refusal.
  const takes = (type: FieldType): boolean =>
    resultType(expression, type) !== undefined || (type === 'bool' && /^(min|max)$/.test(expression.name));
  const names = [...schema.fields].flatMap(([name, type]) => (takes(type) ? [name] : []));
  return names.sort(byteOrder).map((name) => ({
    expression: { ...expression, args: [reference(name), ...expression.args.slice(1)] },
    alias: `${alias || expression.name}_${name}`,
  }));
}

export function columnNames(fields: readonly SelectField[]): readonly string[] {
  const taken = new Set(fields.map(({ alias }) => alias));
  return fields.map(({ expression, alias }) => {
    if (alias !== '') return alias;
    const base = operandsOf(expression)
      .flatMap((operand) => ('name' in operand ? [operand.name] : []))
      .join('_');
    let name = base;
    for (let number = 1; taken.has(name); number++) name = `${base}_${number}`;
    taken.add(name);
    return name;
  });
}

/** Refuses every operand that is outside the subset. */
export function typeOf(one: Expression, schema: Schema): OperandType {
  if (one.kind === 'integer' || one.kind === 'number') return 'float';
  if (one.kind === 'reference' && !isTime(one)) {
    const type = schema.tags.has(one.name) ? 'tag' : schema.fields.get(one.name);
    const fits =
      one.type === '' ||
      schema.fields.size === 0 ||
      (type !== undefined && one.type === (type === 'tag' ? 'tag' : 'field'));
    return fits ? type : refuse(printExpression(one));
  }
  if (one.kind !== 'call') refuse(printExpression(one));
  if (!isChange(one)) aggregateOf(one);
  const type = typeOf(argumentOf(one), schema);
  if (type === undefined) return undefined;
  return (type === 'tag' ? undefined : resultType(one, type)) ?? refuse(`${printExpression(one)} of a ${type}`);
}

/** What a function reads: a field, or for a change also an aggregate. */
export function argumentOf(call: Call): Extract<Expression, { kind: 'reference' | 'call' }> {
  const [of] = call.args;
  if (of?.kind === 'reference' || (isChange(call) && of?.kind === 'call' && !isChange(of))) return of;
  return refuse(printExpression(call));
}

/** Refuses a column whether or not there are points, so that a query doesn't work only until data comes. */
export function checkColumn(expression: Expression, scope: Scope): void {
  const operands = operandsOf(expression);
  for (const operand of operands) {
    if (!isNumeric(typeOf(operand, scope)) && operand !== expression)
      refuse(`arithmetic with ${printExpression(operand)}`);
    if (operand.kind === 'call' && isChange(operand)) checkChange(operand, scope.everyNs > 0n);
  }
  if (!operands.some((operand) => 'name' in operand)) refuse(`the constant ${printExpression(expression)}`);
  calculated(expression, () => null);
}

function checkChange(call: Call, hasIntervals: boolean): void {
  const [of, [, unit, surplus]] = [argumentOf(call), call.args];
  const hasUnit = unit?.kind === 'duration' && unit.valueNs > 0n && call.name.endsWith('derivative');
  if (surplus !== undefined || (unit !== undefined && !hasUnit) || (of.kind === 'call' && of.name === 'stddev'))
    refuse(printExpression(call));
  if ((of.kind === 'call') !== hasIntervals)
    refuse(`${printExpression(call)} ${hasIntervals ? 'with' : 'without'} GROUP BY time`);
}

/** Integers divide as floats, and a division by zero gives 0. */
const operations = new Map<string, (a: number, b: number) => number>([
  ['+', (a, b) => a + b],
  ['-', (a, b) => a - b],
  ['*', (a, b) => a * b],
  ['/', (a, b) => (b === 0 ? 0 : a / b)],
]);

export function calculated(one: Expression, valueOf: (operand: Expression) => Value): Value {
  if (one.kind === 'paren') return calculated(one.inner, valueOf);
  if (one.kind === 'number' || one.kind === 'integer') return Number(one.value);
  if (one.kind === 'negated')
    return calculated(
      { kind: 'binary', operator: '*', left: { kind: 'number', value: -1 }, right: one.inner },
      valueOf,
    );
  if (one.kind !== 'binary') return valueOf(one);
  const operation = operations.get(one.operator) ?? refuse(`the operator ${one.operator}`);
  const [a, b] = [calculated(one.left, valueOf), calculated(one.right, valueOf)];
  if (a === null || b === null) return null;
  const value = typeof a === 'number' && typeof b === 'number' ? operation(a, b) : Infinity;
  return Math.abs(value) > Number.MAX_SAFE_INTEGER ? refuse('arithmetic beyond 2^53') : value;
}

/** What stands for a missing value. InfluxDB applies fill() to these even without GROUP BY time. */
export function filler(operand: Expression, scope: Scope): Value {
  const { fill } = scope;
  if (fill.kind === 'previous') refuse(`fill(previous) where ${printExpression(operand)} is missing from a row`);
  if (fill.kind !== 'number') return null;
  const type = typeOf(operand, scope);
  if (type !== 'int' && type !== 'float') refuse(`fill(${fill.value}) for ${printExpression(operand)}`);
  return type === 'int' ? Math.trunc(Number(fill.value)) : Number(fill.value);
}
