/** `kapacitor-lab test`: runs the tests of scripts and projects, in a helper program. */
import { err } from '../../../member/base/errors/result.ts';
import { runInTerminal } from '../../system/jobs/run-in-terminal.ts';
import { command } from '../command.ts';
import { envOption, jsonFlag } from '../arguments/common-options.ts';
import { helperWords } from './helper-command.ts';
import { flag, optional, quotedArgument } from '../arguments/options.ts';

export const testCommand = command({
  name: 'test',
  words: '[FOLDER|FILE]',
  text: 'Run the tests of scripts and of whole projects. The exit status is 0 if all alerts are as expected.',
  more: [
    'Without FOLDER, it runs the tests in the current folder and below. They need no lab.',
    'FILE is one test, whose name ends with .test.yml.',
  ],
  options: {
    env: envOption,
    strict: flag('strict', 'make a test fail if it has a warning'),
    coverage: flag('coverage', 'list the rules and handlers that no test tries; the exit status is 1 if there are any'),
    update: flag('update', 'write the present results into the tests that fail'),
    watch: flag('watch', 'run the tests again whenever a file changes'),
    junit: optional('junit', 'FILE', 'also write the results as JUnit XML'),
    json: jsonFlag,
  },
  takesPaths: true,
  handsOver: true,
  read(words, options) {
    if (words[1] !== undefined) return err(`test takes only one folder; remove ${quotedArgument(words[1])}`);
    if (options.update && options.watch) return err('test takes either --update or --watch');
    return helperWords(words, options);
  },
  run: ({ words }, { programs }) => runInTerminal(programs, 'test', { words }),
});
