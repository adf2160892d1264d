/**
 * Answers a subset of InfluxQL's SELECT from points in memory, for labs, pasted lines and tests (tests-and-backtests.md#queries). It is no database:
 * whatever it can't answer exactly as InfluxDB does, it refuses by name. Every extension needs a draw in
 * `member/daemon/tests/select.system.test.ts`, which compares it with a real one.
 */
import { byteOrder } from '../../../member/base/go/byte-order.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { formatRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { parseSelect } from '../../../member/influx/influxql/parse.ts';
import { printExpression } from '../../../member/influx/influxql/print.ts';
import {
  isSubquery,
  operandsOf,
  type Expression,
  type SelectField,
  type SelectStatement,
} from '../../../member/influx/influxql/tree.ts';
import type { ResultRow } from '../../../member/influx/result.ts';
import { matcher, readCondition, type PointTest } from './conditions.ts';
import { aggregateOf, calculated, checkColumn, columnNames, expanded, filler, isChange } from './fields.ts';
import { resultsOf } from './functions.ts';
import type { PointStore } from './point-store.ts';
import { Refusal, refuse, refuseTie } from './refusal.ts';
import {
  byTime,
  isTime,
  schemaOf,
  valueAt,
  type Call,
  type Point,
  type Range,
  type Schema,
  type Scope,
  type Value,
} from './scope.ts';
import { earliestNs, indexOf, latestNs, type Series, type Table } from './table.ts';
import { WorkLimit } from './work-limit.ts';

export interface SelectOptions {
  readonly nowNs: bigint;
  /** For a statement that names no database, or no retention policy. */
  readonly db?: string;
  readonly policyOf?: (db: string) => string;
  /** The statements of one request share it. */
  readonly work?: WorkLimit;
}

interface Plan {
  readonly scope: Scope;
  readonly test: PointTest;
  /** The tags of GROUP BY. */
  readonly keys: readonly string[];
  readonly fields: readonly SelectField[];
  /** The operands of the fields are either all functions, or all names. */
  readonly calls: readonly Call[];
  readonly names: readonly string[];
}

interface Row {
  readonly ns: bigint;
  readonly values: readonly Value[];
}

const mostScanned = 500_000;
const mostValues = 1_000_000;

type Selected = Result<readonly ResultRow[], string>;

export function select(text: string, store: PointStore, options: SelectOptions): Selected {
  const steps = selectInSteps(text, store, options);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}

/** Yields before each group. The caller may then write to the store, or give up. */
export function* selectInSteps(text: string, store: PointStore, options: SelectOptions): Generator<void, Selected> {
  const parsed = parseSelect(text);
  try {
    return parsed.ok ? ok(yield* answer(parsed.value, store, options)) : parsed;
  } catch (error) {
    if (error instanceof Refusal) return err(error.message);
    throw error;
  }
}

