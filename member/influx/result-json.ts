/**
 * Writes results as Go's JSON encoder does: empty parts are omitted, tags are in byte order and timestamps use RFC
 * 3339.
 */
import { byteOrder } from '../base/go/byte-order.ts';
import { jsonFloat, jsonText } from '../base/go/json-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { formatRfc3339 } from '../base/time/rfc3339.ts';
import type { QueryResult, ResultRow, ResultValue } from './result.ts';

/**
 * Formats a query result as JSON. NaN and infinities, which Go refuses to encode, become null so that the response is
 * still valid JSON.
 */
export function queryResultJson({ series }: QueryResult): string {
  return `{"series":${series === null ? 'null' : `[${series.map((row) => (row === null ? 'null' : rowJson(row))).join(',')}]`}}`;
}

/**
 * Formats one row as `{"series":[…]}`, followed by a newline as in Go's encoder. NaN and infinities cause an error,
 * because JSON can't represent them.
 */
export function rowResultJson(row: ResultRow): Result<string, string> {
  for (const values of row.values)
    for (const value of values)
      if (typeof value === 'number' && !Number.isFinite(value))
        return err(`json: unsupported value: ${value > 0 ? '+Inf' : value < 0 ? '-Inf' : 'NaN'}`);
  return ok(`{"series":[${rowJson(row)}]}\n`);
}

export function rowJson({ name, tags, columns, values }: ResultRow): string {
  const keys = Object.keys(tags);
  if (keys.length > 1) keys.sort(byteOrder);

  let members = name === '' ? '' : `,"name":${jsonText(name)}`;
  if (keys.length > 0)
    members += `,"tags":{${listJson(keys, (key) => `${jsonText(key)}:${jsonText(tags[key] ?? '')}`)}}`;
  if (columns.length > 0) members += `,"columns":[${listJson(columns, jsonText)}]`;
  if (values.length > 0) members += `,"values":[${listJson(values, (row) => `[${listJson(row, valueJson)}]`)}]`;
  return `{${members.slice(1)}}`;
}

/** For the short lists of a row, this is several times as fast as `map` and `join`. */
function listJson<T>(items: readonly T[], jsonOf: (item: T) => string): string {
  let text = '';
  for (const item of items) text += text === '' ? jsonOf(item) : `,${jsonOf(item)}`;
  return text;
}

function valueJson(value: ResultValue): string {
  if (value === null || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return jsonFloat(value) ?? 'null';
  return typeof value === 'string' ? jsonText(value) : `"${formatRfc3339(value.timeNs)}"`;
}
