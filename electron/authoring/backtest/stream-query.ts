/** Works out which series and fields a stream script needs, so that a backtest reads no others. */
import { isObject } from '../../../member/base/values/shape.ts';
import { hasInOrder } from '../../../member/base/text/text-search.ts';
import type { FieldType } from '../../../member/influx/block.ts';
import { printExpression } from '../../../member/influx/influxql/print.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { WhereNode } from '../../../member/pipeline/nodes/where.ts';
import type { Node } from '../../../member/tick/syntax/node.ts';

/** A measurement as InfluxDB describes it. */
export interface StoredMeasurement extends Dbrp {
  readonly name: string;
  readonly fields: ReadonlyMap<string, FieldType>;
  readonly tags: readonly string[];
}

export interface Reader {
  readonly nodes: readonly PipelineNode[];
  readonly dbrps: readonly Dbrp[];
  /** What else may name fields, such as the handlers. */
  readonly otherTexts?: string;
}

export const quoted = (name: string): string => `"${name.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;

/** The `from` nodes that get points from this place. Later `from` nodes only narrow these down. */
export function sourcesIn({ nodes, dbrps }: Reader, { db, rp }: Dbrp): readonly FromNode[] {
  if (!dbrps.some((place) => place.db === db && place.rp === rp)) return [];
  return (nodes[0]?.children ?? []).filter(
    (node): node is FromNode =>
      node instanceof FromNode && [db, ''].includes(node.database) && [rp, ''].includes(node.retentionPolicy),
  );
}

/**
 * The start of a query for what these scripts need from a measurement, up to its time range. Null if they need nothing.
 * `only` restricts it to the series with these tags.
 */
export function streamQuery(
  readers: readonly Reader[],
  stored: StoredMeasurement,
  only: Readonly<Record<string, string>> = {},
): string | null {
  const sources = readers
    .flatMap((reader) => sourcesIn(reader, stored))
    .filter(({ measurement }) => [stored.name, ''].includes(measurement));
  if (sources.length === 0) return null;
  const all = [...stored.fields.keys()];
  const named = all.filter((field) =>
    readers.some(
      ({ nodes, otherTexts = '' }) => seesEveryPoint(nodes) || namesField(nodes, field) || otherTexts.includes(field),
    ),
  );
  const filters = sources.map((source) => seriesFilter(source, stored));
  const conditions = [
    ...(filters.includes(null) ? [] : [`(${[...new Set(filters)].join(' OR ')})`]),
    ...Object.entries(only).flatMap(([tag, value]) =>
      stored.tags.includes(tag) ? [tagComparison(tag, true, value)] : [],
    ),
  ];
  return wholeQuery(stored, named.length === 0 ? all : named) + conditions.map((one) => `${one} AND `).join('');
}

/** The start of a query for every series of a measurement, up to its time range. */
export function wholeQuery(stored: StoredMeasurement, fields: readonly string[] = [...stored.fields.keys()]): string {
  const place = [stored.db, stored.rp, stored.name].map(quoted).join('.');
  return `SELECT ${fields.map((field) => `${quoted(field)}::field`).join(', ')} FROM ${place} WHERE `;
}

/** Whether the script reacts to a point even if that has none of the fields that it names. */
export function seesEveryPoint(nodes: readonly PipelineNode[]): boolean {
  return nodes.some(
    (node) =>
      ['stats', 'default', 'flatten', 'sample'].includes(node.kind) ||
      lambdasOf(node).some((lambda) =>
        partsOf(lambda).some((part) => part.kind === 'call' && part.name === 'isPresent'),
      ),
  );
}

/** Errs on the side of reading too much: the name may also be part of a template, or follow the prefix of a join. */
export function namesField(nodes: readonly PipelineNode[], field: string): boolean {
  const name = new RegExp(
    `(?<![\\p{L}\\p{N}])${field.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')}(?![\\p{L}\\p{N}_])`,
    'u',
  );
  return nodes.some((node) => {
    const parts = lambdasOf(node).flatMap((lambda) => partsOf(lambda));
    const own = Object.entries(node).flatMap(([key, value]): unknown[] => (key === 'kind' ? [] : [value].flat()));
    const texts = own.map((value) => (isObject(value) ? undefined : value));
    return [...texts, ...parts.map((part) => (part.kind === 'reference' ? part.name : undefined))].some(
      (value) => typeof value === 'string' && (name.test(value) || usesAllFields(value)),
    );
  });
}

/** Whether a template prints all fields, or goes through them. */
function usesAllFields(template: string): boolean {
  const actions = template.split('}}').slice(0, -1);
  return actions.some((action) => hasInOrder(action, /range|json|print/, /\.Fields\s*-?$/));
}

/** A condition on tags that every series meets whose points this source lets through. Null if there is none. */
function seriesFilter(source: FromNode, stored: StoredMeasurement): string | null {
  const conditions = [source.condition];
  const isCounted = (node: PipelineNode): boolean =>
    node.graph.sources.some((stats) => 'of' in stats && stats.of === node);
  for (let node: PipelineNode = source; node.children.length === 1 && !isCounted(node);) {
    const [child] = node.children;
    if (!(child instanceof WhereNode)) break;
    conditions.push(child.condition);
    node = child;
  }
  // These functions remember earlier points, including those that the condition then rejects.
  const parts = conditions.flatMap((condition) => partsOf(condition));
  if (parts.some((part) => part.kind === 'call' && ['count', 'sigma', 'spread'].includes(part.name))) return null;
  return joined(conditions.map((condition) => tagCondition(condition, stored)));
}

function joined(conditions: readonly (string | null)[]): string | null {
  const known = conditions.filter((condition) => condition !== null);
  return known.length === 0 ? null : known.join(' AND ');
}

/** An InfluxQL string can't hold a carriage return or a NUL, so such a value is spelt out in a regex. */
function tagComparison(name: string, isEqual: boolean, value: string): string {
  const tag = `${quoted(name)}::tag`;
  if (!value.includes('\r') && !value.includes('\0'))
    return `${tag} ${isEqual ? '=' : '!='} ${printExpression({ kind: 'string', value })}`;

  const spelt = value.replace(/\W/gu, (letter) => `\\x{${letter.codePointAt(0)?.toString(16)}}`);
  return `${tag} ${isEqual ? '=~' : '!~'} /^${spelt}$/`;
}

function tagCondition(node: Node | undefined, stored: StoredMeasurement): string | null {
  if (node?.kind === 'lambda') return tagCondition(node.expression, stored);
  if (node?.kind !== 'binary') return null;
  const { operator, left, right } = node;
  if (operator === 'AND' || operator === 'OR') {
    const sides = [tagCondition(left, stored), tagCondition(right, stored)];
    return operator === 'AND' ? joined(sides) : sides.includes(null) ? null : `(${sides.join(' OR ')})`;
  }
  if (left.kind !== 'reference' || !stored.tags.includes(left.name) || stored.fields.has(left.name)) return null;
  const tag = `${quoted(left.name)}::tag`;
  if (right.kind === 'string' && (operator === '==' || operator === '!='))
    return tagComparison(left.name, operator === '==', right.value);
  // A slash or a line break would need escaping, which InfluxDB's versions handle differently.
  if (right.kind === 'regex' && (operator === '=~' || operator === '!~') && /^[^/\n\r]*[^/\n\r\\]$/.test(right.pattern))
    return `${tag} ${operator} /${right.pattern}/`;
  return null;
}
