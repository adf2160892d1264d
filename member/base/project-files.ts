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

export const testEnding = /\.test\.ya?ml$/i;

/** The answers to a batch script's queries, which a test uses as its data. */
export const queryDataEnding = /\.query\d+\.json$/;

/** Whether a project may have a file with this path. Data files don't count. */
export function isProjectPath(path: string): boolean {
  if (queryDataEnding.test(path)) return false;
  return (
    /^(?:(?:templates|tasks|handlers|tests)\/)?(?!\.)[^/\\:]+\.(?:tick|test\.ya?ml)$|^(?:tasks|handlers)\/(?!\.)[^/\\:]+\.(?:ya?ml|json)$/.test(
      path,
    ) && !/^(handlers|tests)\/.*\.tick$/.test(path)
  );
}

/**
 * The sorted paths of a project's files, relative to its folder. A link to something outside the folder is left out,
 * because the folder may come from anybody.
 * @throws if the folder can't be read.
 */
export function projectPaths(files: FolderCalls, dir: string): readonly string[] {
  const root = files.realpathSync(dir);
  const list = (folder: string): ReturnType<FolderCalls['readdirSync']> =>
    files.readdirSync(`${dir}/${folder}`, { withFileTypes: true });
  const paths = list('').flatMap((entry) => {
    if (!entry.isDirectory()) return [entry.name];
    const isPart = [...loadFolders, 'tests'].includes(entry.name);
    return isPart
      ? list(entry.name).flatMap((inner) => (inner.isDirectory() ? [] : [`${entry.name}/${inner.name}`]))
      : [];
  });
  return paths.filter((path) => isProjectPath(path) && isInside(files, root, `${dir}/${path}`)).sort();
}

function isInside(files: FolderCalls, root: string, path: string): boolean {
  try {
    const real = files.realpathSync(path);
    return real.startsWith(root) && /[\\/]/.test(real.slice(root.length - 1, root.length + 1));
  } catch {
    // The link leads nowhere, or the file was deleted a moment ago.
    return false;
  }
}
