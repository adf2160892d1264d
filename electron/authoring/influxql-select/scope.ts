/** What the parts of one SELECT share. */
import type { FieldType, FieldValue } from '../../../member/influx/block.ts';
import type { Expression, Fill } from '../../../member/influx/influxql/tree.ts';
import { refuse } from './refusal.ts';
import { compareTimes, type Series, type Table } from './table.ts';

export type Value = FieldValue | null;
export type Call = Extract<Expression, { kind: 'call' }>;

/** `at` is the point's index in its series. */
export interface Point {
  readonly ns: bigint;
  readonly series: Series;
  readonly at: number;
}

export interface Schema {
  readonly fields: ReadonlyMap<string, FieldType>;
  readonly tags: ReadonlySet<string>;
}

/** `toNs` is exclusive. */
export interface Range {
  readonly fromNs: bigint;
  readonly toNs: bigint;
}

export interface Scope extends Schema, Range {
  /** The length and the offset of the intervals. Both are 0 without GROUP BY time. */
  readonly everyNs: bigint;
  readonly shiftNs: bigint;
  readonly fill: Fill;
}

export const byTime = (a: { readonly ns: bigint }, b: { readonly ns: bigint }): number => compareTimes(a.ns, b.ns);

export const isTime = (one: Expression): boolean => one.kind === 'reference' && one.name.toLowerCase() === 'time';

export function schemaOf(tables: readonly Table[]): Schema {
  const [fields, tags] = [new Map<string, FieldType>(), new Set(tables.flatMap((table) => [...table.tags]))];
  for (const [name, type] of tables.flatMap((table) => [...table.fields])) {
    if ((fields.get(name) ?? type) !== type || tags.has(name)) refuse(`${name}, which has two types`);
    fields.set(name, type);
  }
  if (fields.has('time') || tags.has('time')) refuse('a field or tag named time');
  return { fields, tags };
}

export function valueAt({ series, at }: Point, name: string): Value {
  const value = series.columns.get(name)?.[at] ?? series.tags.get(name) ?? null;
  return Number.isNaN(value) ? null : value;
}
