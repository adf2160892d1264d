/** `kapacitor-lab rules`: lists the shipped rules, copies some into a project, or compares and updates its copies. */
import fs from 'node:fs';
import { posix } from 'node:path';
import { createTwoFilesPatch } from 'diff';
import { declaredPlace, withPlace } from '../../../member/base/rules/dbrp-statement.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { isProjectPath, loadFolderOf, pathsBelow, unloadedFolderOf } from '../../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { nearest } from '../../../member/base/text/nearest.ts';
import { commandLine } from '../../contract/shell-word.ts';
import { isRuleId, ruleFacts, ruleId, rulesTopic, ruleVersion, type RuleId } from '../../contract/shipped-rules.ts';
import { ruleFiles, shippedScript } from '../../lab/data/rule-files.ts';
import { command, defineSyntax, type OrderOf } from '../command.ts';
import { dbrpArgument, jsonFlag } from '../arguments/common-options.ts';
import { table } from '../output/human.ts';
import { writeNewFiles } from './new-files.ts';
import { optional, valued } from '../arguments/options.ts';
import { refuse, type Output } from '../output/output.ts';
import { findRuleCopies, type RuleCopy } from './rule-copies.ts';
import { newestScript, updateRules, type RulePrograms } from './rule-update.ts';

const syntax = defineSyntax({
  name: 'rules',
  words: '[add RULE … | diff [RULE …] | update [RULE …]]',
  text: "List the ready-made rules for Telegraf's inputs, or add some to a project, with their tests.",
  choices: ['add', 'diff', 'update'],
  more: [
    'add overwrites nothing. The files are then yours to change.',
    'The list marks those that have a newer version, and diff shows the difference.',
    'update takes the newer version with its tests, and keeps your vars. It refuses if you have changed more.',
  ],
  options: {
    folder: optional('project', 'DIR', 'the project (the current folder)'),
    place: valued(
      'dbrp',
      'DB.RP',
      "where Telegraf writes (as in the project's other rules, or telegraf.autogen)",
      dbrpArgument,
      undefined,
    ),
    isJson: jsonFlag,
  },
  takesPaths: true,
  read([word, ...names], { folder, place }) {
    const action = parseAction(word, names);
    if (action === null)
      return err('write it as kapacitor-lab rules, as kapacitor-lab rules add disk_full, or with diff or update');
    if (place !== undefined && action !== 'add') return err('--dbrp applies only to kapacitor-lab rules add');

    const unknown = names.find((word) => !isRuleId(word));
    if (unknown !== undefined) {
      const near = nearest(unknown, ruleId.options);
      const help = near === null ? 'kapacitor-lab rules lists them' : `did you mean ${near}?`;
      return err(`there is no rule ${JSON.stringify(unknown)}; ${help}`);
    }

    return ok({ action, rules: [...new Set(names.filter(isRuleId))], folder: folder || '.' } as const);
  },
});

function parseAction(word: string | undefined, names: readonly string[]): 'list' | 'add' | 'diff' | 'update' | null {
  if (word === undefined) return 'list';
  if (word === 'diff' || word === 'update') return word;
  return word === 'add' && names.length > 0 ? word : null;
}

type RulesOrder = OrderOf<typeof syntax>;
export const rulesCommand = command({
  ...syntax,
  run: (order, { programs, output }) => runRules(order, programs, output),
});

const needsOurMembers = 'It does not run on InfluxData’s Kapacitor.';

/** Finds the project's copies of shipped rules, and then carries out the action. Returns the exit code. */
export async function runRules(command: RulesOrder, programs: RulePrograms, output: Output): Promise<number> {
  const { action, folder } = command;
  if (!fs.existsSync(folder))
    return refuse(`there is no folder ${folder}; kapacitor-lab init makes a new project`, output);

  const copies = await findRuleCopies(folder, programs.resources);
  if (!copies.ok && (action === 'diff' || action === 'update')) return refuse(copies.error, output);
  if (!copies.ok) output.trouble(copies.error);

  const order = { ...command, ...programs, copies: copies.ok ? copies.value : [] };
  const missing = order.rules.find((id) => !order.copies.some(({ rule }) => rule === id));
  if (missing !== undefined && action !== 'add')
    return refuse(`${folder} has no copy of ${missing} in its folder tasks`, output);

  const actions = { list: listRules, add: addRules, diff: showDifferences, update: updateOutdated };
  return actions[action](order, output);
}

type RulesJob = RulesOrder & RulePrograms & { readonly copies: readonly RuleCopy[] };

