/** Building blocks for the generated parts of the manual. */

/** Joins blocks with empty lines, and leaves out the empty ones. */
export const blocks = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n');

export const code = (text: string): string => (text === '' ? '' : `\`${text}\``);

export const codeBlock = (language: string, text: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;

/** Escapes what Markdown would read as HTML or emphasis. Code spans stay as they are. */
export function prose(text: string): string {
  return text.replaceAll(/`[^`]*`|[<*]/g, (found) => (found.length === 1 ? `\\${found}` : found));
}

/** Empty if there are no rows. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cell = (text: string): string => text.replaceAll(/\n\s*/g, ' ').replaceAll('|', '\\|');
  const line = (cells: readonly string[]): string => `| ${cells.map(cell).join(' | ')} |`;
  return rows.length === 0 ? '' : [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}

/** A line of links to the headings with these names. */
export const contents = (names: readonly string[]): string =>
  names.map((name) => `[${name}](#${name.toLowerCase()})`).join(' · ');

/** Such as "`a`, `b` and `c`". */
export function codeList(names: readonly string[]): string {
  return new Intl.ListFormat('en-GB').format(names.map(code));
}

/** Empty if there are no names. */
export const withoutEffect = (names: readonly string[]): string =>
  names.length === 0 ? '' : `${codeList(names)} ${names.length === 1 ? 'has' : 'have'} no effect.`;

/** An entry refers to an earlier one if they have at least so many rows in common. */
const leastSharedRows = 3;

interface Entry {
  readonly link: string;
  /** Each row begins with its name. */
  readonly rows: readonly (readonly string[])[];
}

/** The entry's table. The rows that an earlier entry has too are only named, with a link to that entry. */
export function tableAfter(earlier: readonly Entry[], head: readonly string[], rows: Entry['rows']): string {
  const matches = earlier.map((entry) => ({
    link: entry.link,
    shared: rows.filter((row) => entry.rows.some((other) => other.join() === row.join())),
  }));
  const [best] = matches.toSorted((a, b) => b.shared.length - a.shared.length);
  if (best === undefined || best.shared.length < leastSharedRows) return withoutEmptyColumns(head, rows);

  const own = rows.filter((row) => !best.shared.includes(row));
  const names = new Intl.ListFormat('en-GB').format(best.shared.map(([name = '']) => name));
  return blocks(withoutEmptyColumns(head, own), `It takes ${names}, as ${best.link} does.`);
}

export function withoutEmptyColumns(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const isUsed = (_cell: string, column: number): boolean => rows.some((row) => row[column] !== '');
  return table(
    head.filter(isUsed),
    rows.map((row) => row.filter(isUsed)),
  );
}

/** The name that a help's example calls, which may differ in case from the one in the definition. */
export function calledName(name: string, example: string): string {
  const called = example.slice(1, 1 + name.length);
  return called.toLowerCase() === name.toLowerCase() ? called : name;
}
