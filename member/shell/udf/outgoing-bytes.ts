import type { Writable } from 'node:stream';

/** Writers must wait if more than this many bytes are buffered, so that unread data does not grow without bound. */
const roomBytes = 64 * 1024;

/** A stream that signals when it can accept more data. */
export class OutgoingBytes {
  readonly #stream: Writable;
  readonly #drained: () => void;
  #isAwaited = false;

  constructor(stream: Writable, drained: () => void) {
    this.#stream = stream;
    this.#drained = drained;
  }

  hasRoom(): boolean {
    if (this.#stream.writableLength < roomBytes) return true;
    this.#isAwaited = true;
    return false;
  }

  write(bytes: Uint8Array): void {
    if (this.#stream.writable) this.#stream.write(bytes, this.#written);
  }

  end(): void {
    this.#stream.end();
  }

  readonly #written = (): void => {
    if (!this.#isAwaited || this.#stream.writableLength >= roomBytes) return;
    this.#isAwaited = false;
    this.#drained();
  };
}