function addRules(order: RulesJob, output: Output): number {
  const { rules, folder, resources, copies } = order;
  const free = checkIdsAreFree(folder, rules);
  if (!free.ok) return refuse(free.error, output);

  // A new project's rules have the default, so any other place was chosen by the user.
  const usedPlaces = copies.flatMap(({ script }) => declaredPlace(script) ?? []);
  const place = order.place ?? usedPlaces.find(({ db, rp }) => db !== 'telegraf' || rp !== 'autogen');

  const shipped = Object.entries(ruleFiles(resources, rules));
  const files = shipped.map(([path, text]) => [path, withPlace(text, place)] as const);
  const written = writeNewFiles(folder, Object.fromEntries(files));
  if (!written.ok) return refuse(written.error, output);

  output.event({ event: 'rules-added', dir: folder, rules, files: written.value });
  output.block(`Wrote these files to ${folder}:\n  ${written.value.join('\n  ')}`);
  output.text(`\nThe alerts go to the topic ${rulesTopic}. If it has no handler, add one, or change the var topic.`);
  if (place !== undefined) output.text(`These rules read ${place.db}.${place.rp}.`);

  const hasDataSilent = rules.includes('data_silent') || copies.some(({ rule }) => rule === 'data_silent');
  if (rules.includes('host_silent') && !hasDataSilent)
    output.text(`Add data_silent too, so that an outage pages once, and not for each host. ${needsOurMembers}`);
  output.text(`Run the tests with ${commandLine('kapacitor-lab', 'test', folder)}`);
  return 0;
}

function listRules({ resources, copies, folder }: RulesJob, output: Output): number {
  const outdated = copies.filter(({ isOutdated }) => isOutdated);
  const rules = ruleId.options.map((id) => {
    const script = shippedScript(resources, id);
    const paths = outdated.filter(({ rule }) => rule === id).map(({ path }) => path);
    return { id, ...ruleFacts(script), version: ruleVersion(script), outdated: paths };
  });
  for (const rule of rules) output.event({ event: 'rule', ...rule });

  const rows = rules.map(({ id, measurement, summary }) => [
    id,
    measurement,
    id === 'data_silent' ? `${summary} ${needsOurMembers}` : summary,
  ]);
  output.block(table([['Rule', 'Measurement', 'Alerts when'], ...rows]));
  output.text('\nAdd one to your project with kapacitor-lab rules add disk_full');
  output.text('See it fire in a running lab with kapacitor-lab fault incident web-03 disk_full');
  if (outdated.length === 0) return 0;

  const projectFlag = folder === '.' ? [] : ['--project', folder];
  const diffCommand = commandLine('kapacitor-lab', 'rules', 'diff', ...projectFlag);
  const updateCommand = commandLine('kapacitor-lab', 'rules', 'update', ...projectFlag);
  output.block(`\nThese rules of yours have a newer version:\n  ${outdated.map(({ path }) => path).join('\n  ')}`);
  output.block(`See the difference with ${diffCommand}\nTake them, with their tests, with ${updateCommand}`);
  return 0;
}

/** Prints a patch from each copy to the shipped rule. Without names, it takes the copies that have a newer version. */
function showDifferences({ rules, resources, copies }: RulesJob, output: Output): number {
  const differing = copies
    .filter(({ rule, isOutdated }) => (rules.length === 0 ? isOutdated : rules.includes(rule)))
    .map((copy) => ({ ...copy, shipped: newestScript(copy, resources) }))
    .filter(({ script, shipped }) => script !== shipped);

  for (const { rule, path, script, shipped } of differing) {
    const patch = createTwoFilesPatch(`a/${path}`, `b/${path}`, script, shipped).replace(/^=+\n|\n$/g, '');
    output.event({ event: 'rule-difference', rule, path, patch });
    output.block(patch);
  }

  if (differing.length === 0) output.text('No rule of this project has a newer version.');
  return 0;
}

function updateOutdated(order: RulesJob, output: Output): number | Promise<number> {
  const { rules, copies, folder } = order;
  const outdated = copies.filter(({ rule, isOutdated }) => isOutdated && (rules.length === 0 || rules.includes(rule)));
  if (outdated.length > 0) return updateRules(folder, outdated, order, output);

  output.text(`${rules.length === 0 ? 'No rule of this project' : 'None of these rules'} has a newer version.`);
  return 0;
}

/** Fails if the project has a task with one of these IDs. A file's name is its task's ID in any subfolder. */
function checkIdsAreFree(folder: string, rules: readonly RuleId[]): Result<void, string> {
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
  if (name !== id || !isProjectPath(path)) return false;

  const loadFolder = loadFolderOf(path);
  const isTask = loadFolder === undefined ? ext === '.tick' : loadFolder === 'tasks';
  const unloadedFolder = unloadedFolderOf(path);
  return isTask && (unloadedFolder === undefined || unloadedFolder === 'disabled');
}
