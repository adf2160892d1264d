import { nilBytes } from './bytes.ts';
import type { RejectReason } from './reject-reason.ts';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Maps a MessagePack type byte to a width in bytes. */
type Widths = Readonly<Record<number, number>>;

const floatWidths: Widths = { 0xca: 4, 0xcb: 8 };
const integerWidths: Widths = { 0xcc: 1, 0xcd: 2, 0xce: 4, 0xcf: 8, 0xd0: 1, 0xd1: 2, 0xd2: 4, 0xd3: 8 };
/** Includes the byte that holds the extension's own type. */
const fixedExtensionWidths: Widths = { 0xd4: 2, 0xd5: 3, 0xd6: 5, 0xd7: 9, 0xd8: 17 };
/** The width of the length prefix for `bin` and `str` values, and for extensions. */
const rawLengthWidths: Widths = { 0xc4: 1, 0xc5: 2, 0xc6: 4, 0xd9: 1, 0xda: 2, 0xdb: 4 };
const extensionLengthWidths: Widths = { 0xc7: 1, 0xc8: 2, 0xc9: 4 };

/**
 * Reads both the old and new MessagePack formats from untrusted bytes. Never throws. `failure` holds the first error,
 * after which every read returns a zero value.
 */
export class MsgpackReader {
  readonly #bytes: Uint8Array;
  #offset: number;
  #failure: RejectReason | null = null;

  constructor(bytes: Uint8Array, offset = 0) {
    this.#bytes = bytes;
    this.#offset = offset;
  }

  get failure(): RejectReason | null {
    return this.#failure;
  }

  get offset(): number {
    return this.#offset;
  }

  /** Reads a map. `onKey` must read or skip exactly one value. */
  map(onKey: (key: string) => void): void {
    const entries = this.#mapLength();
    for (let i = 0; i < entries && this.#failure === null; i++) {
      const key = this.text();
      if (this.#failure === null) onKey(key);
    }
  }

  text(): string {
    const raw = this.#raw(this.#byte());
    if (this.#failure !== null) return '';
    try {
      return decoder.decode(raw);
    } catch {
      this.#fail('text');
      return '';
    }
  }

  /** Reads a byte string, or an array of small integers. Nil is treated as empty. */
  bytes(): Uint8Array {
    const type = this.#byte();
    const items = this.#arrayLength(type);
    if (items === null) return type === 0xc0 ? nilBytes : this.#raw(type).slice();
    if (items > this.#bytes.length - this.#offset) return this.#fail('truncated');
    const bytes = new Uint8Array(items);
    for (let i = 0; i < items && this.#failure === null; i++) bytes[i] = this.uint(0xff);
    return bytes;
  }

  /** Reads an integer from 0 to `max`, in any encoding. */
  uint(max: number): number {
    const value = this.#integer(this.#byte());
    if (value >= 0 && value <= max) return value;
    this.#fail('number-range');
    return 0;
  }

  bool(): boolean {
    const type = this.#byte();
    if (type === 0xc3) return true;
    if (type !== 0xc2 && type !== 0xc0) this.#fail('type-mismatch');
    return false;
  }

  /** Skips one value of any type and depth, without recursion. */
  skip(): void {
    let pending = 1;
    while (pending > 0 && this.#failure === null) {
      pending--;
      const type = this.#byte();
      const items = this.#arrayLength(type);
      if (items !== null) pending += items;
      else if (isMap(type)) pending += 2 * this.#mapLengthOf(type);
      else this.#skipScalar(type);
      // Every value takes at least one byte, so the input is truncated if it declares more values than there are bytes
      // left.
      if (pending > this.#bytes.length - this.#offset) this.#fail('truncated');
    }
  }

  #skipScalar(type: number): void {
    if (type <= 0x7f || type >= 0xe0 || type === 0xc0 || type === 0xc2 || type === 0xc3) return;
    const width = integerWidths[type] ?? floatWidths[type] ?? fixedExtensionWidths[type];
    const lengthWidth = extensionLengthWidths[type];
    if (width !== undefined) this.#take(width);
    else if (lengthWidth !== undefined) this.#take(this.#unsigned(lengthWidth) + 1);
    else this.#raw(type);
  }

  #mapLength(): number {
    const type = this.#byte();
    if (type === 0xc0 || this.#failure !== null) return 0;
    if (isMap(type)) return this.#mapLengthOf(type);
    this.#fail('type-mismatch');
    return 0;
  }

  #mapLengthOf(type: number): number {
    return type === 0xde ? this.#unsigned(2) : type === 0xdf ? this.#unsigned(4) : type & 0x0f;
  }

  /** Null if the type is not an array. */
  #arrayLength(type: number): number | null {
    if (type >= 0x90 && type <= 0x9f) return type & 0x0f;
    if (type === 0xdc) return this.#unsigned(2);
    return type === 0xdd ? this.#unsigned(4) : null;
  }

  #raw(type: number): Uint8Array {
    if (type >= 0xa0 && type <= 0xbf) return this.#take(type & 0x1f);
    if (type === 0xc0) return nilBytes;
    const lengthWidth = rawLengthWidths[type];
    return lengthWidth === undefined ? this.#fail('type-mismatch') : this.#take(this.#unsigned(lengthWidth));
  }

  #integer(type: number): number {
    if (type <= 0x7f) return type;
    if (type >= 0xe0) return type - 0x100;
    switch (type) {
      case 0xc0:
        return 0;
      case 0xcc:
        return this.#unsigned(1);
      case 0xcd:
        return this.#unsigned(2);
      case 0xce:
        return this.#unsigned(4);
      case 0xcf:
        return this.#unsigned(4) * 0x1_0000_0000 + this.#unsigned(4);
      case 0xd0:
        return (this.#unsigned(1) << 24) >> 24;
      case 0xd1:
        return (this.#unsigned(2) << 16) >> 16;
      case 0xd2:
        return this.#unsigned(4) | 0;
      case 0xd3:
        return (this.#unsigned(4) | 0) * 0x1_0000_0000 + this.#unsigned(4);
      default:
        this.#fail('type-mismatch');
        return 0;
    }
  }

  #unsigned(width: number): number {
    let value = 0;
    for (let i = 0; i < width; i++) value = value * 0x100 + this.#byte();
    return value;
  }

  #byte(): number {
    const value = this.#failure === null ? this.#bytes[this.#offset] : undefined;
    if (value === undefined) {
      this.#fail('truncated');
      return 0xc0;
    }
    this.#offset++;
    return value;
  }

  #take(length: number): Uint8Array {
    if (this.#failure !== null) return nilBytes;
    const end = this.#offset + length;
    if (end > this.#bytes.length) return this.#fail('truncated');
    const taken = this.#bytes.subarray(this.#offset, end);
    this.#offset = end;
    return taken;
  }

  #fail(reason: RejectReason): Uint8Array {
    this.#failure ??= reason;
    return nilBytes;
  }
}

function isMap(type: number): boolean {
  return (type >= 0x80 && type <= 0x8f) || type === 0xde || type === 0xdf;
}
