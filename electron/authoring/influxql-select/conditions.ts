/** Reads a WHERE clause: its time range, and its comparisons with constants. */
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import type { FieldValue } from '../../../member/influx/block.ts';
import { printExpression } from '../../../member/influx/influxql/print.ts';
import type { Expression, Operator } from '../../../member/influx/influxql/tree.ts';
import { checkPattern, patternOf } from '../../../member/tick/text/pattern.ts';
import { isNumeric, typeOf, type OperandType } from './fields.ts';
import { refuse } from './refusal.ts';
import { isTime, valueAt, type Point, type Range, type Schema } from './scope.ts';
import { earliestNs, latestNs } from './table.ts';

export type PointTest = (point: Point) => boolean;

export function readCondition(
  condition: Expression | undefined,
  schema: Schema,
  nowNs: bigint,
): Range & { readonly test: PointTest } {
  let [fromNs, toNs] = [earliestNs, latestNs];
  const tests: PointTest[] = [];
  for (const part of partsOf(condition)) {
    if (part.kind === 'binary' && isTime(part.left) && /^[<>]=?$/.test(part.operator)) {
      const ns = instant(part.right, nowNs) + (part.operator === '>' || part.operator === '<=' ? 1n : 0n);
      if (ns <= earliestNs || ns >= latestNs) refuse(`the time ${printExpression(part.right)}`);
      if (part.operator.startsWith('>') && ns > fromNs) fromNs = ns;
      if (part.operator.startsWith('<') && ns < toNs) toNs = ns;
    } else tests.push(testOf(part, schema));
  }
  return { fromNs, toNs, test: (point) => tests.every((test) => test(point)) };
}

export function matcher(source: string): (text: string) => boolean {
  const pattern = checkPattern(source) === undefined ? patternOf(source) : refuse(`the pattern /${source}/`);
  return (text) => pattern.test(text);
}

/** The conditions that must all hold. */
function partsOf(one: Expression | undefined): readonly Expression[] {
  if (one?.kind === 'paren') return partsOf(one.inner);
  if (one?.kind === 'binary' && one.operator === 'AND') return [...partsOf(one.left), ...partsOf(one.right)];
  return one === undefined ? [] : [one];
}

function instant(one: Expression, nowNs: bigint): bigint {
  if (one.kind === 'paren') return instant(one.inner, nowNs);
  if (one.kind === 'integer') return one.value;
  if (one.kind === 'duration') return one.valueNs;
  if (printExpression(one) === 'now()') return nowNs;
  if (one.kind === 'binary' && one.right.kind === 'duration' && /^[+-]$/.test(one.operator))
    return instant(one.left, nowNs) + (one.operator === '+' ? one.right.valueNs : -one.right.valueNs);
  return (one.kind === 'string' ? parseRfc3339(one.value) : undefined) ?? refuse(`the time ${printExpression(one)}`);
}

/** A missing tag counts as empty, and so does an unknown name. A missing field meets no condition, not even `!=`. */
function testOf(one: Expression, schema: Schema): PointTest {
  if (one.kind === 'paren') return testOf(one.inner, schema);
  const unknown = (): never => refuse(`the condition ${printExpression(one)}`);
  if (one.kind !== 'binary') return unknown();
  const { operator, left, right } = one;
  if (operator === 'AND' || operator === 'OR') {
    const [a, b] = [testOf(left, schema), testOf(right, schema)];
    return operator === 'AND' ? (point) => a(point) && b(point) : (point) => a(point) || b(point);
  }
  // InfluxDB reads `_name` as the measurement.
  if (left.kind !== 'reference' || isTime(left) || left.name === '_name') return unknown();
  const test = comparison(typeOf(left, schema), operator, right) ?? unknown();
  const missing = schema.fields.has(left.name) ? null : '';
  return (point) => {
    const value = valueAt(point, left.name) ?? missing;
    return value !== null && test(value);
  };
}

function comparison(
  type: OperandType,
  operator: Operator,
  constant: Expression,
): ((value: FieldValue) => boolean) | undefined {
  const isText = type === undefined || type === 'tag' || type === 'string';
  const isEquality = operator === '=' || operator === '!=';
  if (constant.kind === 'regex' && isText && operator.endsWith('~')) {
    const fits = matcher(constant.pattern);
    return (value) => fits(String(value)) === (operator === '=~');
  }
  if (isEquality && ((constant.kind === 'string' && isText) || (constant.kind === 'boolean' && type === 'bool')))
    return (value) => (value === constant.value) === (operator === '=');
  if (isEquality && constant.kind === 'boolean' && type === undefined) return () => false;
  const isNumber = constant.kind === 'number' || constant.kind === 'integer';
  if (!isNumber || !isNumeric(type) || !/^[<>!]?=?$/.test(operator)) return undefined;
  const [signs, limit] = [operator === '!=' ? '<>' : operator, constant.value];
  return (value) =>
    (typeof value === 'number' || typeof value === 'bigint') &&
    signs.includes(value < limit ? '<' : value > limit ? '>' : '=');
}
