/** Puts names and messages into Markdown. They come from files, members and data, and must stay text. */

/** Escapes Markdown's special characters, and puts the text on one line. */
export function escapeMarkdown(text: string): string {
  const special = /[\\`*[\]<>&|~#$@]|(?<![a-z\d])_|_(?![a-z\d])/gi;
  return text.replace(special, String.raw`\$&`).replace(/(?<!\s)\s*[\r\n]\s*/g, ' ');
}

/** Puts a text into a code block, whose fence is longer than any run of backticks in the text. */
export function fenced(language: string, text: string): string {
  const backtickRuns = text.match(/`+/g) ?? [];
  const fenceLength = backtickRuns.reduce((longest, { length }) => Math.max(longest, length + 1), 3);
  const fence = '`'.repeat(fenceLength);
  return `${fence}${language}\n${text}\n${fence}`;
}

/** Formats rows as a table. The first row has the headings. */
export function markdownTable([headings = [], ...rows]: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.map(escapeMarkdown).join(' | ')} |`;
  return [line(headings), `|${'---|'.repeat(headings.length)}`, ...rows.map(line)].join('\n');
}

/** GitHub drops a step's whole summary if it has more than 1 MiB. This leaves room for what else the step writes. */
const summaryBytes = 1_000_000;

/** Whether a text is short enough for the summary of a step on GitHub. */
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
