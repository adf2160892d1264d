import { seededRandom } from '../../base/cores/random.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { Node } from '../syntax/node.ts';
import { closureOf } from './closures.ts';
import type { Cell, Int, ValueType } from './column.ts';
import type { ZoneOffset } from './compiled.ts';
import { prepare } from './expression.ts';
import type { KernelContext } from './kernel.ts';
import { newFunctionState } from './state.ts';
import { typeExpression } from './typing.ts';

export interface Constant {
  readonly type: ValueType;
  readonly value: Cell;
}

/**
 * Evaluates an expression outside a lambda. There is no current point, so references such as `"value"` are undefined.
 * Error messages match those of Kapacitor 1.5.4.
 */
export function evaluateConstant(expression: Node, now: Int, zone: ZoneOffset): Result<Constant, string> {
  const prepared = prepare(expression);
  if (!prepared.ok) return prepared;
  const { root, references, nestedLambdas } = prepared.value;
  const typed = typeExpression(root, { references, types: references.map(() => 'undefined'), scopeNames: [] }, 'value');
  const state = newFunctionState();
  const shared = Array.from({ length: nestedLambdas }, newFunctionState);
  const { line, char } = expression.position;
  const random = seededRandom(Number(BigInt.asUintN(32, BigInt(now))) + 1_000 * line + char);
  const context: KernelContext = { fault: undefined, missing: undefined, now, state, own: state, shared, zone, random };
  const value = closureOf(typed, context)([], 0);
  if (context.fault !== undefined) return err(context.fault);
  return typeof value === 'object' ? err('expression returned unexpected type regex') : ok({ type: typed.type, value });
}
