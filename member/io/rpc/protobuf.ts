/**
 * Encodes and decodes messages between members as protocol buffers (proto3). The cluster and alerts cores declare each
 * message's fields and their formats (`base/shape.ts`), and must check the decoded values. A missing field gets its
 * default value, or null. Unknown fields are skipped, because a newer version may have added fields.
 *
 * A declaration is turned into functions once, at its first use.
 */
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { assert } from '../../base/errors/assert.ts';
import { setOwn } from '../../base/values/own-members.ts';
import { mapEntry, type Check, type Wire, type WireFields, type WirePart } from '../../base/values/shape.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { textOf } from '../../base/bytes/utf8.ts';

type Values = Readonly<Record<string, unknown>>;

export function encodeMessage(check: Check, message: object): Buffer {
  const writer = new BinaryWriter();
  writeFields(writer, layoutOfMessage(check), message as Values);
  return Buffer.from(writer.finish().buffer);
}

/** Throws if the bytes are not a valid message. */
export function decodeMessage(check: Check, bytes: Uint8Array): Values {
  return readFields(new Reader(bytes), layoutOfMessage(check), bytes.length);
}

class Reader extends BinaryReader {
  /** Nesting depth of the current JSON value. */
  depth = 0;
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    super(bytes);
    this.#bytes = bytes;
  }

  /** Faster than `string`, which also drops a byte order mark at the start of the text. */
  text(): string {
    const length = this.uint32();
    const start = this.pos;
    this.pos += length;
    if (this.pos > this.len) throw new RangeError('the message ends in the middle of a text');
    return textOf(this.#bytes, start, this.pos);
  }
}

