/** The `crit` lambda of a deadman: `"emitted" <= threshold AND …`, with the conditions that the script adds. */
import type { LambdaNode, Node } from '../../../../tick/syntax/node.ts';

const nowhere = { offset: 0, line: 0, char: 0 };

export function deadmanCondition(threshold: number, conditions: readonly LambdaNode[]): LambdaNode {
  let all = binary(
    '<=',
    { kind: 'reference', position: nowhere, name: 'emitted' },
    { kind: 'float', position: nowhere, value: threshold },
  );
  for (const { expression } of conditions) if (expression !== undefined) all = binary('AND', all, expression);
  return { kind: 'lambda', position: nowhere, expression: all };
}

/** The threshold of a deadman's lambda that has conditions. Undefined for any other lambda. */
export function conditionalThreshold(lambda: LambdaNode | undefined): number | undefined {
  let first = lambda?.expression;
  if (first?.kind !== 'binary' || first.operator !== 'AND') return undefined;

  while (first.kind === 'binary' && first.operator === 'AND') first = first.left;
  if (first.kind !== 'binary' || first.operator !== '<=') return undefined;

  const { left, right } = first;
  return left.kind === 'reference' && left.name === 'emitted' && right.kind === 'float' ? right.value : undefined;
}

function binary(operator: '<=' | 'AND', left: Node, right: Node): Node {
  return { kind: 'binary', position: nowhere, operator, left, right, hasParens: false, isMultiLine: false };
}
