/**
 * Finds the field that an alert node checks and the thresholds for that field, for use in charts. Only a direct
 * comparison between the field and a number yields a threshold.
 */
import type { Level } from '../../../alerts/model/publication.ts';
import type { Node } from '../../../tick/syntax/node.ts';
import { ancestorsOf } from '../../graph/walk.ts';
import type { AlertNode } from './alert.ts';
import { namesIn } from './terms.ts';

export interface AlertLimit {
  readonly level: Level;
  readonly operator: '<' | '<=' | '>' | '>=';
  readonly value: number;
}

export interface WatchedField {
  /** The alert node, such as `alert5`. */
  readonly alert: string;
  /** The node that passes its points to the alert node. */
  readonly from: string;
  readonly field: string;
  /** True behind a selector such as `max`, whose result has the tags of whichever point it has picked. */
  readonly isPicked: boolean;
  /** The thresholds, most severe level first. */
  readonly limits: readonly AlertLimit[];
}

const selectors = new Set(['first', 'last', 'max', 'min', 'percentile']);

const conditions = [
  ['crit', 'CRITICAL'],
  ['warn', 'WARNING'],
  ['info', 'INFO'],
] as const;

/** Undefined if the alert node's conditions don't reference a field. */
export function watchedField(node: AlertNode): WatchedField | undefined {
  const found = conditions.flatMap(([key, level]) =>
    comparisonsIn(node[key]?.expression).map((comparison) => ({ level, ...comparison })),
  );
  const names = conditions.flatMap(([key]) => namesIn(node[key]?.expression));
  const field = found[0]?.field ?? names[0];
  const [parent] = node.parents;
  if (field === undefined || parent === undefined) return undefined;
  const limits = found.flatMap(({ field: of, ...limit }) => (of === field ? [limit] : []));
  const isPicked = [...ancestorsOf([node])].some(({ kind }) => selectors.has(kind));
  return { alert: node.name, from: parent.name, field, isPicked, limits };
}

interface Comparison {
  readonly field: string;
  readonly operator: AlertLimit['operator'];
  readonly value: number;
}

const mirrored = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' } as const;

/** Finds the comparisons between a field and a number, including those joined by AND or OR. */
function comparisonsIn(node: Node | undefined): readonly Comparison[] {
  if (node?.kind === 'lambda') return comparisonsIn(node.expression);
  if (node?.kind !== 'binary') return [];
  const { operator, left, right } = node;
  if (operator === 'AND' || operator === 'OR') return [...comparisonsIn(left), ...comparisonsIn(right)];
  if (!isOrder(operator)) return [];
  const [leftValue, rightValue] = [numberOf(left), numberOf(right)];
  if (left.kind === 'reference' && rightValue !== undefined) return [{ field: left.name, operator, value: rightValue }];
  if (right.kind === 'reference' && leftValue !== undefined)
    return [{ field: right.name, operator: mirrored[operator], value: leftValue }];
  return [];
}

function isOrder(operator: string): operator is AlertLimit['operator'] {
  return Object.hasOwn(mirrored, operator);
}

function numberOf(node: Node): number | undefined {
  if (node.kind === 'int' || node.kind === 'float') return Number(node.value);
  if (node.kind !== 'unary' || node.operator !== '-') return undefined;
  const value = numberOf(node.operand);
  return value === undefined ? undefined : -value;
}
