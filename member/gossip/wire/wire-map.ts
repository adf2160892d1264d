/**
 * MessagePack maps with a fixed set of keys. Every message is built from such maps. Keys are written in ascending byte
 * order but accepted in any order. Unknown keys are skipped, and missing keys get zero values.
 */
import { nilBytes } from './bytes.ts';
import type { MsgpackReader } from './msgpack-reader.ts';
import type { MsgpackWriter } from './msgpack-writer.ts';

interface Format<Value> {
  readonly zero: Value;
  /** Whether the key is left out of the map when its value is zero or empty. */
  readonly isOptional?: boolean;
  read(reader: MsgpackReader): Value;
  write(writer: MsgpackWriter, value: Value): void;
}

export const text: Format<string> = {
  zero: '',
  read: (reader) => reader.text(),
  write: (writer, value) => writer.text(value),
};
export const flag: Format<boolean> = {
  zero: false,
  read: (reader) => reader.bool(),
  write: (writer, value) => writer.bool(value),
};
export const bytes: Format<Uint8Array> = {
  zero: nilBytes,
  read: (reader) => reader.bytes(),
  write: (writer, value) => writer.bytesOrNil(value),
};
export function uint(max: number): Format<number> {
  return { zero: 0, read: (reader) => reader.uint(max), write: (writer, value) => writer.uint(value) };
}
export const u16 = uint(0xffff);
export const u32 = uint(0xffff_ffff);

export function optional<Value>(format: Format<Value>): Format<Value> {
  return { ...format, isOptional: true };
}

interface Field {
  readonly name: string;
  readonly key: string;
  readonly format: Format<unknown>;
}

export class WireMap<Values extends object> {
  readonly #fields: readonly Field[];
  readonly #byKey: ReadonlyMap<string, Field>;

  /** `fields` specifies the wire key and format of each value. */
  constructor(fields: { readonly [Name in keyof Values]: readonly [key: string, format: Format<Values[Name]>] }) {
    this.#fields = Object.entries<readonly [string, Format<unknown>]>(fields)
      .map(([name, [key, format]]) => ({ name, key, format }))
      .sort((a, b) => (a.key < b.key ? -1 : 1));
    this.#byKey = new Map(this.#fields.map((field) => [field.key, field]));
  }

  /** Sets the reader's `failure` if the bytes are invalid. */
  read(reader: MsgpackReader): Values {
    const values = Object.fromEntries(this.#fields.map(({ name, format }) => [name, format.zero]));
    reader.map((key) => {
      const field = this.#byKey.get(key);
      if (field === undefined) reader.skip();
      else values[field.name] = field.format.read(reader);
    });
    // The cast is safe because every field now has a value of the type that its format defines.
    return values as Values;
  }

  write(writer: MsgpackWriter, message: Values): MsgpackWriter {
    const values = message as Readonly<Record<string, unknown>>;
    const written = this.#fields.filter(({ name, format }) => format.isOptional !== true || !isZero(values[name]));
    writer.map(written.length);
    for (const { name, key, format } of written) format.write(writer.text(key), values[name]);
    return writer;
  }
}

function isZero(value: unknown): boolean {
  return value === 0 || value === '' || (value instanceof Uint8Array && value.length === 0);
}
