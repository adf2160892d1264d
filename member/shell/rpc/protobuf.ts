/**
 * Encodes and decodes messages between members as protocol buffers (proto3). The cluster and alerts cores declare each
 * message's fields and their formats (`base/shape.ts`), and must check the decoded values. A missing field gets its
 * default value, or null. Unknown fields are skipped, because a newer version may have added fields.
 */
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { assert } from '../../base/assert.ts';
import { setOwn } from '../../base/own-members.ts';
import { mapEntry, type Check, type Wire, type WireFields, type WirePart } from '../../base/shape.ts';
import type { JsonValue } from '../../base/store.ts';

type Values = Readonly<Record<string, unknown>>;

export function encodeMessage({ wire }: Check, message: object): Buffer {
  assert(typeof wire === 'object' && 'fields' in wire, 'only protobuf messages can be encoded or decoded');
  const writer = new BinaryWriter();
  writeFields(writer, wire.fields, message as Values);
  return Buffer.from(writer.finish().buffer);
}

/** Throws if the bytes are not a valid message. */
export function decodeMessage({ wire }: Check, bytes: Uint8Array): Values {
  assert(typeof wire === 'object' && 'fields' in wire, 'only protobuf messages can be encoded or decoded');
  return readFields(new Reader(bytes), wire.fields, bytes.length);
}

class Reader extends BinaryReader {
  /** Nesting depth of the current JSON value. */
  depth = 0;
}

interface Format {
  readonly wireType: WireType;
  /** The value of a missing field. A field with this value is not written. */
  readonly initial: unknown;
  /**
   * `value` is typed `never` so that each format can declare its own type. The message types guarantee that the value
   * matches its format, but the compiler can't see that.
   */
  readonly write: (writer: BinaryWriter, value: never) => void;
  readonly read: (reader: Reader) => unknown;
}

const formats: Readonly<Record<Extract<WirePart, string>, Format>> = {
  text: {
    wireType: WireType.LengthDelimited,
    initial: '',
    write: (writer, value: string) => writer.string(value),
    read: (reader) => reader.string(),
  },
  flag: {
    wireType: WireType.Varint,
    initial: false,
    write: (writer, value: boolean) => writer.bool(value),
    read: (reader) => reader.bool(),
  },
  uint32: {
    wireType: WireType.Varint,
    initial: 0,
    write: (writer, value: number) => writer.uint32(value),
    read: (reader) => reader.uint32(),
  },
  double: {
    wireType: WireType.Bit64,
    initial: 0,
    write: (writer, value: number) => writer.double(value),
    read: (reader) => reader.double(),
  },
  int64: {
    wireType: WireType.Varint,
    initial: '0',
    write: (writer, value: string) => writer.int64(value),
    read: (reader) => String(reader.int64()),
  },
  'json-object': {
    wireType: WireType.LengthDelimited,
    initial: undefined,
    write: (writer, value: Values) => writeMessage(writer, objectFields, { value }),
    read: (reader) => readFields(reader, objectFields)['value'],
  },
  'json-list': {
    wireType: WireType.LengthDelimited,
    initial: undefined,
    write: (writer, value: readonly JsonValue[]) => writeMessage(writer, listFields, { value }),
    read: (reader) => readFields(reader, listFields)['value'],
  },
  json: { wireType: WireType.LengthDelimited, initial: undefined, write: writeJson, read: readJson },
  null: {
    wireType: WireType.Varint,
    initial: undefined,
    write: (writer) => writer.int32(0),
    read(reader) {
      reader.int32();
      return null;
    },
  },
};

/** The fields of `google.protobuf.Struct`. */
const objectFields: WireFields = [undefined, { name: 'value', wire: { map: mapEntry('json') } }];
/** The fields of `google.protobuf.ListValue`. */
const listFields: WireFields = [undefined, { name: 'value', wire: { list: 'json' } }];
const jsonTypes = { number: 'double', string: 'text', boolean: 'flag', object: 'json-object' } as const;
/** The fields of `google.protobuf.Value`. Only one of them is set, and it determines the value's type. */
const jsonFormats = ['null', 'double', 'text', 'flag', 'json-object', 'json-list'] as const;
const jsonFields: WireFields = [
  undefined,
  ...jsonFormats.map((format) => ({ name: 'value', wire: { optional: format } })),
];

