/** Answers the app's request for a project, for a folder inside one, or for one file. */
import fs from 'node:fs';
import { join, posix } from 'node:path';
import type { Project, ProjectFinding, ProjectOrder } from '../../../../member/api/project.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { settingsFile } from '../../../../member/base/files/project-files.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { placeOf } from '../../../../member/pipeline/check/script-text.ts';
import { checkFiles, filesBelow, namedFile } from './check-files.ts';
import { projectOf } from './project-root.ts';
import { ignoreTest } from './project-settings.ts';
import { sideloadCopies } from './project-sideload.ts';
import { projectSources } from './project-sources.ts';
import { readProject } from './read-project.ts';
import { partlyRead, type CheckedFile, type FileFinding } from './source-file.ts';

export function projectFor(order: ProjectOrder): Result<Project, string> {
  try {
    const project = 'dir' in order ? readFolder(order) : readFile(order);
    return ok({ ...project, files: project.files.map(({ findings: _findings, ...file }) => file) });
  } catch (error) {
    return err(errorText(error));
  }
}

function readFile(order: ProjectOrder & { readonly file: string }): Project<CheckedFile> {
  const { dir, path, mostFolders } = namedFile(order.file);
  const project = readProject(dir, { ...order, mostFolders, isWanted: (one) => one === path });
  return { ...project, files: project.files.filter((file) => file.path === path) };
}

/** A folder inside a project has that project's settings, environments and templates. Paths are relative to the folder. */
function readFolder(order: ProjectOrder & { readonly dir: string }): Project<CheckedFile> {
  fs.opendirSync(order.dir).closeSync();
  const top = projectOf(order.dir);
  const isInside = top.path !== '' && [settingsFile, 'environments'].some((name) => fs.existsSync(join(top.dir, name)));
  const [dir, folder] = isInside ? [top.dir, top.path] : [order.dir, ''];
  const project = readProject(dir, { ...order, ...order.check });
  const near = (path: string): string => posix.relative(`/${folder}`, `/${path}`);
  const isBelow = ({ path }: { readonly path: string }): boolean => !near(path).startsWith('../');
  const own = project.files.filter((file) => isBelow(file) || file.kind === 'settings');
  const moved = <T extends { readonly path: string }>(one: T): T => ({ ...one, path: near(one.path) });
  return {
    ...project,
    files: own
      .filter((file) => isBelow(file) || file.error !== null)
      .map((file) => (isInside ? { ...moved(file), uses: file.uses.map(near) } : file)),
    ignored: project.ignored.filter(isBelow).map(moved),
    ...(isInside ? { top: top.dir } : {}),
    ...(order.check === undefined
      ? {}
      : {
          findings: allFindings(
            order.dir,
            own.map(moved),
            order.check,
            order.environment === undefined && top.path === '',
          ),
          sideloads: sideloadCopies(dir, own, ignoreTest(projectSources(dir, {}).settings)),
        }),
  };
}

/** Whatever `check` would say, and what only shows with the chosen environment. `isWholeAndPlain`: `read` is a whole project, without an environment. */
function allFindings(
  dir: string,
  read: readonly CheckedFile[],
  target: { isCluster: boolean },
  isWholeAndPlain: boolean,
): readonly ProjectFinding[] {
  const { found } = filesBelow(dir);
  const prefix = join(dir, 'x').slice(0, -1);
  const pathOf = ({ file }: { readonly file: string }): string => file.slice(prefix.length).replaceAll('\\', '/');
  // A second look at a script finds more only with the data of its tests, or without the environment's values.
  const tested = new Set(read.flatMap(({ kind, uses }) => (kind === 'test' ? uses.slice(0, 1) : [])));
  const isDone = ({ kind, path }: CheckedFile): boolean =>
    isWholeAndPlain && !tested.has(path) && (kind === 'task' || kind === 'template' || path === settingsFile);
  const done = new Set(read.filter(isDone).map(({ path }) => path));
  const rest = found.filter((one) => !done.has(pathOf(one)));
  const checked = checkFiles(rest, target).map((one) => ({ ...one, path: pathOf(one) }));
  const all = [...read, ...checked].flatMap(({ path, text, findings }) => findings.map((one) => told(path, text, one)));
  return [...new Map(all.map((finding) => [finding.text, finding])).values()];
}

function told(path: string, text: string, finding: FileFinding): ProjectFinding {
  const { severity, rule, from, to, message, asksFor, unhandledTopic, scriptPath } = finding;
  const isPartial = rule === partlyRead;
  const line = to === 0 ? '' : `line ${placeOf(text, from).line}: `;
  return {
    path,
    text: `${path}: ${line}${message}`,
    isWarning: severity !== 'note' || isPartial,
    isPartial,
    asksFor,
    unhandledTopic,
    scriptPath,
  };
}
