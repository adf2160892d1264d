/**
 * A stand-in for the routes of InfluxDB 1 that InfluxDB 2 offers, written from its source in influxdata/influxdb v2.9.1.
 * Each rule names its file there.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';

export interface Influxdb2 {
  /** The buckets that the token sees, as `DB/RP`. Such a bucket is no default (`dbrp/service.go`, `bucketToMapping`). */
  readonly buckets: readonly string[];
  /** The tags in the database's default bucket, if the token sees one. */
  readonly defaultTagKeys?: readonly object[];
  /** Answers `SELECT` and `SHOW FIELD KEYS`, which read the bucket that they name. */
  seriesFor(statement: string): readonly object[];
  /** Gets each written line, with its time in nanoseconds. */
  store?(line: string): void;
}

const headers = { 'X-Influxdb-Version': 'v2.9.1', 'Content-Type': 'application/json' };

/** Any other precision counts as nanoseconds (`http/legacy/write_handler.go`, and `models/points.go`, line 487). */
const unitsNs: Readonly<Record<string, bigint>> = { us: 1_000n, ms: 1_000_000n, s: 1_000_000_000n };

export function answerAsInfluxdb2(server: Influxdb2, request: IncomingMessage, body: string, response: ServerResponse) {
  const { pathname, search, searchParams } = new URL(request.url ?? '', 'http://localhost');

  if (pathname === '/write') {
    const unitNs = unitsNs[searchParams.get('precision') ?? ''] ?? 1n;
    for (const line of body.trimEnd().split('\n')) {
      const timeStart = line.lastIndexOf(' ') + 1;
      server.store?.(`${line.slice(0, timeStart)}${BigInt(line.slice(timeStart)) * unitNs}`);
    }
  }
  if (pathname !== '/query') return response.writeHead(204, headers).end();

  const statements = (new URLSearchParams(`${search}&${body}`).get('q') ?? '').split(';');
  const results = statements.map((statement, id) => ({ statement_id: id, ...resultOf(statement, server) }));
  const documents = results.map((result) => `${JSON.stringify({ results: [result] })}\n`);
  return response.writeHead(200, headers).end(documents.join(''));
}

/** Follows `v1/coordinator/statement_executor.go`. */
function resultOf(statement: string, server: Influxdb2): object {
  const [, database] = / ON "([^"]+)"/.exec(statement) ?? [];
  const places = server.buckets.map((bucket) => bucket.split('/'));
  const listed = (names: readonly (string | undefined)[]) => ({
    series: [{ columns: ['name'], values: [...new Set(names)].map((name) => [name]) }],
  });

  if (/^(SELECT|SHOW FIELD KEYS)/.test(statement)) return { series: server.seriesFor(statement) };
  if (statement === 'SHOW DATABASES') return listed(places.map(([db]) => db));
  if (statement.startsWith('SHOW RETENTION'))
    return listed(places.filter(([db]) => db === database).map(([, rp]) => rp));
  if (!statement.startsWith('SHOW TAG KEYS')) return { error: `not implemented: ${statement}` };

  // `executeShowTagKeys` reads the default bucket, whatever FROM names.
  const series = server.defaultTagKeys;
  return series === undefined ? { error: `default retention policy not set for: ${database}` } : { series };
}
