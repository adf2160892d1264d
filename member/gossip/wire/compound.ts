/** Packs several complete messages into one packet. */
import { assert } from '../../base/errors/assert.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { ByteSink } from './bytes.ts';
import { typeByte } from './message-type.ts';
import type { RejectReason } from './reject-reason.ts';

/** Overhead in bytes for each part, and for the compound message as a whole. */
export const compoundPartOverhead = 2;
export const compoundHeaderOverhead = 2;

export function writeCompound(parts: readonly Uint8Array[]): Uint8Array {
  assert(parts.length <= 0xff, `compound of ${parts.length} parts: the count must fit in one byte`);
  const sink = new ByteSink();
  sink.byte(typeByte.compound);
  sink.byte(parts.length);
  for (const part of parts) {
    assert(part.length > 0 && part.length < 0x1_0000, `compound part of ${part.length} bytes is too long`);
    sink.bigEndian(part.length, 2);
  }
  for (const part of parts) sink.append(part);
  return sink.view();
}

export interface CompoundReading {
  readonly parts: readonly Uint8Array[];
  /** The number of parts that the message declares but does not contain. */
  readonly missing: number;
}

/** `body` is everything after the type byte. Reading stops at the first incomplete part. */
export function readCompound(body: Uint8Array): Result<CompoundReading, RejectReason> {
  const count = body[0];
  if (count === undefined) return err('truncated');
  let offset = 1 + 2 * count;
  if (body.length < offset) return err('truncated');
  const parts: Uint8Array[] = [];
  for (let i = 0; i < count; i++) {
    const length = ((body[1 + 2 * i] ?? 0) << 8) | (body[2 + 2 * i] ?? 0);
    if (offset + length > body.length) return ok({ parts, missing: count - i });
    parts.push(body.subarray(offset, offset + length));
    offset += length;
  }
  return ok({ parts, missing: 0 });
}
