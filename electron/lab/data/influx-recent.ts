/**
 * Reads the points that tasks have recently been able to get, from InfluxDB, as line protocol. The number of results is
 * limited, because the user's own database may be very large.
 */
import type { Place } from '../../../member/base/rules/dbrp-statement.ts';
import {
  fieldKeysStatement,
  quoteName,
  tagKeysIn,
  tagKeysStatements,
  versionWithoutSubscriptions,
  type InfluxVersion,
} from '../../../member/base/influx/influx-schema.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { ruleBudget } from '../../../member/base/rules/rule-view.ts';
import type { RecentWrite, StoredMeasurement } from '../../contract/requests.ts';
import { querySubscriptions, type AskInflux, type Series } from '../../watch/subscriptions.ts';

/** Maximum number of series per measurement. */
const seriesLimit = 200;
/** Maximum number of points per series. Only the newest ones are read. */
const pointLimit = 600;

/** InfluxDB 3 refuses SLIMIT, so it is asked for fewer points of all series. These show whether a field is a counter. */
const pointLimitOfAll = 10;

const allMeasurements = ['/.*/'];
const lastDay = 'time > now() - 1d';

const fieldTypes = { float: 'float', integer: 'int', string: 'string', boolean: 'bool' } as const;

/** What InfluxDB keeps about itself. */
const internalDatabases: ReadonlySet<unknown> = new Set(['_internal', '_monitoring', '_tasks']);

/** The retention policies that tasks can get points from. */
interface Sources {
  readonly version: InfluxVersion;
  readonly places: readonly Place[];
}

/** InfluxDB 3 lists databases that InfluxQL can't name, such as `telegraf/30d`. They must not hide the others. */
const isUnreadablePlace = (answer: Result<unknown, string>): boolean =>
  !answer.ok && answer.error.includes('database not found');

/** Reads the named measurements, or all of them. */
export async function recentInInflux(
  ask: AskInflux,
  seconds: number,
  measurements?: readonly string[],
): Promise<Result<RecentWrite[], string>> {
  const sources = await findSources(ask);
  if (!sources.ok) return sources;

  const { version, places } = sources.value;
  const names = measurements?.map(quoteName) ?? allMeasurements;
  const writes: RecentWrite[] = [];
  for (const place of places) {
    const fields = await ask(fieldKeysStatement(version, place, names));
    if (isUnreadablePlace(fields)) continue;
    if (!fields.ok) return fields;
    if (fields.value.length === 0) continue;

    const lines = await fetchRecentLines(ask, {
      version,
      place,
      seconds,
      names,
      integers: integerFields(fields.value),
    });
    if (isUnreadablePlace(lines)) continue;
    if (!lines.ok) return lines;
    if (lines.value !== '') writes.push({ ...place, lines: lines.value });
  }
  return ok(writes);
}

/**
 * Lists the measurements, with their fields and tags. On InfluxDB 2, the tags of each measurement cost a SELECT of the
 * last day. Those in `ruleMeasurements` always get their tags, and the others only while the budget of queries lasts.
 */
export async function storedInInflux(
  ask: AskInflux,
  ruleMeasurements: readonly string[] = [],
): Promise<Result<StoredMeasurement[], string>> {
  const sources = await findSources(ask);
  if (!sources.ok) return sources;

  const { version, places } = sources.value;
  const mayReadTags = tagBudget(places.length, ruleMeasurements);
  const stored: StoredMeasurement[] = [];

  for (const place of places) {
    const fieldKeys = await ask(fieldKeysStatement(version, place, allMeasurements));
    if (isUnreadablePlace(fieldKeys)) continue;
    if (!fieldKeys.ok) return fieldKeys;

    const withTags = fieldKeys.value.filter(({ name }) => mayReadTags(name));
    const tagKeys = await askAll(ask, tagKeysStatements(version, place, allMeasurements, withTags, lastDay));
    if (!tagKeys.ok) return tagKeys;

    const tagsOf = tagKeysIn(version, tagKeys.value, fieldKeys.value);
    for (const { name, values } of fieldKeys.value)
      stored.push({ ...place, name, fields: values.map(typedField), tags: [...(tagsOf.get(name) ?? [])] });
  }
  return ok(stored);
}

/** Returns a function that says whether a measurement's tags may still be read, and counts that as one query. */
function tagBudget(placeCount: number, ruleMeasurements: readonly string[]): (measurement: string) => boolean {
  // Each place keeps a query for each of the rule's own measurements.
  let spareQueries = ruleBudget.queries - placeCount * ruleMeasurements.length;

  return (measurement) => {
    if (ruleMeasurements.includes(measurement)) return true;
    spareQueries -= 1;
    return spareQueries >= 0;
  };
}

