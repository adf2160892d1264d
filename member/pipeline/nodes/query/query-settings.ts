/** Checks and combines the properties of a `query` node. */
import { err, ok } from '../../../base/result.ts';
import type { Result } from '../../../base/result.ts';
import { RangeQuery } from '../../../influx/influxql/range-query.ts';
import type { QueryDimension } from '../../../influx/influxql/range-query.ts';
import type { Fill } from '../../../influx/influxql/tree.ts';
import { goTypeOf } from '../../../tick/evaluate/value.ts';
import type { ScriptValue } from '../../../tick/evaluate/value.ts';
import { TimeDimension } from '../../graph/time-dimension.ts';
import type { QueryNode } from './query.ts';
import { cronSchedule, everySchedule } from './schedule.ts';
import type { Schedule } from './schedule.ts';

export interface QuerySettings {
  readonly query: RangeQuery;
  readonly schedule: Schedule;
}

/** Validates the properties in the same order as Kapacitor 1.5.4. */
export function readSettings(node: QueryNode): Result<QuerySettings, string> {
  const query = RangeQuery.parse(node.query);
  if (!query.ok)
    return err(query.error.startsWith('query ') ? query.error : `failed to parse InfluxQL query: ${query.error}`);
  const dimensions = readDimensions(node.dimensions);
  if (!dimensions.ok) return dimensions;
  const fill = readFill(node.fill);
  if (!fill.ok) return fill;
  const settled = query.value.with({ dimensions: dimensions.value, fill: fill.value });
  const schedule = readSchedule(node);
  return schedule.ok ? ok({ query: settled, schedule: schedule.value }) : schedule;
}

function readSchedule({ everyNs, cron, isAligned }: QueryNode): Result<Schedule, string> {
  if (everyNs !== 0n && cron !== '') return err("must not set both 'every' and 'cron' properties");
  if (cron !== '') return cronSchedule(cron);
  if (everyNs === 0n) return err("must define one of 'every' or 'cron'");
  // Kapacitor 1.5.4 crashes if the interval is negative.
  return everyNs < 0n ? err("'every' must be greater than 0s") : ok(everySchedule(everyNs, isAligned));
}

function readFill(value: ScriptValue): Result<Fill | undefined, string> {
  if (value.type === 'int' || value.type === 'float') return ok({ kind: 'number', value: value.value });
  if (value.type !== 'string') return ok(undefined);
  const word = value.value;
  if (word === 'null' || word === 'none' || word === 'previous' || word === 'linear') return ok({ kind: word });
  return err(`unexpected fill option ${word}`);
}

function readDimensions(values: readonly ScriptValue[]): Result<readonly QueryDimension[], string> {
  const dimensions: QueryDimension[] = [];
  for (const value of values) {
    const dimension = dimensionOf(value);
    if (!dimension.ok) return dimension;
    if (dimension.value.kind === 'time' && dimensions.some(({ kind }) => kind === 'time'))
      return err('groupBy cannot have more than one time dimension');
    dimensions.push(dimension.value);
  }
  return ok(dimensions);
}

function dimensionOf(value: ScriptValue): Result<QueryDimension, string> {
  if (value.type === 'string') return ok({ kind: 'tag', name: value.value });
  if (value.type === 'star') return ok({ kind: 'star' });
  if (value.type === 'duration') return ok({ kind: 'time', intervalNs: value.value, offsetNs: 0n });
  if (value.type === 'object' && value.value instanceof TimeDimension)
    return ok({ kind: 'time', intervalNs: value.value.intervalNs, offsetNs: value.value.offsetNs });
  return err(`invalid dimension type:${goTypeOf(value)}, must be string or time.Duration`);
}
