/** `kapacitor-lab init`: writes a small project that passes its own checks and tests. It overwrites nothing. */
import { settingsFile } from '../../../member/base/files/project-files.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { newSettings } from '../../deploy/folder/new-settings.ts';
import { commandLine } from '../../contract/shell-word.ts';
import { ruleFiles } from '../../lab/data/rule-files.ts';
import { command } from '../command.ts';
import { jsonFlag } from '../arguments/common-options.ts';
import { initFiles, initRules } from './init-files.ts';
import { writeNewFiles } from './new-files.ts';
import { refuse, type Output } from '../output/output.ts';

export const initCommand = command({
  name: 'init',
  synonyms: ['new', 'create'],
  words: '[FOLDER]',
  text: 'Write a small project: three ready-made rules, handlers, tests, two environments and a GitHub workflow.',
  more: ['It overwrites nothing.'],
  options: { isJson: jsonFlag },
  mostWords: 1,
  takesPaths: true,
  read: ([folder = '.']) => ok({ folder }),
  run: ({ folder }, { programs, output }) => runInit(folder, programs.resources, output),
});

/** Writes a new project into `dir`. `resources` is the app's folder with the ready-made rules. Returns the exit code. */
export function runInit(dir: string, resources: string, output: Output): number {
  const contents = { ...ruleFiles(resources, initRules), ...initFiles, [settingsFile]: newSettings() };

  // A new repository often has a README already.
  const written = writeNewFiles(dir, contents, ['README.md']);
  if (!written.ok) return refuse(written.error, output);

  const files = written.value.toSorted();
  output.event({ event: 'initialized', dir, files });
  output.block(`Wrote these files to ${dir}:\n  ${files.join('\n  ')}`);
  output.text(`\nRun their tests with ${commandLine('kapacitor-lab', 'test', dir)}`);
  output.text('kapacitor-lab rules lists more rules that you can add.');
  return 0;
}
