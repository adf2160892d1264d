/** Finds the expressions in a graph, for tools that analyse a script without running it. */
import { isObject } from '../../base/values/shape.ts';
import type { LambdaNode, Node, StatementNode } from '../../tick/syntax/node.ts';
import type { PipelineNode } from './node.ts';

/** A node's lambdas, with variables replaced by their values. Every kind of node keeps them as its own properties. */
export function lambdasOf(node: PipelineNode): readonly LambdaNode[] {
  const values: readonly unknown[] = Object.values(node).flat();
  return values.filter((value): value is LambdaNode => isObject(value) && value['kind'] === 'lambda');
}

/** A statement or expression and all its parts, outermost first. */
export function partsOf(node: StatementNode | undefined, found: Node[] = []): readonly Node[] {
  if (node === undefined || node.kind === 'comment' || node.kind === 'dbrp' || node.kind === 'type-declaration')
    return found;
  if (node.kind === 'declaration') return partsOf(node.value, found);
  found.push(node);
  if (node.kind === 'binary' || node.kind === 'chain') for (const side of [node.left, node.right]) partsOf(side, found);
  else if (node.kind === 'unary') partsOf(node.operand, found);
  else if (node.kind === 'lambda') partsOf(node.expression, found);
  else if (node.kind === 'call') for (const arg of node.args) partsOf(arg, found);
  return found;
}
