import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PartBatch } from '../../engine/batch.ts';
import { GroupTable } from '../../engine/groups.ts';
import type { Rows } from '../../engine/rows.ts';
import { RowsBuilder } from '../../engine/rows-builder.ts';
import { FrameReader } from './frame-reader.ts';
import { readRequest } from './testing/function-messages.ts';
import { UdfInput } from './udf-input.ts';
import type { UdfConnection } from '../../ports/udf-port.ts';

/** A fake connection that accepts a few chunks and then reports that it is full until the test makes room. */
class Pipe implements UdfConnection {
  readonly timeoutMs = 1;
  readonly said: string[] = [];
  room = 0;
  private readonly frames = new FrameReader();

  hasRoom(): boolean {
    return this.room > 0;
  }

  write(bytes: Uint8Array): void {
    this.room--;
    this.frames.feed(new Uint8Array(bytes), (frame) => {
      const request = readRequest(frame);
      this.said.push(request.kind === 'point' ? String(new Map(request.point.fields).get('v')) : request.kind);
      return true;
    });
  }

  end(): void {}

  close(): void {}
}

const groups = new GroupTable();

/** Creates rows that each have a long tag and a sequence number in the field `v`. */
function block(first: number, length: number): Rows {
  const builder = new RowsBuilder({ name: 'm', database: '', retentionPolicy: '', tagTable: groups.tags });
  const tags = groups.tags.intern(['long'], ['x'.repeat(200)]);
  for (let i = 0; i < length; i++) {
    builder.setField('v', 'float', first + i);
    builder.addRow(i, 0, tags.id, 0);
  }
  return builder.finish();
}

const part = fc.record({
  isBatch: fc.boolean(),
  length: fc.integer({ min: 1, max: 1500 }),
  step: fc.integer({ min: 1, max: 9 }),
  room: fc.integer({ min: 0, max: 3 }),
});

test('everything that waits is sent once and in order, and the count of waiting items is correct', async () => {
  await fc.assert(
    fc.property(fc.array(part, { minLength: 1, maxLength: 8 }), (parts) => {
      const pipe = new Pipe();
      const input = new UdfInput(groups, () => expect.unreachable('nothing is refused'));
      const expected: string[] = [];
      let first = 0;
      for (const { isBatch, length, step, room } of parts) {
        const rows = block(first, length);
        const selected = Int32Array.from({ length: Math.ceil(length / step) }, (_, i) => i * step);
        const values = [...selected].map((row) => String(first + row));
        pipe.room = room;
        if (isBatch) {
          const header = { name: 'm', group: groups.none, tags: groups.none.tags, seconds: 1, nanos: 0 };
          input.addBatch(new PartBatch(header, [{ rows, selected, count: selected.length }]), pipe);
          expected.push('begin', ...values, 'end');
        } else {
          input.addRows(rows, selected, selected.length, pipe);
          // Overwrite the array, as a real caller may, to check that `addRows` doesn't rely on it later.
          selected.fill(0);
          expected.push(...values);
        }
        first += length;
        const missing = expected.slice(pipe.said.length);
        // For each batch, `waiting` counts the points and the end message, but not the begin message.
        expect(input.waiting).toBe(missing.filter((what) => what !== 'begin').length);
      }
      pipe.room = Infinity;
      input.write(pipe);
      expect(pipe.said).toEqual(expected);
      expect(input.waiting).toBe(0);
    }),
    { numRuns: 50 },
  );
});
