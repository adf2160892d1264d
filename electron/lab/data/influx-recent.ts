/**
 * Reads the points that an InfluxDB 1.x server has recently sent to its subscribers, as line protocol. The number of
 * results is limited, because the user's own database may be very large.
 */
import { err, ok, type Result } from '../../../member/base/result.ts';
import { parseRfc3339 } from '../../../member/base/rfc3339.ts';
import type { RecentWrite } from '../../contract/requests.ts';
import { askInflux, listSubscriptions, quoted, type Subscription } from './subscriptions.ts';

/** Maximum number of series per measurement. */
const seriesLimit = 200;
/** Maximum number of points per series. Only the newest ones are read. */
const pointLimit = 600;

type Place = Pick<Subscription, 'database' | 'retentionPolicy'>;

export async function recentInInflux(influx: string, seconds: number): Promise<Result<RecentWrite[], string>> {
  const subscriptions = await listSubscriptions(influx);
  if (!subscriptions.ok) return subscriptions;
  const places = new Map(
    subscriptions.value
      .filter(({ database }) => database !== '_internal')
      .map((place) => [JSON.stringify([place.database, place.retentionPolicy]), place]),
  );
  const writes: RecentWrite[] = [];
  for (const place of places.values()) {
    const lines = await recentLines(influx, place, seconds);
    if (!lines.ok) return lines;
    if (lines.value !== '') writes.push({ db: place.database, rp: place.retentionPolicy, lines: lines.value });
  }
  return ok(writes);
}

async function recentLines(
  influx: string,
  { database, retentionPolicy }: Place,
  seconds: number,
): Promise<Result<string, string>> {
  const integers = await integerFields(influx, database);
  if (!integers.ok) return integers;
  const series = await askInflux(
    influx,
    `SELECT * FROM ${quoted(database)}.${quoted(retentionPolicy)}./.*/ WHERE time > now() - ${seconds}s ` +
      `GROUP BY * ORDER BY time DESC LIMIT ${pointLimit} SLIMIT ${seriesLimit}`,
  );
  if (!series.ok) return series;
  const points: { readonly timeNs: bigint; readonly line: string }[] = [];
  for (const { name, tags = {}, columns, values } of series.value) {
    const key = [escaped(name, /[, ]/g), ...Object.entries(tags).flatMap(tagText)].join(',');
    for (const row of values) {
      const timeNs = parseRfc3339(String(row[columns.indexOf('time')]));
      if (timeNs === undefined) return err(`InfluxDB returned a point without a time in ${name}`);
      const fields = columns.flatMap((column, index) => {
        const value = row[index];
        if (column === 'time' || value === null || value === undefined) return [];
        return [`${escaped(column, /[, =]/g)}=${valueText(value, integers.value.has(`${name}\n${column}`))}`];
      });
      points.push({ timeNs, line: `${key} ${fields.join(',')} ${timeNs}\n` });
    }
  }
  points.sort((a, b) => (a.timeNs < b.timeNs ? -1 : a.timeNs > b.timeNs ? 1 : 0));
  return ok(points.map(({ line }) => line).join(''));
}

/**
 * Finds the integer fields, each as `measurement\nfield`. InfluxDB's query results don't distinguish 1 from 1.0, but
 * scripts do.
 */
async function integerFields(influx: string, database: string): Promise<Result<ReadonlySet<string>, string>> {
  const keys = await askInflux(influx, `SHOW FIELD KEYS ON ${quoted(database)}`);
  if (!keys.ok) return keys;
  const integers = keys.value.flatMap(({ name, values }) =>
    values.flatMap(([field, type]) => (type === 'integer' ? [`${name}\n${String(field)}`] : [])),
  );
  return ok(new Set(integers));
}

function tagText([name, value]: readonly [string, string]): readonly string[] {
  return value === '' ? [] : [`${escaped(name, /[, =]/g)}=${escaped(value, /[, =]/g)}`];
}

function valueText(value: unknown, isInteger: boolean): string {
  if (typeof value === 'string') return `"${value.replaceAll(/["\\]/g, String.raw`\$&`)}"`;
  return `${String(value)}${isInteger ? 'i' : ''}`;
}

function escaped(text: string, letters: RegExp): string {
  return text.replaceAll(letters, String.raw`\$&`);
}
