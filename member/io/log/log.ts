/**
 * The member's log. Events at or above the log level are written to the configured file. Log sessions (clients that
 * stream the log through the API) get the events that they request, regardless of that level. An event is formatted
 * only if the file or a session needs it.
 */
import { isAtLeast, type LogEvent, type LogField, type LogLevel } from './log-event.ts';
import { logfmtLine } from './log-text.ts';
import type { LineSink } from './line-sink.ts';

export interface Logger {
  debug(message: string, ...fields: LogField[]): void;
  info(message: string, ...fields: LogField[]): void;
  error(message: string, ...fields: LogField[]): void;
  /** Returns a logger that puts these fields first on every line. */
  with(...fields: LogField[]): Logger;
  /** Whether the log file or any log session would receive an event at this level. Hot paths check this first. */
  isHeard(level: LogLevel): boolean;
}

/** Receives every event, regardless of the log level. */
export type LogListener = (event: LogEvent) => void;

export interface Log extends Logger {
  /** Like `info`, but the line is written at any log level. */
  readonly always: Logger['info'];
  setLevel(level: LogLevel): void;
  listen(listener: LogListener): { dispose(): void };
  /** Writes buffered lines and closes the file. */
  close(): Promise<void>;
}

export function createLog(options: {
  readonly sink: LineSink;
  readonly level: LogLevel;
  readonly now: () => number;
}): Log {
  let floor = options.level;
  const listeners = new Set<LogListener>();

  const isHeard = (level: LogLevel): boolean => listeners.size > 0 || isAtLeast(level, floor);
  const emit = (level: LogLevel, message: string, fields: readonly LogField[], isForced = false): void => {
    if (!isForced && !isHeard(level)) return;
    const event: LogEvent = { atMs: options.now(), level, message, fields };
    if (isForced || isAtLeast(level, floor)) options.sink.write(logfmtLine(event));
    for (const listener of listeners) listener(event);
  };
  const loggerOf = (context: readonly LogField[]): Logger => ({
    debug: (message, ...fields) => emit('debug', message, [...context, ...fields]),
    info: (message, ...fields) => emit('info', message, [...context, ...fields]),
    error: (message, ...fields) => emit('error', message, [...context, ...fields]),
    with: (...fields) => loggerOf([...context, ...fields]),
    isHeard,
  });

  return {
    ...loggerOf([]),
    always: (message, ...fields) => emit('info', message, fields, true),
    setLevel(level) {
      floor = level;
    },
    listen(listener) {
      listeners.add(listener);
      return { dispose: () => void listeners.delete(listener) };
    },
    close: () => options.sink.close(),
  };
}
