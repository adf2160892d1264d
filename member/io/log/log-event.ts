/** The content of a log line, independent of its format (logfmt or JSON). */

export type LogLevel = 'debug' | 'info' | 'error';

/**
 * Times and durations have their own types for two reasons. Each log format prints them differently, and they must
 * never match the filters that a client sets when it streams the log.
 */
export interface LogTime {
  readonly timeNs: bigint;
}
export interface LogDuration {
  readonly durationNs: bigint;
}
/**
 * A field value that is a map. JSON prints it as an object. logfmt prints one pair per entry, and joins the field's
 * name and the entry's key: `tags_host=web-01`.
 */
export type LogMap = ReadonlyMap<string, string | number | bigint | boolean>;

export type LogValue = string | number | bigint | boolean | readonly string[] | LogTime | LogDuration | LogMap;
export type LogField = readonly [key: string, value: LogValue];

export interface LogEvent {
  /** Wall-clock time in milliseconds since 1970. */
  readonly atMs: number;
  readonly level: LogLevel;
  readonly message: string;
  readonly fields: readonly LogField[];
}

const severity: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, error: 2 };

/** True if `level` is at least as severe as `floor`. */
export function isAtLeast(level: LogLevel, floor: LogLevel): boolean {
  return severity[level] >= severity[floor];
}

/** Parses a level name. It is case-insensitive, as in 1.5.4. */
export function parseLogLevel(text: string): LogLevel | undefined {
  const level = text.toLowerCase();
  return level === 'debug' || level === 'info' || level === 'error' ? level : undefined;
}