/** How one value is written and read, without its tag. */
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
    read: (reader) => reader.text(),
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
    write: (writer, value: Values) => writeMessage(writer, objectLayout, { value }),
    read: (reader) => readSlots(reader, objectLayout)[0],
  },
  'json-list': {
    wireType: WireType.LengthDelimited,
    initial: undefined,
    write: (writer, value: readonly JsonValue[]) => writeMessage(writer, listLayout, { value }),
    read: (reader) => readSlots(reader, listLayout)[0],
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

interface Field {
  readonly name: string;
  /** Its index in the layout's names. Fields with the same name are alternatives, and share a slot. */
  readonly slot: number;
  readonly tag: number;
  readonly count: 'one' | 'optional' | 'list' | 'map';
  /** Of one item, if the field is a list or a map. */
  readonly format: Format;
}

interface Layout {
  readonly fields: readonly Field[];
  readonly byNumber: readonly (Field | undefined)[];
  readonly names: readonly string[];
}

const layouts = new WeakMap<WireFields, Layout>();

function layoutOfMessage({ wire }: Check): Layout {
  assert(typeof wire === 'object' && 'fields' in wire, 'only protobuf messages can be encoded or decoded');
  return layoutOf(wire.fields);
}

function layoutOf(declared: WireFields): Layout {
  const known = layouts.get(declared);
  if (known !== undefined) return known;
  const names = [...new Set(declared.flatMap((field) => field?.name ?? []))];
  const byNumber = Array.from(declared, (field, number): Field | undefined => {
    if (field === undefined) return undefined;
    const [count, format] = countAndFormat(field.wire);
    return { name: field.name, slot: names.indexOf(field.name), tag: (number << 3) | format.wireType, count, format };
  });
  const layout = { fields: byNumber.filter((field) => field !== undefined), byNumber, names };
  layouts.set(declared, layout);
  return layout;
}

function countAndFormat(wire: Wire): readonly [Field['count'], Format] {
  if (typeof wire === 'string') return ['one', formats[wire]];
  if ('list' in wire) return ['list', formatOf(wire.list)];
  if ('map' in wire) return ['map', entryFormat(layoutOf(wire.map))];
  return ['optional', formatOf('optional' in wire ? wire.optional : wire)];
}

function formatOf(part: WirePart): Format {
  if (typeof part === 'string') return formats[part];
  const layout = layoutOf(part.fields);
  return {
    wireType: WireType.LengthDelimited,
    initial: undefined,
    write: (writer, values: Values) => writeMessage(writer, layout, values),
    read: (reader) => readFields(reader, layout),
  };
}

/**
 * Members running earlier versions drop any map entry named `__proto__`, so that name is sent with a third leading
 * underscore. To avoid collisions, `___proto__`, `____proto__` and so on also get one more.
 */
const protoName = /^__+proto__$/;

type Entry = readonly [name: string, value: unknown];

function entryFormat(layout: Layout): Format {
  return {
    wireType: WireType.LengthDelimited,
    initial: undefined,
    write: (writer, [name, value]: Entry) =>
      writeMessage(writer, layout, { name: protoName.test(name) ? `_${name}` : name, value }),
    read(reader): Entry {
      const slots = readSlots(reader, layout);
      const name = String(slots[0]);
      return [protoName.test(name) ? name.slice(1) : name, slots[1]];
    },
  };
}

/** The fields of `google.protobuf.Struct`. */
const objectLayout = layoutOf([undefined, { name: 'value', wire: { map: mapEntry('json') } }]);
/** The fields of `google.protobuf.ListValue`. */
const listLayout = layoutOf([undefined, { name: 'value', wire: { list: 'json' } }]);
const jsonTypes = { number: 'double', string: 'text', boolean: 'flag', object: 'json-object' } as const;
/** The fields of `google.protobuf.Value`. Only one of them is set, and it determines the value's type. */
const jsonFormats = ['null', 'double', 'text', 'flag', 'json-object', 'json-list'] as const;
const jsonLayout = layoutOf([
  undefined,
  ...jsonFormats.map((format) => ({ name: 'value', wire: { optional: format } })),
]);

function writeJson(writer: BinaryWriter, value: JsonValue): void {
  const type =
    value === null ? 'null' : Array.isArray(value) ? 'json-list' : jsonTypes[typeof value as keyof typeof jsonTypes];
  writeItem(writer.fork(), jsonLayout.fields[jsonFormats.indexOf(type)] as Field, value);
  writer.join();
}

/** JSON nested deeper than this is rejected, because processing it could overflow the stack. */
const depthLimit = 100;

function readJson(reader: Reader): unknown {
  if (++reader.depth > depthLimit) throw new Error(`JSON may be nested at most ${depthLimit} levels deep`);
  const value = readSlots(reader, jsonLayout)[0];
  reader.depth--;
  return value;
}

function writeMessage(writer: BinaryWriter, layout: Layout, values: Values): void {
  writeFields(writer.fork(), layout, values);
  writer.join();
}

function writeFields(writer: BinaryWriter, { fields }: Layout, values: Values): void {
  for (const field of fields) {
    const { count } = field;
    const value = values[field.name];
    if (value === undefined || value === (count === 'one' ? field.format.initial : null)) continue;
    // An optional field is written even if it equals the format's default, because a missing one would be read as null.
    if (count === 'one' || count === 'optional') writeItem(writer, field, value);
    else
      for (const item of count === 'list' ? (value as readonly unknown[]) : Object.entries(value as Values))
        writeItem(writer, field, item);
  }
}

function writeItem(writer: BinaryWriter, { tag, format }: Field, value: unknown): void {
  format.write(writer.uint32(tag), value as never);
}

/** Reads a length prefix, then that many bytes of fields. */
function readFields(reader: Reader, layout: Layout, length?: number): Values {
  const slots = readSlots(reader, layout, length);
  const values: Record<string, unknown> = {};
  for (const { name, slot } of layout.fields) values[name] = slots[slot];
  return values;
}

/** The values of a message, in the order of its layout's names. A list or map is sent as one field per item. */
function readSlots(reader: Reader, { fields, byNumber }: Layout, length = reader.uint32()): readonly unknown[] {
  const end = reader.pos + length;
  const slots: unknown[] = [];
  for (const { slot, count, format } of fields)
    slots[slot] = count === 'one' ? format.initial : count === 'optional' ? null : count === 'list' ? [] : {};
  while (reader.pos < end) {
    const [number, wireType] = reader.tag();
    const field = byNumber[number];
    if (field === undefined || wireType !== field.format.wireType) {
      reader.skip(wireType, number);
      continue;
    }
    const item = field.format.read(reader);
    if (field.count === 'list') (slots[field.slot] as unknown[]).push(item);
    else if (field.count === 'map') setOwn(slots[field.slot] as Record<string, unknown>, ...(item as Entry));
    else slots[field.slot] = item;
  }
  return slots;
}
