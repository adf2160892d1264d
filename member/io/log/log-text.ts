/** Formats log events as logfmt or JSON, in the same way as Kapacitor 1.5.4. Each line ends with a newline. */
import { formatGoDuration } from '../../base/time/duration.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import type { LogEvent, LogValue } from './log-event.ts';

export function logfmtLine(event: LogEvent): string {
  let line = `ts=${localTime(event.atMs)} lvl=${event.level} msg=${quoted(event.message)}`;
  for (const [key, value] of event.fields) line += logfmtField(key, value);
  return `${line}\n`;
}

function logfmtField(key: string, value: LogValue): string {
  if (value instanceof Map) {
    let text = '';
    for (const [entry, inner] of value) text += ` ${key}_${onOneLine(entry)}=${quoted(String(inner))}`;
    return text;
  }
  if (Array.isArray(value)) return ` ${key}=${quoted(value.join(','))}`;
  return ` ${key}=${quoted(scalarText(value))}`;
}

export function jsonLine(event: LogEvent): string {
  let line = `{"ts":"${localTime(event.atMs)}","lvl":"${event.level}","msg":${JSON.stringify(event.message)}`;
  for (const [key, value] of event.fields) line += `,${JSON.stringify(key)}:${jsonValue(value)}`;
  return `${line}}\n`;
}

function jsonValue(value: LogValue): string {
  if (value instanceof Map) {
    const entries = [...value].map(([key, inner]) => `${JSON.stringify(key)}:${jsonValue(inner)}`);
    return `{${entries.join(',')}}`;
  }
  if (Array.isArray(value)) return JSON.stringify(value);
  if (typeof value === 'bigint' || typeof value === 'boolean') return String(value);
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : JSON.stringify(String(value));
  return JSON.stringify(scalarText(value));
}

/** The text of a value that is neither a list nor a map. */
function scalarText(value: LogValue): string {
  if (typeof value === 'object') {
    if ('timeNs' in value) return formatRfc3339(value.timeNs);
    if ('durationNs' in value) return formatGoDuration(value.durationNs);
    return '';
  }
  return String(value);
}

/** Formats a time as RFC 3339 in the process's time zone (set by `TZ`). */
export function localTime(timeMs: number): string {
  const aheadMinutes = -new Date(timeMs).getTimezoneOffset();
  const text = new Date(timeMs + aheadMinutes * 60_000).toISOString();
  if (aheadMinutes === 0) return text;
  const [hours, minutes] = [Math.trunc(Math.abs(aheadMinutes) / 60), Math.abs(aheadMinutes) % 60];
  const offset = `${String(hours).padStart(2, '0')}:${String(minutes).padStart(2, '0')}`;
  return `${text.slice(0, -1)}${aheadMinutes < 0 ? '-' : '+'}${offset}`;
}

/** Values with spaces, `=`, quotes or control characters are quoted, so that each entry stays on one line. */
function quoted(text: string): string {
  return needsQuotes.test(text) ? onOneLine(JSON.stringify(text)) : text;
}

/** A user's text must not be able to begin a line of its own, not even in the name of a tag. */
function onOneLine(text: string): string {
  return text.replace(/[\p{Cc}\u2028\u2029]/gu, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

const needsQuotes = /[\s"=\p{Cc}]/u;
