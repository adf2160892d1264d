/** Writes points as line protocol, exactly as Kapacitor 1.5.4 sends them to InfluxDB. */
import { byteOrder } from '../../base/go/byte-order.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { formatFloatPlain } from '../../base/go/plain-float.ts';
import { hasValue, timeNs } from '../block.ts';
import type { Block } from '../block.ts';

/** A field's value and type. An integer may be a number or a bigint, and a duration is in nanoseconds. */
export interface LineField {
  readonly name: string;
  readonly type: string;
  readonly value: number | bigint | string | boolean;
}

export interface LinePoint {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly fields: readonly LineField[];
  readonly timeNs: bigint;
}

/** Formats one line, without the newline. The timestamp is in units of `unitNs` nanoseconds. */
export function formatLine(point: LinePoint, unitNs: bigint): string {
  const fields = point.fields.toSorted((a, b) => byteOrder(a.name, b.name)).map(formatField);
  return `${formatKey(point.name, point.tags)} ${fields.join(',')} ${point.timeNs / unitNs}`;
}

/** The start of a line, which names its series. */
export function formatKey(name: string, tags: LinePoint['tags']): string {
  let key = escaped(name, /[, ]/g);
  for (const tag of Object.keys(tags).sort(byteOrder)) {
    const value = tags[tag] ?? '';
    if (value !== '') key += `,${escaped(tag, /[, =]/g)}=${escaped(value, /[, =]/g)}`;
  }
  return key;
}

export function formatField(field: LineField): string {
  return `${escaped(field.name, /[," =]/g)}=${formatValue(field)}`;
}

/** Formats a row as one line, with its timestamp in nanoseconds. */
export function formatRow(block: Block, row: number): string {
  const fields = block.fields.flatMap(({ name, column }): LineField[] => {
    const value = hasValue(column, row) ? column.values[row] : undefined;
    return value === undefined ? [] : [{ name, type: column.type, value }];
  });
  const tags = block.tagTable.at(block.tagIds[row] ?? 0).toRecord();
  const time = timeNs(block.seconds[row] ?? 0, block.nanos[row] ?? 0);
  return formatLine({ name: block.name, tags, fields, timeNs: time }, 1n);
}

function formatValue({ type, value }: LineField): string {
  if (typeof value === 'boolean') return String(value);
  if (typeof value === 'string') return quoted(value);
  // Kapacitor 1.5.4 has no field type for durations, so it writes them as strings.
  if (type === 'duration') return quoted(formatGoDuration(BigInt(value)));
  if (type === 'int' || typeof value === 'bigint') return `${value}i`;
  return formatFloatPlain(value);
}

function quoted(text: string): string {
  return `"${text.replaceAll(/["\\]/g, '\\$&')}"`;
}

export function escaped(text: string, letters: RegExp): string {
  // Few texts have such a letter, and searching costs a fraction of replacing.
  return text.search(letters) < 0 ? text : text.replaceAll(letters, '\\$&');
}