function* answer(
  statement: SelectStatement,
  store: PointStore,
  options: SelectOptions,
): Generator<void, readonly ResultRow[]> {
  const tables = tablesOf(statement, store.tables, options);
  const plan = planOf(statement, tables, options.nowNs);
  const { scope, keys, calls } = plan;
  const range = { fromNs: scope.fromNs - (calls.some(isChange) ? scope.everyNs : 0n), toNs: scope.toNs };
  checkComplete(tables, store, range);
  const { work = new WorkLimit() } = options;
  const operands = plan.fields.flatMap(({ expression }) => operandsOf(expression)).length;
  const tested = statement.condition === undefined ? 0 : operandsOf(statement.condition).length;
  work.addReads(scannedCount(tables, range) * (operands + tested));
  const isFilled = scope.everyNs > 0n && scope.fill.kind !== 'none';
  const intervals = isFilled ? Number((scope.toNs - scope.fromNs) / scope.everyNs) : 0;
  const isDescending = statement.order?.isAscending === false;
  const columns = ['time', ...columnNames(plan.fields)];
  const tagsOf = (series: Series | undefined) => keys.map((key) => [key, series?.tags.get(key) ?? ''] as const);
  const groups = [];
  for (const table of tables) {
    const byTags = grouped([...table.series.values()], (series) =>
      tagsOf(series)
        .map(([, value]) => value)
        .join('\0'),
    );
    for (const [, series] of [...byTags].sort(([a], [b]) => byteOrder(a, b))) groups.push({ name: table.name, series });
  }
  // All groups are counted first, so that a refusal comes before the work.
  for (const { series } of isFilled ? groups : []) {
    yield;
    if (pointsOf(series, range, plan.test).length === 0) continue;
    work.addIntervals(intervals * calls.length);
    work.addReads(intervals * operands);
  }
  const result: ResultRow[] = [];
  let size = 0;
  for (const { name, series } of groups) {
    yield;
    const points = pointsOf(series, range, plan.test);
    const rows = calls.length === 0 ? plainRows(plan, points) : functionRows(plan, points);
    if (rows.length === 0) continue;
    if (isDescending) rows.reverse();
    const limit = Math.min(rows.length, statement.limit || Infinity);
    if (rows[limit]?.ns === rows[limit - 1]?.ns) refuseTie('LIMIT');
    size += limit * columns.length;
    if (size > mostValues) refuse(`an answer with more than ${mostValues} values`);
    const values = rows.slice(0, limit).map((row) => [{ timeNs: row.ns }, ...row.values]);
    result.push({ name, tags: Object.fromEntries(tagsOf(series[0])), columns, values });
  }
  // A write may have pushed points out in the meantime.
  checkComplete(tables, store, range);
  return isDescending ? result.reverse() : result;
}

function tablesOf({ sources }: SelectStatement, all: readonly Table[], options: SelectOptions): readonly Table[] {
  const tables = sources.flatMap((source) => {
    if (isSubquery(source)) refuse('a subquery');
    const fits = source.pattern === undefined ? (name: string) => name === source.name : matcher(source.pattern);
    const db = source.database || (options.db ?? '');
    if (db === '')
      throw new Refusal(
        'database name required: write FROM "database"."autogen"."measurement", or set the parameter db',
      );
    const rp = source.retentionPolicy || (options.policyOf?.(db) ?? 'autogen');
    return all.filter((table) => table.db === db && table.rp === rp && fits(table.name));
  });
  if (new Set(tables.map(({ name }) => name)).size < tables.length) refuse('the same measurement twice');
  return tables.sort((a, b) => byteOrder(a.name, b.name));
}

function planOf(statement: SelectStatement, tables: readonly Table[], nowNs: bigint): Plan {
  const { fill, order, limit } = statement;
  if (statement.into !== undefined) refuse('INTO');
  if (statement.timeZone !== undefined) refuse('tz()');
  if (statement.seriesLimit + statement.seriesOffset + statement.offset > 0) refuse('OFFSET, SLIMIT or SOFFSET');
  const schema = schemaOf(tables);
  const { test, fromNs, toNs } = readCondition(statement.condition, schema, nowNs);
  const { keys, everyNs, shiftNs } = readGrouping(statement.dimensions, schema);
  const scope = {
    ...schema,
    fromNs,
    toNs: everyNs > 0n && toNs === latestNs ? nowNs + 1n : toNs,
    everyNs,
    shiftNs,
    fill,
  };
  const fields = statement.fields.flatMap((field) => expanded(field, schema, keys));
  const operands = fields.flatMap(({ expression }) => operandsOf(expression));
  const calls = operands.filter((operand) => operand.kind === 'call');
  const names = operands.flatMap((operand) => (operand.kind === 'reference' ? [operand.name] : []));
  for (const { expression } of fields) checkColumn(expression, scope);
  if (everyNs > 0n && fromNs === earliestNs) refuse('GROUP BY time without a start');
  if (everyNs > 0n && Number((scope.toNs - fromNs) / everyNs) * (calls.length + 1) > mostValues)
    refuse(`an answer with more than ${mostValues} values`);
  if (calls.length > 0 && names.length > 0) refuse('a field or tag beside a function');
  if (calls.length > 0 && order?.isAscending === false) refuse('ORDER BY time DESC with a function');
  if (calls.length > 1 && limit > 0) refuse('LIMIT with several functions');
  if (names.length > 0 && everyNs > 0n) refuse('GROUP BY time without an aggregate');
  if (names.length > 0 && (fill.kind === 'none' || fill.kind === 'linear'))
    refuse(`fill(${fill.kind}) without a function`);
  return { scope, test, keys, fields, calls, names };
}

