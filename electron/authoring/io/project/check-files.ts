/** Checks scripts in the context of their project: its variables, its handlers and the data of its tests. */
import fs from 'node:fs';
import { join } from 'node:path';
import type { IgnoredFile, ProjectFile } from '../../../../member/api/project.ts';
import { isLeftOver } from '../../../../member/base/files/project-files.ts';
import { sampleLines } from '../../../contract/series/series-points.ts';
import { readTextFile } from '../../../../member/base/files/text-file.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { findProblems } from '../../check/check-script.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import { namesIn, type DataNames } from '../../../../member/pipeline/editing/data-names.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import { csvToLines } from '../../script-tests/csv-data.ts';
import { csvHintsOf, type CsvHints } from '../../script-tests/csv-hints.ts';
import { missingNames } from '../../script-tests/missing-columns.ts';
import { isProjectTest, readProjectTest } from '../../script-tests/project-test.ts';
import { readScriptTest } from '../../script-tests/script-test.ts';
import { projectOf, type PlaceInProject } from './project-root.ts';
import { onIgnoreList, projectSources } from './project-sources.ts';
import { readProject, type ReadOptions } from './read-project.ts';
import { isScript, type CheckedFile, type FileFinding } from './source-file.ts';

export interface FileFindings {
  readonly file: string;
  readonly text: string;
  readonly findings: readonly FileFinding[];
}

/** `file` is its name as the user would write it. */
export type FoundFile = PlaceInProject & { readonly file: string; readonly mostFolders: number };

type Target = Pick<ReadOptions, 'isCluster' | 'sharesHandlers' | 'original' | 'onProgress'>;

/** A single script may lie in a folder such as the user's home, so only the folders near it count as its project. */
export const foldersNearFile = 300;

/** A file that the user has named. */
export const namedFile = (file: string): FoundFile => ({ file, ...projectOf(file), mostFolders: foldersNearFile });

/**
 * Every script in this folder and below it, and the other files of its project. A file stands for itself. Scripts in
 * `disabled/` and `tests/` are not loaded, but they are checked and formatted.
 */
export function filesBelow(given: string): {
  readonly found: readonly FoundFile[];
  readonly ignored: readonly IgnoredFile[];
} {
  if (!fs.statSync(given).isDirectory())
    return { found: isLeftOver(namedFile(given).path) ? [] : [namedFile(given)], ignored: [] };
  const top = projectOf(given);
  const prefix = top.path === '' ? '' : `${top.path}/`;
  const { sources, environments, others, ignored } = projectSources(top.dir, {});
  const below = <T extends { readonly path: string }>(files: readonly T[]): T[] =>
    files
      .filter(({ path }) => path.startsWith(prefix))
      .map((one) => ({ ...one, path: join(given, one.path.slice(prefix.length)) }));
  const isChecked = (one: IgnoredFile): boolean =>
    isScript(one) &&
    one.reason !== onIgnoreList &&
    !isLeftOver(one.path) &&
    !/(^|\/)\./.test(one.path) &&
    fs.existsSync(join(top.dir, one.path));
  const files = below([...sources, ...environments, ...others, ...ignored.filter(isChecked)]).map(({ path }) => path);
  return {
    found: files.sort().map((file) => ({ file, ...projectOf(file, given), mostFolders: Infinity })),
    ignored: below(ignored.filter((one) => !isChecked(one))),
  };
}

