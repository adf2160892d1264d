/** `kapacitor-lab fmt`: formats scripts, in a helper program. */
import { runInTerminal } from '../../system/jobs/run-in-terminal.ts';
import { command } from '../command.ts';
import { helperWords } from './helper-command.ts';
import { flag } from '../arguments/options.ts';

export const fmtCommand = command({
  name: 'fmt',
  synonyms: ['format'],
  words: '[PATH …]',
  text: 'Format scripts, and print the names of those that change.',
  more: ['The path - stands for standard input.'],
  options: { check: flag('check', 'change nothing; the exit status is 1 if a file is not formatted') },
  takesPaths: true,
  handsOver: true,
  read: helperWords,
  run: ({ words }, { programs }) => runInTerminal(programs, 'fmt', { words }),
});
