/**
 * A member's files contain keys, passwords and data, so only the user who runs the member may read them. Files have
 * mode 0600, folders 0700. Earlier versions relied on the umask, so the mode of an existing file is corrected when it
 * is opened.
 */
import { chmodSync, closeSync, fchmodSync, fstatSync, lstatSync, mkdirSync, openSync, readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

export const privateFileMode = 0o600;
const privateFolderMode = 0o700;
const forOthers = 0o077;
const sticky = 0o1000;

/** Creates a folder and its parents. Existing folders are not changed. Returns the topmost folder that was created. */
export function makePrivateFolder(path: string): string | undefined {
  return mkdirSync(path, { recursive: true, mode: privateFolderMode });
}

/** Opens a file for appending. Creates it if it is missing. */
export function openPrivateFile(path: string): number {
  const fd = openSync(path, 'a', privateFileMode);
  const stats = fstatSync(fd);
  if (stats.isFile() && needsTightening(stats)) tighten(() => fchmodSync(fd, privateFileMode));
  return fd;
}

/**
 * Creates the file with mode 0600. Call this before a library such as LMDB opens the file, so that the library doesn't
 * create it with looser permissions.
 */
export function preparePrivateFile(path: string): void {
  closeSync(openPrivateFile(path));
}

/**
 * Makes a member's folder and its data files private. The folder's own mode is left alone if the folder is shared, such
 * as `/tmp`, the home folder, or one that contains another user's files.
 */
export function tightenFolder(path: string): void {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() !== true || !needsTightening(stats)) return;
  let isShared = (stats.mode & sticky) !== 0 || resolve(path) === homedir();
  for (const name of readdirSync(path)) {
    const file = join(path, name);
    const found = lstatSync(file, { throwIfNoEntry: false });
    if (found === undefined) continue;
    if (found.uid !== stats.uid) isShared = true;
    else if (found.isFile() && isMembers(name) && needsTightening(found))
      tighten(() => chmodSync(file, privateFileMode));
  }
  if (!isShared) tighten(() => chmodSync(path, privateFolderMode));
}

/** Whether the name is that of a member's data file: a store, a recording, or a backup of data that was set aside. */
function isMembers(name: string): boolean {
  return /\.(db|lmdb|srpl|brpl|json)(-lock|\.owner(-lock)?)?$/.test(name);
}

function needsTightening({ mode, uid }: { readonly mode: number; readonly uid: number }): boolean {
  // Only a file's owner can change its mode. Windows has neither these modes nor `getuid`, so this returns false there.
  return (mode & forOthers) !== 0 && uid === process.getuid?.();
}

/**
 * Runs `change`, which sets file permissions, and ignores errors. Some file systems, such as FAT, have no permissions,
 * and the member must still start on those.
 */
function tighten(change: () => void): void {
  try {
    change();
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code !== 'EPERM' && code !== 'ENOTSUP' && code !== 'EROFS') throw error;
  }
}
