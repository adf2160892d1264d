/**
 * The routes that take points (http-api.md#writing-points). This file answers `POST /write`, with or without the prefix.
 */
import { siftWrite } from '../../../influx/line-protocol/bad-lines.ts';
import { precisionOf } from '../../../influx/line-protocol/scan-time.ts';
import { writePaths } from '../../network/write-target.ts';
import { noContent, type Exchange, type PlainReply } from '../exchange.ts';
import { BodyError } from '../read-body.ts';
import type { Route, Router } from '../router.ts';
import type { FastWrite } from '../write-lane.ts';
import { laterWrite } from './later-writes.ts';
import { allowedPoints, type WriteApi } from './write-api.ts';

export function writeRoutes(api: WriteApi): readonly Route[] {
  return [...writePaths].flatMap(([pattern, protocol]): Route[] => [
    {
      method: 'POST',
      pattern,
      isForEverybody: true,
      handle: (exchange) => (protocol === 1 ? write(exchange, api) : laterWrite(exchange, protocol, api)),
    },
    { method: 'OPTIONS', pattern, handle: () => noContent },
  ]);
}

/** The same routes, but every write is refused. A lab uses this to leave a member without data. */
export function refusingWrites(router: Router): Router {
  const handle = (): PlainReply => refused('the lab has cut this member off from its data', 503);
  return {
    ...router,
    find(method, path) {
      const route = router.find(method, path);
      return route?.method === 'POST' && writePaths.has(route.pattern) ? { ...route, handle } : route;
    },
  };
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
  const { points, error } = siftWrite(api.parser, bytes, {
    database,
    retentionPolicy,
    precision: precisionOf(query.get('precision')),
    nowNs: api.nowNs(),
  });
  if (database === '') return refused(error ?? 'database is required', 400);
  const pending = api.accept(allowedPoints(points, query), database, retentionPolicy);
  if (pending !== undefined) await pending;
  return error === null ? noContent : refused(error, 400);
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
