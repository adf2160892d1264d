/** The commands of `kapacitorctl`. Importing this file runs nothing. */
import { helpOf, type Program } from './client/program.ts';
import { exit } from './client/failure.ts';
import { clusterUserCommand } from './cluster-user-command.ts';
import { keyCommand } from './key-command.ts';
import { memberCommand } from './member-command.ts';

export const kapacitorctl: Program = {
  name: 'kapacitorctl',
  summary: 'Usage: kapacitorctl [command] [subcommand] [args] [-url URL] [-skipVerify]',
  commands: { member: memberCommand, key: keyCommand, user: clusterUserCommand },
  exitCodeOf: () => exit.noCommand,
  optionsAnywhere: true,
  userAgent: 'KapacitorCtl',
};

export const kapacitorctlHelp = helpOf(kapacitorctl);
