/** Reads messages from a user-defined function. Field numbers follow the documented protocol. */
import { setOwn } from '../../../base/values/own-members.ts';
import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { Cell, ValueType } from '../../../tick/lambda/column.ts';
import { intFromBig } from '../../../tick/lambda/int64.ts';
import { messageField, optionTypes } from './messages.ts';
import type { UdfInfo, UdfOptionType } from './messages.ts';
import { FieldReader, fixed64, sized, varint } from './wire.ts';
import type { Fields } from './wire.ts';

export interface UdfPoint {
  timeNs: bigint;
  name: string;
  database: string;
  retentionPolicy: string;
  byName: boolean;
  readonly dimensions: string[];
  readonly tags: Record<string, string>;
  readonly fields: Map<string, { readonly type: ValueType; readonly value: Cell }>;
}

/** The message that begins or ends a batch. Only the end message has a timestamp. */
export interface UdfMark {
  name: string;
  byName: boolean;
  timeNs: bigint;
  readonly tags: Record<string, string>;
}

export type UdfData =
  | { readonly kind: 'point'; readonly point: UdfPoint }
  | { readonly kind: 'begin' | 'end'; readonly mark: UdfMark };

export type UdfResponse =
  | UdfData
  | { readonly kind: 'keepalive' }
  | { readonly kind: 'info'; readonly info: Result<UdfInfo, string> }
  /** `error` is null if the UDF succeeded. */
  | { readonly kind: 'init' | 'restore'; readonly error: string | null }
  | { readonly kind: 'snapshot'; readonly snapshot: Uint8Array }
  | { readonly kind: 'error'; readonly error: string };

/** Undefined if the message contains no known response. Throws if the bytes are invalid. */
export function readResponse(bytes: Uint8Array): UdfResponse | undefined {
  return new FieldReader(bytes).message<{ response?: UdfResponse }>({}, responses).response;
}

const responses: Fields<{ response?: UdfResponse }> = {
  [sized(messageField.keepalive)]: (into, reader) => {
    reader.bytes();
    into.response = { kind: 'keepalive' };
  },
  [sized(messageField.info)]: (into, reader) => {
    into.response = { kind: 'info', info: infoOf(reader.nested({ wants: 0, provides: 0, options: [] }, infoFields)) };
  },
  [sized(messageField.init)]: (into, reader) => {
    into.response = { kind: 'init', error: readOutcome(reader) };
  },
  [sized(messageField.restore)]: (into, reader) => {
    into.response = { kind: 'restore', error: readOutcome(reader) };
  },
  [sized(messageField.snapshot)]: (into, reader) => {
    into.response = { kind: 'snapshot', ...reader.nested({ snapshot: new Uint8Array(0) }, snapshotFields) };
  },
  [sized(messageField.error)]: (into, reader) => {
    into.response = { kind: 'error', ...reader.nested({ error: '' }, errorFields) };
  },
  [sized(messageField.begin)]: (into, reader) => {
    into.response = { kind: 'begin', mark: reader.nested(newMark(), beginFields) };
  },
  [sized(messageField.point)]: (into, reader) => {
    into.response = { kind: 'point', point: reader.nested(newPoint(), pointFields) };
  },
  [sized(messageField.end)]: (into, reader) => {
    into.response = { kind: 'end', mark: reader.nested(newMark(), endFields) };
  },
};

// ---- control messages ----

const snapshotFields: Fields<{ snapshot: Uint8Array }> = {
  // Copy the bytes, because the connection owns the buffer.
  [sized(1)]: (into, reader) => (into.snapshot = reader.bytes().slice()),
};

const errorFields: Fields<{ error: string }> = {
  [sized(1)]: (into, reader) => (into.error = reader.string()),
};

const outcomeFields: Fields<{ isSuccess: boolean; error: string }> = {
  [varint(1)]: (into, reader) => (into.isSuccess = reader.bool()),
  [sized(2)]: (into, reader) => (into.error = reader.string()),
};

function readOutcome(reader: FieldReader): string | null {
  const { isSuccess, error } = reader.nested({ isSuccess: false, error: '' }, outcomeFields);
  return isSuccess ? null : error;
}

/**
 * A UDF's description of itself: the edge types (stream or batch) that it accepts and produces, and the value types of
 * its options. All types are still numeric codes here.
 */
interface InfoMessage {
  wants: number;
  provides: number;
  readonly options: OptionMessage[];
}

interface OptionMessage {
  name: string;
  readonly types: number[];
}

const infoFields: Fields<InfoMessage> = {
  [varint(1)]: (into, reader) => (into.wants = reader.uint32()),
  [varint(2)]: (into, reader) => (into.provides = reader.uint32()),
  [sized(3)]: (into, reader) => into.options.push(reader.nested({ name: '', types: [] }, optionFields)),
};

const optionFields: Fields<OptionMessage> = {
  [sized(1)]: (into, reader) => (into.name = reader.string()),
  [sized(2)]: (into, reader) => reader.nested(into.types, typesFields),
};

