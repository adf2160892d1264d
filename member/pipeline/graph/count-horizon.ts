/**
 * Finds the highest value of a `stateCount` that is worth saving. The node asks once, when it starts.
 *
 * A healthy series raises its count with every point, and saving each step would wear out the disk. Most scripts only
 * compare the count with a number, so all counts above that number mean the same.
 */
import { isObject } from '../../base/values/shape.ts';
import type { PipelineNode } from './node.ts';
import { ancestorsOf } from './walk.ts';

const comparisons = new Set<unknown>(['==', '!=', '<', '>', '<=', '>=']);

/** The count from which on the nodes below treat all counts alike. It is infinite if they use the value itself. */
export function countHorizon(node: PipelineNode, field: string): number {
  const below = [...ancestorsOf([node], ({ children }) => children)];
  if (!below.every(({ traits }) => traits.readsOnlyNamedFields)) return Number.POSITIVE_INFINITY;

  const settings = below.map((one) => one.scriptValues().map(([, value]) => value));
  return 1 + highestUse(settings, field);
}

/**
 * Searches the nodes' settings, lambdas included, for the highest number with which the field is compared. It is 0 if
 * the field isn't used, and infinite if it is used in any other way, such as in a message's template.
 */
function highestUse(value: unknown, field: string): number {
  if (typeof value === 'string')
    return value.includes('.Fields') && value.includes(field) ? Number.POSITIVE_INFINITY : 0;
  if (Array.isArray(value)) return value.reduce<number>((most, one) => Math.max(most, highestUse(one, field)), 0);
  if (!isObject(value) || Object.getPrototypeOf(value) !== Object.prototype) return 0;

  const isField = (one: unknown): boolean => isObject(one) && one['kind'] === 'reference' && one['name'] === field;
  if (isField(value)) return Number.POSITIVE_INFINITY;

  const { operator, left, right } = value;
  const other = isField(left) ? right : isField(right) ? left : undefined;
  const isNumber = isObject(other) && (other['kind'] === 'int' || other['kind'] === 'float');
  return isNumber && comparisons.has(operator) ? Number(other['value']) : highestUse(Object.values(value), field);
}
