/**
 * The UDF's side of the protocol, for tests and the fuzzer. It is written independently of the member's codec. It
 * strictly validates the member's messages, but can send arbitrary responses.
 */
import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { assert } from '../../../../base/errors/assert.ts';
import { messageField } from '../messages.ts';

/** Floats are numbers, and integers are bigints. */
export type FunctionValue = number | bigint | string | boolean;

export interface FunctionPoint {
  timeNs: bigint;
  name: string;
  database: string;
  retentionPolicy: string;
  group: string;
  dimensions: string[];
  byName: boolean;
  readonly tags: Map<string, string>;
  fields: (readonly [key: string, value: FunctionValue])[];
}

/** A batch's begin or end message. Only the begin message has the size, and only the end message has the timestamp. */
export interface FunctionMark {
  name: string;
  group: string;
  byName: boolean;
  readonly tags: Map<string, string>;
  size: bigint;
  timeNs: bigint;
}

export interface GivenOption {
  readonly name: string;
  readonly types: readonly number[];
  readonly values: readonly FunctionValue[];
}

/** Edge and option types are given as their numbers in the protocol, so that tests can send invalid ones. */
export interface FunctionInfo {
  readonly wants: number;
  readonly provides: number;
  readonly options: Readonly<Record<string, readonly number[]>>;
}

export type FunctionRequest =
  | {
      readonly kind: 'init';
      readonly options: readonly GivenOption[];
      readonly taskId: string;
      readonly nodeId: string;
    }
  | { readonly kind: 'keepalive'; readonly timeNs: bigint }
  | { readonly kind: 'info' }
  | { readonly kind: 'snapshot' }
  | { readonly kind: 'restore'; readonly snapshot: Uint8Array }
  | { readonly kind: 'begin' | 'end'; readonly mark: FunctionMark }
  | { readonly kind: 'point'; readonly point: FunctionPoint };

// ---- requests ----

/** Reads nested messages field by field. */
class Reader extends BinaryReader {
  wireType = WireType.Varint;
  private end = this.len;

  /** Reads the next field number. Returns 0 at the end of the message. */
  field(): number {
    if (!this.hasMore()) return 0;
    const [field, wireType] = this.tag();
    this.wireType = wireType;
    return field;
  }

  hasMore(): boolean {
    return this.pos < this.end;
  }

  nested<T>(read: () => T): T {
    const size = this.uint32();
    const outer = this.end;
    this.end = this.pos + size;
    const value = read();
    assert(this.pos === this.end, 'a nested message must match its declared length');
    this.end = outer;
    return value;
  }
}

export function readRequest(frame: Uint8Array<ArrayBuffer>): FunctionRequest {
  const reader = new Reader(frame);
  const field = reader.field();
  assert(reader.wireType === WireType.LengthDelimited, 'a request must be a message');
  const request = reader.nested(() => readBody(reader, field));
  assert(!reader.hasMore(), 'a request must contain only one message');
  return request;
}

function readBody(reader: Reader, field: number): FunctionRequest {
  switch (field) {
    case messageField.info:
      return { kind: 'info' };
    case messageField.init:
      return readInit(reader);
    case messageField.keepalive:
      return { kind: 'keepalive', timeNs: readOnly(reader, () => BigInt(reader.int64())) ?? 0n };
    case messageField.snapshot:
      assert(!reader.hasMore(), 'a snapshot request must be empty');
      return { kind: 'snapshot' };
    case messageField.restore:
      return { kind: 'restore', snapshot: readOnly(reader, () => reader.bytes().slice()) ?? new Uint8Array(0) };
    case messageField.begin:
      return { kind: 'begin', mark: readMark(reader, false) };
    case messageField.point:
      return { kind: 'point', point: readPoint(reader) };
    default:
      assert(field === messageField.end, `unknown request type: ${field}`);
      return { kind: 'end', mark: readMark(reader, true) };
  }
}

