/**
 * Chooses a lab's folder if the user doesn't specify one: the last one used, or a new one with a generated name such as
 * `triangle-mon`.
 */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { labName, lastLab, readPlan } from './lab-files.ts';

export interface LabFolder {
  readonly dir: string;
  readonly name: string;
}

export function isLabName(name: string): boolean {
  return /^\w[\w.-]*$/.test(name);
}

const usualMemberCount = 3;

/** Without a `memberCount`, the last lab is taken whatever its size. */
export async function defaultFolder(home: string, memberCount: number | undefined): Promise<LabFolder> {
  const last = await lastLab(home);
  if (last !== null && (memberCount === undefined || (await fits(last, memberCount))))
    return { dir: last, name: basename(last) };
  return firstFittingFolder(home, memberCount ?? usualMemberCount);
}

/**
 * Returns the current folder if its lab can have this many members, otherwise a new folder. A lab keeps its
 * size once it has been started, so requesting a different size creates a new lab.
 */
export async function folderFor(home: string, memberCount: number, currentDir: string): Promise<LabFolder> {
  return (await fits(currentDir, memberCount))
    ? { dir: currentDir, name: basename(currentDir) }
    : firstFittingFolder(home, memberCount);
}

/** Chooses a folder for a new lab. Avoids existing names, and names reserved for other new labs (`taken`). */
export function newFolder(
  home: string,
  taken: readonly string[],
  wanted = labName(usualMemberCount, new Date().getDay()),
): LabFolder {
  for (let count = 1; ; count++) {
    const name = count === 1 ? wanted : `${wanted}-${count}`;
    const dir = join(home, name);
    if (!taken.includes(name) && !existsSync(dir)) return { dir, name };
  }
}

/** The first folder with a generated name that is unused, or whose lab has this size. */
async function firstFittingFolder(home: string, memberCount: number): Promise<LabFolder> {
  const baseName = labName(memberCount, new Date().getDay());
  for (let count = 1; ; count++) {
    const name = count === 1 ? baseName : `${baseName}-${count}`;
    const dir = join(home, name);
    if (!existsSync(dir) || (await fits(dir, memberCount))) return { dir, name };
  }
}

/** Whether the folder has no lab yet, or one of this size. */
async function fits(dir: string, memberCount: number): Promise<boolean> {
  const saved = await readPlan(dir);
  return saved.ok && (saved.value === null || saved.value.members.length === memberCount);
}
