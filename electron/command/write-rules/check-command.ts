/** `kapacitor-lab check`: lints scripts and handlers. A helper program does the work, because it has the task engine. */
import { runInTerminal } from '../../system/jobs/run-in-terminal.ts';
import { command } from '../command.ts';
import { forOption, jsonFlag } from '../arguments/common-options.ts';
import { clusterFlag, helperWords } from './helper-command.ts';

export const checkCommand = command({
  name: 'check',
  synonyms: ['lint', 'validate'],
  words: '[PATH …]',
  text: 'Find errors and common traps in scripts and handlers. The exit status is 0 if there are none.',
  more: ['A comment such as // check-ignore: alert-id turns off one warning for its file.'],
  options: { for: forOption, cluster: clusterFlag, json: jsonFlag },
  takesPaths: true,
  handsOver: true,
  read: helperWords,
  run: ({ words }, { programs }) => runInTerminal(programs, 'check', { words }),
});