/** Reads a message that has just one field, and returns that field's value. */
function readOnly<T>(reader: Reader, read: () => T): T | undefined {
  let value: T | undefined;
  for (let field = reader.field(); field !== 0; field = reader.field()) {
    assert(field === 1, `unknown field: ${field}`);
    value = read();
  }
  return value;
}

function readInit(reader: Reader): FunctionRequest {
  const options: GivenOption[] = [];
  let taskId = '';
  let nodeId = '';
  for (let field = reader.field(); field !== 0; field = reader.field()) {
    if (field === 1) options.push(reader.nested(() => readOption(reader)));
    else if (field === 2) taskId = reader.string();
    else nodeId = reader.string();
  }
  return { kind: 'init', options, taskId, nodeId };
}

function readOption(reader: Reader): GivenOption {
  let name = '';
  const types: number[] = [];
  const values: FunctionValue[] = [];
  for (let field = reader.field(); field !== 0; field = reader.field()) {
    if (field === 1) name = reader.string();
    else
      reader.nested(() => {
        assert(reader.field() === 1, 'a value must start with its type');
        const type = reader.uint32();
        types.push(type);
        assert(reader.field() === type + 2, 'a value must match its declared type');
        values.push(readOptionValue(reader, type));
      });
  }
  return { name, types, values };
}

function readOptionValue(reader: Reader, type: number): FunctionValue {
  if (type === 0) return reader.bool();
  if (type === 2) return reader.double();
  return type === 3 ? reader.string() : BigInt(reader.int64());
}

function readMark(reader: Reader, isEnd: boolean): FunctionMark {
  const mark = emptyMark();
  for (let field = reader.field(); field !== 0; field = reader.field()) {
    if (field === 1) mark.name = reader.string();
    else if (field === 2) mark.group = reader.string();
    else if (field === (isEnd ? 4 : 3)) mark.tags.set(...readEntry(reader, '', () => reader.string()));
    else if (field === 5) mark.byName = reader.bool();
    else if (isEnd) mark.timeNs = BigInt(reader.int64());
    else mark.size = BigInt(reader.int64());
  }
  return mark;
}

function readPoint(reader: Reader): FunctionPoint {
  const point = emptyPoint();
  const add = ([key, value]: [string, FunctionValue]): void => {
    assert(!point.fields.some(([known]) => known === key), `duplicate field: ${key}`);
    point.fields.push([key, value]);
  };
  for (let field = reader.field(); field !== 0; field = reader.field()) {
    if (field === 1) point.timeNs = BigInt(reader.int64());
    else if (field === 2) point.name = reader.string();
    else if (field === 3) point.database = reader.string();
    else if (field === 4) point.retentionPolicy = reader.string();
    else if (field === 5) point.group = reader.string();
    else if (field === 6) point.dimensions.push(reader.string());
    else if (field === 7) point.tags.set(...readEntry(reader, '', () => reader.string()));
    else if (field === 8) add(readEntry(reader, 0, () => reader.double()));
    else if (field === 9) add(readEntry(reader, 0n, () => BigInt(reader.int64())));
    else if (field === 10) add(readEntry(reader, '', () => reader.string()));
    else if (field === 11) point.byName = reader.bool();
    else {
      assert(field === 12, `unknown point field: ${field}`);
      add(readEntry(reader, false, () => reader.bool()));
    }
  }
  return point;
}

function readEntry<T>(reader: Reader, none: T, read: () => T): [key: string, value: T] {
  let key = '';
  let value = none;
  reader.nested(() => {
    for (let field = reader.field(); field !== 0; field = reader.field()) {
      if (field === 1) key = reader.string();
      else value = read();
    }
  });
  return [key, value];
}

export function emptyMark(): FunctionMark {
  return { name: '', group: '', byName: false, tags: new Map(), size: 0n, timeNs: 0n };
}

export function emptyPoint(): FunctionPoint {
  return {
    timeNs: 0n,
    name: '',
    database: '',
    retentionPolicy: '',
    group: '',
    dimensions: [],
    byName: false,
    tags: new Map(),
    fields: [],
  };
}

// ---- responses ----

