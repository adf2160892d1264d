/** `POST /api/v2/write` and `POST /api/v3/write_lp`, for the clients of InfluxDB 2 and 3 (http-api.md#writing-points). */
import type { BadLine } from '../../influx/line-protocol/bad-lines.ts';
import type { ReadPrecision } from '../../influx/line-protocol/scan-time.ts';
import { defaultPolicy } from '../../pipeline/default-policy.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import { writePaths, writeTargetOf } from '../../io/network/write-target.ts';
import { compact, noContent, type Exchange, type PlainReply } from '../exchange.ts';
import { allowsPartial, takeWrite, type WriteApi } from './write-api.ts';

const shortUnits = [
  ['ns', 'n'],
  ['us', 'u'],
  ['ms', 'ms'],
  ['s', 's'],
] as const;
const longUnits = [
  ['nanosecond', 'n'],
  ['microsecond', 'u'],
  ['millisecond', 'ms'],
  ['second', 's'],
] as const;

/** What differs between the two routes. The first precision is the default. */
const version2 = { target: 'bucket', precisions: new Map<string, ReadPrecision>(shortUnits) };
const version3 = {
  target: 'db',
  precisions: new Map<string, ReadPrecision>([['auto', 'auto'], ...longUnits, ...shortUnits, ['n', 'n'], ['u', 'u']]),
};

const codes: Readonly<Record<number, string>> = {
  400: 'invalid',
  401: 'unauthorized',
  403: 'forbidden',
  413: 'request too large',
  503: 'unavailable',
};

/** An error in the form that the route's clients read. Undefined if the path is not one of these two routes. */
export function laterWriteError(path: string, status: number, message: string): PlainReply | undefined {
  const protocol = writePaths.get(path);
  return protocol === 2 || protocol === 3 ? errorOf(protocol, status, message) : undefined;
}

function errorOf(protocol: 2 | 3, status: number, message: string): PlainReply {
  return compact(
    protocol === 2 ? { code: codes[status] ?? 'invalid', message } : { error: message, data: null },
    status,
  );
}

export async function laterWrite(exchange: Exchange, protocol: 2 | 3, api: WriteApi): Promise<PlainReply> {
  const { path, query } = exchange;
  const { target, precisions } = protocol === 2 ? version2 : version3;
  const { database, policy } = writeTargetOf(path, query);
  if (database === '')
    return errorOf(protocol, 400, `the parameter ${target} is required, as in ${target}=telegraf/autogen`);
  const unit = query.get('precision');
  const [precision] = unit === '' ? precisions.values() : [precisions.get(unit)];
  if (precision === undefined)
    return errorOf(
      protocol,
      400,
      `the precision must be one of ${[...precisions.keys()].join(', ')}, not ${JSON.stringify(unit)}`,
    );
  // InfluxDB 2 and 3 show their own buckets and databases under the policy `autogen`.
  const retentionPolicy = policy || api.defaultRetentionPolicy || defaultPolicy;
  const taken = await takeWrite(exchange, { database, retentionPolicy, precision }, api);
  if (!taken.ok) return errorOf(protocol, taken.error.status, taken.error.message);
  const { error, bad } = taken.value;
  if (error === null) return noContent;
  const [first] = bad;
  if (protocol === 2 || first === undefined) return errorOf(protocol, 400, error);
  return allowsPartial(query)
    ? compact({ error: 'partial write of line protocol occurred', data: bad.map(lineJson) }, 400)
    : compact({ error: 'parsing failed for write_lp endpoint', data: lineJson(first) }, 400);
}

function lineJson({ number, text, reason }: BadLine): GoJson {
  return { original_line: text, line_number: number, error_message: reason };
}
