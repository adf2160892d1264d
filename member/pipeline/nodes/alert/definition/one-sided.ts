/**
 * Tells whether an alert node gets data only while there is a fault, because a filter above it tests what its levels
 * test. Its last level then outlasts the fault, so it must not hold back the OK of another node with its ID (rule D54).
 * In doubt, a node is not one-sided: a late OK is better than a false one.
 */
import type { Node } from '../../../../tick/syntax/node.ts';
import type { PipelineNode } from '../../../graph/node.ts';
import { wholeHash } from '../../../graph/parameters.ts';
import { FromNode } from '../../from.ts';
import { InfluxqlNode } from '../../influxql/influxql.ts';
import { QueryNode } from '../../query/query.ts';
import { WhereNode } from '../../where.ts';
import type { AlertNode } from '../alert.ts';

/** Such as `"used" > 90`. */
interface Limit {
  readonly field: string;
  /** `<`, `>` or `=`. */
  readonly side: string;
}

export function isOneSided({ warn, crit }: AlertNode, above: readonly PipelineNode[]): boolean {
  const branches = [warn, crit].flatMap((level) => operandsOf(level, 'OR'));
  if (branches.some((branch) => branch.kind === 'bool' && branch.value)) return true;

  const filters = above.flatMap((node) =>
    node instanceof WhereNode || node instanceof FromNode ? operandsOf(node.condition, 'AND') : [],
  );
  const filterHashes = new Set(filters.map(wholeHash));
  if (filterHashes.size > 0 && branches.some((branch) => filterHashes.has(wholeHash(branch)))) return true;

  const reducers = above.filter((node) => node instanceof InfluxqlNode);
  const queries = above.filter((node) => node instanceof QueryNode).map(({ query }) => query);
  const tested = branches.flatMap((branch) => operandsOf(branch, 'AND')).flatMap((term) => limitOf(term, true));
  const isCounted = reducers.some(({ kind }) => kind === 'count') || queries.some((query) => /\bcount\(/i.test(query));

  return [...filters.flatMap((term) => limitOf(term)), ...queries.flatMap(limitsInQuery)].some(({ field, side }) => {
    if (isCounted) return tested.some((level) => level.side === '>');

    const isReduced = reducers.some((node) => node.field === field) || queries.some((one) => selects(one, field));
    return tested.some((level) => level.side === side && (isReduced || level.field === field));
  });
}

function operandsOf(node: Node | undefined, operator: 'AND' | 'OR'): readonly Node[] {
  if (node === undefined) return [];
  if (node.kind === 'lambda') return operandsOf(node.expression, operator);
  if (node.kind !== 'binary' || node.operator !== operator) return [node];
  return [...operandsOf(node.left, operator), ...operandsOf(node.right, operator)];
}

/** In a filter, a comparison with 0 usually only leaves out values that make no sense, so it is no limit. */
function limitOf(node: Node, isLevel = false): readonly Limit[] {
  if (node.kind !== 'binary' || node.left.kind !== 'reference') return [];

  const { operator, left, right } = node;
  const isNumber = (right.kind === 'int' || right.kind === 'float') && (isLevel || Number(right.value) !== 0);
  return isNumber && /^(?:[<>]|==)/.test(operator) ? [{ field: left.name, side: operator.charAt(0) }] : [];
}

const limitInQuery = /\b(\w{1,128})"? ?([<>=])=? ?-?(?:0?\.0{0,20})?[1-9]/g;

function limitsInQuery(query: string): readonly Limit[] {
  return Array.from(query.matchAll(limitInQuery), ([, field = '', side = '']) => ({ field, side }));
}

function selects(query: string, field: string): boolean {
  const [selected = ''] = query.split(/\bFROM\b/i, 1);
  return selected.split(/\W/).includes(field);
}
