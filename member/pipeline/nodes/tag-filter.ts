/** Finds the values that the condition of a `from` node demands of tags. */
import type { Node } from '../../tick/syntax/node.ts';
import { partsOf } from '../graph/node-lambdas.ts';

/**
 * A point fails the node's condition, without an error or a change of state, if it has all `tags` and `guards`, has no field
 * with one of the `names`, has none of the `others` both as a tag and as a field, and its values of `tags` are not among `values`.
 */
export interface TagFilter {
  readonly tags: readonly string[];
  /** Each is made by `keyOf`. */
  readonly values: readonly string[];
  readonly guards: readonly string[];
  readonly names: readonly string[];
  /** The names that only the rest of the condition has. */
  readonly others: readonly string[];
}

/** A line break can't be in a tag's value. Even if it were, a task would only get a point too many. */
export const keyOf = (values: readonly string[]): string => values.join('\n');

const mostValues = 1_000;

export function comparedTags(expression: Node | undefined): readonly string[] {
  return (expression && filterOf(expression)?.names) ?? [];
}

/** `AND` stops at the first part that is false, so the parts up to the first that may fail or keep state decide. */
export function filterOf(expression: Node): TagFilter | undefined {
  const [demands, compared] = [new Map<string, readonly string[]>(), new Set<string>()];
  const parts = operandsOf(expression, 'AND');
  let combinations = 1;
  for (const part of parts) {
    const comparisons = operandsOf(part, 'OR').map(comparisonOf);
    if (!comparisons.every((one) => one !== undefined)) break;
    for (const { name } of comparisons) compared.add(name);
    const values = comparisons.flatMap(({ value }) => value ?? []);
    const [name = '', ...more] = new Set(comparisons.map((one) => one.name));
    const isDemand = values.length === comparisons.length && more.length === 0 && !demands.has(name);
    if (!isDemand || combinations * values.length > mostValues) continue;
    demands.set(name, values);
    combinations *= values.length;
  }
  if (demands.size === 0) return undefined;
  const tags = [...demands.keys()].sort();
  const values = tags.reduce<readonly (readonly string[])[]>(
    (lists, tag) => lists.flatMap((list) => (demands.get(tag) ?? []).map((value) => [...list, value])),
    [[]],
  );
  const guards = [...compared].filter((name) => !demands.has(name)).sort();
  const named = new Set(partsOf(expression).flatMap((part) => (part.kind === 'reference' ? [part.name] : [])));
  const others = [...named].filter((name) => !compared.has(name)).sort();
  return { tags, values: [...new Set(values.map(keyOf))], guards, names: [...compared].sort(), others };
}

function operandsOf(node: Node, operator: 'AND' | 'OR'): readonly Node[] {
  if (node.kind === 'lambda' && node.expression !== undefined) return operandsOf(node.expression, operator);
  if (node.kind !== 'binary' || node.operator !== operator) return [node];
  return [...operandsOf(node.left, operator), ...operandsOf(node.right, operator)];
}

/** Undefined unless it compares a name with a text or a pattern. It has a value if it demands that text. */
function comparisonOf(node: Node): { readonly name: string; readonly value: string | undefined } | undefined {
  if (node.kind !== 'binary') return undefined;
  const { operator, left, right } = node;
  const isEquality = operator === '==' || operator === '!=';
  const [reference, other] = isEquality && right.kind === 'reference' ? [right, left] : [left, right];
  if (reference.kind !== 'reference' || reference.name === 'time') return undefined;
  const { name } = reference;
  if (isEquality && other.kind === 'string') return { name, value: operator === '==' ? other.value : undefined };
  return (operator === '=~' || operator === '!~') && other.kind === 'regex' ? { name, value: undefined } : undefined;
}
