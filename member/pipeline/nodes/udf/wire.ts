/** Extends the protobuf library with a message reader that is driven by a table, with one read function per field. */
import { BinaryReader, WireType, type BinaryWriter } from '@bufbuild/protobuf/wire';

/** Maps each field of a message to the function that reads it. The keys come from `varint`, `fixed64` and `sized`. */
export type Fields<Message> = Readonly<Record<number, (into: Message, reader: FieldReader) => unknown>>;

/** The protobuf tag (field number plus wire type) for a field that contains an integer or a boolean. */
export function varint(field: number): number {
  return field * 8 + WireType.Varint;
}

/** The protobuf tag for a field that contains a float. */
export function fixed64(field: number): number {
  return field * 8 + WireType.Bit64;
}

/** The protobuf tag for a field that contains text, bytes or a message. */
export function sized(field: number): number {
  return field * 8 + WireType.LengthDelimited;
}

/** A table-driven message reader. Like the library's reader, it throws if the bytes are invalid. */
export class FieldReader extends BinaryReader {
  /** Reads a message up to `end`. Skips unknown fields, and fields with an unexpected type. */
  message<Message>(into: Message, fields: Fields<Message>, end = this.len): Message {
    while (this.pos < end) {
      const start = this.pos;
      const take = fields[this.uint32()];
      if (take !== undefined) {
        take(into, this);
        continue;
      }
      this.pos = start;
      const [field, wireType] = this.tag();
      this.skip(wireType, field);
    }
    return into;
  }

  /** Reads a message that is the value of a field. */
  nested<Message>(into: Message, fields: Fields<Message>): Message {
    const size = this.uint32();
    return this.message(into, fields, this.pos + size);
  }
}

/**
 * Writes a field. A bigint is written as an integer, and a number as a float. Some timestamps, such as an empty
 * batch's, need more than 64 bits. They wrap around, as in Go.
 */
export function writeField(writer: BinaryWriter, field: number, value: bigint | number | string | boolean): void {
  if (typeof value === 'bigint') writer.uint32(varint(field)).int64(BigInt.asIntN(64, value));
  else if (typeof value === 'number') writer.uint32(fixed64(field)).double(value);
  else if (typeof value === 'string') writer.uint32(sized(field)).string(value);
  else writer.uint32(varint(field)).bool(value);
}
