/**
 * Writes the messages for a user-defined function. Field numbers follow the documented protocol. Groups and tags repeat
 * across points, so they are encoded once and copied.
 */
import { BinaryWriter } from '@bufbuild/protobuf/wire';
import { timeNs } from '../../../influx/block.ts';
import type { TagSet, TagTable } from '../../../influx/tag-table.ts';
import type { ValueType } from '../../../tick/lambda/column.ts';
import type { BatchHeader } from '../../engine/batch.ts';
import type { Group, GroupTable } from '../../engine/groups.ts';
import { isPresent, timeNsAt } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import { messageField, optionTypes } from './messages.ts';
import type { InitRequest } from './messages.ts';
import { sized, varint, writeField } from './wire.ts';

/** Writes a length-prefixed message. */
export function writeRequest(writer: BinaryWriter, kind: keyof typeof messageField, writeBody: () => void): void {
  writer.fork().uint32(sized(messageField[kind])).fork();
  writeBody();
  writer.join().join();
}

export function writeInit(writer: BinaryWriter, { options, taskId, nodeId }: InitRequest): void {
  writeRequest(writer, 'init', () => {
    for (const { name, values } of options) {
      writer.uint32(sized(1)).fork();
      writeField(writer, 1, name);
      for (const { type, value } of values) {
        const number = optionTypes.indexOf(type);
        writer.uint32(sized(2)).fork().uint32(varint(1)).uint32(number);
        // Each value type has its own protobuf field.
        writeField(writer, number + 2, value);
        writer.join();
      }
      writer.join();
    }
    writeField(writer, 2, taskId);
    writeField(writer, 3, nodeId);
  });
}

export function writeBegin(writer: BinaryWriter, { name, group, tags }: BatchHeader, size: number): void {
  writeRequest(writer, 'begin', () => {
    writeText(writer, 1, name);
    writeText(writer, 2, group.id);
    writeTags(writer, 3, tags);
    writeField(writer, 4, BigInt(size));
    if (group.dimensions.byName) writeField(writer, 5, true);
  });
}

/** As in Kapacitor 1.5.4, the end-of-batch message does not say whether the batch is grouped by measurement. */
export function writeEnd(writer: BinaryWriter, { name, group, tags, seconds, nanos }: BatchHeader): void {
  writeRequest(writer, 'end', () => {
    writeText(writer, 1, name);
    writeText(writer, 2, group.id);
    writeField(writer, 3, timeNs(seconds, nanos));
    writeTags(writer, 4, tags);
  });
}

/** Omits the field if the string is empty, because protobuf reads a missing field as an empty string. */
function writeText(writer: BinaryWriter, field: number, text: string): void {
  if (text !== '') writeField(writer, field, text);
}

function writeTags(writer: BinaryWriter, field: number, { keys, values }: TagSet): void {
  for (const [index, key] of keys.entries()) writeEntry(writer, field, key, values[index] ?? '');
}

function writeEntry(writer: BinaryWriter, field: number, key: string, value: bigint | number | string | boolean): void {
  writer.uint32(sized(field)).fork();
  writeField(writer, 1, key);
  writeField(writer, 2, value);
  writer.join();
}

/** Maps each value type to its field number in a point message. The protocol supports no other types. */
const valueFields: Readonly<Partial<Record<ValueType, number>>> = { float: 8, int: 9, string: 10, bool: 12 };

/**
 * The type `missing` (a null that a join filled in) counts as supported, because such values are simply left out of the
 * message.
 */
function isSupported(type: ValueType): boolean {
  return type === 'missing' || valueFields[type] !== undefined;
}

export class PointWriter {
  private readonly writer: BinaryWriter;
  private readonly groups: GroupTable;
  private readonly scratch = new BinaryWriter();
  /**
   * Each group's encoded bytes, cached by group number. `inStream` is for stream points and holds the group's ID and
   * dimensions. `inBatch` is for batch points and holds only the ID.
   */
  private readonly inStream: (Uint8Array | undefined)[] = [];
  private readonly inBatch: (Uint8Array | undefined)[] = [];
  private sweeps = 0;
  private tagTable: TagTable | undefined;
  private tags: (Uint8Array | undefined)[] = [];

  constructor(writer: BinaryWriter, groups: GroupTable) {
    this.writer = writer;
    this.groups = groups;
  }

  /**
   * Writes a stream point, or a batch point if `batchGroup` is given. Batch points omit the measurement, database,
   * retention policy and dimensions, as in Kapacitor 1.5.4. If the point has a value that the protocol does not
   * support, writes nothing and returns false.
   */
  write(rows: Rows, row: number, batchGroup?: Group): boolean {
    if (this.sweeps !== this.groups.sweeps) {
      this.sweeps = this.groups.sweeps;
      this.inStream.length = this.inBatch.length = 0;
    }
    const { writer } = this;
    if (rows.fields.some(({ column }) => !isSupported(column.type) && isPresent(column, row))) return false;
    writer.fork().uint32(sized(messageField.point)).fork();
    writeField(writer, 1, timeNsAt(rows, row));
    if (batchGroup === undefined) {
      writeText(writer, 2, rows.name);
      writeText(writer, 3, rows.database);
      writeText(writer, 4, rows.retentionPolicy);
    }
    writer.raw(batchGroup === undefined ? this.groupBytes(rows.groups[row] ?? 0) : this.batchGroupBytes(batchGroup));
    writer.raw(this.tagBytes(rows, row));
    for (const { name, column } of rows.fields) {
      const { type, values } = column;
      const value = values[row];
      if (value === undefined || type === 'missing' || !isPresent(column, row)) continue;
      writeEntry(writer, valueFields[type] ?? 0, name, type === 'int' ? BigInt(value) : value);
    }
    writer.join().join();
    return true;
  }

  private groupBytes(number: number): Uint8Array {
    return this.encoded(this.inStream, number, (scratch) => {
      const { id, dimensions } = this.groups.at(number);
      writeText(scratch, 5, id);
      for (const dimension of dimensions.tagNames) writeField(scratch, 6, dimension);
      if (dimensions.byName) writeField(scratch, 11, true);
    });
  }

  private batchGroupBytes({ number, id }: Group): Uint8Array {
    return this.encoded(this.inBatch, number, (scratch) => writeText(scratch, 5, id));
  }

  private tagBytes({ tagTable, tagIds }: Rows, row: number): Uint8Array {
    if (tagTable !== this.tagTable) {
      this.tagTable = tagTable;
      this.tags = [];
    }
    const id = tagIds[row] ?? 0;
    return this.encoded(this.tags, id, (scratch) => writeTags(scratch, 7, tagTable.at(id)));
  }

  private encoded(
    known: (Uint8Array | undefined)[],
    index: number,
    write: (scratch: BinaryWriter) => void,
  ): Uint8Array {
    // Fill the gap so that the array has no holes.
    while (known.length <= index) known.push(undefined);
    let bytes = known[index];
    if (bytes === undefined) {
      write(this.scratch);
      bytes = this.scratch.finish();
      known[index] = bytes;
    }
    return bytes;
  }
}
