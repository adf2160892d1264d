/**
 * The routes that take points (http-api.md#writing-points). This file answers `POST /write`, with or without the prefix.
 */
import { precisionOf } from '../../influx/line-protocol/scan-time.ts';
import type { WriteTarget } from '../../io/intake/write-queue.ts';
import type { Query } from '../../io/network/query.ts';
import { writePaths } from '../../io/network/write-target.ts';
import { noContent, type Exchange, type PlainReply } from '../exchange.ts';
import type { Route, Router } from '../router.ts';
import type { FastWrite } from '../write-lane.ts';
import { laterWrite } from './later-writes.ts';
import { takeWrite, type WriteApi } from './write-api.ts';

export function writeRoutes(api: WriteApi): readonly Route[] {
  return [...writePaths].flatMap(([pattern, protocol]): Route[] => [
    {
      method: 'POST',
      pattern,
      isForEverybody: true,
      handle: (exchange) => (protocol === 1 ? write(exchange, api) : laterWrite(exchange, protocol, api)),
    },
    { method: 'OPTIONS', pattern, isForEverybody: true, handle: () => noContent },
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
  const taken = await takeWrite(exchange, targetOf(exchange.query, api), api);
  if (!taken.ok) return refused(taken.error.message, taken.error.status);
  const { error } = taken.value;
  return error === null ? noContent : refused(error, 400);
}

/** Fast path. On any error it declines, and the normal handler writes the response. */
export function fastWriteOf(api: WriteApi): FastWrite {
  return (query, body) => {
    const target = targetOf(query, api);
    return target.database === '' ? 'declined' : api.writes.addNow(target, body);
  };
}

function targetOf(query: Query, api: WriteApi): WriteTarget {
  return {
    database: query.get('db'),
    retentionPolicy: query.get('rp') || api.defaultRetentionPolicy,
    precision: precisionOf(query.get('precision')),
  };
}

/** Returns the error as plain text. The content type is still JSON, like that of every other response. */
function refused(reason: string, status: number): PlainReply {
  return { kind: 'text', status, text: `${reason}\n` };
}
