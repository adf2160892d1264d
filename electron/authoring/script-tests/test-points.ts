/** The points that a script's test expects, and their comparison with what the script has written. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { formatRfc3339, parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { hasValue, runsOf, timeNs, type Block } from '../../../member/influx/block.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { precisionOf } from '../../../member/influx/line-protocol/scan-time.ts';
import type { PreviewWritten } from '../preview/outcome.ts';
import { encodeUtf8 } from '../../../member/tick/text/utf8.ts';

export interface TestPoint {
  /** In RFC 3339 format. */
  readonly time: string;
  /** Such as `telegraf.autogen`. Missing if any is accepted, or if the script names none. */
  readonly dbrp?: string | undefined;
  readonly measurement: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly fields: Readonly<Record<string, number | string | boolean>>;
}

export interface PointsResult {
  readonly written: number;
  /** `index` is the position among the expected points. */
  readonly missing: readonly (TestPoint & { readonly index: number })[];
  readonly unexpected: readonly TestPoint[];
}

const mostPoints = 100_000;

export function comparePoints(
  expected: readonly TestPoint[],
  writes: readonly PreviewWritten[],
): Result<PointsResult, string> {
  const written = pointsIn(writes);
  if (!written.ok) return written;
  const open = new Map<string, TestPoint[]>();
  for (const point of written.value) open.set(keyOf(point), [...(open.get(keyOf(point)) ?? []), point]);
  // One that accepts any database must not take the point that another one names.
  const inTurn = expected
    .map((point, index) => ({ ...point, index }))
    .sort((a, b) => Number(a.dbrp === undefined) - Number(b.dbrp === undefined));
  const missing = inTurn.filter((point) => {
    const candidates = open.get(keyOf(point)) ?? [];
    const at = candidates.findIndex((candidate) => isExpected(candidate, point));
    if (at >= 0) candidates.splice(at, 1);
    return at < 0;
  });
  return ok({ written: written.value.length, missing, unexpected: [...open.values()].flat() });
}

function pointsIn(writes: readonly PreviewWritten[]): Result<readonly TestPoint[], string> {
  const [parser, points] = [new LineProtocolParser(), [] as TestPoint[]];
  for (const { database, retentionPolicy, precision, lines } of writes) {
    const request = { database, retentionPolicy, precision: precisionOf(precision), nowNs: 0n };
    const body = parser.parse(encodeUtf8(lines), request);
    if (!body.ok) return err(`InfluxDB would refuse what the script writes: ${body.error}`);
    const dbrp = database === '' ? undefined : `${database}.${retentionPolicy || 'autogen'}`;
    for (const [block, start, end] of runsOf(body.value))
      for (let row = start; row < end; row++) points.push(pointAt(block, row, dbrp));
    if (points.length > mostPoints) return err(`the script writes more than ${mostPoints} points`);
  }
  return ok(points);
}

function pointAt(block: Block, row: number, dbrp: string | undefined): TestPoint {
  const fields = block.fields.flatMap(({ name, column }) => {
    const value = hasValue(column, row) ? column.values[row] : undefined;
    return value === undefined ? [] : [[name, typeof value === 'bigint' ? Number(value) : value] as const];
  });
  return {
    time: formatRfc3339(timeNs(block.seconds[row] ?? 0, block.nanos[row] ?? 0)),
    ...(dbrp !== undefined && { dbrp }),
    measurement: block.name,
    tags: block.tagTable.at(block.tagIds[row] ?? 0).toRecord(),
    fields: Object.fromEntries(fields),
  };
}

function keyOf({ time, measurement, tags, fields }: TestPoint): string {
  const pairs = Object.entries(tags).map((pair) => JSON.stringify(pair));
  return JSON.stringify([String(parseRfc3339(time)), measurement, pairs.sort(), Object.keys(fields).sort()]);
}

/** A sum of floats depends on their order, and 0.1 + 0.2 is not quite 0.3. Whole numbers are exact. */
const tolerance = 1e-9;

function isExpected(written: TestPoint, { dbrp, fields }: TestPoint): boolean {
  const isEqual = (a: unknown, b: unknown): boolean =>
    typeof a === 'number' && typeof b === 'number' && !(Number.isInteger(a) && Number.isInteger(b))
      ? Math.abs(a - b) <= tolerance * Math.abs(a)
      : a === b;
  return (
    (dbrp === undefined || dbrp === written.dbrp) &&
    Object.entries(fields).every(([name, value]) => isEqual(written.fields[name], value))
  );
}

/** Like line protocol, without the time and the escapes. */
export function pointText({ dbrp, measurement, tags, fields }: TestPoint): string {
  const series = [measurement, ...Object.entries(tags).map((pair) => pair.join('='))];
  const values = Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `${series.join(',')} ${values.sort().join(',')}${dbrp === undefined ? '' : ` in ${dbrp}`}`;
}
