import fs from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { loadFolders, settingsFile } from '../../../../member/base/files/project-files.ts';

export interface PlaceInProject {
  readonly dir: string;
  /** Relative to `dir`, with `/` on every system. */
  readonly path: string;
}

/**
 * The project that a file or folder belongs to. Its top is the nearest folder with the project's settings. Without
 * one, it is the folder above `tasks/`, `templates/` or `handlers/`, or else the folder itself. `given` is the folder
 * that the user has named, if the file was found in one.
 */
export function projectOf(file: string, given?: string): PlaceInProject {
  const full = resolve(file);
  const own = fs.statSync(full, { throwIfNoEntry: false })?.isDirectory() === true ? full : dirname(full);
  const start = given !== undefined && ancestorsOf(own).includes(resolve(given)) ? resolve(given) : own;
  const marked = ancestorsOf(own).find((folder) => fs.existsSync(join(folder, settingsFile)));
  // A folder far above that happens to be called `tasks` says nothing about this project.
  const layout = ancestorsOf(start)
    .slice(0, 3)
    .find((folder) => loadFolders.some((name) => name === basename(folder)));
  const dir = marked ?? (layout === undefined ? start : dirname(layout));
  return { dir, path: relative(dir, full).replaceAll(sep, '/') };
}

/** A folder and those above it, up to the top of its git repository. */
function ancestorsOf(folder: string): readonly string[] {
  const isTop = dirname(folder) === folder || fs.existsSync(join(folder, '.git'));
  return isTop ? [folder] : [folder, ...ancestorsOf(dirname(folder))];
}
