/** Puts names and messages into Markdown. They come from files, members and data, and must stay text. */

export const escaped = (text: string): string =>
  text.replace(/[\\`*[\]<>&|~#$@]|(?<![a-z\d])_|_(?![a-z\d])/gi, String.raw`\$&`).replace(/\s*[\r\n]\s*/g, ' ');

export function fenced(language: string, text: string): string {
  const fence = '`'.repeat((text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length + 1), 3));
  return `${fence}${language}\n${text}\n${fence}`;
}

/** The first row has the headings. */
export function markdownTable([headings = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(escaped).join(' | ')} |`;
  return [line(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(line)].join('\n');
}
