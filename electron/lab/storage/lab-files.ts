/** A lab's folder and the files in it. Everything a lab writes goes under this folder. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { memberUrlsFile } from '../../../member/api/lab-home.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { storedPlan, storedPlanSchema, type Plan } from '../provisioning/plan.ts';
import { newerLines, savedJson } from '../../system/saved-file.ts';

export const labFiles = {
  /** These two belong to all labs. */
  last: (home: string) => join(home, 'last-lab'),
  bytecode: (home: string) => join(home, '.bytecode'),
  plan: (dir: string) => join(dir, 'plan.json'),
  journal: (dir: string) => join(dir, 'journal.jsonl'),
  inbox: (dir: string) => join(dir, 'inbox.jsonl'),
  control: (dir: string) => join(dir, 'control.json'),
  memberUrls: (dir: string) => join(dir, memberUrlsFile),
  /** Holds a profile that the user has opened, until it is applied when the lab first starts. */
  pendingProfile: (dir: string) => join(dir, 'pending.kaplab'),
  exercise: (dir: string) => join(dir, 'exercise.json'),
  ruleChanges: (dir: string) => join(dir, 'rule-changes.json'),
  ruleVersions: (dir: string) => join(dir, 'rule-versions.json'),
  memberConfig: (dir: string, name: string) => join(dir, name, 'kapacitor.conf'),
  previousConfig: (dir: string, name: string) => join(dir, name, 'kapacitor.conf.previous'),
  memberLog: (dir: string, name: string) => join(dir, name, 'kapacitord.log'),
  bin: (dir: string) => join(dir, 'bin'),
  hostLog: (dir: string) => join(dir, 'host.log'),
};

/**
 * Chooses an address for the control socket, which is then recorded in control.json. A Unix socket's path is limited to
 * about 100 bytes, so a lab with a longer folder path gets its socket in the temporary folder.
 */
export function controlAddress(dir: string): string {
  const name = randomBytes(8).toString('hex');
  if (process.platform === 'win32') return `\\\\.\\pipe\\kapacitor-lab-${name}`;
  const inside = join(dir, `control-${name}.sock`);
  return Buffer.byteLength(inside) <= 100 ? inside : join(tmpdir(), `kapacitor-lab-${name}.sock`);
}

/**
 * Returns the reason why files in this folder can't be trusted, or null if the folder belongs to this user or does not
 * exist. A lab's plan can name a program to run, so the folder's owner could run commands as the user who starts the
 * lab.
 */
export async function foreignFolder(dir: string): Promise<string | null> {
  const ownUser = process.geteuid?.();
  if (ownUser === undefined) return null;

  for (const path of [dir, labFiles.plan(dir), labFiles.control(dir)]) {
    const owner: number | null = await stat(path).then(
      ({ uid }) => uid,
      ({ code }: NodeJS.ErrnoException): number | null => (code === 'ENOENT' ? ownUser : null),
    );
    if (owner !== ownUser) {
      const who = owner === null ? "can't be read by you" : `belongs to user ${owner}, and you are user ${ownUser}`;
      return `${path} ${who}; only its owner can open a lab, so choose another folder`;
    }
  }
  return null;
}

/** The saved plan, or null if there is none. The error says what is wrong with the file. */
export async function readPlan(dir: string): Promise<Result<Plan | null, string>> {
  const foreign = await foreignFolder(dir);
  if (foreign !== null) return err(foreign);

  const file = labFiles.plan(dir);
  const json = savedJson(file, 'plan');
  if (!json.ok)
    return err(`${json.error.message}${json.error.kind === 'damaged' ? '; delete it to plan this lab again' : ''}`);
  if (json.value === undefined) return ok(null);

  // A running lab appends to these two files, so it must not start on newer ones.
  const newer =
    (await newerLines(labFiles.journal(dir), 'journal')) ?? (await newerLines(labFiles.inbox(dir), 'inbox'));
  if (newer !== undefined) return err(newer);

  const plan = storedPlanSchema.safeParse(json.value);
  if (plan.success) return ok({ ...plan.data, dir });

  const [issue] = plan.error.issues;
  return err(
    `${file}: ${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'is not a plan'}; delete it to plan this lab again`,
  );
}

export async function savePlan(plan: Plan): Promise<void> {
  await mkdir(plan.dir, { recursive: true, mode: 0o700 });
  // Earlier versions may have left the folder accessible to other users. Only change its permissions if it contains a
  // plan, which shows that it is a lab's folder.
  if (existsSync(labFiles.plan(plan.dir))) await chmod(plan.dir, 0o700);
  await writeWhole(labFiles.plan(plan.dir), `${JSON.stringify(storedPlan(plan), null, 2)}\n`);
}

/**
 * Returns the most recently used lab in `home`, or null. The `up` command and the app open this lab if no folder is
 * given. Labs outside `home` are never opened by default, because their folders were chosen for a specific purpose,
 * such as a test.
 */
export async function lastLab(home: string): Promise<string | null> {
  const dir = (await readFile(labFiles.last(home), 'utf8').catch(() => '')).trim();
  return isBelow(home, dir) ? dir : null;
}

export async function rememberLab(home: string, dir: string): Promise<void> {
  if (!isBelow(home, dir)) return;
  await mkdir(home, { recursive: true, mode: 0o700 });
  await writeWhole(labFiles.last(home), `${dir}\n`);
}

function isBelow(home: string, dir: string): boolean {
  return dir !== '' && resolve(dir).startsWith(resolve(home) + sep);
}

/**
 * Builds a lab name from the weekday and a geometric shape that stands for the number of members. For example, three
 * members on a Monday give `triangle-mon`.
 */
export function labName(members: number, weekday: number): string {
  const shapes = ['', 'dot', 'pair', 'triangle', 'square', 'pentagon', 'hexagon'];
  const days = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
  const shape = shapes[members] ?? `ring-${members}`;
  return `${shape}-${days[weekday] ?? 'day'}`;
}
