/** A client's session on `v1preview/logs`: the events that it has requested, and their format (http-api.md#logs). */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isAtLeast, type LogEvent, type LogLevel } from './log-event.ts';
import { jsonLine, logfmtLine } from './log-text.ts';

export interface LogSession {
  readonly contentType: string;
  /** Formats the event as a log line. Undefined if the event does not match the session's filters. */
  line(event: LogEvent): string | undefined;
}

/**
 * `query` contains the decoded parameters in order. `lvl=info+` means that level and above, `lvl=info` only that level.
 * Any other parameter must match a field of the event. A repeated key causes an error, as in 1.5.4.
 */
export function openLogSession(
  query: readonly (readonly [string, string])[],
  accept: string,
): Result<LogSession, string> {
  const filters: (readonly [string, string])[] = [];
  let floor: LogLevel = 'debug';
  const seen = new Set<string>();
  for (const [key, value] of query) {
    if (seen.has(key)) return err('query params cannot contain duplicate params');
    seen.add(key);
    const level = key === 'lvl' && value.endsWith('+') ? levelOf(value.slice(0, -1)) : undefined;
    if (level !== undefined) floor = level;
    else filters.push([key, value]);
  }
  const isJson = accept === 'application/json';
  return ok({
    contentType: isJson ? 'application/json' : 'application/logfmt',
    line(event) {
      if (!isAtLeast(event.level, floor)) return undefined;
      if (!filters.every(([key, value]) => matches(event, key, value))) return undefined;
      return isJson ? jsonLine(event) : logfmtLine(event);
    },
  });
}

function levelOf(text: string): LogLevel | undefined {
  return text === 'debug' || text === 'info' || text === 'error' ? text : undefined;
}

/** Whether the event has a field with this value. Durations, times, lists and maps never match, as in 1.5.4. */
function matches(event: LogEvent, key: string, value: string): boolean {
  if (key === 'msg' && event.message === value) return true;
  if (key === 'lvl' && event.level === value) return true;
  return event.fields.some(([name, held]) => name === key && typeof held !== 'object' && String(held) === value);
}
