/**
 * `POST /write` and `POST /kapacitor/v1/write` (http-api.md#writing-points). All points that are sent over HTTP arrive
 * here.
 */
import type { LineProtocolParser } from '../../../influx/line-protocol/parse.ts';
import { precisionOf } from '../../../influx/line-protocol/scan-time.ts';
import type { WriteBody } from '../../../influx/block.ts';
import { basePath } from '../../../api/paths.ts';
import { noContent, type Exchange, type PlainReply } from '../exchange.ts';
import { BodyError } from '../read-body.ts';
import type { Route } from '../router.ts';
import type { FastWrite } from '../write-lane.ts';

export interface WriteApi {
  /**
   * Returns undefined if every task has already processed the body. Otherwise returns a promise that resolves when the
   * response can be sent. The delay applies backpressure to the writer.
   */
  accept(body: WriteBody, database: string, retentionPolicy: string): Promise<void> | undefined;
  readonly parser: LineProtocolParser;
  readonly defaultRetentionPolicy: string;
  readonly nowNs: () => bigint;
}

export function writeRoutes(api: WriteApi): readonly Route[] {
  const handle = (exchange: Exchange): Promise<PlainReply> => write(exchange, api);
  return [
    { method: 'POST', pattern: `${basePath}/write`, isForEverybody: true, handle },
    { method: 'OPTIONS', pattern: `${basePath}/write`, handle: () => noContent },
    { method: 'POST', pattern: '/write', isForEverybody: true, handle },
    { method: 'OPTIONS', pattern: '/write', handle: () => noContent },
  ];
}

async function write(exchange: Exchange, api: WriteApi): Promise<PlainReply> {
  let bytes: Buffer;
  try {
    bytes = await exchange.body();
  } catch (error) {
    if (error instanceof BodyError) return refused(error.message, error.status);
    throw error;
  }
  const { query } = exchange;
  const database = query.get('db');
  const policy = query.get('rp');
  const retentionPolicy = policy === '' ? api.defaultRetentionPolicy : policy;
  // The body is parsed before the database is checked, as in 1.5.4, so an invalid line is reported first.
  const parsed = api.parser.parse(bytes, {
    database,
    retentionPolicy,
    precision: precisionOf(query.get('precision')),
    nowNs: api.nowNs(),
  });
  if (!parsed.ok) return refused(parsed.error, 400);
  if (database === '') return refused('database is required', 400);
  const pending = api.accept(parsed.value, database, retentionPolicy);
  if (pending !== undefined) await pending;
  return noContent;
}

/** Fast path. On any error it declines, and the normal handler writes the response. */
export function fastWriteOf(api: WriteApi): FastWrite {
  return (query, body) => {
    const database = query.get('db');
    if (database === '') return 'declined';
    const policy = query.get('rp');
    const retentionPolicy = policy === '' ? api.defaultRetentionPolicy : policy;
    const precision = precisionOf(query.get('precision'));
    const parsed = api.parser.parse(body, { database, retentionPolicy, precision, nowNs: api.nowNs() });
    return parsed.ok ? api.accept(parsed.value, database, retentionPolicy) : 'declined';
  };
}

/** Returns the error as plain text. The content type is still JSON, like that of every other response. */
function refused(reason: string, status: number): PlainReply {
  return { kind: 'text', status, text: `${reason}\n` };
}
