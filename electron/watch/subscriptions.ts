/** Lists and drops subscriptions on an InfluxDB 1.x server. Only subscriptions that the caller names are dropped. */
import { z } from 'zod';
import { mayBeEmpty, withDocumentLines } from '../../member/base/influx/answer-documents.ts';
import { hideSent } from '../../member/base/secrets/hide-sent.ts';
import { quoteName } from '../../member/base/influx/influx-schema.ts';
import { subscriberStatistics } from '../../member/health/dropped-writes.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { httpCall, type Access } from './http-call.ts';

/** What identifies a subscription in InfluxDB. */
export interface Subscription {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly name: string;
}

export interface FullSubscription extends Subscription {
  /** `ANY` or `ALL`: whether each point is sent to one destination or to all of them. */
  readonly mode: string;
  readonly destinations: readonly string[];
}

const answerShape = z.object({
  results: z.array(
    z.object({
      error: z.string().optional(),
      partial: z.boolean().optional(),
      series: z
        .array(
          z.object({
            name: z.string().default(''),
            tags: z.record(z.string(), z.string()).optional(),
            columns: z.array(z.string()),
            partial: z.boolean().optional(),
            values: z.array(z.array(z.unknown())).default([]),
          }),
        )
        .optional(),
    }),
  ),
});

/**
 * Returns the subscriptions whose only destination is `destination`. Subscriptions that also have other destinations
 * are excluded, because they must not be dropped.
 */
export async function fetchSubscriptionsTo(
  influx: string,
  destination: string,
): Promise<Result<readonly Subscription[], string>> {
  const listed = await listSubscriptions(influx);
  if (!listed.ok) return listed;

  const exclusive = listed.value.filter(
    ({ destinations }) => destinations.length === 1 && destinations[0] === destination,
  );
  return ok(exclusive.map(({ database, retentionPolicy, name }) => ({ database, retentionPolicy, name })));
}

/** Lists all subscriptions of the InfluxDB at this URL. */
export function listSubscriptions(influx: string): Promise<Result<readonly FullSubscription[], string>> {
  return querySubscriptions((statement) => askInflux(influx, statement));
}

/** Like `listSubscriptions`, for a caller that has its own way to InfluxDB. */
export async function querySubscriptions(ask: AskInflux): Promise<Result<readonly FullSubscription[], string>> {
  const listed = await ask('SHOW SUBSCRIPTIONS');
  if (!listed.ok) return listed;

  const subscriptions: FullSubscription[] = [];
  for (const { name: database, columns, values } of listed.value) {
    for (const row of values) {
      const cell = (column: string): unknown => row[columns.indexOf(column)];
      const retentionPolicy = cell('retention_policy');
      const name = cell('name');
      const mode = String(cell('mode'));
      const destinations = cell('destinations');
      if (typeof retentionPolicy !== 'string' || typeof name !== 'string' || !Array.isArray(destinations)) continue;

      subscriptions.push({ database, retentionPolicy, name, mode, destinations: destinations.map(String) });
    }
  }

  return ok(subscriptions);
}

/** How many points InfluxDB has sent for a subscription, and how many writes have failed. */
export interface SentCount {
  readonly points: number;
  readonly failures: number;
}

/**
 * Returns each subscription's send counts since InfluxDB started, keyed by `sentKey`. Empty if the user does not have
 * permission to read InfluxDB's statistics.
 */
export async function fetchSentCounts(influx: string): Promise<ReadonlyMap<string, SentCount>> {
  const stats = await askInflux(influx, subscriberStatistics);
  return sentCountsIn(stats.ok ? stats.value : []);
}

/** Sums up the answer to `subscriberStatistics` for each subscription, by `sentKey`. */
export function sentCountsIn(stats: Series): ReadonlyMap<string, SentCount> {
  const counts = new Map<string, SentCount>();

  for (const { tags, columns, values } of stats) {
    if (tags?.['name'] === undefined) continue;

    const key = sentKey({
      database: tags['database'] ?? '',
      retentionPolicy: tags['retention_policy'] ?? '',
      name: tags['name'],
    });
    const sum = (column: string): number =>
      values.reduce((total, row) => total + Number(row[columns.indexOf(column)] ?? 0), 0);

    // There is one row of statistics for each destination.
    const before = counts.get(key) ?? { points: 0, failures: 0 };
    counts.set(key, {
      points: before.points + sum('pointsWritten'),
      failures: before.failures + sum('writeFailures'),
    });
  }

  return counts;
}

