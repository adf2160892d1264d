import { BinaryWriter } from '@bufbuild/protobuf/wire';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { present } from '../../../base/errors/assert.ts';
import { decodeBase64, encodeBase64 } from '../../../base/bytes/base64.ts';
import { nanosOf, secondsOf } from '../../../influx/block.ts';
import { GroupTable } from '../../engine/groups.ts';
import { RowsBuilder } from '../../engine/rows-builder.ts';
import type { Rows } from '../../engine/rows.ts';
import { FrameReader } from './frame-reader.ts';
import { PointWriter } from './requests.ts';
import { readResponse } from './responses.ts';
import { emptyPoint, readRequest, response, type FunctionPoint } from './testing/function-messages.ts';
import { UdfOutput } from './udf-output.ts';
import { FieldReader, varint, writeField } from './wire.ts';

const int64 = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });
const name = fc.oneof(fc.string({ maxLength: 12 }), fc.string({ unit: 'grapheme', maxLength: 90 }));
const canonical = (value: bigint): number | bigint => {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
};

/** Returns the only message in a stream of bytes. */
function onlyFrame(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const frames: Uint8Array<ArrayBuffer>[] = [];
  new FrameReader().feed(new Uint8Array(bytes), (frame) => frames.push(frame.slice()) > 0);
  expect(frames).toHaveLength(1);
  return present(frames[0], 'a frame');
}

const point: fc.Arbitrary<FunctionPoint> = fc.record({
  timeNs: int64,
  name,
  database: name,
  retentionPolicy: name,
  group: fc.constant(''),
  dimensions: fc.constant([]),
  byName: fc.constant(false),
  tags: fc.array(fc.tuple(name, name), { maxLength: 4 }).map((tags) => new Map(tags)),
  fields: fc.uniqueArray(fc.tuple(name, fc.oneof(fc.double(), int64, name, fc.boolean())), {
    maxLength: 12,
    selector: ([key]) => key,
  }),
});

/**
 * A point with awkward strings: the tag name `__proto__`, which a normal assignment can't set, and a measurement name
 * that starts with a byte order mark.
 */
const oddTexts: FunctionPoint = { ...emptyPoint(), name: '\ufeffm', tags: new Map([['__proto__', 'a']]) };

/** Converts the point to a single-row block. */
function rowsOf(from: FunctionPoint, groups: GroupTable): Rows {
  const builder = new RowsBuilder({ ...from, tagTable: groups.tags });
  for (const [key, value] of from.fields) {
    if (typeof value === 'number') builder.setField(key, 'float', value);
    else if (typeof value === 'bigint') builder.setField(key, 'int', canonical(value));
    else builder.setField(key, typeof value === 'string' ? 'string' : 'bool', value);
  }
  const tags = groups.tags.internRecord(Object.fromEntries(from.tags));
  builder.addRow(secondsOf(from.timeNs), nanosOf(from.timeNs), tags.id, 0);
  return builder.finish();
}

/** The protocol keeps fields in maps, so their order does not matter. */
function expectPoint(bytes: Uint8Array, expected: FunctionPoint): void {
  const request = readRequest(onlyFrame(bytes));
  const read = request.kind === 'point' ? { ...request.point, fields: new Map(request.point.fields) } : request;
  expect(read).toEqual({ ...expected, fields: new Map(expected.fields) });
}

describe('the wire format', () => {
  test('other code reads a point as it was written', async () => {
    await fc.assert(
      fc.property(point, (made) => {
        const groups = new GroupTable();
        const writer = new BinaryWriter();
        expect(new PointWriter(writer, groups).write(rowsOf(made, groups), 0)).toBe(true);
        expectPoint(writer.finish(), made);
      }),
      { examples: [[oddTexts]] },
    );
  });

  test('reads a point that other code has written', async () => {
    await fc.assert(
      fc.property(point, (made) => {
        const groups = new GroupTable();
        const blocks: Rows[] = [];
        const output = new UdfOutput(groups, 'stream', { rows: (rows) => blocks.push(rows), batch: () => undefined });
        const read = present(readResponse(onlyFrame(response((to) => to.point(made)))), 'a response');
        expect(read.kind === 'point' ? output.take(read) : read.kind).toBeUndefined();
        output.flush();
        const rows = present(blocks[0], 'a block');
        const again = new BinaryWriter();
        new PointWriter(again, groups).write(rows, 0);
        expectPoint(again.finish(), made);
      }),
      { examples: [[oddTexts]] },
    );
  });

  test('messages are the same, however the bytes are split', async () => {
    const messages = fc.array(fc.uint8Array({ maxLength: 300 }), { maxLength: 5 });
    await fc.assert(
      fc.property(messages, fc.array(fc.integer({ min: 1, max: 200 }), { minLength: 1 }), (made, sizes) => {
        const writer = new BinaryWriter();
        for (const message of made) writer.bytes(message);
        const bytes = new Uint8Array(writer.finish());
        const frames = new FrameReader();
        const heard: Uint8Array[] = [];
        for (let at = 0, i = 0; at < bytes.length; i++) {
          const size = sizes[i % sizes.length] ?? 1;
          const fed = frames.feed(bytes.slice(at, at + size), (frame) => heard.push(frame.slice()) > 0);
          expect(fed.ok).toBe(true);
          at += size;
        }
        expect(frames.end().ok).toBe(true);
        expect(heard).toEqual(made);
      }),
    );
  });

  test('a message that is too long is refused before memory is allocated for it', () => {
    const reader = new FrameReader();
    expect(reader.feed(Uint8Array.of(0xff, 0xff, 0xff, 0xff, 0x7f), () => true)).toEqual({
      ok: false,
      error: 'message of 34359738367 bytes exceeds the limit of 268435456',
    });
    expect(new FrameReader().feed(new Uint8Array(10).fill(0xff), () => true).ok).toBe(false);
  });

  test('if the protocol does not support a value, nothing of its point is written', () => {
    const groups = new GroupTable();
    const builder = new RowsBuilder({ name: 'm', database: '', retentionPolicy: '', tagTable: groups.tags });
    builder.setField('age', 'duration', 5);
    builder.addRow(1, 0, groups.tags.intern([], []).id, 0);
    const writer = new BinaryWriter();
    expect(new PointWriter(writer, groups).write(builder.finish(), 0)).toBe(false);
    expect(writer.finish()).toHaveLength(0);
  });

  test("base64 can be decoded again, and is the same as Node's", async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        expect(encodeBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
        expect(decodeBase64(encodeBase64(bytes))).toEqual(bytes);
      }),
    );
    expect([decodeBase64('AAA'), decodeBase64('A*AA')]).toEqual([undefined, undefined]);
  });
});

test('a time that needs more than 64 bits wraps, as in Go', () => {
  const writer = new BinaryWriter();
  const yearOneNs = -62_135_596_800_000_000_000n;
  writeField(writer, 1, yearOneNs);
  const read = new FieldReader(writer.finish()).message(
    { time: '' },
    {
      [varint(1)]: (into, reader) => (into.time = String(reader.int64())),
    },
  );
  expect(read.time).toBe('-6795364578871345152');
});