async function askAll(ask: AskInflux, statements: readonly string[]): Promise<Result<Series, string>> {
  const series: Series[number][] = [];

  for (const statement of statements) {
    const answer = await ask(statement);
    if (!answer.ok) return answer;
    series.push(...answer.value);
  }
  return ok(series);
}

function typedField([name, type]: readonly unknown[]): StoredMeasurement['fields'][number] {
  return { name: String(name), type: ownOf(fieldTypes, String(type)) ?? 'int' };
}

/** In InfluxDB 1, those with a subscription. Later versions have no subscriptions, so all count that the login may see. */
async function findSources(ask: AskInflux): Promise<Result<Sources, string>> {
  const subscriptions = await querySubscriptions(ask);
  if (!subscriptions.ok) {
    const version = versionWithoutSubscriptions(subscriptions.error);
    if (version === null) return subscriptions;

    const places = await fetchAllPlaces(ask, version);
    return places.ok ? ok({ version, places: places.value }) : places;
  }

  const places = new Map(
    subscriptions.value
      .filter(({ database }) => !internalDatabases.has(database))
      .map(({ database: db, retentionPolicy: rp }) => [JSON.stringify([db, rp]), { db, rp }]),
  );
  return ok({ version: 1, places: [...places.values()] });
}

async function fetchAllPlaces(ask: AskInflux, version: InfluxVersion): Promise<Result<readonly Place[], string>> {
  const databases = await ask('SHOW DATABASES');
  if (!databases.ok) return databases;

  const places: Place[] = [];
  for (const [name] of databases.value.flatMap(({ values }) => values)) {
    if (internalDatabases.has(name)) continue;

    const db = String(name);
    if (version === 3) {
      // It has a database `DB/RP` for each policy. From 3.7 on, it lists a policy that is named like the database, and can't be read.
      const [base = db, ...policy] = db.split('/');
      places.push({ db: base, rp: policy.join('/') || 'autogen' });
      continue;
    }

    const policies = await ask(`SHOW RETENTION POLICIES ON ${quoteName(db)}`);
    if (!policies.ok) return policies;

    for (const [rp] of policies.value.flatMap(({ values }) => values)) places.push({ db, rp: String(rp) });
  }
  return ok(places);
}

interface RecentQuestion {
  readonly version: InfluxVersion;
  readonly place: Place;
  readonly seconds: number;
  readonly names: readonly string[];
  /** See `integerFields`. */
  readonly integers: ReadonlySet<string>;
}

async function fetchRecentLines(
  ask: AskInflux,
  { version, place, seconds, names, integers }: RecentQuestion,
): Promise<Result<string, string>> {
  const sources = names.map((name) => `${quoteName(place.db)}.${quoteName(place.rp)}.${name}`).join(', ');
  const limits = version === 3 ? `LIMIT ${pointLimitOfAll}` : `LIMIT ${pointLimit} SLIMIT ${seriesLimit}`;
  const series = await ask(
    `SELECT * FROM ${sources} WHERE time > now() - ${seconds}s GROUP BY * ORDER BY time DESC ${limits}`,
  );
  if (!series.ok) return series;

  const points: { readonly timeNs: bigint; readonly line: string }[] = [];
  for (const { name, tags = {}, columns, values } of series.value) {
    const key = [escaped(name, /[, ]/g), ...Object.entries(tags).flatMap(tagText)].join(',');
    const isInteger = (column: string): boolean => integers.has(`${name}\n${column}`);

    for (const row of values) {
      const timeNs = parseRfc3339(String(row[columns.indexOf('time')]));
      if (timeNs === undefined) return err(`InfluxDB returned a point without a time in ${name}`);
      points.push({ timeNs, line: `${key} ${fieldsText(columns, row, isInteger)} ${timeNs}\n` });
    }
  }

  points.sort((a, b) => Number(a.timeNs - b.timeNs));
  return ok(points.map(({ line }) => line).join(''));
}

function fieldsText(
  columns: readonly string[],
  row: readonly unknown[],
  isInteger: (column: string) => boolean,
): string {
  const fields = columns.flatMap((column, index) => {
    const value = row[index];
    if (column === 'time' || value === null || value === undefined) return [];
    return [`${escaped(column, /[, =]/g)}=${valueText(value, isInteger(column))}`];
  });
  return fields.join(',');
}

/**
 * Finds the integer fields, each as `measurement\nfield`. InfluxDB's query results don't distinguish 1 from 1.0, but
 * scripts do.
 */
function integerFields(keys: Series): ReadonlySet<string> {
  const integers = keys.flatMap(({ name, values }) =>
    values.flatMap(([field, type]) => (type === 'integer' ? [`${name}\n${String(field)}`] : [])),
  );
  return new Set(integers);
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
