/** Works out one function over the points of one group. The aggregates are those of the pipeline's nodes. */
import { present } from '../../../member/base/errors/assert.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { nanosOf, secondsOf, type FieldValue } from '../../../member/influx/block.ts';
import { printExpression } from '../../../member/influx/influxql/print.ts';
import { TagTable } from '../../../member/influx/tag-table.ts';
import { FieldValues } from '../../../member/pipeline/engine/field-values.ts';
import type { Rows } from '../../../member/pipeline/engine/rows.ts';
import { minus } from '../../../member/pipeline/nodes/influxql/aggregates.ts';
import { Reduced } from '../../../member/pipeline/nodes/influxql/reduced.ts';
import { aggregateOf, argumentOf, filler, isChange, typeOf } from './fields.ts';
import { refuse, refuseTie } from './refusal.ts';
import { valueAt, type Call, type Point, type Scope, type Value } from './scope.ts';
import { earliestNs } from './table.ts';

interface Timed<V = Value> {
  readonly ns: bigint;
  readonly value: V;
}

const hasValue = (one: Timed): one is Timed<FieldValue> => one.value !== null;

/** With `hasPointTime`, a selector's result has the time of its point, and not the start of the range. */
export function resultsOf(call: Call, points: readonly Point[], scope: Scope, hasPointTime: boolean): readonly Timed[] {
  return isChange(call) ? changes(call, points, scope) : aggregated(call, points, scope, hasPointTime);
}

function valuesOf(field: string, points: readonly Point[], { fromNs }: Scope): readonly Timed<FieldValue>[] {
  return points
    .map((point) => ({ ns: point.ns, value: point.ns < fromNs ? null : valueAt(point, field) }))
    .filter(hasValue);
}

function intervalStart(ns: bigint, { fromNs, everyNs, shiftNs }: Scope): bigint {
  if (everyNs === 0n) return fromNs === earliestNs ? 0n : fromNs;
  return ns - ((((ns - shiftNs) % everyNs) + everyNs) % everyNs);
}

/** A group without points has no rows at all, whatever fill() says. Even count() gives nothing. */
function aggregated(call: Call, points: readonly Point[], scope: Scope, hasPointTime: boolean): readonly Timed[] {
  const intervals = grouped(valuesOf(argumentOf(call).name, points, scope), ({ ns }) => intervalStart(ns, scope));
  const known = Array.from(intervals, ([ns, list]): Timed => {
    const { value, chosen } = reduced(call, list, scope);
    if (chosen === undefined || scope.everyNs > 0n) return { ns, value };
    if (/^(first|last)$/.test(call.name) && list.some((one) => one.ns === chosen.ns && one.value !== value))
      refuseTie(printExpression(call));
    if (call.name === 'percentile' && hasPointTime && list.some((one) => one.ns !== chosen.ns && one.value === value))
      refuse(`the time of ${printExpression(call)}, where several points have that value; group by time`);
    return { ns: hasPointTime ? chosen.ns : ns, value };
  });
  return scope.everyNs === 0n || scope.fill.kind === 'none' || known.length === 0 ? known : filled(call, known, scope);
}

/** The aggregates of the subset read only the times of their rows. */
const untimedRows: Omit<Rows, 'length' | 'seconds' | 'nanos'> = {
  database: '',
  retentionPolicy: '',
  name: '',
  tagTable: new TagTable(),
  tagIds: new Uint32Array(),
  groups: new Uint32Array(),
  fields: [],
};

function reduced(
  call: Call,
  list: readonly Timed<FieldValue>[],
  { fields }: Scope,
): { readonly value: Value; readonly chosen?: Timed | undefined } {
  const { length } = list;
  // The node gives 0 here, as Kapacitor does. InfluxDB gives NaN, which it writes as null.
  if (call.name === 'stddev' && length < 2) return { value: NaN };
  const [values, into] = [new FieldValues(() => true, length), new Reduced()];
  const column = {
    type: present(fields.get(argumentOf(call).name), 'the field'),
    values: list.map(({ value }) => value),
  };
  const rows = { ...untimedRows, length, seconds: new Float64Array(length), nanos: new Int32Array(length) };
  for (const [row, { ns }] of list.entries()) {
    rows.seconds[row] = secondsOf(ns);
    rows.nanos[row] = nanosOf(ns);
    values.add(column, rows, row);
  }
  aggregateOf(call).reduce(values, into);
  const value = into.values[0] ?? refuse(`${printExpression(call)} of only ${length} points`);
  return { value, chosen: list[into.points[0] ?? -1] };
}

/** Adds the intervals that have no points. */
function filled(call: Call, known: readonly Timed[], scope: Scope): readonly Timed[] {
  const { fromNs, toNs, everyNs, shiftNs, fill } = scope;
  if (fill.kind === 'linear' && (typeOf(call, scope) !== 'float' || shiftNs !== 0n))
    refuse(`fill(linear) for ${printExpression(call)}`);
  const between = (before: Timed | undefined, after: Timed | undefined, ns: bigint): Value => {
    if (fill.kind === 'number') return filler(call, scope);
    if (fill.kind === 'previous') return before?.value ?? null;
    if (fill.kind === 'null') return call.name === 'count' ? 0 : null;
    if (typeof before?.value !== 'number' || typeof after?.value !== 'number') return null;
    const slope = (after.value - before.value) / Number((after.ns - before.ns) / everyNs);
    return slope * Number((ns - before.ns) / everyNs) + before.value;
  };
  const all: Timed[] = [];
  for (let [ns, next] = [intervalStart(fromNs, scope), 0]; ns < toNs; ns += everyNs) {
    const after = known[next];
    all.push(after?.ns === ns ? after : { ns, value: between(known[next - 1], after, ns) });
    if (after?.ns === ns) next++;
  }
  return all;
}

/** The change of an aggregate in the first interval needs the interval before the range. */
function changes(call: Call, points: readonly Point[], scope: Scope): readonly Timed[] {
  const [of, [, unit]] = [argumentOf(call), call.args];
  const list =
    of.kind === 'call'
      ? aggregated(of, points, { ...scope, fromNs: scope.fromNs - scope.everyNs }, false).filter(hasValue)
      : valuesOf(of.name, points, scope);
  const unitNs = unit?.kind === 'duration' ? unit.valueNs : scope.everyNs || 1_000_000_000n;
  const type = typeOf(of, scope) === 'int' ? 'int' : 'float';
  return list.flatMap(({ ns, value }, index) => {
    const before = list[index - 1];
    if (before === undefined) return [];
    if (before.ns === ns) refuseTie(printExpression(call));
    const change = minus(type, value, before.value);
    if (Number(change) < 0 && call.name.startsWith('non_negative')) return [];
    const units = Number(ns - before.ns) / Number(unitNs);
    return [{ ns, value: call.name.endsWith('difference') ? change : Number(change) / units }];
  });
}
