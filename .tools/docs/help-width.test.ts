import { expect, test } from 'vitest';
import { helpText, labHelp } from '../../electron/command/usage.ts';
import { commandHelpText, commandLines, optionLines } from '../../member/base/commands/command-help.ts';
import { kapacitorHelp } from '../../member/cli/kapacitor-program.ts';
import { kapacitorctlHelp } from '../../member/cli/kapacitorctl-program.ts';
import { kapacitordHelp } from '../../member/cli/kapacitord-help.ts';

const helps = [
  ['kapacitor-lab', helpText(null)],
  ...Object.keys(labHelp.commands).map((name) => [`kapacitor-lab ${name}`, helpText(name)]),
  ...[kapacitorHelp, kapacitorctlHelp, kapacitordHelp].flatMap((program) => [
    [program.name, `${commandLines(program)}\n${optionLines(program, program.options)}`],
    ...Object.entries(program.commands).map(([name, command]) => [
      `${program.name} ${name}`,
      commandHelpText(program, name, command),
    ]),
  ]),
];

test.for(helps)('the help of %s fits 80 columns', ([, text]) => {
  expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
});
