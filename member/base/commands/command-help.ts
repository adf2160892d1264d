/**
 * The tables that describe a command-line program. They are plain data, from which both its help and its shell
 * completion are made.
 */

export interface OptionHelp {
  /** The name without dashes. */
  readonly name: string;
  /** The placeholder for the value, or its possible words as in `stream|batch`. Null for a switch. */
  readonly value: string | null;
  readonly text: string;
}

export interface CommandHelp {
  /** The syntax of what follows the command's name. */
  readonly words: string;
  /** What the command does, in one line. */
  readonly text: string;
  /** Further paragraphs, or rows of a table with two columns. The help wraps each by itself. */
  readonly more?: readonly string[];
  readonly options?: readonly OptionHelp[];
  /** The words that the first argument can be. */
  readonly choices?: readonly string[];
}

export interface ProgramHelp {
  readonly name: string;
  /** How options are written in the help. The programs accept both forms. */
  readonly dashes: '-' | '--';
  /** The options that may come before a command. */
  readonly options: readonly OptionHelp[];
  readonly commands: Readonly<Record<string, CommandHelp>>;
}

export const option = (name: string, value: string | null, text: string): OptionHelp => ({ name, value, text });

export const helpCommand: CommandHelp = { words: '[COMMAND]', text: 'Shows help for a command.' };

export const versionOption = option('version', null, 'print the version');

export const isHelpFlag = (word: string): boolean => /^--?h(elp)?$/.test(word);

/** The option that `word` names, if the next word is that option's value. */
export function optionWithValue(options: readonly OptionHelp[], word: string): OptionHelp | undefined {
  return options.find(({ name, value }) => value !== null && (word === `-${name}` || word === `--${name}`));
}

/** Whether the arguments ask for help. A `-h` that is an option's value, or that follows `--`, does not. */
export function asksForHelp(args: readonly string[], options: readonly OptionHelp[]): boolean {
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  return args
    .slice(0, end)
    .some((word, index) => isHelpFlag(word) && optionWithValue(options, args[index - 1] ?? '') === undefined);
}

/** Help fits a terminal of this many columns. */
export const helpWidth = 80;

export function commandHelpText(program: ProgramHelp, name: string, command: CommandHelp): string {
  const { words, text, more = [], options = [] } = command;
  return [
    wrapped('Usage: ', `${program.name} ${name} ${words}`),
    wrapped('', text),
    more.map(moreLine).join('\n'),
    optionLines(program, options),
  ]
    .filter((paragraph) => paragraph !== '')
    .join('\n\n')
    .concat('\n');
}

/** Breaks the text at spaces. Its first line follows `lead`, and the others are indented as far. */
export function wrapped(lead: string, text: string): string {
  const room = helpWidth - lead.length;
  const lines: string[] = [];

  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    const fits = last !== undefined && last.length + 1 + word.length <= room;

    if (fits) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }

  const indent = ' '.repeat(lead.length);
  return lead + lines.join(`\n${indent}`).trimEnd();
}

/** A line with two spaces in it is a row of a table, and wraps within its second column. */
function moreLine(line: string): string {
  const gapAt = line.indexOf('  ');
  const text = gapAt < 0 ? line : line.slice(gapAt).trimStart();
  const firstColumn = line.slice(0, line.length - text.length);

  return wrapped(`  ${firstColumn}`, text).trimEnd();
}

export function commandLines({ commands }: ProgramHelp): string {
  return columns(Object.entries(commands).map(([name, { text }]) => [name, text]));
}

export function optionLines({ dashes }: ProgramHelp, options: readonly OptionHelp[]): string {
  return columns(options.map(({ name, value, text }) => [`${dashes}${name} ${value ?? ''}`.trimEnd(), text]));
}

/** A longer name gets a line of its own, so that the explanations keep enough room. */
const widestName = 24;

/** Lays out names with their explanations. */
export function columns(rows: readonly (readonly [string, string])[]): string {
  const lengths = rows.map(([name]) => name.length).filter((length) => length <= widestName);
  const width = Math.max(0, ...lengths);

  const rowText = ([name, text]: readonly [string, string]): string => {
    if (name.length <= width) return wrapped(`  ${name.padEnd(width)}  `, text);

    const explanation = wrapped(' '.repeat(width + 4), text);
    return `  ${name}\n${explanation}`;
  };
  return rows.map(rowText).join('\n');
}