function readGrouping(dimensions: readonly Expression[], schema: Schema) {
  const keys = new Set<string>();
  let [everyNs, shiftNs] = [0n, 0n];
  for (const one of dimensions) {
    const unknown = (): never => refuse(`GROUP BY ${printExpression(one)}`);
    if (one.kind === 'wildcard' && one.type === '') for (const tag of schema.tags) keys.add(tag);
    else if (one.kind === 'reference' && !isTime(one) && !schema.fields.has(one.name)) keys.add(one.name);
    else if (one.kind === 'call' && one.name === 'time' && everyNs === 0n && one.args.length <= 2) {
      [everyNs = 0n, shiftNs = 0n] = one.args.map((arg) => (arg.kind === 'duration' ? arg.valueNs : unknown()));
      if (everyNs <= 0n) unknown();
    } else unknown();
  }
  return { keys: [...keys].sort(byteOrder), everyNs, shiftNs };
}

/** Refuses a range whose points the store doesn't have. */
function checkComplete(tables: readonly Table[], store: PointStore, { fromNs }: Range): void {
  for (const { name, completeFromNs } of [...tables, { name: 'any measurement', completeFromNs: store.completeFromNs }])
    if (fromNs < completeFromNs)
      refuse(`points of ${name} before ${formatRfc3339(completeFromNs)}, which the lab does not have`);
}

/** Refuses a range with too many points. */
function scannedCount(tables: readonly Table[], { fromNs, toNs }: Range): number {
  const scanned = tables
    .flatMap(({ series }) => [...series.values()])
    .reduce((sum, { times }) => sum + indexOf(times, toNs) - indexOf(times, fromNs), 0);
  if (scanned > mostScanned) refuse(`a query that reads more than ${mostScanned} points`);
  return scanned;
}

function pointsOf(all: readonly Series[], { fromNs, toNs }: Range, test: PointTest): readonly Point[] {
  const points: Point[] = [];
  for (const series of all)
    for (let at = indexOf(series.times, fromNs), end = indexOf(series.times, toNs); at < end; at++) {
      const point = { ns: series.times[at] ?? 0n, series, at };
      if (test(point)) points.push(point);
    }
  return points.sort(byTime);
}

/** A point gives a row only if it has one of the selected fields. */
function plainRows({ fields, names, scope }: Plan, points: readonly Point[]): Row[] {
  const needed = names.filter((name) => scope.fields.has(name));
  return points
    .filter((point) => needed.some((name) => valueAt(point, name) !== null))
    .map((point) => {
      const valueOf = (one: Expression): Value =>
        (one.kind === 'reference' ? valueAt(point, one.name) : null) ?? filler(one, scope);
      return { ns: point.ns, values: fields.map(({ expression }) => calculated(expression, valueOf)) };
    });
}

function functionRows({ fields, calls, scope }: Plan, points: readonly Point[]): Row[] {
  // A selector that is written twice is still alone.
  const isLoneSelector =
    new Set(calls.map((call) => printExpression(call))).size === 1 &&
    calls.every((call) => !isChange(call) && aggregateOf(call).isSelector);
  const results = calls.flatMap((call) =>
    resultsOf(call, points, scope, isLoneSelector).map(({ ns, value }) => ({ call, ns, value })),
  );
  return Array.from(
    grouped(results, ({ ns }) => ns),
    ([ns, found]) => {
      const byCall = new Map<Expression, Value>(found.map(({ call, value }) => [call, value]));
      const valueOf = (one: Expression): Value => {
        const value = byCall.get(one);
        return value === undefined ? filler(one, scope) : value;
      };
      return { ns, values: fields.map(({ expression }) => calculated(expression, valueOf)) };
    },
  ).sort(byTime);
}
