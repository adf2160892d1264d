/** Finds the app's own files that can't be read, so that the window can name them. None of them may be lost. */
import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errorText } from '../../member/base/errors/error-text.ts';
import { isObject } from '../../member/base/values/shape.ts';
import { labFiles, readPlan } from '../lab/storage/lab-files.ts';
import { savedJson } from '../system/saved-file.ts';
import { writeWhole } from '../system/write-whole.ts';
import { readDrafts } from './calls/draft-calls.ts';

/** The app works without these, and writes them anew at the next change. */
const replaceable = [
  ['secrets.json', 'secrets'],
  ['settings.json', 'settings'],
  ['desktop.json', 'desktopSettings'],
  ['found-members.json', 'foundMembers'],
] as const;

/** Call this at the start, before anything is saved. It copies each damaged file that the app would overwrite. */
export async function keepDamagedFiles(home: string): Promise<readonly string[]> {
  const sentences: string[] = [];

  for (const [name, format] of replaceable) {
    const file = join(home, name);
    const json = savedJson(file, format);
    const isDamaged = json.ok ? json.value !== undefined && !isObject(json.value) : json.error.kind === 'damaged';

    if (isDamaged) sentences.push(`${file} is damaged, so the app starts without it. ${await keepCopy(file)}`);
    else if (!json.ok) sentences.push(json.error.message);
  }

  const drafts = readDrafts(join(home, 'drafts.json'));
  return drafts.ok ? sentences : [...sentences, leftAlone(drafts.error)];
}

/** The copy is named after its content, so it replaces no other, and a second start makes none. */
async function keepCopy(file: string): Promise<string> {
  try {
    const bytes = await readFile(file);
    const copy = `${file}.damaged-${createHash('sha256').update(bytes).digest('hex').slice(0, 8)}`;
    await writeWhole(copy, bytes);
    return `It is kept as ${copy}.`;
  } catch (error) {
    return `No copy of it could be made: ${errorText(error)}.`;
  }
}

/** For a file that the app never overwrites while it is damaged. `problem` begins with its path. */
export const leftAlone = (problem: string): string => `${problem.replace(/\.$/, '')}. The file is kept as it is.`;

/** A lab whose plan can't be read is missing from the list of labs. */
export async function findDamagedPlans(home: string): Promise<readonly string[]> {
  // Before the first start, there is no such folder.
  const entries = await readdir(home, { withFileTypes: true }).catch(() => []);
  const sentences: string[] = [];

  for (const { name } of entries.filter((entry) => entry.isDirectory())) {
    const dir = join(home, name);
    const plan = await readPlan(dir);
    if (!plan.ok && plan.error.startsWith(labFiles.plan(dir))) sentences.push(leftAlone(plan.error));
  }
  return sentences;
}
