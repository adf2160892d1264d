/** Bytes that have special meaning in line protocol. */
export const space = 0x20;
export const comma = 0x2c;
export const equals = 0x3d;
export const quote = 0x22;
export const backslash = 0x5c;
export const newline = 0x0a;
export const carriageReturn = 0x0d;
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