/** A subscription's key in a map of send counts. */
export function sentKey({ database, retentionPolicy, name }: Subscription): string {
  return JSON.stringify([database, retentionPolicy, name]);
}

export async function dropSubscription(influx: string, subscription: Subscription): Promise<Result<void, string>> {
  const dropped = await askInflux(influx, dropStatement(subscription));
  return dropped.ok ? ok(undefined) : dropped;
}

/** The InfluxQL statement that drops a subscription. */
export function dropStatement({ database, retentionPolicy, name }: Subscription): string {
  return `DROP SUBSCRIPTION ${quoteName(name)} ON ${quoteName(database)}.${quoteName(retentionPolicy)}`;
}

/** The InfluxQL statement that recreates a dropped subscription. */
export function createStatement({ mode, destinations, ...subscription }: FullSubscription): string {
  const { database, retentionPolicy, name } = subscription;
  const list = destinations.map((destination) => `'${destination.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`);
  const source = `${quoteName(database)}.${quoteName(retentionPolicy)}`;
  return `CREATE SUBSCRIPTION ${quoteName(name)} ON ${source} DESTINATIONS ${mode} ${list.join(', ')}`;
}

/** The address without a user name and password, for messages and command lines. */
export function withoutLogin(url: string): string {
  return url.replace(/\/\/[^/]*@/, '//').replace(/\/$/, '');
}

export type Series = NonNullable<z.infer<typeof answerShape>['results'][number]['series']>;

/** Runs one InfluxQL statement on a server that has been chosen beforehand. */
export type AskInflux = (statement: string) => Promise<Result<Series, string>>;

/** Runs a statement and returns the series from the response. The error includes the statement. */
export async function askInflux(
  influx: string,
  statement: string,
  access: Access = {},
): Promise<Result<Series, string>> {
  // InfluxDB cuts an answer in one piece at `max-row-limit`, and doesn't always say so.
  const query = new URLSearchParams({ chunked: 'true', q: statement }).toString();
  const url = `${influx.replace(/\/$/, '')}/query?${query}`;
  const answer = await httpCall(url, { ...access, method: 'POST' });
  if (!answer.ok) return err(`InfluxDB at ${withoutLogin(influx)} is not responding: ${answer.error}`);

  const { status, body, headers } = answer.value;
  if (status === 200 && body === '' && mayBeEmpty(headers)) return ok([]);

  const read = status === 200 ? parseChunks(body) : undefined;
  if (read === undefined) {
    const quote = hideSent(body, { url, headers: Object.entries(access.headers ?? {}) });
    return err(`InfluxDB responded to ${statement} with status ${status}: ${quote.trim().slice(0, 500)}`);
  }

  const results = read.flatMap((chunk) => chunk.results.slice(0, 1));
  const error = results.find((result) => result.error !== undefined)?.error;
  if (error !== undefined) return err(`InfluxDB refused ${statement}: ${error}`);

  const series = joinChunks(results.flatMap((result) => result.series ?? []));
  const isCut = results.at(-1)?.partial === true || series.at(-1)?.partial === true;
  return isCut ? err(`InfluxDB has cut its answer to ${statement} short; raise its max-row-limit`) : ok(series);
}

/** A long series goes on in the next chunk, which repeats its name and its tags. */
function joinChunks(chunks: Series): Series {
  const joined: Series = [];

  for (const chunk of chunks) {
    const last = joined.at(-1);
    const goesOn =
      last?.partial === true && last.name === chunk.name && JSON.stringify(last.tags) === JSON.stringify(chunk.tags);
    if (goesOn) joined[joined.length - 1] = { ...chunk, values: [...last.values, ...chunk.values] };
    else joined.push(chunk);
  }

  return joined;
}

function parseChunks(body: string): readonly z.infer<typeof answerShape>[] | undefined {
  const whole = parseAnswer(body);
  if (whole !== undefined) return [whole];

  const chunks = withDocumentLines(body).trim().split('\n').map(parseAnswer);
  return chunks.every((chunk) => chunk !== undefined) ? chunks : undefined;
}

function parseAnswer(body: string): z.infer<typeof answerShape> | undefined {
  try {
    return answerShape.safeParse(JSON.parse(body)).data;
  } catch {
    return undefined;
  }
}
