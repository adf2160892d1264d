/**
 * GIF-style LZW compression, least significant bit first, with 8-bit literals. The output is identical to that of Go's
 * `compress/lzw`. A stream starts with a clear code and finishes with an end code.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { ByteSink } from './bytes.ts';
import type { RejectReason } from './reject-reason.ts';

const clearCode = 256;
const endCode = 257;
const startWidth = 9;
const maxWidth = 12;
const lastCode = 2 ** maxWidth - 1;

class BitSink {
  readonly sink = new ByteSink();
  #bits = 0;
  #held = 0;

  write(code: number, width: number): void {
    this.#bits |= code << this.#held;
    this.#held += width;
    while (this.#held >= 8) {
      this.sink.byte(this.#bits & 0xff);
      this.#bits >>>= 8;
      this.#held -= 8;
    }
  }

  /** Writes the remaining bits, padded with zeros to a full byte. */
  done(): Uint8Array {
    if (this.#held > 0) this.sink.byte(this.#bits & 0xff);
    return this.sink.view();
  }
}

export function lzwCompress(plain: Uint8Array): Uint8Array {
  const bits = new BitSink();
  /** The LZW dictionary. Maps a sequence's code plus the next byte to the code for that longer sequence. */
  const table = new Map<number, number>();
  let width = startWidth;
  let highest = endCode;
  /** Adds a code. Returns false if the table was full and has been cleared. */
  const grow = (): boolean => {
    highest++;
    if (highest === 2 ** width) width++;
    if (highest < lastCode) return true;
    bits.write(clearCode, width);
    table.clear();
    width = startWidth;
    highest = endCode;
    return false;
  };

  bits.write(clearCode, width);
  let code = -1;
  for (const byte of plain) {
    const pair = (code << 8) | byte;
    const known = code < 0 ? byte : table.get(pair);
    if (known !== undefined) {
      code = known;
      continue;
    }
    bits.write(code, width);
    if (grow()) table.set(pair, highest);
    code = byte;
  }
  if (code >= 0) {
    bits.write(code, width);
    grow();
  }
  bits.write(endCode, width);
  return bits.done();
}

/** How many more bytes may be decompressed from a received packet. All its layers and parts share this budget. */
export interface PlainBudget {
  bytes: number;
}

/**
 * Returns the decompressed bytes. Bytes after the end code are ignored. Invalid input returns an error (`lzw` or
 * `too-large`) and never throws. Bytes decompressed before the error still count towards the budget.
 */
export function lzwDecompress(packed: Uint8Array, budget: PlainBudget): Result<Uint8Array, RejectReason> {
  const sink = new ByteSink(Math.min(budget.bytes, 4 * packed.length) + 1);
  const failure = expand(packed, sink, budget.bytes);
  budget.bytes = Math.max(0, budget.bytes - sink.length);
  return failure === null ? ok(sink.view()) : err(failure);
}

function expand(packed: Uint8Array, sink: ByteSink, limit: number): RejectReason | null {
  const prefix = new Uint16Array(lastCode + 1);
  const suffix = new Uint8Array(lastCode + 1);
  const expansion = new Uint8Array(lastCode + 2);
  let width = startWidth;
  let highest = endCode;
  let previous = -1;
  let bits = 0;
  let held = 0;
  let offset = 0;

  for (;;) {
    while (held < width) {
      const byte = packed[offset++];
      if (byte === undefined) return 'lzw';
      bits |= byte << held;
      held += 8;
    }
    const code = bits & (2 ** width - 1);
    bits >>>= width;
    held -= width;

    if (code === endCode) return null;
    if (code === clearCode) {
      width = startWidth;
      highest = endCode;
      previous = -1;
      continue;
    }
    if (code > highest) return 'lzw';

    // Expand the code from back to front by following its chain of prefixes.
    let start = expansion.length;
    let link = code;
    if (code === highest && previous >= 0) {
      // The code refers to the table entry that is still being created. That entry is the previous code's text followed
      // by the first byte of that text: `ab` gives `aba`.
      start--;
      link = previous;
    }
    while (link > endCode) {
      expansion[--start] = suffix[link] ?? 0;
      link = prefix[link] ?? 0;
    }
    expansion[--start] = link;
    if (code === highest && previous >= 0) expansion[expansion.length - 1] = link;
    sink.append(expansion.subarray(start));
    if (sink.length > limit) return 'too-large';

    if (previous >= 0) {
      suffix[highest] = link;
      prefix[highest] = previous;
    }
    previous = code;
    highest++;
    if (highest < 2 ** width) continue;
    if (width < maxWidth) {
      width++;
    } else {
      // The table is full, so nothing is added until the next clear code.
      previous = -1;
      highest--;
    }
  }
}
