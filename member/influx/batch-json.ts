/** Batches as lines of JSON, in the recording format of Kapacitor 1.5.4. */
import { byteOrder } from '../base/go/byte-order.ts';
import { setOwn } from '../base/values/own-members.ts';
import { err, ok } from '../base/errors/result.ts';
import type { Result } from '../base/errors/result.ts';
import { formatRfc3339, parseRfc3339 } from '../base/time/rfc3339.ts';
import { isObject } from '../base/values/shape.ts';
import { listOf, parseObject, tagsOf, textOf, valueOf } from './json-object.ts';
import type { QueriedBatch, QueriedField, QueriedValue } from './queried-batch.ts';

const zeroTime = '0001-01-01T00:00:00Z';
/** The characters that Go's encoder escapes. They occur only inside strings. */
const escaped = /[<>&\u2028\u2029]/g;

/** Formats a batch as one line of JSON, including the newline. */
export function formatBatch(batch: QueriedBatch): string {
  const { name, tags, byName, timeNs, timesNs, fields, pointTags } = batch;
  const keys = Object.keys(tags).sort(byteOrder);
  const pairs = keys.map((key) => `${key}=${tags[key] ?? ''}`).join(',');
  const group = keys.length === 0 ? (byName ? name : '') : byName ? `${name}\n${pairs}` : pairs;
  const batchTags = sorted(tags);
  const sortedFields = fields.toSorted((a, b) => byteOrder(a.name, b.name));
  const points = timesNs.map((time, index) => ({
    fields: fieldsAt(sortedFields, index),
    tags: pointTags === undefined ? (keys.length === 0 ? null : batchTags) : sorted(pointTags[index] ?? {}),
    time: formatRfc3339(time),
  }));
  // Go omits empty values, and `JSON.stringify` omits undefined ones.
  const text = JSON.stringify({
    name: name === '' ? undefined : name,
    tmax: timeNs === null ? zeroTime : formatRfc3339(timeNs),
    group: group === '' ? undefined : group,
    byname: byName ? true : undefined,
    tags: keys.length === 0 ? undefined : batchTags,
    points: points.length === 0 ? undefined : points,
  });
  return `${text.replace(escaped, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`)}\n`;
}

/**
 * Sorts the tags by name. Names that look like integers come first anyway, because JavaScript objects order them that
 * way.
 */
function sorted(tags: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(tags).sort(([a], [b]) => byteOrder(a, b)));
}

function fieldsAt(fields: readonly QueriedField[], index: number): Readonly<Record<string, QueriedValue>> {
  const values: Record<string, QueriedValue> = {};
  for (const { name, values: column } of fields) {
    const value = column[index] ?? null;
    // The format has no integers.
    if (value !== null) setOwn(values, name, typeof value === 'bigint' ? Number(value) : value);
  }
  return values;
}

export function parseBatch(line: string): Result<QueriedBatch, string> {
  const batch = parseObject(line);
  if (batch === undefined) return err(`invalid recording: not a batch: ${line.slice(0, 100)}`);
  const time = parseRfc3339(textOf(batch['tmax']));
  if (time === undefined) return err(`invalid recording: a batch has no valid time: ${line.slice(0, 100)}`);
  const tags = tagsOf(batch['tags']);
  const columns = new Map<string, QueriedValue[]>();
  const timesNs: bigint[] = [];
  const pointTags: Readonly<Record<string, string>>[] = [];
  let hasOwnTags = false;
  for (const [index, point] of listOf(batch['points']).entries()) {
    const pointNs = isObject(point) ? parseRfc3339(textOf(point['time'])) : undefined;
    if (!isObject(point) || pointNs === undefined)
      return err(`invalid recording: point ${index} of a batch has no valid time`);
    timesNs.push(pointNs);
    const own = tagsOf(point['tags']);
    const isOwn = Object.keys(own).length > 0;
    hasOwnTags ||= isOwn && JSON.stringify(sorted(own)) !== JSON.stringify(sorted(tags));
    pointTags.push(isOwn ? own : tags);
    addFields(columns, point['fields'], index);
  }
  return ok({
    name: textOf(batch['name']),
    tags,
    byName: batch['byname'] === true,
    timeNs: textOf(batch['tmax']) === zeroTime ? null : time,
    timesNs,
    fields: [...columns].map(([name, values]) => ({ name, values })),
    ...(hasOwnTags ? { pointTags } : {}),
  });
}

function addFields(columns: Map<string, QueriedValue[]>, fields: unknown, index: number): void {
  if (!isObject(fields)) return;
  for (const [name, value] of Object.entries(fields)) {
    let column = columns.get(name);
    if (column === undefined) {
      column = [];
      columns.set(name, column);
    }
    while (column.length < index) column.push(null);
    column.push(valueOf(value));
  }
}
