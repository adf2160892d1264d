/** The commands, from the tables behind `--help`. What many commands of a program share is said once. */
import { labHelp } from '../../electron/command/usage.ts';
import type { CommandHelp, OptionHelp, ProgramHelp } from '../../member/base/commands/command-help.ts';
import { kapacitorHelp } from '../../member/cli/kapacitor-program.ts';
import { kapacitorctlHelp } from '../../member/cli/kapacitorctl-program.ts';
import { kapacitordHelp } from '../../member/cli/kapacitord-help.ts';
import { blocks, code, codeBlock, prose, table } from './markdown.ts';

const programs: readonly ProgramHelp[] = [labHelp, kapacitorHelp, kapacitorctlHelp, kapacitordHelp];

/** An option or a line of help is common if so many commands have it. */
const leastSharers = 4;

/** The introduction of the page explains these for all programs. */
const explainedCommands = ['help', 'completion'];

interface Common {
  readonly options: readonly OptionHelp[];
  /** The introduction of the page says the same as these lines. */
  readonly lines: ReadonlySet<string>;
}

const isSameOption = (a: OptionHelp, b: OptionHelp): boolean => a.name === b.name && a.text === b.text;

export function commandsText(): string {
  return blocks(...programs.map(programText));
}

function findCommon(program: ProgramHelp): Common {
  const commands = Object.values(program.commands);
  const allOptions = commands.flatMap(({ options = [] }) => options);
  const allLines = commands.flatMap(({ more = [] }) => more).filter((line) => line !== '');

  const options = [...program.options];
  for (const option of allOptions) {
    const isListed = options.some((other) => isSameOption(option, other));
    const sharers = allOptions.filter((other) => isSameOption(option, other));
    if (!isListed && sharers.length >= leastSharers) options.push(option);
  }

  const isCommonLine = (line: string): boolean => allLines.filter((other) => other === line).length >= leastSharers;
  return { options, lines: new Set(allLines.filter(isCommonLine)) };
}

function programText(program: ProgramHelp): string {
  const common = findCommon(program);
  const commands = Object.entries(program.commands).filter(([name]) => !explainedCommands.includes(name));

  return blocks(
    `## ${program.name}`,
    commands.map(([name]) => `[${name}](#${program.name}-${name})`).join(' · '),
    optionTable(program, program === kapacitordHelp ? 'Flag of `run`' : 'Common flag', common.options),
    ...commands.map(([name, command]) => commandText(program, name, command, common)),
  );
}

function commandText(program: ProgramHelp, name: string, command: CommandHelp, common: Common): string {
  const { words, text, more = [], options = [] } = command;
  const isAmong = (option: OptionHelp, others: readonly OptionHelp[]): boolean =>
    others.some((other) => isSameOption(option, other));

  const ownOptions = options.filter((option) => !isAmong(option, common.options));

  // Rows and commands are laid out for a terminal. Sentences are not.
  const lines = more.filter((line) => line !== '' && !common.lines.has(line));
  const sentences = lines.filter((line) => !line.includes('  ') && /[.:]$/.test(line));
  const rows = lines.filter((line) => !sentences.includes(line));

  const usage = code(`${program.name} ${name} ${words}`.trimEnd());
  return blocks(
    `### ${program.name} ${name}`,
    usage,
    prose([text, ...sentences].join(' ')),
    rows.length === 0 ? '' : codeBlock('text', rows.join('\n')),
    optionTable(program, 'Flag', ownOptions),
  );
}

function optionTable({ dashes }: ProgramHelp, title: string, options: readonly OptionHelp[]): string {
  const rows = options.map(({ name, value, text }) => [code(`${dashes}${name} ${value ?? ''}`.trimEnd()), prose(text)]);
  return table([title, 'Meaning'], rows);
}
