/** `kapacitor-lab rules update`: replaces a project's copies of rules and their tests, and keeps the user's vars. */
import fs from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { declaredPlace, withPlace } from '../../../member/base/rules/dbrp-statement.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { ruleVersion } from '../../contract/shipped-rules.ts';
import { ruleFiles, ruleTestPaths, shippedScript } from '../../lab/data/rule-files.ts';
import { runJob } from '../../system/jobs/job-runner.ts';
import type { Programs } from '../../system/programs.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { refuse, type Output } from '../output/output.ts';
import released from './released-rules.json' with { type: 'json' };
import type { RuleCopy } from './rule-copies.ts';
import { scriptFingerprint, testFingerprint, varsOf, withVars, type ReleasedRule } from './rule-fingerprints.ts';

export type RulePrograms = Pick<Programs, 'resources' | 'jobs'>;
/** The texts of files, by their paths in the project. */
type Files = Readonly<Record<string, string>>;

const releasedVersion = ({ rule, script }: RuleCopy): ReleasedRule | undefined =>
  released.find((one) => one.rule === rule && one.version === ruleVersion(script));
const testPaths = ({ path }: RuleCopy): readonly string[] => ruleTestPaths(posix.parse(path).name);

/** The vars that the user has changed. Any other var takes the new version's default. */
function tunedVars(copy: RuleCopy): Readonly<Record<string, string>> {
  const defaults = releasedVersion(copy)?.defaults;
  const vars = Object.entries(varsOf(copy.script));
  return Object.fromEntries(vars.filter(([name, value]) => value !== defaults?.[name]));
}

/** The shipped script with the copy's database. If the copy is outdated, also with its tuned vars. */
export function newestScript(copy: RuleCopy, resources: string): string {
  const script = withPlace(shippedScript(resources, copy.rule), declaredPlace(copy.script));
  return copy.isOutdated ? withVars(script, tunedVars(copy)) : script;
}

/** Updates all of these copies or none, and then adapts their tests to the user's vars. Returns the exit code. */
export async function updateRules(
  folder: string,
  copies: readonly RuleCopy[],
  programs: RulePrograms,
  output: Output,
): Promise<number> {
  try {
    const files = prepareUpdates(copies, folder, programs.resources);
    if (!files.ok) return refuse(files.error, output);
    await replaceAll(folder, files.value);
  } catch (error) {
    return refuse(`the rules in ${folder} can't be updated: ${errorText(error)}`, output);
  }

  for (const copy of copies) {
    const kept = Object.keys(tunedVars(copy));
    const keptNote = kept.length === 0 ? '' : `, and kept your ${kept.join(', ')}`;
    output.event({ event: 'rule-updated', rule: copy.rule, path: copy.path, kept });
    output.text(`Updated ${copy.path} and its tests${keptNote}.`);
  }

  return adaptTests(folder, copies.flatMap(testPaths), programs, output);
}

/** Returns the files to write. Fails if that would overwrite anything that the user has changed. */
function prepareUpdates(copies: readonly RuleCopy[], folder: string, resources: string): Result<Files, string> {
  const files: Record<string, string> = {};
  const obstacles: string[] = [];

  for (const copy of copies) {
    const update = prepareUpdate(copy, folder, resources);
    if (update.ok) Object.assign(files, update.value);
    else obstacles.push(update.error);
  }

  if (obstacles.length === 0) return ok(files);
  return err(
    `nothing was written, because your changes would be lost:\n  ${obstacles.join('\n  ')}\n` +
      'Name only the other rules, and edit these by hand. kapacitor-lab rules diff shows what is new.',
  );
}

function prepareUpdate(copy: RuleCopy, folder: string, resources: string): Result<Files, string> {
  const { rule, path, script } = copy;
  if (releasedVersion(copy)?.script !== scriptFingerprint(script))
    return err(`${path}: more than the values of its vars has changed`);

  const shipped = ruleFiles(resources, [rule]);
  const files = { [path]: newestScript(copy, resources) };
  const scriptReference = /^[\w/.-]+$/.test(path) ? `../${path}` : JSON.stringify(`../${path}`);

  for (const [index, test] of testPaths(copy).entries()) {
    const shippedPath = ruleTestPaths(rule)[index] ?? '';
    const newest = shipped[shippedPath] ?? '';
    const file = join(folder, test);

    if (fs.existsSync(file)) {
      const usersFingerprint = testFingerprint(readTextFile(fs, file).text);
      const oldFingerprint = releasedVersion(copy)?.tests[index];
      // A test that the new version has not changed stays the user's.
      if ([usersFingerprint, oldFingerprint].includes(testFingerprint(newest))) continue;

      const isUnedited = released.some(({ tests }) => tests.includes(usersFingerprint));
      if (!isUnedited) return err(`${test}: more than its expected alerts has changed`);
    }

    files[test] = newest.replace(`../tasks/${rule}.tick`, () => scriptReference);
  }
  return ok(files);
}

/** Writes all files or none, and keeps each one's mode and line ends. */
async function replaceAll(folder: string, files: Files): Promise<void> {
  const undo: (() => void)[] = [];

  try {
    for (const [path, text] of Object.entries(files)) {
      const file = join(folder, path);
      const stats = fs.lstatSync(file, { throwIfNoEntry: false });
      if (stats?.isSymbolicLink() === true) throw new Error(`${path} is a link, which may lead out of the project`);

      const old = stats && fs.readFileSync(file);
      const content = old?.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text;
      const mode = (stats?.mode ?? 0o644) & 0o777;

      fs.mkdirSync(dirname(file), { recursive: true });
      await writeWhole(file, content, mode);
      undo.push(() => (old === undefined ? fs.rmSync(file) : fs.writeFileSync(file, old)));
    }
  } catch (error) {
    for (const step of undo) step();
    throw error;
  }
}

/** Runs `test --update` on these tests, in each environment too, because the shipped tests expect the default vars. */
async function adaptTests(folder: string, only: string[], programs: RulePrograms, output: Output): Promise<number> {
  let code = 0;

  for (const environment of [undefined, ...listEnvironments(folder)]) {
    const ran = await runJob(programs, 'runTests', { folder, environment, current: { only }, updates: true });
    const where = environment === undefined ? '' : ` in ${environment}`;
    if (!ran.ok) return refuse(`the tests could not run${where}: ${ran.error.message}`, output);

    for (const { result, isUpdated } of ran.value) {
      const { name, passed, error } = result;
      if (isUpdated) output.text(`${name} now expects what your vars give${where}. Read its alerts.`);
      if (!passed) code = refuse(`${name} fails${where}: ${error ?? 'its alerts differ'}`, output);
    }
  }
  return code;
}

function listEnvironments(folder: string): readonly string[] {
  const dir = join(folder, 'environments');
  const files = fs.existsSync(dir) ? fs.readdirSync(dir) : [];
  return files.flatMap((file) => /^([^.].*)\.ya?ml$/.exec(file)?.[1] ?? []);
}
