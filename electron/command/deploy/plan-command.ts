/** `kapacitor-lab plan`: shows what `apply` would change. `deployment.ts` does the work. */
import { err } from '../../../member/base/errors/result.ts';
import { command } from '../command.ts';
import {
  clusterHelp,
  influxHelp,
  jsonFlag,
  loginHelp,
  markdownFlag,
  skipVerifyFlag,
} from '../arguments/common-options.ts';
import { planOptions, readPlanOrder, runPlan } from './deployment.ts';
import { flag } from '../arguments/options.ts';

export const planCommand = command({
  name: 'plan',
  synonyms: ['diff'],
  words: '[FOLDER] --to CLUSTER',
  text: 'Show what would change on each member if it had the definitions in a folder. It only reads.',
  more: [
    'The exit status is 0 for no change, 2 for changes, and 1 for any error or a blocked change.',
    clusterHelp,
    ...loginHelp,
    ...influxHelp,
  ],
  options: {
    ...planOptions,
    triesAll: flag('try-all', 'also show what the unchanged tasks do, as notes'),
    isMarkdown: markdownFlag,
    skipVerify: skipVerifyFlag,
    isJson: jsonFlag,
  },
  takesPaths: true,
  invalidCode: 1,
  read(words, options, variables) {
    if (options.isMarkdown && options.isJson) return err('choose --markdown or --json, not both');
    return readPlanOrder('plan', words, options, variables);
  },
  run: (order, context) => runPlan({ ...order, isConfirmed: false, watchMs: 60_000 }, context),
});
