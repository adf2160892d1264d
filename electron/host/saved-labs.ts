/** Renames and deletes the labs in the user's labs folder, for the window and the command line alike. */
import { existsSync } from 'node:fs';
import { readdir, readFile, realpath, rm } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import { errorText } from '../../member/base/errors/error-text.ts';
import { settingsFile } from '../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { ConnectionRegistry } from '../connections/connection-registry.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import { readProjectRecord } from '../lab/project/project-record.ts';
import { foreignFolder, labFiles, lastLab, readPlan, rememberLab, savePlan } from '../lab/storage/lab-files.ts';
import { isLabName } from '../lab/storage/lab-folder.ts';
import { listEntriesBelow } from '../system/entries-below.ts';
import { rename } from '../system/rename.ts';
import { writeWhole } from '../system/write-whole.ts';
import { supervisorOf } from './control/control-client.ts';

export const isSavedLab = (home: string, name: string): boolean =>
  isLabName(name) && existsSync(labFiles.plan(join(home, name)));

/** Why the lab's folder can't be moved or deleted now. Null if it can. */
export async function obstacleFor(home: string, name: string): Promise<string | null> {
  const dir = join(home, name);
  if (!isSavedLab(home, name)) return `there is no lab named ${JSON.stringify(name)}`;
  const foreign = await foreignFolder(dir);
  if (foreign !== null) return foreign;
  if ((await supervisorOf(dir)) !== null) return `${name} is running; stop it first`;
  const project = await projectIn(home, dir);
  return project === null ? null : `the project ${project} is inside the lab's folder; move it elsewhere first`;
}

/** A lab's terminals start in its folder, so somebody may have begun a project there. */
async function projectIn(home: string, dir: string): Promise<string | null> {
  const real = (path: string): Promise<string> => realpath(path).catch(() => '');
  const top = (await real(dir)) + sep;
  for (const lab of await readdir(home)) {
    const record = isSavedLab(home, lab) ? readProjectRecord(join(home, lab)) : null;
    const followed = record?.ok === true ? record.value.dir : null;
    if (followed !== null && ((await real(followed)) + sep).startsWith(top)) return followed;
  }
  const entries = await listEntriesBelow(dir);
  return entries.find(({ name }) => name === settingsFile || name === '.git')?.parentPath ?? null;
}

export async function deleteLab(home: string, name: string): Promise<Result<void, string>> {
  const obstacle = await obstacleFor(home, name);
  if (obstacle !== null) return err(obstacle);
  const dir = join(home, name);
  try {
    if (await isLast(home, dir)) await rm(labFiles.last(home));
    // On Windows, a virus scanner may hold a file for a moment.
    await rm(dir, { recursive: true, maxRetries: 5 });
    return ok(undefined);
  } catch (error) {
    return err(`${dir} could not be deleted completely: ${errorText(error)}`);
  }
}

/** `taken` are the names of connections, and of labs that have no folder yet. */
export async function renameLab(
  home: string,
  name: string,
  to: string,
  taken: readonly string[],
): Promise<Result<void, string>> {
  const obstacle = (await obstacleFor(home, name)) ?? nameProblem(home, to, taken);
  if (obstacle !== null) return err(obstacle);
  const [from, dir] = [join(home, name), join(home, to)];
  const plan = await readPlan(from);
  if (!plan.ok) return plan;
  const wasLast = await isLast(home, from);
  try {
    await rename(from, dir);
    if (plan.value !== null) await savePlan({ ...plan.value, name: to, dir });
    // At the next start, the lab itself corrects the paths for the bundled member.
    if (plan.value?.engine.kind === 'path')
      for (const member of plan.value.members) await movePaths(labFiles.memberConfig(dir, member.name), from, dir);
    if (wasLast) await rememberLab(home, dir);
    return ok(undefined);
  } catch (error) {
    return err(`${from} could not be renamed: ${errorText(error)}`);
  }
}

/** Null if a lab can have this name. */
export function nameProblem(home: string, name: string, taken: readonly string[]): string | null {
  if (!isLabName(name) || name.length > 64)
    return 'A name may have up to 64 letters, digits, "_", "-" and ".", and must begin with a letter or digit.';
  return taken.includes(name) || existsSync(join(home, name))
    ? `There is already a lab or connection named ${name}.`
    : null;
}

async function isLast(home: string, dir: string): Promise<boolean> {
  const last = await lastLab(home);
  return last !== null && resolve(last) === resolve(dir);
}

async function movePaths(file: string, from: string, to: string): Promise<void> {
  if (!existsSync(file)) return;
  const inToml = (dir: string): string => `${JSON.stringify(dir).slice(1, -1)}/`;
  await writeWhole(
    file,
    (await readFile(file, 'utf8')).replaceAll(inToml(from), () => inToml(to)),
  );
}

/** A lab can't have one of these names. */
export async function connectionNames(home: string): Promise<readonly string[]> {
  const book = await ConnectionRegistry.open(join(home, 'connections.json'), memorySecrets());
  return book.all.map(({ name }) => name);
}
