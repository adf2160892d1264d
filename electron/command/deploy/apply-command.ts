/** `kapacitor-lab apply`: gives a cluster the definitions in a project folder. `deployment.ts` does the work. */
import { command } from '../command.ts';
import {
  clusterHelp,
  influxHelp,
  jsonFlag,
  loginHelp,
  pauseOption,
  skipVerifyFlag,
} from '../arguments/common-options.ts';
import { planOptions, readPlanOrder, runPlan } from './deployment.ts';
import { flag } from '../arguments/options.ts';

export const applyCommand = command({
  name: 'apply',
  synonyms: ['deploy'],
  words: '[FOLDER] --to CLUSTER',
  text: 'Carry out the plan, one member at a time.',
  more: [
    'If one change is blocked, nothing is applied. The exit status is 3 if it did what it could, and something is left to do.',
    'A shared task changes everywhere at once, and all members are watched together.',
    'If a member does not stay healthy, or if you press Ctrl C, all members get their old definitions back.',
    clusterHelp,
    ...loginHelp,
    ...influxHelp,
  ],
  options: {
    ...planOptions,
    isConfirmed: flag('yes', 'ask nothing, and apply changes that have only a warning'),
    watchMs: pauseOption,
    skipVerify: skipVerifyFlag,
    isJson: jsonFlag,
  },
  takesPaths: true,
  invalidCode: 1,
  read: (...line) => readPlanOrder('apply', ...line),
  run: (order, context) => runPlan({ ...order, isMarkdown: false }, context),
});
