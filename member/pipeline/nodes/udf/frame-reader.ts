import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';

/**
 * The maximum message length. The limit catches a UDF that prints plain text, whose first bytes are misread as a
 * length.
 */
export const longestFrameBytes = 256 * 1024 * 1024;
const longestVarint = 10;

/**
 * Splits a stream of bytes into messages. Each message is preceded by its length (a varint). Bytes may arrive in chunks
 * of any size. A message that arrives in one chunk is not copied.
 */
export class FrameReader {
  private size = 0;
  private sizeBytes = 0;
  /** The bytes of the current message. Undefined while its length is being read. */
  private frame: Uint8Array<ArrayBuffer> | undefined;
  private filled = 0;

  /**
   * Calls `take` for each complete message. The message's bytes are valid only during that call. Reading stops if
   * `take` returns false.
   */
  feed(chunk: Uint8Array<ArrayBuffer>, take: (frame: Uint8Array<ArrayBuffer>) => boolean): Result<void, string> {
    let at = 0;
    while (at < chunk.length) {
      if (this.frame === undefined) {
        const byte = chunk[at++] ?? 0;
        this.size += (byte & 0x7f) * 2 ** (7 * this.sizeBytes++);
        if (byte >= 0x80) {
          if (this.sizeBytes === longestVarint) return err('varint overflows a 64-bit integer');
          continue;
        }
        if (this.size > longestFrameBytes)
          return err(`message of ${this.size} bytes exceeds the limit of ${longestFrameBytes}`);
        if (at + this.size > chunk.length) {
          this.frame = new Uint8Array(this.size);
          continue;
        }
        const end = at + this.size;
        const isWanted = take(chunk.subarray(at, end));
        at = end;
        this.restart();
        if (!isWanted) return ok(undefined);
        continue;
      }
      const part = chunk.subarray(at, at + this.size - this.filled);
      this.frame.set(part, this.filled);
      this.filled += part.length;
      at += part.length;
      if (this.filled < this.size) continue;
      const { frame } = this;
      this.restart();
      if (!take(frame)) return ok(undefined);
    }
    return ok(undefined);
  }

  /** Returns an error if the stream ends in the middle of a message. */
  end(): Result<void, string> {
    if (this.frame !== undefined) return err(`unexpected EOF, expected ${this.size} more bytes`);
    return this.sizeBytes > 0 ? err('unexpected EOF') : ok(undefined);
  }

  private restart(): void {
    this.frame = undefined;
    this.size = 0;
    this.sizeBytes = 0;
    this.filled = 0;
  }
}