function writeJson(writer: BinaryWriter, value: JsonValue): void {
  const type =
    value === null ? 'null' : Array.isArray(value) ? 'json-list' : jsonTypes[typeof value as keyof typeof jsonTypes];
  writePart(writer.fork(), 1 + jsonFormats.indexOf(type), type, value);
  writer.join();
}

/** JSON nested deeper than this is rejected, because processing it could overflow the stack. */
const depthLimit = 100;

function readJson(reader: Reader): unknown {
  if (++reader.depth > depthLimit) throw new Error(`JSON may be nested at most ${depthLimit} levels deep`);
  const { value } = readFields(reader, jsonFields);
  reader.depth--;
  return value;
}

function wireTypeOf(wire: Wire): WireType {
  if (typeof wire === 'string') return formats[wire].wireType;
  const part = 'optional' in wire ? wire.optional : 'list' in wire ? wire.list : undefined;
  return part === undefined ? WireType.LengthDelimited : wireTypeOf(part);
}

/**
 * The initial value for a field that is about to be decoded. Each call returns a new list or map, because the decoder
 * adds items to it.
 */
function initialOf(wire: Wire): unknown {
  if (typeof wire === 'string') return formats[wire].initial;
  return 'list' in wire ? [] : 'map' in wire ? {} : null;
}

function writeMessage(writer: BinaryWriter, fields: WireFields, values: Values): void {
  writeFields(writer.fork(), fields, values);
  writer.join();
}

function writeFields(writer: BinaryWriter, fields: WireFields, values: Values): void {
  fields.forEach((field, number) => {
    if (field !== undefined) writeField(writer, number, field.wire, values[field.name]);
  });
}

function writeField(writer: BinaryWriter, number: number, wire: Wire, value: unknown): void {
  if (value === undefined) return;
  if (typeof wire === 'string') {
    if (value !== formats[wire].initial) writePart(writer, number, wire, value);
    return;
  }
  if (value === null) return;
  if ('list' in wire) for (const item of value as readonly unknown[]) writePart(writer, number, wire.list, item);
  else if ('map' in wire)
    for (const [name, item] of Object.entries(value))
      writePart(writer, number, { fields: wire.map }, { name: protoName.test(name) ? `_${name}` : name, value: item });
  // An optional field is written even if it equals the format's default, because a missing one would be read as null.
  else writePart(writer, number, 'optional' in wire ? wire.optional : wire, value);
}

function writePart(writer: BinaryWriter, number: number, part: WirePart, value: unknown): void {
  writer.uint32((number << 3) | wireTypeOf(part));
  if (typeof part === 'string') formats[part].write(writer, value as never);
  else writeMessage(writer, part.fields, value as Values);
}

/**
 * Members running earlier versions drop any map entry named `__proto__`, so that name is sent with a third leading
 * underscore. To avoid collisions, `___proto__`, `____proto__` and so on also get one more.
 */
const protoName = /^__+proto__$/;

/** Reads a length prefix, then that many bytes of fields. */
function readFields(reader: Reader, fields: WireFields, length = reader.uint32()): Record<string, unknown> {
  const end = reader.pos + length;
  const values: Record<string, unknown> = {};
  for (const field of fields) if (field !== undefined) values[field.name] = initialOf(field.wire);
  while (reader.pos < end) {
    const [number, wireType] = reader.tag();
    const field = fields[number];
    if (field === undefined || wireType !== wireTypeOf(field.wire)) reader.skip(wireType, number);
    else values[field.name] = readField(reader, field.wire, values[field.name]);
  }
  return values;
}

/**
 * Reads one occurrence of a field. A list or map is sent as one occurrence per item, so the item is added to `before`,
 * the field's value so far.
 */
function readField(reader: Reader, wire: Wire, before: unknown): unknown {
  if (typeof wire === 'string') return formats[wire].read(reader);
  if ('list' in wire) (before as unknown[]).push(readField(reader, wire.list, null));
  else if ('map' in wire) {
    const { name: written, value } = readFields(reader, wire.map);
    const name = String(written);
    setOwn(before as Record<string, unknown>, protoName.test(name) ? name.slice(1) : name, value);
  } else if ('optional' in wire) return readField(reader, wire.optional, null);
  else return readFields(reader, wire.fields);
  return before;
}
