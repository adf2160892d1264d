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
  const members: string[] = [];
  if (name !== '') members.push(`"name":${jsonText(name)}`);
  const pairs = Object.entries(tags).sort(([a], [b]) => byteOrder(a, b));
  if (pairs.length > 0)
    members.push(`"tags":{${pairs.map(([key, value]) => `${jsonText(key)}:${jsonText(value)}`).join(',')}}`);
  if (columns.length > 0) members.push(`"columns":[${columns.map(jsonText).join(',')}]`);
  if (values.length > 0)
    members.push(`"values":[${values.map((row) => `[${row.map(valueJson).join(',')}]`).join(',')}]`);
  return `{${members.join(',')}}`;
}

function valueJson(value: ResultValue): string {
  if (value === null || typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return jsonFloat(value) ?? 'null';
  return typeof value === 'string' ? jsonText(value) : `"${formatRfc3339(value.timeNs)}"`;
}
