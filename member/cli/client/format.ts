/** Formats cells, dates and sizes like Kapacitor 1.5.4 (commands.md#output). */

import { textOf, type JsonObject } from './shape.ts';
import { onOneLine, printable } from '../../base/commands/terminal-text.ts';

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const two = (value: number): string => String(value).padStart(2, '0');

/** A column's width, or a function that calculates it from the column's heading and values. */
type Width = number | ((heading: string, values: readonly string[]) => number);

/** Makes a column wide enough for its heading plus one space, and for its longest value plus `gap` spaces. */
export function fitted({ gap = 1, atLeast = 0 } = {}): Width {
  return (heading, values) =>
    values.reduce((most, text) => Math.max(most, lengthOf(text) + gap), Math.max(atLeast, lengthOf(heading) + 1));
}

/** Formats a table. `columns` maps each heading to its width. The last column is not padded, so its width is 0. */
export function table(columns: Readonly<Record<string, Width>>, rows: readonly (readonly string[])[]): string {
  const valuesOf = (column: number): string[] => rows.map((cells) => cells[column] ?? '');
  const widths = Object.entries(columns).map(([heading, width], i) =>
    typeof width === 'number' ? width : width(heading, valuesOf(i)),
  );
  return [Object.keys(columns), ...rows].map((cells) => row(cells, widths)).join('');
}

/** Formats a row of left-aligned cells. Cells beyond `widths` are not padded. */
export function row(cells: readonly string[], widths: readonly number[]): string {
  return `${cells.map((cell, i) => onOneLine(cell) + ' '.repeat(Math.max(0, (widths[i] ?? 0) - lengthOf(cell)))).join('')}\n`;
}

function lengthOf(text: string): number {
  return Array.from(printable(onOneLine(text))).length;
}

/** Formats a date like `23 Nov 26 06:41 UTC`, in this process's time zone. */
export function localDate(rfc3339: string): string {
  const date = new Date(rfc3339);
  if (Number.isNaN(date.getTime())) return rfc3339;
  if (rfc3339.startsWith('0001-')) return '01 Jan 01 00:00 UTC';
  const zone = new Intl.DateTimeFormat('en-GB', { timeZoneName: 'short' })
    .formatToParts(date)
    .find(({ type }) => type === 'timeZoneName');
  const day = `${two(date.getDate())} ${months[date.getMonth()]} ${two(date.getFullYear() % 100)}`;
  return `${day} ${two(date.getHours())}:${two(date.getMinutes())} ${zone?.value ?? ''}`;
}

/** Like `localDate`, with seconds. */
export function localSecond(rfc3339: string): string {
  return localDate(rfc3339).replace(/ \d\d:\d\d/, `$&:${two(new Date(rfc3339).getSeconds())}`);
}

/** Formats a date like `23 Nov 26 06:41 UTC`, keeping the time zone of the server's timestamp. */
export function sentDate(rfc3339: string): string {
  const match = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}):(\d{2}):\d{2}(?:\.\d+)?(Z|[+-]\d{2}:\d{2})$/.exec(rfc3339);
  if (match === null) return rfc3339;
  const [, year = '', month = '', day = '', hour = '', minute = '', zone = ''] = match;
  return `${day} ${months[Number(month) - 1]} ${year.slice(2)} ${hour}:${minute} ${zone === 'Z' ? 'UTC' : zone.replace(':', '')}`;
}

/**
 * Formats a size in decimal units (`62 B`, `1.2 kB`), with two significant digits for values under ten. A failed
 * recording has size −1, which is printed as `18 EB`, as in Kapacitor 1.5.4.
 */
export function decimalSize(bytes: number): string {
  if (bytes < 0) return '18 EB';
  if (bytes < 10) return `${bytes} B`;
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];
  const power = Math.min(units.length - 1, Math.floor(Math.log10(bytes) / 3));
  const value = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10;
  return `${value < 10 ? value.toFixed(1) : value.toFixed(0)} ${units[power]}`;
}

/** Formats databases and retention policies as `["db"."rp" "db"."rp"]`. */
export function dbrpList(dbrps: readonly JsonObject[]): string {
  return `[${dbrps.map((dbrp) => `${JSON.stringify(textOf(dbrp, 'db'))}.${JSON.stringify(textOf(dbrp, 'rp'))}`).join(' ')}]`;
}
