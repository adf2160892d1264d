/**
 * Prepares a lambda's tree for `typeExpression`, and checks everything that can be checked without data. Each
 * occurrence of a nested lambda gets its own state slot. So if a lambda variable is used twice, each use keeps separate
 * state, as in 1.5.4.
 */
import { formatGoDuration } from '../../base/time/duration.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { spend } from '../../base/cores/work.ts';
import { formatFloatShort } from '../text/number.ts';
import { patternOf } from '../text/pattern.ts';
import type { Pattern } from '../text/pattern.ts';
import type {
  BinaryNode,
  BinaryOperator,
  CallNode,
  LambdaNode,
  Node,
  UnaryNode,
  UnaryOperator,
} from '../syntax/node.ts';
import type { Cell, ValueType } from './column.ts';
import { intFromBig } from './int64.ts';
import { hasOperator, operationOf, operatorKind } from './operations.ts';

/** `'invalid'` means that the type is unknown without data. */
export type ExpressionType = ValueType | 'invalid';

interface Common {
  /**
   * The expression's type if it does not depend on data. Comparisons are always bool, even if their operands can't be
   * compared.
   */
  readonly constType: ExpressionType;
  /** Whether the expression's type may differ between rows. */
  readonly isDynamic: boolean;
}

export type Expression =
  | (Common & {
      readonly kind: 'literal';
      readonly type: ValueType;
      readonly value: Cell | Pattern;
      readonly text: string;
    })
  | (Common & { readonly kind: 'reference'; readonly name: string })
  | (Common & { readonly kind: 'unary'; readonly operator: UnaryOperator; readonly operand: Expression })
  | (Common & {
      readonly kind: 'binary';
      readonly operator: BinaryOperator;
      readonly left: Expression;
      readonly right: Expression;
    })
  | (Common & {
      readonly kind: 'call';
      readonly name: string;
      readonly args: readonly Expression[];
      readonly slot: number;
    })
  | (Common & { readonly kind: 'lambda'; readonly inner: Expression });

export interface PreparedLambda {
  readonly root: Expression;
  /** The unique names of the fields and tags that the lambda reads, in order of first appearance. */
  readonly references: readonly string[];
  /** Names of the functions that the expression calls. */
  readonly functions: ReadonlySet<string>;
  /** The number of nested lambdas. Each has its own state. */
  readonly nestedLambdas: number;
}

export function typeName(type: ExpressionType): string {
  return type === 'bool' ? 'boolean' : type === 'invalid' ? 'invalid type' : type;
}

/** Prepares a lambda's tree for type checking. Error messages match those of Kapacitor 1.5.4. */
export function prepare(node: Node, rowFunctions: ReadonlySet<string> = new Set()): Result<PreparedLambda, string> {
  const preparation = new Preparation(rowFunctions);
  const root = preparation.expression(node, 0);
  if (!root.ok) return root;
  const { references, functions, nestedLambdas } = preparation;
  return ok({ root: root.value, references: [...references], functions, nestedLambdas });
}

/** The expression as it appears in error messages. */
export function textOf(expression: Expression): string {
  switch (expression.kind) {
    case 'literal':
      return expression.text;
    case 'reference':
      return `"${expression.name}"`;
    case 'unary':
      return `${expression.operator}${textOf(expression.operand)}`;
    case 'binary':
      return `${textOf(expression.left)} ${expression.operator} ${textOf(expression.right)}`;
    case 'call':
      return `${expression.name}(${expression.args.map(textOf).join(', ')})`;
    case 'lambda':
      return textOf(expression.inner);
  }
}

/** Builds the error message for an operator that does not accept these two types. `invalid` means an unknown type. */
export function mismatch(left: ExpressionType, operator: BinaryOperator, right: ExpressionType): string {
  const isRefusedByLeft = left === 'invalid' || !hasOperator(left, operator);
  // If the type on the left is unknown, the error names the type on the right, as in 1.5.4.
  const culprit = left === 'invalid' ? right : left;
  if (isRefusedByLeft && culprit !== 'invalid')
    return `invalid ${operatorKind(operator)} operator ${operator} for type ${typeName(culprit)}`;
  const types = `${typeName(left)} ${operator} ${typeName(right)}`;
  return `mismatched type to binary operator. got ${types}. see bool(), int(), float(), string(), duration()`;
}

const goNodeNames: Readonly<Partial<Record<Node['kind'], string>>> = {
  identifier: '*ast.IdentifierNode',
  star: '*ast.StarNode',
  list: '*ast.ListNode',
  chain: '*ast.ChainNode',
};

/** Work units charged for preparing, type-checking and compiling one subexpression (see `spend`). */
const expressionWork = 20_000;

