/** Bytes that have special meaning in line protocol. */
export const space = 0x20;
export const comma = 0x2c;
export const equals = 0x3d;
export const quote = 0x22;
export const backslash = 0x5c;
export const newline = 0x0a;
export const carriageReturn = 0x0d;
export const plus = 0x2b;
export const minus = 0x2d;
export const dot = 0x2e;
export const hash = 0x23;
export const letterI = 0x69;
export const letterU = 0x75;

export function isDigit(byte: number): boolean {
  return byte >= 0x30 && byte <= 0x39;
}

/** Whether the byte is whitespace that Kapacitor 1.5.4 skips at the start of a line and before each section of it. */
export function isBlank(byte: number | undefined): boolean {
  return byte === space || byte === 0x09 || byte === 0;
}

/** A backslash before one of these makes it part of a name. */
export function isSeparator(byte: number | undefined): boolean {
  return byte === space || byte === comma || byte === equals;
}

const plainBytes = new Uint8Array(256).map((_, byte) =>
  Number(byte > space && ![comma, equals, quote, backslash].includes(byte)),
);

/** The index of the first byte from `start` on that is a control character or has a special meaning in names. */
export function plainEnd(buffer: Uint8Array, start: number): number {
  const { length } = buffer;
  const isPlain = plainBytes;
  let i = start;
  while (i < length && isPlain[buffer[i] ?? 0] === 1) i++;
  return i;
}

/** Like `plainEnd`, but it goes past escaped separators. */
export function nameEnd(buffer: Uint8Array, start: number): number {
  let end = plainEnd(buffer, start);
  while (buffer[end] === backslash && isSeparator(buffer[end + 1])) end = plainEnd(buffer, end + 2);
  return end;
}

export function digitsEnd(buffer: Uint8Array, start: number): number {
  const { length } = buffer;
  let i = start;
  while (i < length && isDigit(buffer[i] ?? 0)) i++;
  return i;
}

/** The index of the quote that ends a string, or -1 if the buffer's end comes first. */
export function stringEnd(buffer: Uint8Array, start: number): number {
  for (let i = start; i < buffer.length; i++) {
    const byte = buffer[i];
    if (byte === quote) return i;
    if (byte === backslash) i++;
  }
  return -1;
}

/** Longer series keys (the measurement and tags) take the slow path, which enforces the actual maximum length. */
export const maxPlainKeyLength = 4096;