/** Returns the bytes of the responses that `write` produces. */
export function response(write: (writer: ResponseWriter) => void): Uint8Array {
  const writer = new ResponseWriter();
  write(writer);
  return writer.take();
}

/** Writes length-prefixed messages. */
export class ResponseWriter {
  private readonly writer = new BinaryWriter();

  take(): Uint8Array {
    return this.writer.finish();
  }

  raw(bytes: readonly number[]): void {
    this.writer.raw(Uint8Array.from(bytes));
  }

  frame(bytes: readonly number[]): void {
    this.writer.bytes(Uint8Array.from(bytes));
  }

  info({ wants, provides, options }: FunctionInfo): void {
    this.message(messageField.info, () => {
      this.int(1, BigInt(wants));
      this.int(2, BigInt(provides));
      for (const [name, types] of Object.entries(options))
        this.nested(3, () => {
          this.text(1, name);
          this.nested(2, () => this.nested(1, () => types.forEach((type) => this.writer.int32(type))));
        });
    });
  }

  outcome(request: 'init' | 'restore', error: string | null): void {
    this.message(messageField[request], () => {
      this.bool(1, error === null);
      if (error !== null) this.text(2, error);
    });
  }

  keepalive(timeNs: bigint): void {
    this.message(messageField.keepalive, () => this.int(1, timeNs));
  }

  snapshot(snapshot: Uint8Array): void {
    this.message(messageField.snapshot, () => {
      this.writer.tag(1, WireType.LengthDelimited);
      this.writer.bytes(snapshot);
    });
  }

  error(text: string): void {
    this.message(messageField.error, () => this.text(1, text));
  }

  begin({ name, group, tags, size, byName }: FunctionMark): void {
    this.message(messageField.begin, () => {
      this.text(1, name);
      this.text(2, group);
      this.tags(3, tags);
      this.int(4, size);
      this.bool(5, byName);
    });
  }

  end({ name, group, tags, timeNs, byName }: FunctionMark): void {
    this.message(messageField.end, () => {
      this.text(1, name);
      this.text(2, group);
      this.int(3, timeNs);
      this.tags(4, tags);
      this.bool(5, byName);
    });
  }

  point(point: FunctionPoint): void {
    this.message(messageField.point, () => {
      this.int(1, point.timeNs);
      this.text(2, point.name);
      this.text(3, point.database);
      this.text(4, point.retentionPolicy);
      this.text(5, point.group);
      for (const dimension of point.dimensions) this.text(6, dimension);
      this.tags(7, point.tags);
      for (const [key, value] of point.fields) this.field(key, value);
      this.bool(11, point.byName);
    });
  }

  private message(field: number, write: () => void): void {
    this.writer.fork();
    this.nested(field, write);
    this.writer.join();
  }

  private nested(field: number, write: () => void): void {
    this.writer.tag(field, WireType.LengthDelimited);
    this.writer.fork();
    write();
    this.writer.join();
  }

  private tags(field: number, tags: ReadonlyMap<string, string>): void {
    for (const [key, value] of tags) this.entry(field, key, () => this.text(2, value));
  }

  private field(key: string, value: FunctionValue): void {
    if (typeof value === 'number') this.entry(8, key, () => this.writer.tag(2, WireType.Bit64).double(value));
    else if (typeof value === 'bigint') this.entry(9, key, () => this.int(2, value));
    else if (typeof value === 'string') this.entry(10, key, () => this.text(2, value));
    else this.entry(12, key, () => this.bool(2, value));
  }

  private entry(field: number, key: string, writeValue: () => void): void {
    this.nested(field, () => {
      this.text(1, key);
      writeValue();
    });
  }

  private text(field: number, text: string): void {
    this.writer.tag(field, WireType.LengthDelimited);
    this.writer.string(text);
  }

  private int(field: number, value: bigint): void {
    this.writer.tag(field, WireType.Varint);
    this.writer.int64(value);
  }

  private bool(field: number, value: boolean): void {
    this.writer.tag(field, WireType.Varint);
    this.writer.bool(value);
  }
}
