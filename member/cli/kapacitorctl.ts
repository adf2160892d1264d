#!/usr/bin/env node
/**
 * kapacitorctl: the cluster tool. Uses one member's API to list, add and remove members, and to rotate their keys. The
 * output of `member list` matches Kapacitor Enterprise's layout exactly, including spaces.
 */
import { main } from './client/program.ts';
import { exit } from './client/failure.ts';
import { keyCommand } from './key-command.ts';
import { memberCommand } from './member-command.ts';

void main({
  name: 'kapacitorctl',
  summary: 'Usage: kapacitorctl [command] [subcommand] [args] [-url URL] [-skipVerify]',
  commands: { member: memberCommand, key: keyCommand },
  exitCodeOf: () => exit.noCommand,
  optionsAnywhere: true,
  userAgent: 'KapacitorCtl',
});
