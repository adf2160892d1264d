/** Replaces the variables in an expression with their values, so that it needs no scope. */
import type { Node, Position } from '../syntax/node.ts';
import { orRefuse, Refusal } from '../syntax/refusal.ts';
import type { RunningScope } from './scope.ts';
import { goTypeOf } from './value.ts';
import type { ScriptValue } from './value.ts';

/**
 * Copies the expression and replaces each identifier with its value. Lists and chains stay unchanged, as in 1.5.4.
 * Errors are reported at `errorAt`, the position of the whole expression.
 */
export function resolveIdentifiers(node: Node, scope: RunningScope, errorAt: Position): Node {
  switch (node.kind) {
    case 'identifier':
      return literalOf(orRefuse(scope.get(node.name), errorAt), node.position, errorAt);
    case 'unary':
      return { ...node, operand: resolveIdentifiers(node.operand, scope, errorAt) };
    case 'binary': {
      const left = resolveIdentifiers(node.left, scope, errorAt);
      return { ...node, left, right: resolveIdentifiers(node.right, scope, errorAt) };
    }
    case 'call':
      return { ...node, args: node.args.map((arg) => resolveIdentifiers(arg, scope, errorAt)) };
    default:
      return node;
  }
}

function literalOf(value: ScriptValue, position: Position, errorAt: Position): Node {
  switch (value.type) {
    case 'bool':
      return { kind: 'bool', position, value: value.value };
    case 'int':
      return { kind: 'int', position, value: value.value, base: 10 };
    case 'float':
      return { kind: 'float', position, value: value.value };
    case 'duration':
      return { kind: 'duration', position, value: value.value, literal: '' };
    case 'string':
      return { kind: 'string', position, value: value.value, isTripleQuoted: false };
    case 'regex':
      return { kind: 'regex', position, pattern: value.value, literal: '' };
    case 'lambda':
      return { kind: 'lambda', position, expression: value.value.expression };
    case 'star':
      return { kind: 'star', position };
    case 'list':
      return { kind: 'list', position, items: value.value.map((item) => literalOf(item, position, errorAt)) };
    default:
      throw new Refusal(`unsupported literal type ${goTypeOf(value)}`, errorAt);
  }
}
