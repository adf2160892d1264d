/**
 * Tells whether an alert node gets data only while there is a fault, because a filter above it lets only faulty
 * points pass. Its last level then outlasts the fault, so it must not hold back the OK of another node with its ID (rule D54).
 * In doubt, a node is not one-sided: a late OK is better than a false one.
 */
import type { Node } from '../../../../tick/syntax/node.ts';
import type { PipelineNode } from '../../../graph/node.ts';
import { wholeHash } from '../../../graph/parameters.ts';
import { FromNode } from '../../from.ts';
import { InfluxqlNode } from '../../influxql/influxql.ts';
import { QueryNode } from '../../query/query.ts';
import { StateNode } from '../../state-tracking.ts';
import { WhereNode } from '../../where.ts';
import type { AlertNode } from '../alert.ts';

/** Such as `"used" > 90`. */
interface Limit {
  readonly field: string;
  /** `<`, `>` or `=`. */
  readonly side: string;
  readonly value: number;
}

/** The results of these lie between the lowest and the highest value. */
const keepsRange: ReadonlySet<string> = new Set([
  'first',
  'last',
  'max',
  'mean',
  'median',
  'min',
  'mode',
  'percentile',
]);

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
  const tested = branches.flatMap((branch) => operandsOf(branch, 'AND')).flatMap(limitOf);
  const isCounted = reducers.some(({ kind }) => kind === 'count') || queries.some((query) => /\bcount\(/i.test(query));

  return [...filters.flatMap(limitOf), ...queries.flatMap(limitsInQuery)].some((filter) => {
    const { field, side, value } = filter;
    const isOfRun = above.some((node) => node instanceof StateNode && node.as === field);
    if (isOfRun) return side === '>' && value >= 0;
    // A comparison with 0 usually only leaves out values that make no sense.
    if (isCounted) return value !== 0 && tested.some((level) => level.side === '>');

    const isReduced =
      reducers.some((node) => node.field === field && keepsRange.has(node.kind)) ||
      queries.some((query) => selects(query, field));
    return tested.some((level) => (isReduced || level.field === field) && implies(filter, level));
  });
}

function implies({ side, value }: Limit, level: Limit): boolean {
  if (side !== level.side) return false;
  return value === level.value || (side === '>' && value > level.value) || (side === '<' && value < level.value);
}

function operandsOf(node: Node | undefined, operator: 'AND' | 'OR'): readonly Node[] {
  if (node === undefined) return [];
  if (node.kind === 'lambda') return operandsOf(node.expression, operator);
  if (node.kind !== 'binary' || node.operator !== operator) return [node];
  return [...operandsOf(node.left, operator), ...operandsOf(node.right, operator)];
}

function limitOf(node: Node): readonly Limit[] {
  if (node.kind !== 'binary' || node.left.kind !== 'reference') return [];

  const { operator, left, right } = node;
  if ((right.kind !== 'int' && right.kind !== 'float') || !/^(?:[<>]|==)/.test(operator)) return [];
  return [{ field: left.name, side: operator.charAt(0), value: Number(right.value) }];
}

const limitInQuery = /\b(\w{1,128})"? ?([<>=])=? ?(-?[\d.]{1,32})/g;

function limitsInQuery(query: string): readonly Limit[] {
  const matches = query.matchAll(limitInQuery);
  return Array.from(matches, ([, field = '', side = '', value]) => ({ field, side, value: Number(value) }));
}

function selects(query: string, field: string): boolean {
  const [selected = ''] = query.split(/\bFROM\b/i, 1);
  return selected.split(/\W/).includes(field);
}
