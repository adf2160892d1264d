/**
 * Reads the points that an InfluxDB 1.x server has recently sent to its subscribers, as line protocol. The number of
 * results is limited, because the user's own database may be very large.
 */
import { ownOf } from '../../../member/base/own-members.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { parseRfc3339 } from '../../../member/base/rfc3339.ts';
import type { RecentWrite, StoredMeasurement } from '../../contract/requests.ts';
import { quoteIdentifier, querySubscriptions, type AskInflux, type Subscription } from '../../watch/subscriptions.ts';

/** Maximum number of series per measurement. */
const seriesLimit = 200;
/** Maximum number of points per series. Only the newest ones are read. */
const pointLimit = 600;

const fieldTypes = { float: 'float', integer: 'int', string: 'string', boolean: 'bool' } as const;

type Place = Pick<Subscription, 'database' | 'retentionPolicy'>;

/** Reads the named measurements, or all of them. */
export async function recentInInflux(
  ask: AskInflux,
  seconds: number,
  measurements?: readonly string[],
): Promise<Result<RecentWrite[], string>> {
  const places = await subscribedPlaces(ask);
  if (!places.ok) return places;
  const writes: RecentWrite[] = [];
  for (const place of places.value) {
    const lines = await recentLines(ask, place, seconds, measurements?.map(quoteIdentifier) ?? ['/.*/']);
    if (!lines.ok) return lines;
    if (lines.value !== '') writes.push({ db: place.database, rp: place.retentionPolicy, lines: lines.value });
  }
  return ok(writes);
}

/** Lists the measurements from InfluxDB's index, without reading a point. */
export async function storedInInflux(ask: AskInflux): Promise<Result<StoredMeasurement[], string>> {
  const places = await subscribedPlaces(ask);
  if (!places.ok) return places;
  const stored: StoredMeasurement[] = [];
  for (const { database: db, retentionPolicy: rp } of places.value) {
    const fields = await ask(`SHOW FIELD KEYS ON ${quoteIdentifier(db)} FROM ${quoteIdentifier(rp)}./.*/`);
    if (!fields.ok) return fields;
    const tags = await ask(`SHOW TAG KEYS ON ${quoteIdentifier(db)}`);
    if (!tags.ok) return tags;
    const tagsOf = new Map(tags.value.map(({ name, values }) => [name, values.flat().map(String)]));
    for (const { name, values } of fields.value) {
      const typed = values.map(([field, type]) => ({
        name: String(field),
        type: ownOf(fieldTypes, String(type)) ?? 'int',
      }));
      stored.push({ db, rp, name, fields: typed, tags: tagsOf.get(name) ?? [] });
    }
  }
  return ok(stored);
}

async function subscribedPlaces(ask: AskInflux): Promise<Result<readonly Place[], string>> {
  const subscriptions = await querySubscriptions(ask);
  if (!subscriptions.ok) return subscriptions;
  const places = new Map(
    subscriptions.value
      .filter(({ database }) => database !== '_internal')
      .map((place) => [JSON.stringify([place.database, place.retentionPolicy]), place]),
  );
  return ok([...places.values()]);
}

async function recentLines(
  ask: AskInflux,
  { database, retentionPolicy }: Place,
  seconds: number,
  names: readonly string[],
): Promise<Result<string, string>> {
  const sources = names
    .map((name) => `${quoteIdentifier(database)}.${quoteIdentifier(retentionPolicy)}.${name}`)
    .join(', ');
  const integers = await integerFields(ask, `ON ${quoteIdentifier(database)} FROM ${sources}`);
  if (!integers.ok) return integers;
  const series = await ask(
    `SELECT * FROM ${sources} WHERE time > now() - ${seconds}s ` +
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
async function integerFields(ask: AskInflux, clauses: string): Promise<Result<ReadonlySet<string>, string>> {
  const keys = await ask(`SHOW FIELD KEYS ${clauses}`);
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