class Preparation {
  readonly references = new Set<string>();
  readonly functions = new Set<string>();
  nestedLambdas = 0;
  private readonly rowFunctions: ReadonlySet<string>;

  constructor(rowFunctions: ReadonlySet<string>) {
    this.rowFunctions = rowFunctions;
  }

  /**
   * `slot` selects the state that stateful functions use. Slot 0 belongs to the outer lambda, and higher slots belong
   * to nested lambdas.
   */
  expression(node: Node, slot: number): Result<Expression, string> {
    // Charge each subexpression against the work limit. A lambda stored in a variable is inlined at every use, so a few
    // lines can expand to millions of subexpressions.
    spend(expressionWork);
    switch (node.kind) {
      case 'int':
        return literal('int', intFromBig(node.value), node.value.toString());
      case 'float':
        return literal('float', node.value, formatFloatShort(node.value));
      case 'duration':
        return literal('duration', intFromBig(node.value), formatGoDuration(node.value));
      case 'bool':
        return literal('bool', node.value, String(node.value));
      case 'string':
        return literal('string', node.value, node.value);
      case 'regex':
        return literal('regex', patternOf(node.pattern), node.literal);
      case 'reference':
        return this.reference(node.name);
      case 'unary':
        return this.unary(node, slot);
      case 'binary':
        return this.binary(node, slot);
      case 'call':
        return this.call(node, slot);
      case 'lambda':
        return this.lambda(node);
      default:
        return err(`Given node type is not valid evaluation node: ${goNodeNames[node.kind] ?? '<nil>'}`);
    }
  }

  private reference(name: string): Result<Expression, string> {
    this.references.add(name);
    return ok({ kind: 'reference', constType: 'invalid', isDynamic: true, name });
  }

  private unary({ operator, operand }: UnaryNode, slot: number): Result<Expression, string> {
    const inner = this.expression(operand, slot);
    if (!inner.ok) return err(`Failed to handle node: ${inner.error}`);
    const constType = operator === '!' ? 'bool' : inner.value.constType;
    return ok({
      kind: 'unary',
      constType,
      isDynamic: constType === 'invalid' && inner.value.isDynamic,
      operator,
      operand: inner.value,
    });
  }

  private binary(node: BinaryNode, slot: number): Result<Expression, string> {
    const left = this.expression(node.left, slot);
    if (!left.ok) return err(`Failed to handle left node: ${left.error}`);
    const right = this.expression(node.right, slot);
    if (!right.ok) return err(`Failed to handle right node: ${right.error}`);
    const { operator } = node;
    const [leftType, rightType] = [left.value.constType, right.value.constType];
    const isAnyDynamic = left.value.isDynamic || right.value.isDynamic;
    if (!isAnyDynamic && resultOf(leftType, operator, rightType) === 'invalid')
      return err(mismatch(leftType, operator, rightType));
    const constType = operatorKind(operator) === 'math' ? resultOf(leftType, operator, rightType) : 'bool';
    return ok({
      kind: 'binary',
      constType,
      isDynamic: constType === 'invalid' && isAnyDynamic,
      operator,
      left: left.value,
      right: right.value,
    });
  }

  private call({ name, args }: CallNode, slot: number): Result<Expression, string> {
    if (args.length === 0 && this.rowFunctions.has(name)) return this.reference(`${name}()`);
    this.functions.add(name);
    const prepared: Expression[] = [];
    for (const [index, arg] of args.entries()) {
      const expression = this.expression(arg, slot);
      if (!expression.ok) return err(`Failed to handle ${index + 1} argument: ${expression.error}`);
      prepared.push(expression.value);
    }
    return ok({ kind: 'call', constType: 'invalid', isDynamic: true, name, args: prepared, slot });
  }

  private lambda({ expression }: LambdaNode): Result<Expression, string> {
    this.nestedLambdas += 1;
    const inner =
      expression === undefined
        ? err('Given node type is not valid evaluation node: <nil>')
        : this.expression(expression, this.nestedLambdas);
    if (!inner.ok) return err(`Failed to handle node: ${inner.error}`);
    return ok({
      kind: 'lambda',
      constType: inner.value.constType,
      isDynamic: inner.value.isDynamic,
      inner: inner.value,
    });
  }
}

function literal(type: ValueType, value: Cell | Pattern, text: string): Result<Expression, string> {
  return ok({ kind: 'literal', constType: type, isDynamic: false, type, value, text });
}

export function resultOf(left: ExpressionType, operator: BinaryOperator, right: ExpressionType): ExpressionType {
  return left === 'invalid' || right === 'invalid'
    ? 'invalid'
    : (operationOf(left, operator, right)?.result ?? 'invalid');
}
