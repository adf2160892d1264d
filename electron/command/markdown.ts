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

/** GitHub drops a step's whole summary if it has more than 1 MiB. This leaves room for what else the step writes. */
const summaryBytes = 1_000_000;

export const fitsSummary = (text: string): boolean => Buffer.byteLength(text) <= summaryBytes;

/** Leaves out the last lines of a text that is too long. The cut must not fall into a fenced block. */
export function withinSummary(text: string): string {
  if (fitsSummary(text)) return text;
  const start = Buffer.from(text).toString('utf8', 0, summaryBytes);
  return `${start.slice(0, start.lastIndexOf('\n'))}\n\nThe rest is too long for GitHub. Run the command without --markdown to see it.`;
}

/** Says why a command has failed. */
export function failureSummary(title: string, message: string): string {
  return `## ${title}\n\n${fenced('', withinSummary(message))}`;
}