/** Protobuf can encode a list of numbers in two ways: as one field per number, or packed into a single field. */
const typesFields: Fields<number[]> = {
  [varint(1)]: (into, reader) => into.push(reader.uint32()),
  [sized(1)]: (into, reader) => {
    const packed = new FieldReader(reader.bytes());
    while (packed.pos < packed.len) into.push(packed.uint32());
  },
};

const edgeTypes: readonly ('stream' | 'batch' | undefined)[] = ['stream', 'batch'];

/** Converts the UDF's info message. Returns an error if the message uses an unknown option type or edge type. */
function infoOf(message: InfoMessage): Result<UdfInfo, string> {
  const options = new Map<string, readonly UdfOptionType[]>();
  for (const { name, types } of message.options) {
    const unknown = types.find((type) => optionTypes[type] === undefined);
    if (unknown !== undefined) return err(`option ${name}: unknown type ${unknown}`);
    options.set(
      name,
      types.flatMap((type) => optionTypes[type] ?? []),
    );
  }
  const [wants, provides] = [edgeTypes[message.wants], edgeTypes[message.provides]];
  if (wants === undefined) return err(`unknown edge type ${message.wants} wanted`);
  if (provides === undefined) return err(`unknown edge type ${message.provides} provided`);
  return ok({ wants, provides, options });
}

// ---- data ----

function newMark(): UdfMark {
  return { name: '', byName: false, timeNs: 0n, tags: {} };
}

const beginFields: Fields<UdfMark> = {
  [sized(1)]: (mark, reader) => (mark.name = reader.string()),
  [sized(3)]: (mark, reader) => readTag(reader, mark.tags),
  [varint(5)]: (mark, reader) => (mark.byName = reader.bool()),
};

const endFields: Fields<UdfMark> = {
  [sized(1)]: (mark, reader) => (mark.name = reader.string()),
  [varint(3)]: (mark, reader) => (mark.timeNs = BigInt(reader.int64())),
  [sized(4)]: (mark, reader) => readTag(reader, mark.tags),
};

function newPoint(): UdfPoint {
  const texts = { name: '', database: '', retentionPolicy: '' };
  return { timeNs: 0n, ...texts, byName: false, dimensions: [], tags: {}, fields: new Map() };
}

/** Protobuf field 5, the group as a string, is ignored because the dimensions and tags determine the group. */
const pointFields: Fields<UdfPoint> = {
  [varint(1)]: (point, reader) => (point.timeNs = BigInt(reader.int64())),
  [sized(2)]: (point, reader) => (point.name = reader.string()),
  [sized(3)]: (point, reader) => (point.database = reader.string()),
  [sized(4)]: (point, reader) => (point.retentionPolicy = reader.string()),
  [sized(6)]: (point, reader) => point.dimensions.push(reader.string()),
  [sized(7)]: (point, reader) => readTag(reader, point.tags),
  [sized(8)]: (point, reader) => putField(point, 'float', reader.nested({ key: '', value: 0 }, floatEntry)),
  [sized(9)]: (point, reader) => putField(point, 'int', reader.nested({ key: '', value: 0 }, intEntry)),
  [sized(10)]: (point, reader) => putField(point, 'string', reader.nested({ key: '', value: '' }, textEntry)),
  [varint(11)]: (point, reader) => (point.byName = reader.bool()),
  [sized(12)]: (point, reader) => putField(point, 'bool', reader.nested({ key: '', value: false }, boolEntry)),
};

/** An entry in a protobuf map. The UDF may omit a key or value that equals its type's default, such as 0. */
interface Entry {
  key: string;
  value: Cell;
}

function entryFields(valueField: number, read: (reader: FieldReader) => Cell): Fields<Entry> {
  return {
    [sized(1)]: (entry, reader) => (entry.key = reader.string()),
    [valueField]: (entry, reader) => (entry.value = read(reader)),
  };
}

const floatEntry = entryFields(fixed64(2), (reader) => reader.double());
const intEntry = entryFields(varint(2), (reader) => intFromBig(BigInt(reader.int64())));
const textEntry = entryFields(sized(2), (reader) => reader.string());
const boolEntry = entryFields(varint(2), (reader) => reader.bool());

function readTag(reader: FieldReader, tags: Record<string, string>): void {
  const { key, value } = reader.nested<Entry>({ key: '', value: '' }, textEntry);
  setOwn(tags, key, String(value));
}

/** If a UDF sends the same field with several types, the type that is last in this list wins, as in Kapacitor 1.5.4. */
const precedence: readonly ValueType[] = ['string', 'int', 'float', 'bool'];

function putField({ fields }: UdfPoint, type: ValueType, { key, value }: Entry): void {
  const known = fields.get(key);
  if (known === undefined || precedence.indexOf(known.type) <= precedence.indexOf(type))
    fields.set(key, { type, value });
}
