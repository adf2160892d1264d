/** Checks scripts in the context of their project: its variables, its handlers and the data of its tests. */
import fs from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import type { ProjectFile } from '../../api/project.ts';
import { isProjectPath, loadFolders } from '../../base/project-files.ts';
import { readTextFile } from '../../base/text-file.ts';
import { findProblems } from '../../pipeline/check/check-script.ts';
import type { Finding } from '../../pipeline/check/finding.ts';
import { namesIn, type DataNames } from '../../pipeline/editing/data-names.ts';
import { readProject, type ReadOptions } from './read-project.ts';

export interface FileFindings {
  readonly file: string;
  readonly text: string;
  readonly findings: readonly Finding[];
}

type Target = Pick<ReadOptions, 'isCluster' | 'original'>;

/** The project that a file belongs to, and the file's path in it. */
export function projectOf(file: string): { readonly dir: string; readonly path: string } {
  const folder = dirname(resolve(file));
  const dir = loadFolders.some((name) => name === basename(folder)) ? dirname(folder) : folder;
  return { dir, path: relative(dir, resolve(file)).replaceAll(sep, '/') };
}

/** Every script in this folder and below it, and the definitions and handlers beside them. A file stands for itself. */
export function filesBelow(path: string): readonly string[] {
  if (!fs.statSync(path).isDirectory()) return [path];
  return fs
    .readdirSync(path, { withFileTypes: true })
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const inner = join(path, entry.name);
      if (entry.isDirectory()) return /^\.|^node_modules$/.test(entry.name) ? [] : filesBelow(inner);
      return entry.name.endsWith('.tick') || isProjectPath(projectOf(inner).path) ? [inner] : [];
    });
}

/** `drafts` has the unsaved texts of files, by the same names as in `files`. */
export function checkFiles(
  files: readonly string[],
  target: Target,
  drafts: ReadonlyMap<string, string> = new Map(),
): readonly FileFindings[] {
  const located = files.map((file) => ({ file, ...projectOf(file) }));
  return [...new Set(located.map(({ dir }) => dir))].flatMap((dir) => {
    const own = located.filter((one) => one.dir === dir);
    const read = readProject(dir, {
      ...target,
      drafts: Object.fromEntries(
        own.flatMap(({ file, path }) => (drafts.has(file) ? [[path, drafts.get(file) ?? '']] : [])),
      ),
      namesOf: (script, tests) => testedNames(dir, script, tests),
      isWanted: (path) => own.some((one) => one.path === path),
    });
    return own.map(({ file, path }) => {
      const found = read.find((one) => one.path === path);
      const text = found?.text ?? drafts.get(file) ?? readTextFile(fs, file).text;
      return { file, text, findings: found?.findings ?? findProblems(text, target) };
    });
  });
}

/** The start of a data file shows its names and types. */
const sampledBytes = 65_536;

/** The names and types in the data of a script's tests. */
export function testedNames(dir: string, script: string, tests: readonly ProjectFile[]): DataNames {
  const files = tests
    .flatMap(({ uses: [tested, ...data] }) => (tested === script ? data : []))
    .filter((path) => path.endsWith('.lp'));
  const writes = files.flatMap((path) => {
    if (fs.statSync(join(dir, path), { throwIfNoEntry: false })?.isFile() !== true) return [];
    const descriptor = fs.openSync(join(dir, path), 'r');
    const start = Buffer.alloc(sampledBytes);
    try {
      const text = start.toString('utf8', 0, fs.readSync(descriptor, start));
      return [{ db: 'telegraf', rp: 'autogen', lines: text.slice(0, text.lastIndexOf('\n') + 1) }];
    } finally {
      fs.closeSync(descriptor);
    }
  });
  return namesIn(writes);
}
