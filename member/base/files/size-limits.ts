/** The largest inputs that the programs accept. resources/docs/reference/sizing.md lists them for users. */
const mebibyte = 1024 * 1024;

export const sizeLimits = {
  /** Configurations, scripts, definitions, tests, scenarios, profiles, connections, certificates and JSON bodies. */
  documentBytes: 8 * mebibyte,
  sideloadFileBytes: 64 * mebibyte,
  /** Applies both before and after decompression. For comparison, InfluxDB's own default limit is 25 MB. */
  writeBodyBytes: 64 * mebibyte,
  /** Just below the longest string that JavaScript can hold. */
  testDataBytes: 480 * mebibyte,
  /** A small file can expand to an enormous amount of text, so this is the unpacked size. */
  filmBytes: 1024 * mebibyte,
  filmLineBytes: 32 * mebibyte,
  /** Parsers recurse, so deeper YAML, JSON or TOML would overflow the stack. */
  nestingLevels: 200,
} as const;

export function sizeText(bytes: number): string {
  return `${bytes / mebibyte} MiB`;
}

export function tooLarge(limitBytes: number): string {
  return `the file is larger than the limit of ${sizeText(limitBytes)}`;
}