/** `drafts` has the unsaved texts of files, by the same names as in `files`. */
export function checkFiles(
  files: readonly FoundFile[],
  target: Target,
  drafts: ReadonlyMap<string, string> = new Map(),
): readonly FileFindings[] {
  return [...new Set(files.map(({ dir }) => dir))].flatMap((dir) => {
    const own = files.filter((one) => one.dir === dir);
    const paths = new Set(own.map(({ path }) => path));
    const { files: read, sharesHandlers } = readProject(dir, {
      ...target,
      drafts: Object.fromEntries(
        own.flatMap(({ file, path }) => (drafts.has(file) ? [[path, drafts.get(file) ?? '']] : [])),
      ),
      mostFolders: Math.max(...new Set(own.map(({ mostFolders }) => mostFolders))),
      namesOf: (script, tests) => testedNames(dir, script, tests),
      isWanted: (path) => paths.has(path),
    });
    const byPath = new Map(read.map((one) => [one.path, one]));
    const tests = read.filter(({ kind }) => kind === 'test');
    return own.map(({ file, path }) => {
      const found = byPath.get(path);
      if (found !== undefined)
        return { file, text: found.text, findings: [...found.findings, ...untestedNames(dir, found, tests)] };
      const text = drafts.get(file) ?? readTextFile(fs, file).text;
      const options = { sharesHandlers, ...target, isFile: true };
      const findings = /\.(ya?ml|json)$/i.test(path) ? [] : findProblems(text, options);
      return { file, text, findings };
    });
  });
}

/** Test data need not be complete, so a name that it lacks proves nothing. */
function untestedNames(
  dir: string,
  { path, text, definition }: CheckedFile,
  tests: readonly ProjectFile[],
): readonly FileFinding[] {
  const isTested = tests.some(({ uses }) => uses[0] === path);
  const { script, vars: json } = definition?.body ?? {};
  const vars = jsonVars(json as WireValue | undefined);
  if (!isTested || typeof script !== 'string' || !vars.ok) return [];
  const defined = definePipeline(script, { vars: vars.value });
  if (!defined.ok) return [];

  const hints = { ...csvHintsOf([defined.value]), measurement: 'm' };
  const lines = testedLines(dir, path, tests, hints).join('');
  return (lines === '' ? [] : missingNames(defined.value.nodes, lines)).map((name) => {
    const from = Math.max(0, text.indexOf(`"${name}"`), text.indexOf(`'${name}'`));
    return { severity: 'note', rule: 'untested-field', from, to: from + 1, message: `The test data has no "${name}".` };
  });
}

/** The names and types in the data of a script's tests. CSV has no types. Null stands for all tests. */
export function testedNames(dir: string, script: string | null, tests: readonly ProjectFile[]): DataNames {
  const tested = testedLines(dir, script, tests, null);
  return namesIn(tested.map((lines) => ({ db: 'telegraf', rp: 'autogen', lines })));
}

/** The start of a data file shows its names and types. */
const sampledBytes = 65_536;

/** Without hints, it leaves out CSV files. */
function testedLines(
  dir: string,
  script: string | null,
  tests: readonly ProjectFile[],
  hints: CsvHints | null,
): readonly string[] {
  const ending = hints === null ? /\.(lp|series)$/ : /\.(lp|series|csv)$/;
  const own = tests.filter(({ uses }) => script === null || uses[0] === script);
  const files = own.flatMap(({ uses }) => (script === null ? uses : uses.slice(1)));
  const filed = files.flatMap((path) => {
    if (!ending.test(path) || fs.statSync(join(dir, path), { throwIfNoEntry: false })?.isFile() !== true) return [];
    const descriptor = fs.openSync(join(dir, path), 'r');
    const start = Buffer.alloc(sampledBytes);
    try {
      const length = fs.readSync(descriptor, start);
      const read = start.toString('utf8', 0, length);
      const text = length < sampledBytes ? `${read}\n` : read.slice(0, read.lastIndexOf('\n') + 1);
      if (path.endsWith('.series')) return [sampleLines(text)];
      const lines = hints !== null && path.endsWith('.csv') ? csvToLines(text, hints) : null;
      return lines === null ? [text] : lines.ok ? [lines.value] : [];
    } finally {
      fs.closeSync(descriptor);
    }
  });
  return [...filed, ...own.flatMap(describedLines)];
}

function describedLines({ text }: ProjectFile): readonly string[] {
  if (!text.includes('series')) return [];
  const test = isProjectTest(text) ? readProjectTest(text) : readScriptTest(text);
  return test.ok && test.value.series !== undefined ? [sampleLines(test.value.series)] : [];
}
