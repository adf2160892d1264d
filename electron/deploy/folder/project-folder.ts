/** Reads and writes the files of a project folder. */
import fs from 'node:fs';
import { mkdir, readdir, realpath } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import {
  isFlatPath,
  isProjectPath,
  pathsBelow,
  testEnding,
  unloadedFolderOf,
} from '../../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { FolderListing } from '../../contract/project.ts';
import { savedText } from '../../system/saved-file.ts';
import { writeWhole } from '../../system/write-whole.ts';

/** Makes a path absolute. `~` stands for the user's home folder, as in a shell. */
export function fullPath(dir: string): string {
  return resolve(dir.replace(/^~(?=$|[\\/])/, () => homedir()));
}

/**
 * A text that changes whenever one of the project's files does, or the data of a test. Comparing it is more reliable
 * than the system's file events, which miss folders that git replaces, network drives and editors that save by renaming.
 */
export function folderStamp(dir: string): Result<string, string> {
  try {
    const paths = pathsBelow(fs, dir).filter((path) => /\.(tick|ya?ml|json|lp|series|csv|txt|[sb]rpl)$/i.test(path));
    const stamps = paths.map((path) => {
      const stats = fs.statSync(join(dir, path), { throwIfNoEntry: false });
      return `${path} ${stats?.ino} ${stats?.size} ${stats?.mtimeMs} ${stats?.ctimeMs}`;
    });
    return ok(stamps.join('\n'));
  } catch (error) {
    if (!fs.existsSync(dir)) return err(`there is no folder ${dir}`);
    return err(`${dir} can't be read as a folder: ${errorText(error)}`);
  }
}

/** Turns the line endings of Windows into plain newlines. */
export const withPlainEndings = (text: string): string => text.replaceAll('\r\n', '\n');

/**
 * Writes a file, unless its text on disk is not `base`. Null stands for a file that doesn't exist.
 * @returns what is on disk afterwards.
 * @throws if the path is not that of a project's file, or the file can't be written.
 */
export async function writeProjectFile(
  dir: string,
  path: string,
  text: string,
  base: string | null,
): Promise<string | null> {
  if (!isProjectPath(path)) throw new Error(`${path} is not a script, definition, handler or test of a project`);

  const file = await placeIn(dir, path);
  const onDisk = savedText(file);
  const current = onDisk === null ? null : withPlainEndings(onDisk);
  if (current !== base) return current;

  // The file keeps its permissions and its line endings.
  const mode = onDisk === null ? 0o644 : fs.statSync(file).mode & 0o777;
  const content = onDisk?.includes('\r\n') === true ? text.replaceAll('\n', '\r\n') : text;
  await writeWhole(file, content, mode);
  return text;
}

/**
 * Creates the folder for a file, and returns where the file really is.
 * @throws if a link leads out of the project.
 */
export async function placeIn(dir: string, path: string): Promise<string> {
  const root = await realpath(dir);
  const file = join(root, path);
  if (!file.startsWith(join(root, '/'))) throw new Error(`${path} is outside the project`);

  const folder = dirname(file);
  await mkdir(folder, { recursive: true });

  const inRealFolder = join(await realpath(folder), file.slice(folder.length));
  const real = fs.existsSync(file) ? await realpath(file) : inRealFolder;
  if (!real.startsWith(join(root, '/'))) throw new Error(`${path} is a link to something outside the project`);
  return real;
}

/** How many subfolders a listing searches for files. The user passes through large folders on the way to a project. */
const browsedFolders = 200;

function isDefinitionOrTest(path: string): boolean {
  const isLoaded = unloadedFolderOf(path) === undefined && (path.endsWith('.tick') || isFlatPath(path));
  return isProjectPath(path) && (isLoaded || testEnding.test(path));
}

/** Lists a folder's subfolders, and counts its definitions and tests. It is for choosing a folder in the window. */
export async function listFolder(wanted: string | null): Promise<FolderListing> {
  const dir = wanted === null ? homedir() : fullPath(wanted);
  const entries = await readdir(dir, { withFileTypes: true });
  const names = entries.filter((entry) => entry.isDirectory() && !entry.name.startsWith('.')).map(({ name }) => name);
  return {
    dir,
    parent: dirname(dir) === dir ? null : dirname(dir),
    folders: names
      .sort((a, b) => a.localeCompare(b))
      .slice(0, 500)
      .map((name) => ({ name, dir: join(dir, name) })),
    files: pathsBelow(fs, dir, browsedFolders).filter(isDefinitionOrTest).length,
  };
}
