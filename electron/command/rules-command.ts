/** `kapacitor-lab rules`: lists the shipped rules, or copies some into a project. */
import fs from 'node:fs';
import { posix } from 'node:path';
import { errorText } from '../../member/base/error-text.ts';
import { isProjectPath, loadFolderOf, pathsBelow, unloadedFolderOf } from '../../member/base/project-files.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { commandLine } from '../contract/shell-word.ts';
import { ruleFacts, ruleId, rulesTopic, type RuleId } from '../contract/shipped-rules.ts';
import { ruleFiles, shippedScript } from '../lab/data/rule-files.ts';
import { table } from './human.ts';
import { writeNewFiles } from './new-files.ts';
import { refuse, type Output } from './output.ts';
import type { RulesCommand } from './script-arguments.ts';

export function runRules({ added, folder }: RulesCommand, resources: string, output: Output): number {
  if (added.length === 0) return listRules(resources, output);
  const free = areFree(folder, added);
  const written = free.ok ? writeNewFiles(folder, ruleFiles(resources, added)) : free;
  if (!written.ok) return refuse(written.error, output);
  output.event({ event: 'rules-added', dir: folder, rules: added, files: written.value });
  output.text(`Wrote these files to ${folder}:\n  ${written.value.join('\n  ')}`);
  output.text(`\nThe alerts go to the topic ${rulesTopic}. If it has no handler, add one, or change the var topic.`);
  output.text(`Run the tests with ${commandLine('kapacitor-lab', 'test', folder)}`);
  return 0;
}

function listRules(resources: string, output: Output): number {
  const rules = ruleId.options.map((id) => ({ id, ...ruleFacts(shippedScript(resources, id)) }));
  for (const rule of rules) output.event({ event: 'rule', ...rule });
  const rows = rules.map(({ id, measurement, summary }) => [id, measurement, summary]);
  output.text(table([['Rule', 'Measurement', 'Alerts when'], ...rows]));
  output.text('\nAdd one to your project with kapacitor-lab rules add disk_full');
  output.text('See it fire in a running lab with kapacitor-lab fault incident web-03 disk_full');
  return 0;
}

/** A file's name is its task's ID in any subfolder, so a second file of that name would break the project. */
function areFree(folder: string, rules: readonly RuleId[]): Result<void, string> {
  if (!fs.existsSync(folder)) return err(`there is no folder ${folder}; kapacitor-lab init makes a new project`);
  try {
    const clashes = pathsBelow(fs, folder).filter((path) => rules.some((id) => definesTask(path, id)));
    return clashes.length === 0
      ? ok(undefined)
      : err(`${folder} already has ${clashes.join(', ')}, so nothing was written`);
  } catch (error) {
    return err(`${folder} can't be read as a project: ${errorText(error)}`);
  }
}

function definesTask(path: string, id: string): boolean {
  const { name, ext } = posix.parse(path);
  const isTask = (loadFolderOf(path) ?? (ext === '.tick' ? 'tasks' : null)) === 'tasks';
  return name === id && isTask && isProjectPath(path) && (unloadedFolderOf(path) ?? 'disabled') === 'disabled';
}
