/** Kapacitor 1.5.4's binary operators: the types that each accepts, and the result that it calculates. */
import { byteOrder } from '../../base/go/byte-order.ts';
import { countText } from '../../base/cores/work.ts';
import type { Pattern } from '../text/pattern.ts';
import type { BinaryOperator } from '../syntax/node.ts';
import type { Int, ValueType } from './column.ts';
import { addInt, divideInt, intFromFloat, multiplyInt, remainderInt, subtractInt } from './int64.ts';
import { kernel } from './kernel.ts';
import type { Apply, Inline, Kernel, KernelContext } from './kernel.ts';

/** The error for division by zero. Kapacitor 1.5.4 crashes in this case, but we report a normal error. */
const divideByZero = 'runtime error: integer divide by zero';

function infix(sign: string): Inline {
  return ([a = '', b = '']) => `(${a} ${sign} ${b})`;
}

function checkedDivide(a: Int, b: Int, context: KernelContext): Int {
  if (b !== 0) return divideInt(a, b);
  context.fault = divideByZero;
  return 0;
}

function checkedRemainder(a: Int, b: Int, context: KernelContext): Int {
  if (b !== 0) return remainderInt(a, b);
  context.fault = divideByZero;
  return 0;
}

const comparisonSigns = { '==': '===', '!=': '!==', '<': '<', '<=': '<=', '>': '>', '>=': '>=' } as const;
type Comparison = keyof typeof comparisonSigns;
const comparisons: readonly Comparison[] = ['==', '!=', '<', '<=', '>', '>='];

/** Floats, integers (stored as number or bigint) and booleans are compared with JavaScript's own operators. */
const compare: Readonly<Record<Comparison, (a: Int | boolean, b: Int | boolean) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

const compareStrings: Readonly<Record<Comparison, (a: string, b: string) => boolean>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => byteOrder(a, b) < 0,
  '<=': (a, b) => byteOrder(a, b) <= 0,
  '>': (a, b) => byteOrder(a, b) > 0,
  '>=': (a, b) => byteOrder(a, b) >= 0,
};

/** All operations, keyed by the two operand types with the operator between them, such as `int / int`. */
const table = new Map<string, Kernel>();

type Operation = `${ValueType} ${BinaryOperator} ${ValueType}`;

function define(operation: Operation, result: ValueType, apply: Apply, inline?: Inline): void {
  table.set(operation, kernel(result, apply, { inline }));
}

/** Defines an operation that may report an error. */
function defineFailing(operation: Operation, result: ValueType, apply: Apply): void {
  table.set(operation, kernel(result, apply, { canFail: true }));
}

// AND and OR are listed here only for type checking. Because they short-circuit, they are evaluated by a separate kind
// of node in the typed tree.
define('bool AND bool', 'bool', (a: boolean, b: boolean) => a && b);
define('bool OR bool', 'bool', (a: boolean, b: boolean) => a || b);

for (const operator of comparisons) {
  const sign = comparisonSigns[operator];
  const test = compare[operator];
  const isEquality = operator === '==' || operator === '!=';
  if (isEquality) define(`bool ${operator} bool`, 'bool', test, infix(sign));
  for (const type of ['float', 'int', 'duration'] as const)
    define(`${type} ${operator} ${type}`, 'bool', test, infix(sign));
  const ofInt: Inline = ([a = '', b = '']) => `(Number(${a}) ${sign} ${b})`;
  define(`int ${operator} float`, 'bool', (a: Int, b: number) => test(Number(a), b), ofInt);
  const byInt: Inline = ([a = '', b = '']) => `(${a} ${sign} Number(${b}))`;
  define(`float ${operator} int`, 'bool', (a: number, b: Int) => test(a, Number(b)), byInt);
  define(`string ${operator} string`, 'bool', compareStrings[operator], isEquality ? infix(sign) : undefined);
}
define('string =~ regex', 'bool', (text: string, pattern: Pattern) => pattern.test(text));
define('string !~ regex', 'bool', (text: string, pattern: Pattern) => !pattern.test(text));

define('float + float', 'float', (a: number, b: number) => a + b, infix('+'));
define('float - float', 'float', (a: number, b: number) => a - b, infix('-'));
define('float * float', 'float', (a: number, b: number) => a * b, infix('*'));
define('float / float', 'float', (a: number, b: number) => a / b, infix('/'));
define('int + int', 'int', addInt);
define('int - int', 'int', subtractInt);
define('int * int', 'int', multiplyInt);
defineFailing('int / int', 'int', checkedDivide);
defineFailing('int % int', 'int', checkedRemainder);
define('duration + duration', 'duration', addInt);
define('duration - duration', 'duration', subtractInt);
define('duration * int', 'duration', multiplyInt);
define('int * duration', 'duration', multiplyInt);
define('duration * float', 'duration', (a: Int, b: number) => intFromFloat(Number(a) * b));
define('float * duration', 'duration', (a: number, b: Int) => intFromFloat(a * Number(b)));
defineFailing('duration / int', 'duration', checkedDivide);
define('duration / float', 'duration', (a: Int, b: number) => intFromFloat(Number(a) / b));
defineFailing('duration / duration', 'int', checkedDivide);
define('string + string', 'string', (a: string, b: string) => countText(a + b));

/** Kernels that skip the division-by-zero check. Used when the divisor is known to be non-zero. */
const unchecked: ReadonlyMap<string, Kernel> = new Map([
  ['int / int', kernel('int', divideInt)],
  ['int % int', kernel('int', remainderInt)],
  ['duration / int', kernel('duration', divideInt)],
  ['duration / duration', kernel('int', divideInt)],
]);

export function operationOf(
  left: ValueType,
  operator: BinaryOperator,
  right: ValueType,
  isDivisorNonZero = false,
): Kernel | undefined {
  const key = `${left} ${operator} ${right}`;
  return (isDivisorNonZero ? unchecked.get(key) : undefined) ?? table.get(key);
}

const typesWithOperator = new Set<string>();
for (const key of table.keys()) {
  const [left = '', operator = '', right = ''] = key.split(' ');
  typesWithOperator.add(`${left} ${operator}`).add(`${right} ${operator}`);
}

/** Whether the operator accepts this type as its left or right operand in at least one operation. */
export function hasOperator(type: ValueType, operator: BinaryOperator): boolean {
  return typesWithOperator.has(`${type} ${operator}`);
}

export function operatorKind(operator: BinaryOperator): 'math' | 'logical' | 'comparison' {
  if (operator === 'AND' || operator === 'OR') return 'logical';
  return '+-*/%'.includes(operator) ? 'math' : 'comparison';
}
