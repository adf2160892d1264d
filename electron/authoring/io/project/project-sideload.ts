/** Finds a project's copies of the folders that a script's `sideload` nodes read on the members. */
import fs from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { ProjectFile, SideloadCopy } from '../../../../member/api/project.ts';
import { isInside } from '../../../../member/base/files/project-files.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { SideloadFiles } from '../../../../member/pipeline/ports/node-ports.ts';
import { SideloadNode } from '../../../../member/pipeline/nodes/sideload/sideload.ts';
import type { SideloadFolders } from '../../preview/input.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import { fileDigests, olderFileDigests } from '../../../../member/io/sideload/file-digests.ts';
import { readFolder } from '../../../../member/io/sideload/sideload-sources.ts';
import { sourceFolder } from '../../../../member/io/sideload/source-folder.ts';

export interface ProjectSideload {
  readonly folders: SideloadFolders;
  /** One for each source that is not read. */
  readonly warnings: readonly string[];
}

/**
 * `dir` is the project's folder, or undefined if the script has none.
 * @throws if a file there has an error, as a member refuses to start the task then.
 */
export function projectSideload(dir: string | undefined, script: string, json: object): ProjectSideload {
  const folders = new Map<string, SideloadFiles>();
  const warnings: string[] = [];
  for (const source of sourcesIn(script, json)) {
    const path = sourceFolder(source);
    const copy = path.ok && dir !== undefined ? copyOf(path.value, dir) : undefined;
    if (copy === undefined) {
      const advice = path.ok
        ? `Put its files in the project's folder sideload/${partsOf(path.value).at(-1) ?? ''}`
        : '';
      warnings.push(`sideload uses only its defaults, because ${source} is not read. ${advice}`.trim());
      continue;
    }
    const files = readFolder(copy, unlogged);
    if (!files.ok) throw new Error(files.error);
    folders.set(source, files.value);
  }
  return { folders, warnings };
}

/** The copies that these files' tasks read. One on the ignore list is only for tests, and is left out. */
export function sideloadCopies(
  dir: string,
  files: readonly ProjectFile[],
  isIgnored: (path: string) => boolean,
): readonly SideloadCopy[] {
  const sources = files.flatMap(({ definition }) => {
    const { script, vars = {}, status } = definition?.body ?? {};
    return status === 'enabled' && String(script).includes('sideload') ? sourcesIn(String(script), Object(vars)) : [];
  });
  return [...new Set(sources)].flatMap((source): SideloadCopy[] => {
    const path = sourceFolder(source);
    const folder = path.ok ? copyOf(path.value, dir) : undefined;
    if (folder === undefined) return [];
    const copy = relative(dir, folder).replaceAll(sep, '/');
    if (isIgnored(copy)) return [];
    const read = readFolder(folder, unlogged);
    if (!read.ok) return [{ source, copy, files: {}, error: read.error }];
    return [{ source, copy, files: fileDigests(read.value), olderFiles: olderFileDigests(read.value) }];
  });
}

const unlogged = { info: () => undefined, error: () => undefined };

export function sideloadNodes(script: string, json: object): readonly SideloadNode[] {
  const vars = jsonVars(json as WireValue);
  const defined = vars.ok ? definePipeline(script, { vars: vars.value }) : vars;
  return defined.ok ? defined.value.nodes.filter((node) => node instanceof SideloadNode) : [];
}

function sourcesIn(script: string, json: object): readonly string[] {
  return [...new Set(sideloadNodes(script, json).map((node) => node.source))];
}

const partsOf = (path: string): readonly string[] => path.split(/[\\/]/).filter((part) => part !== '');

/** The folder itself if it is in the project. Otherwise the one that shares the longest end of its path. */
function copyOf(path: string, dir: string): string | undefined {
  const parts = partsOf(path);
  const ends = parts.flatMap((_, at) => [join(dir, ...parts.slice(at)), join(dir, 'sideload', ...parts.slice(at))]);
  const root = fs.realpathSync(dir);
  return [path, ...ends].find((folder) => isInside(fs, root, folder) && fs.statSync(folder).isDirectory());
}
