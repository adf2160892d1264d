/**
 * Tells whether an alert node gets data only while there is a fault. Its last level then outlasts the fault, so it must
 * not hold back the OK of another node with its ID (rule D54).
 */
import type { Node } from '../../../../tick/syntax/node.ts';
import type { PipelineNode } from '../../../graph/node.ts';
import { FromNode } from '../../from.ts';
import { QueryNode } from '../../query/query.ts';
import { WhereNode } from '../../where.ts';
import type { AlertNode } from '../alert.ts';

const limitInQuery = /[<>]=? *-?(?:0?\.0{0,20})?[1-9]/;

export function isOneSided({ warn, crit }: AlertNode, above: readonly PipelineNode[]): boolean {
  const neverRecovers = [warn, crit].some((level) => level?.expression?.kind === 'bool' && level.expression.value);
  return neverRecovers || above.some(filtersByLimit);
}

function filtersByLimit(node: PipelineNode): boolean {
  if (node instanceof QueryNode) return limitInQuery.test(node.query);
  return (node instanceof WhereNode || node instanceof FromNode) && hasLimit(node.condition);
}

/** A comparison with 0 usually only leaves out values that make no sense. */
function hasLimit(node: Node | undefined): boolean {
  if (node?.kind === 'lambda') return hasLimit(node.expression);
  if (node?.kind !== 'binary') return false;

  const { operator, left, right } = node;
  if (operator === 'AND' || operator === 'OR') return hasLimit(left) || hasLimit(right);
  return /^[<>]/.test(operator) && !isZero(left) && !isZero(right);
}

const isZero = (node: Node): boolean => (node.kind === 'int' || node.kind === 'float') && Number(node.value) === 0;
