/**
 * Converts points and batches to text, so that the data in a UDF's messages can be compared with the data on a pipeline
 * edge.
 */
import { byteOrder } from '../../../base/go/byte-order.ts';
import { timeNs } from '../../../influx/block.ts';
import type { TagSet } from '../../../influx/tag-table.ts';
import { forEachPoint } from '../../engine/batch.ts';
import type { Batch } from '../../engine/batch.ts';
import type { GroupTable } from '../../engine/groups.ts';
import { isPresent } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import { emptyPoint } from '../../nodes/udf/testing/function-messages.ts';
import type { FunctionMark, FunctionPoint, FunctionValue } from '../../nodes/udf/testing/function-messages.ts';

// ---- Points and batches in a UDF's messages ----

export function pointText(point: FunctionPoint, group: string): string {
  const { name, database, retentionPolicy } = point;
  return text([name, database, retentionPolicy, group, innerText(point)]);
}

/** Converts a batch to text. Its name, tags and time come from the UDF message that ends the batch. */
export function batchText(
  { name, tags, timeNs: time }: FunctionMark,
  group: string,
  points: readonly FunctionPoint[],
): string {
  return text([name, group, sorted(tags), String(time), points.map(innerText)]);
}

/** The part of the text that is the same for points in streams and in batches. */
function innerText({ timeNs: time, tags, fields }: FunctionPoint): string {
  return text([
    String(time),
    sorted(tags),
    [...onePerName(fields)].map(([key, value]) => fieldText(key, value)).sort(),
  ]);
}

/** Returns a point's group, computed from its dimensions. The point's own group field is ignored. */
export function groupOf({ name, dimensions, byName, tags }: FunctionPoint): string {
  const pairs = dimensions.map((tag) => `${tag}=${tags.get(tag) ?? ''}`).join(',');
  if (!byName) return pairs;
  return dimensions.length === 0 ? name : `${name}\n${pairs}`;
}

/**
 * Returns a batch's group, which depends on all its tags and, if `byName` is set, on its measurement name. `byName`
 * comes from the message that begins the batch.
 */
export function groupOfBatch({ name, tags }: FunctionMark, byName: boolean): string {
  return groupOf({ ...emptyPoint(), name, tags, dimensions: sorted(tags).map(([key]) => key), byName });
}

const typeOrder = ['string', 'bigint', 'number', 'boolean'];

/**
 * If a point has several fields with the same name but different types, keeps the one whose type comes last in
 * `typeOrder`, as in 1.5.4.
 */
function onePerName(fields: FunctionPoint['fields']): ReadonlyMap<string, FunctionValue> {
  const one = new Map<string, FunctionValue>();
  for (const [key, value] of fields) {
    const known = one.get(key);
    if (known === undefined || typeOrder.indexOf(typeof known) <= typeOrder.indexOf(typeof value)) one.set(key, value);
  }
  return one;
}

function fieldText(key: string, value: FunctionValue): string {
  if (Object.is(value, -0)) return text([key, 'number', '-0']);
  return text([key, typeof value, String(value)]);
}

function sorted(tags: ReadonlyMap<string, string>): readonly (readonly [string, string])[] {
  return [...tags].sort(([a], [b]) => byteOrder(a, b));
}

/** Converts a value to text. Like the UTF-8 encoder, it replaces lone surrogates with U+FFFD. */
function text(of: unknown): string {
  return JSON.stringify(of).replaceAll(/\\ud[89a-f]../g, '\ufffd');
}

// ---- Points and batches on pipeline edges ----

/** The timestamp as a 64-bit number. Out-of-range values wrap around. */
function timeText(seconds: number, nanos: number): string {
  return String(BigInt.asIntN(64, timeNs(seconds, nanos)));
}

/** Converts a row to text. Returns undefined if the row has a value that UDFs do not support. */
export function rowText(rows: Rows, row: number, groups: GroupTable): string | undefined {
  const { name, database, retentionPolicy } = rows;
  const inner = innerRowText(rows, row);
  return inner && text([name, database, retentionPolicy, groups.at(rows.groups[row] ?? 0).id, inner]);
}

export function edgeBatchText(batch: Batch): string {
  const { name, group, tags, seconds, nanos } = batch.header;
  const points: string[] = [];
  forEachPoint(batch, (rows, row) => {
    const inner = innerRowText(rows, row);
    if (inner !== undefined) points.push(inner);
  });
  return text([name, group.id, tagPairs(tags), timeText(seconds, nanos), points]);
}

function innerRowText(rows: Rows, row: number): string | undefined {
  const fields: string[] = [];
  for (const { name, column } of rows.fields) {
    const { type } = column;
    if (!isPresent(column, row) || type === 'missing') continue;
    if (type === 'time' || type === 'duration' || type === 'regex') return undefined;
    const value = column.values[row] ?? 0;
    fields.push(fieldText(name, type === 'int' && typeof value === 'number' ? BigInt(value) : value));
  }
  const tags = rows.tagTable.at(rows.tagIds[row] ?? 0);
  const time = timeText(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0);
  return text([time, tagPairs(tags), fields.sort()]);
}

function tagPairs({ keys, values }: TagSet): readonly (readonly string[])[] {
  return keys.map((key, index) => [key, values[index] ?? '']);
}
