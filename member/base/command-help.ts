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
  /** Further lines of explanation. */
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

export function commandHelpText(program: ProgramHelp, name: string, command: CommandHelp): string {
  const { words, text, more = [], options = [] } = command;
  return [
    `Usage: ${program.name} ${name} ${words}`.trimEnd(),
    text,
    more.map((line) => `  ${line}`.trimEnd()).join('\n'),
    optionLines(program, options),
  ]
    .filter((paragraph) => paragraph !== '')
    .join('\n\n')
    .concat('\n');
}

export function commandLines({ commands }: ProgramHelp): string {
  return columns(Object.entries(commands).map(([name, { text }]) => [name, text]));
}

export function optionLines({ dashes }: ProgramHelp, options: readonly OptionHelp[]): string {
  return columns(options.map(({ name, value, text }) => [`${dashes}${name} ${value ?? ''}`.trimEnd(), text]));
}

function columns(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`).join('\n');
}
