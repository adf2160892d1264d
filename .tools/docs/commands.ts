/** The page about the command lines, from the tables behind `--help`. */
import { labHelp } from '../../electron/command/usage.ts';
import type { CommandHelp, OptionHelp, ProgramHelp } from '../../member/base/command-help.ts';
import { gossipPeerHelp } from '../../member/cli/gossip-peer-flags.ts';
import { kapacitorHelp } from '../../member/cli/kapacitor-program.ts';
import { kapacitorctlHelp } from '../../member/cli/kapacitorctl-program.ts';
import { kapacitordHelp } from '../../member/cli/kapacitord-help.ts';
import { blocks, code, codeBlock, contents, page, prose, table } from './markdown.ts';

const programs: readonly ProgramHelp[] = [labHelp, kapacitorHelp, kapacitorctlHelp, kapacitordHelp, gossipPeerHelp];

export function commandsPage(): string {
  return page(
    'Commands',
    'Each command prints the same text with `--help`. [Command lines](command-lines.md) covers completion, exit codes ' +
      'and signals.',
    contents(programs.map(({ name }) => name)),
    ...programs.map(programText),
  );
}

function programText(program: ProgramHelp): string {
  const commands = Object.entries(program.commands);
  return blocks(
    `## ${program.name}`,
    commands.map(([name]) => `[${name}](#${program.name}-${name})`).join(' · '),
    optionTable(program, program.options),
    ...commands.map(([name, command]) => commandText(program, name, command)),
  );
}

function commandText(program: ProgramHelp, name: string, command: CommandHelp): string {
  const { words, text, more = [], options = [] } = command;
  return blocks(
    `### ${program.name} ${name}`,
    prose(text),
    // The further lines are laid out for a terminal.
    codeBlock('text', blocks(`${program.name} ${name} ${words}`.trimEnd(), more.join('\n'))),
    optionTable(program, options),
  );
}

function optionTable({ dashes }: ProgramHelp, options: readonly OptionHelp[]): string {
  const rows = options.map(({ name, value, text }) => [code(`${dashes}${name} ${value ?? ''}`.trimEnd()), prose(text)]);
  return table(['option', 'meaning'], rows);
}
