/** Building blocks for the generated pages. */
import type { Help } from '../../member/base/help.ts';

/** Joins blocks with empty lines, and leaves out the empty ones. */
export const blocks = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n');

export function page(title: string, ...parts: readonly string[]): string {
  const notice = '<!-- Generated from the help texts in the code. Change those, then run `npm run docs`. -->';
  return `${blocks(notice, `# ${title}`, ...parts)}\n`;
}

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

export interface Callable {
  readonly name: string;
  readonly args: readonly string[];
  readonly rest?: string | undefined;
  readonly help: Help | undefined;
}

/** Such as `period(duration)`. */
export function signature({ name, args, rest }: Omit<Callable, 'help'>): string {
  return `${name}(${[...args, ...(rest === undefined ? [] : [`${rest}…`])].join(', ')})`;
}

export function propertyTable(properties: readonly Callable[]): string {
  const rows = properties.map(({ help: [text, example] = ['', ''], ...call }) => [
    code(`.${signature(call)}`),
    prose(text),
    code(example),
  ]);
  return table(['property', 'meaning', 'example'], rows);
}
