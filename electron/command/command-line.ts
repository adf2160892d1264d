/**
 * Parses the command line of `kapacitor-lab`. Options may start with one or two dashes, may be written `-name value` or
 * `-name=value`, and may appear anywhere.
 */
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { nearest } from '../../member/base/text/nearest.ts';
import type { Command, Invocation } from './command.ts';
import { commandNamed, commands } from './commands.ts';
import { quotedArgument, type Variables } from './arguments/options.ts';

/** A request for help, on one command or on all, or a command that is ready to run. */
type CommandLine =
  | { readonly help: string | null }
  | (Invocation & { readonly command: Command; readonly isJson: boolean });

interface Flags {
  readonly values: ReadonlyMap<string, readonly string[]>;
  readonly words: readonly string[];
}

/** The options of all commands. One may come before its command, so a name must be a switch in all commands or in none. */
const allOptions = commands.flatMap(({ options }) => options);

/** Finds the command that the arguments name, and lets it check its words and options. It runs nothing. */
export function parseLine(line: readonly string[], variables: Variables): Result<CommandLine, string> {
  const flags = readFlags(line);
  if (!flags.ok) return flags;

  const { values } = flags.value;
  const [first = 'help', ...words] = flags.value.words;
  const name = first === 'help' ? words[0] : first;
  if (name === undefined) return ok({ help: null });

  const command = commandNamed(name);
  if (command === undefined) return err(`there is no command ${quotedArgument(name)}${commandHint(name)}`);
  if (first === 'help' || values.has('help') || values.has('h')) return ok({ help: command.name });

  const optionNames = command.options.map((option) => option.name);
  const foreignOption = [...values.keys()].find((optionName) => !optionNames.includes(optionName));
  if (foreignOption !== undefined)
    return err(`${name} has no option --${foreignOption}; see kapacitor-lab help ${name}`);

  const parsed = command.parse(words, values, variables);
  return parsed.ok ? ok({ ...parsed.value, command, isJson: values.has('json') }) : parsed;
}

/** Separates the options, with their values, from the other words. */
function readFlags(line: readonly string[]): Result<Flags, string> {
  const values = new Map<string, string[]>();
  const words: string[] = [];

  for (let i = 0; i < line.length; i++) {
    const word = line[i] ?? '';
    const match = /^--?([a-z][A-Za-z-]*)(?:=(.*))?$/s.exec(word);
    if (match === null) {
      words.push(word);
      continue;
    }

    const [, name = '', attached] = match;
    const isHelp = name === 'help' || name === 'h';
    const command = commandNamed(words[0] ?? '');
    const option = [...(command?.options ?? []), ...allOptions].find((one) => one.name === name);
    if (!isHelp && option === undefined) return err(`there is no option --${name}${optionHint(name, command)}`);

    const isSwitch = isHelp || option?.value === null;
    let value = attached;
    if (isSwitch) value ??= 'true';
    else value ??= line[++i];

    if (value === undefined) return err(`--${name} needs a value: ${option?.text ?? ''}`);
    if (isSwitch && value !== 'true' && value !== 'false')
      return err(`--${name} must be true or false, not ${quotedArgument(value)}`);
    if (!isSwitch || value === 'true') values.set(name, [...(values.get(name) ?? []), value]);
  }

  return ok({ values, words });
}

const helpHint = '; see kapacitor-lab help';

/** The end of the error for an unknown command. A synonym counts for more than a similar spelling. */
function commandHint(word: string): string {
  const spellings = [...commands.map(({ name }) => name), ...commands.flatMap(({ synonyms = [] }) => synonyms)];
  const spelling = nearest(word, spellings) ?? '';
  const meant = commands.find(({ name, synonyms = [] }) => name === spelling || synonyms.includes(spelling));

  return meant === undefined ? helpHint : `; did you mean ${meant.name}?`;
}

/** The end of the error for an unknown option. It suggests only options that the command has. */
function optionHint(word: string, command: Command | undefined): string {
  const names = [...new Set((command?.options ?? allOptions).map(({ name }) => name))];

  // One letter abbreviates a name. By its spelling, it would be near to every short name.
  const meant = word.length === 1 ? names.filter((name) => name.startsWith(word)) : [nearest(word, names)];
  const choices = meant.filter((name) => name !== null).map((name) => `--${name}`);

  return choices.length === 0 ? helpHint : `; did you mean ${choices.join(' or ')}?`;
}
