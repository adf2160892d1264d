/**
 * Turns the points that a node holds, such as a window's, into small parts of a copy, and back (rule D49).
 * `give-copy.ts` packs them, and `take-copy.ts` unpacks them. `PackedPoints` describes the format.
 */
import type { TagSet, TagTable } from '../../../influx/tag-table.ts';
import type { Cell, ValueType } from '../../../tick/lambda/column.ts';
import { decodeCell, encodeCell } from '../../engine/json-cells.ts';
import type { KeptPoint } from '../../engine/kept-points.ts';
import { isPresent, tagsAt, type Rows } from '../../engine/rows.ts';
import { RowsBuilder } from '../../engine/rows-builder.ts';
import type { PackedPoints } from './records.ts';

/** The rough length of one part, and of one number in it, in characters. */
const partLength = 50_000;
const numberLength = 10;
/** Each point begins with its seconds, its nanos and the position of its tags. */
const cellsBeforeFields = 3;

/** Keeps the order of the points. A new part begins when one is full, or when the measurement or the fields change. */
export function* packPoints(points: readonly KeptPoint[]): Iterable<PackedPoints> {
  let part: Part | undefined;

  for (const { rows, row } of points) {
    if (part?.accepts(rows) !== true) {
      if (part !== undefined) yield part.packed;
      part = new Part(rows);
    }
    part.add(rows, row);
  }
  if (part !== undefined) yield part.packed;
}

/** One `PackedPoints` while it is being filled. */
class Part {
  readonly packed: PackedPoints;
  /** Where each set of tags stands in `packed.tags`, so that it is written only once. */
  private readonly tagPositions = new Map<TagSet, number>();
  /** An estimate of the part's length as JSON. */
  private length = 0;

  constructor({ database, retentionPolicy, name, fields }: Rows) {
    const typed = fields.map((field) => ({ name: field.name, type: field.column.type }));
    this.packed = { database, retentionPolicy, name, fields: typed, tags: [], cells: [] };
  }

  /** Whether there is room for a point of these rows, and they have the same measurement and fields. */
  accepts(rows: Rows): boolean {
    const { database, retentionPolicy, name, fields } = this.packed;
    if (this.length >= partLength || rows.fields.length !== fields.length) return false;
    if (rows.name !== name || rows.database !== database || rows.retentionPolicy !== retentionPolicy) return false;
    return rows.fields.every((field, i) => field.name === fields[i]?.name && field.column.type === fields[i].type);
  }

  add(rows: Rows, row: number): void {
    const { cells } = this.packed;
    cells.push(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0, this.addTags(tagsAt(rows, row)));
    this.length += cellsBeforeFields * numberLength;

    for (const { column } of rows.fields) {
      const value = isPresent(column, row) ? (column.values[row] ?? 0) : null;
      cells.push(encodeCell(value));
      this.length += typeof value === 'string' ? value.length : numberLength;
    }
  }

  /** Returns their position in `packed.tags`. */
  private addTags(tags: TagSet): number {
    let position = this.tagPositions.get(tags);
    if (position === undefined) {
      const { keys, values } = tags;
      position = this.packed.tags.push({ keys, values }) - 1;
      this.tagPositions.set(tags, position);
      this.length += keys.join().length + values.join().length;
    }

    return position;
  }
}

/** Undefined if the cells don't fit the fields and tags. */
export function unpackPoints(packed: PackedPoints, tagTable: TagTable): Rows | undefined {
  const { fields, tags, cells } = packed;
  const width = cellsBeforeFields + fields.length;
  if (cells.length % width !== 0 || tags.some(({ keys, values }) => keys.length !== values.length)) return undefined;

  const tagIds = tags.map(({ keys, values }) => tagTable.number(keys, values));
  // A builder doubles its size as soon as it is full.
  const builder = new RowsBuilder({ ...packed, tagTable }, cells.length / width + 1);

  for (let at = 0; at < cells.length;) {
    const seconds = cells[at++];
    const nanos = cells[at++];
    const tagId = tagIds[Number(cells[at++])];
    if (typeof seconds !== 'number' || typeof nanos !== 'number' || tagId === undefined) return undefined;

    for (const { name, type } of fields) {
      const value = decodeCell(cells[at++] ?? null);
      if (value === null) continue;
      if (!fitsType(value, type)) return undefined;
      builder.setField(name, type, value);
    }
    builder.addRow(seconds, nanos, tagId, 0);
  }

  return builder.finish();
}

function fitsType(value: Cell, type: ValueType): boolean {
  if (type === 'string' || type === 'regex') return typeof value === 'string';
  if (type === 'bool') return typeof value === 'boolean' || value === 0 || value === 1;
  return typeof value === 'number' || (typeof value === 'bigint' && type !== 'float');
}
