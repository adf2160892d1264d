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

export async function defaultFolder(home: string, members: number | undefined): Promise<LabFolder> {
  const last = await lastLab(home);
  if (last !== null && (members === undefined || (await fits(last, members))))
    return { dir: last, name: basename(last) };
  return freshFolder(home, members ?? 3);
}

/**
 * Returns the current folder (`present`) if its lab can have this many members, otherwise a new folder. A lab keeps its
 * size once it has been started, so requesting a different size creates a new lab.
 */
export async function folderFor(home: string, members: number, present: string): Promise<LabFolder> {
  return (await fits(present, members)) ? { dir: present, name: basename(present) } : freshFolder(home, members);
}

/** Chooses a folder for a new lab. Avoids existing names, and names reserved for other new labs (`taken`). */
export function newFolder(home: string, taken: readonly string[], wanted = labName(3, new Date().getDay())): LabFolder {
  for (let count = 1; ; count++) {
    const name = count === 1 ? wanted : `${wanted}-${count}`;
    const dir = join(home, name);
    if (!taken.includes(name) && !existsSync(dir)) return { dir, name };
  }
}

async function freshFolder(home: string, members: number): Promise<LabFolder> {
  const shape = labName(members, new Date().getDay());
  for (let count = 1; ; count++) {
    const name = count === 1 ? shape : `${shape}-${count}`;
    const dir = join(home, name);
    if (!existsSync(dir) || (await fits(dir, members))) return { dir, name };
  }
}

async function fits(dir: string, members: number): Promise<boolean> {
  const saved = await readPlan(dir);
  return saved.ok && (saved.value === null || saved.value.members.length === members);
}
