/**
 * Finds and edits individual keys in a TOML file's text. Comments, order and spacing are preserved. Invalid TOML is
 * parsed as far as possible, because the user may still be typing.
 *
 * A key is named by its path: `hostname`, `alert.redundancy`, or `influxdb.0.urls` in the first `[[influxdb]]`.
 */

export interface TomlEntry {
  readonly kind: 'table' | 'key';
  readonly path: string;
  /** 1-based. */
  readonly line: number;
  /** Offsets in the text, from the start of the key's name to the end of its value. */
  readonly from: number;
  readonly to: number;
  /** The offset where the value starts. For a table, it equals the end offset, `to`. */
  readonly valueFrom: number;
}

/**
 * A change to one key or table. `value` is the new value in TOML syntax. Null removes the key or the whole table, so
 * that defaults apply.
 */
export interface TomlChange {
  readonly path: string;
  readonly value: string | null;
}

const name = String.raw`(?:[A-Za-z0-9_-]+|"(?:[^"\\\n]|\\.)*"|'[^'\n]*')`;
const names = String.raw`${name}(?:[ \t]*\.[ \t]*${name})*`;
const blank = /(?:\s|#[^\n]*(?:\n|$))*/y;
const header = new RegExp(String.raw`(\[\[?)[ \t]*(${names})[ \t]*\]\]?`, 'y');
const key = new RegExp(String.raw`(${names})[ \t]*=[ \t]*`, 'y');
const restOfLine = /[^\n]*/y;
/** Matches one token of a TOML value. Within a value, comments can occur only inside a list. */
const part = /"""[\s\S]*?"""|'''[\s\S]*?'''|"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|#[^\n]*|[\s\S]/y;

export function tomlEntries(text: string): readonly TomlEntry[] {
  const entries: TomlEntry[] = [];
  /** The number of elements found so far in each `[[list]]`. */
  const lists = new Map<string, number>();
  const pathOf = (parent: string, words: readonly string[]): string =>
    words.reduce((path, word) => {
      const longer = joined(path, word);
      const count = lists.get(longer.toLowerCase());
      return count === undefined ? longer : `${longer}.${count - 1}`;
    }, parent);
  let table = '';
  let [at, line, counted] = [0, 1, 0];
  const add = (kind: TomlEntry['kind'], path: string, valueFrom: number, to: number): void => {
    for (; counted < at; counted++) if (text[counted] === '\n') line++;
    entries.push({ kind, path, line, from: at, to, valueFrom });
  };
  for (at = after(blank, text, 0); at < text.length; at = after(blank, text, at)) {
    const [head, brackets = '', tableName = ''] = match(header, text, at);
    const [start, keyName = ''] = head === undefined ? match(key, text, at) : [];
    let end = after(restOfLine, text, at);
    if (head !== undefined) {
      const words = wordsOf(tableName);
      if (brackets === '[[') {
        const outer = pathOf('', words.slice(0, -1));
        const list = joined(outer, words.at(-1) ?? '').toLowerCase();
        lists.set(list, (lists.get(list) ?? 0) + 1);
      }
      table = pathOf('', words);
      end = at + head.length;
      add('table', table, end, end);
    } else if (start !== undefined) {
      end = valueEnd(text, at + start.length);
      add('key', pathOf(table, wordsOf(keyName)), at + start.length, end);
    }
    at = Math.max(end, at + 1);
  }
  return entries;
}

/** Key names are case-insensitive, as they are when a member reads its configuration. */
export function tomlEntry(entries: readonly TomlEntry[], path: string): TomlEntry | undefined {
  return entries.find((entry) => isSame(entry.path, path));
}

export function valueText(text: string, entry: TomlEntry): string {
  return text.slice(entry.valueFrom, entry.to);
}

export function withTomlChange(text: string, { path, value }: TomlChange): string {
  const entries = tomlEntries(text);
  const known = tomlEntry(entries, path);
  if (value === null) return known === undefined ? text : without(text, entries, known);
  if (known?.kind === 'key') return text.slice(0, known.valueFrom) + value + text.slice(known.to);
  const dot = path.lastIndexOf('.');
  const [table, keyName] = [path.slice(0, Math.max(0, dot)), path.slice(dot + 1)];
  const line = `${keyName} = ${value}`;
  const head = entries.findIndex((entry) => entry.kind === 'table' && isSame(entry.path, table));
  const next = entries.findIndex((entry, index) => index > head && entry.kind === 'table');
  const last = entries[(next < 0 ? entries.length : next) - 1];
  if (table === '' && last === undefined) {
    const place = entries[0] === undefined ? text.length : lineStart(text, entries[0].from);
    return `${text.slice(0, place)}${line}\n${place < text.length ? '\n' : ''}${text.slice(place)}`;
  }
  if (last === undefined || (table !== '' && head < 0)) {
    const bracketed = /\.\d+$/.test(table) ? `[[${table.replace(/\.\d+$/, '')}]]` : `[${table}]`;
    return `${text.trim() === '' ? '' : `${text.trimEnd()}\n\n`}${bracketed}\n  ${line}\n`;
  }
  const indent =
    last.kind === 'table' ? '  ' : (/^[ \t]*/.exec(text.slice(lineStart(text, last.from), last.from))?.[0] ?? '');
  const place = after(restOfLine, text, last.to);
  return `${text.slice(0, place)}\n${indent}${line}${text.slice(place)}`;
}

/**
 * Computes the setting changes between two TOML texts, `before` and `now`. Differences in comments and spacing are
 * ignored.
 */
export function tomlChanges(before: string, now: string): readonly TomlChange[] {
  const byPath = (text: string): ReadonlyMap<string, TomlEntry> =>
    new Map(tomlEntries(text).map((entry) => [entry.path.toLowerCase(), entry]));
  const [old, wanted] = [byPath(before), byPath(now)];
  const changes: TomlChange[] = [];
  for (const [path, entry] of wanted) {
    const held = old.get(path);
    const value = valueText(now, entry);
    if (entry.kind === 'key' && (held === undefined || valueText(before, held) !== value))
      changes.push({ path: entry.path, value });
  }
  const gone: TomlChange[] = [];
  let goneTable = '';
  for (const [path, entry] of old) {
    if (wanted.has(path) || (goneTable !== '' && path.startsWith(`${goneTable}.`))) continue;
    if (entry.kind === 'table') goneTable = path;
    gone.push({ path: entry.path, value: null });
  }
  // List elements must be removed last to first. Otherwise the indexes of later elements would shift.
  return [...changes, ...gone.toReversed()];
}

/** Removes whole lines: either a key, or a table and everything in it. */
function without(text: string, entries: readonly TomlEntry[], gone: TomlEntry): string {
  const from = lineStart(text, gone.from);
  if (gone.kind === 'key') return text.slice(0, from) + text.slice(after(restOfLine, text, gone.to) + 1);
  const next = entries.find(
    ({ kind, path, from: start }) => kind === 'table' && start > gone.from && !path.startsWith(`${gone.path}.`),
  );
  return text.slice(0, from) + (next === undefined ? '' : text.slice(lineStart(text, next.from)));
}

/** A value ends at the end of its line, unless a list or a multi-line string is still open. */
function valueEnd(text: string, start: number): number {
  let depth = 0;
  let end = start;
  for (let at = start; at < text.length;) {
    const [piece = ''] = match(part, text, at);
    if (depth === 0 && (piece === '\n' || piece.startsWith('#'))) break;
    if (piece === '[' || piece === '{') depth++;
    if (piece === ']' || piece === '}') depth--;
    at += piece.length;
    if (piece.trim() !== '') end = at;
  }
  return end;
}

function wordsOf(dotted: string): readonly string[] {
  return (dotted.match(new RegExp(String.raw`(?<!\\)${name}`, 'g')) ?? []).map((word) =>
    word.replace(/^(["'])(.*)\1$/s, '$2'),
  );
}

function joined(path: string, word: string): string {
  return path === '' ? word : `${path}.${word}`;
}

function isSame(a: string, b: string): boolean {
  return a.toLowerCase() === b.toLowerCase();
}

function lineStart(text: string, at: number): number {
  return text.lastIndexOf('\n', at - 1) + 1;
}

function match(pattern: RegExp, text: string, at: number): readonly (string | undefined)[] {
  pattern.lastIndex = at;
  return pattern.exec(text) ?? [];
}

function after(pattern: RegExp, text: string, at: number): number {
  return at + (match(pattern, text, at)[0] ?? '').length;
}
