/** Lists the files of a project folder (projects.md). The member and the lab each pass in `node:fs`. */

export interface FolderCalls {
  readdirSync(
    path: string,
    options: { withFileTypes: true },
  ): readonly { readonly name: string; isDirectory(): boolean }[];
  realpathSync(path: string): string;
}

/** The subfolders of `[load]`, in load order. Templates come first because tasks may use them. */
export const loadFolders = ['templates', 'tasks', 'handlers'] as const;

/** The project's own settings. It also marks the project's top folder. */
export const settingsFile = 'kapacitor-lab.yaml';

export const testEnding = /\.test\.ya?ml$/i;

/** The answers to a batch script's queries, which a test uses as its data. */
export const queryDataEnding = /\.query\d+\.json$/;

const foldersOf = (path: string): readonly string[] => path.split('/').slice(0, -1);

/** The innermost of `loadFolders` that a file is in. It decides what the file defines. */
export function loadFolderOf(path: string): (typeof loadFolders)[number] | undefined {
  return foldersOf(path)
    .flatMap((folder) => loadFolders.filter((name) => name === folder))
    .at(-1);
}

/** Whether a document with this path is a maintenance window. A folder of that name in `handlers/` holds handlers. */
export function isSilencePath(path: string): boolean {
  return foldersOf(path).includes('silences') && loadFolderOf(path) === undefined;
}

/** The folder on this path whose definitions are never loaded, if there is one. */
export function unloadedFolderOf(path: string): string | undefined {
  return foldersOf(path).find((folder) => /^(\..*|disabled|tests|environments)$/.test(folder));
}

/** Hidden files, and what editors and merge tools leave beside a file, such as `.#cpu.tick` and `cpu.tick~`. */
export function isLeftOver(path: string): boolean {
  return /(^|\/)(?:[.#~][^/]*|[^/]*_(?:BACKUP|BASE|LOCAL|REMOTE)_\d+\.\w+)$|(?:~|\.(?:orig|rej|bak|part))$/.test(path);
}

/** Whether a project may have a script, definition or test with this path. Data files don't count. */
export function isProjectPath(path: string): boolean {
  if (queryDataEnding.test(path) || isLeftOver(path) || /[\\:]|(^|\/)([./]|package\.json$)/.test(path)) return false;
  return testEnding.test(path) || /\.(tick|ya?ml|json)$/.test(path);
}

/** Whether the file is in the layout of `[load]`, or is a script at the top. */
export function isFlatPath(path: string): boolean {
  return /^(?:(?:templates|tasks)\/)?[^/]+\.tick$|^(?:tasks|handlers)\/[^/]+$/.test(path);
}

/** A folder with more is hardly a project, and reading it again at every change would take too long. */
const folderLimit = 5_000;

/**
 * The sorted paths of the files in a project, relative to its folder. Only the top of a dot-folder is listed. With
 * `mostFolders`, the listing ends after that many folders, which are those nearest to the top.
 * @throws if the folder can't be read, or has too many subfolders.
 */
export function pathsBelow(files: FolderCalls, dir: string, mostFolders = Infinity): readonly string[] {
  const [folders, paths] = [[''], [] as string[]];
  for (const [index, folder] of folders.entries()) {
    if (index >= mostFolders) break;
    if (index >= folderLimit) throw new Error(`it has more than ${folderLimit} folders; choose the one with the rules`);
    const isHidden = /(^|\/)\./.test(folder);
    const mayFail = index > 0 && (mostFolders < Infinity || isHidden);
    for (const entry of entriesOf(files, `${dir}/${folder}`, mayFail))
      if (!entry.isDirectory()) paths.push(folder + entry.name);
      else if (!/^(\.git|node_modules)$/.test(entry.name) && !isHidden) folders.push(`${folder}${entry.name}/`);
  }
  return paths.sort();
}

/** `mayFail` is true if nothing is lost by leaving out a folder that can't be read. */
function entriesOf(files: FolderCalls, folder: string, mayFail: boolean): ReturnType<FolderCalls['readdirSync']> {
  try {
    return files.readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    if (mayFail) return [];
    throw error;
  }
}

/** False for a link to something outside the real folder `root`, because a project may come from anybody. */
export function isInside(files: FolderCalls, root: string, path: string): boolean {
  try {
    const real = files.realpathSync(path);
    return real.startsWith(root) && /[\\/]/.test(real.slice(root.length - 1, root.length + 1));
  } catch {
    // The link leads nowhere, or the file was deleted a moment ago.
    return false;
  }
}
