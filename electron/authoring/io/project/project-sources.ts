/** Decides which files of a project are loaded, and as what. */
import fs from 'node:fs';
import type { IgnoredFile } from '../../../../member/api/project.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import {
  isFlatPath,
  isInside,
  isLeftOver,
  isProjectPath,
  isSilencePath,
  loadFolderOf,
  pathsBelow,
  queryDataEnding,
  settingsFile,
  testEnding,
  unloadedFolderOf,
} from '../../../../member/base/files/project-files.ts';
import { readTextFile } from '../../../../member/base/files/text-file.ts';
import { handlerDefinition } from '../../../../member/tasks/load/definition.ts';
import { isTestFile } from '../../../../member/tasks/load/loaded-file.ts';
import { ignoreTest, noSettings, readSettings, type ProjectSettings } from './project-settings.ts';
import {
  broken,
  documentOf,
  fileOf,
  idOf,
  isScript,
  skippedParts,
  stemOf,
  type CheckedFile,
  type Source,
} from './source-file.ts';

export interface ListOptions {
  /** Texts to use instead of what is on disk, by path. */
  readonly drafts?: Readonly<Record<string, string>>;
  /** See `pathsBelow`. */
  readonly mostFolders?: number;
}

export interface Sources {
  /** Those in the layout of `[load]` come first, so that they win if an ID is taken twice. */
  readonly sources: readonly Source[];
  readonly environments: readonly Source[];
  readonly settings: ProjectSettings;
  /** The file with the settings, and the files that can't be read. */
  readonly others: readonly CheckedFile[];
  readonly ignored: readonly IgnoredFile[];
  /** The documents that define nothing. `sideload` nodes may read them. */
  readonly data: readonly string[];
}

export const onIgnoreList = `${settingsFile} ignores it`;

/** @throws if the folder can't be read. */
export function projectSources(dir: string, { drafts, mostFolders }: ListOptions): Sources {
  const root = fs.realpathSync(dir);
  const all = pathsBelow(fs, dir, mostFolders);
  const paths = all.filter(mayBeMeant);
  const [found, others, ignored] = [[] as Source[], [] as CheckedFile[], [] as IgnoredFile[]];
  const scripts = new Set(paths.filter((path) => isScript({ path })).map(stemOf));
  const data: string[] = [];
  const read = (path: string): { readonly text: string; readonly error?: string; readonly isLink?: true } => {
    if (!isInside(fs, root, `${dir}/${path}`))
      return { text: '', error: 'it is a link that leaves the project', isLink: true };
    try {
      return { text: drafts?.[path] ?? readTextFile(fs, `${dir}/${path}`).text };
    } catch (error) {
      return { text: '', error: errorText(error) };
    }
  };
  const own = paths.includes(settingsFile)
    ? { path: settingsFile, kind: 'settings' as const, ...read(settingsFile) }
    : null;
  const settings = own && readSettings(own);
  const problem = own?.error ?? (settings?.ok === false ? settings.error : undefined);
  if (own !== null) others.push(problem === undefined ? fileOf(own, null, skippedParts(own)) : broken(own, problem));
  const isIgnored = ignoreTest(settings?.ok === true ? settings.value : noSettings);
  for (const path of paths.filter((one) => one !== settingsFile)) {
    const { text, error, isLink = false } = isLeftOver(path) ? { text: '' } : read(path);
    const kind = kindOf(path, text, scripts);
    const reason = isIgnored(path) ? onIgnoreList : skipReason(path, kind, problem !== undefined);
    const isDisabled = !isIgnored(path) && nameProblem(path) === undefined && unloadedFolderOf(path) === 'disabled';
    if (kind === undefined && !isLeftOver(path)) data.push(path);
    if (reason === undefined && kind !== undefined && !isLink) {
      if (error === undefined) found.push({ path, text, kind });
      else others.push(broken({ path, text, kind }, error));
    } else if (kind !== undefined || isLeftOver(path) || !/(^|\/)(sideload|tests)\//.test(path))
      ignored.push({
        path,
        reason: reason ?? error ?? 'it is not a task, template or handler',
        defines: isLeftOver(path) ? null : definedBy(path, text, kind),
        ...(!isIgnored(path) && isStrayWindow(path, text) && { isStrayWindow: true }),
        ...(isDisabled && (kind === 'task' || kind === 'handler') ? { isDisabled: true } : {}),
      });
  }
  return {
    sources: found
      .filter(({ kind }) => kind !== 'settings')
      .toSorted((a, b) => Number(isFlatPath(b.path)) - Number(isFlatPath(a.path))),
    environments: found.filter(({ kind }) => kind === 'settings'),
    settings: settings?.ok === true ? settings.value : noSettings,
    others,
    ignored: [
      ...ignored,
      ...linkedFolders(
        dir,
        all.filter((path) => !mayBeMeant(path) && !isIgnored(path)),
      ),
    ],
    data,
  };
}

function isStrayWindow(path: string, text: string): boolean {
  return (
    unloadedFolderOf(path) === undefined &&
    [/^match:/m, /^reason:/m, /^(weekly|start):/m].every((key) => key.test(text))
  );
}

/** A link that leads nowhere may be a folder that is missing from this checkout. */
function linkedFolders(dir: string, paths: readonly string[]): readonly IgnoredFile[] {
  const isLinkedFolder = (path: string): boolean =>
    fs.lstatSync(`${dir}/${path}`, { throwIfNoEntry: false })?.isSymbolicLink() === true &&
    (!fs.existsSync(`${dir}/${path}`) || fs.statSync(`${dir}/${path}`).isDirectory());
  return paths
    .filter((path) => unloadedFolderOf(`${path}/`) === undefined && !/(^|\/)(node_modules$|sideload\b)/.test(path))
    .filter(isLinkedFolder)
    .map((path) => ({ path, reason: 'links to folders are not followed', defines: null, isUnread: true }));
}

/** Whether somebody may expect this file to be loaded. Other tools keep their YAML in hidden files and folders. */
function mayBeMeant(path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (/\.tick(script)?\b/i.test(name)) return true;
  const isHidden = /(^|\/)\./.test(path) && loadFolderOf(path) === undefined;
  return /\.(ya?ml|json)\b/i.test(name) && !isHidden && !queryDataEnding.test(path);
}

/** Outside `tasks/` and `handlers/`, a document's keys say what it is. Undefined if the file defines nothing. */
function kindOf(path: string, text: string, scripts: ReadonlySet<string>): Source['kind'] | undefined {
  if (isTestFile(path, text)) return 'test';
  if (/^environments\/[^/]+\.ya?ml$/.test(path)) return 'settings';
  const folder = loadFolderOf(path);
  if (isScript({ path })) return folder === 'templates' ? 'template' : folder === 'handlers' ? undefined : 'task';
  if (!isProjectPath(path) || /(^|\/)sideload\//.test(path)) return undefined;
  if (isSilencePath(path)) return 'silence';
  if (folder === 'tasks' || folder === 'handlers') return folder === 'tasks' ? 'task' : 'handler';
  const has = (key: string): boolean =>
    new RegExp(`^(?:${key}|[ \\t]*(?:\\{\\s*)?"${key}")\\s*:|, *"${key}" *:`, 'im').test(text);
  if (has('template-id') || (scripts.has(stemOf(path)) && ['vars', 'dbrps', 'members', 'status'].some(has)))
    return 'task';
  return has('topic') && has('kind') ? 'handler' : undefined;
}

function skipReason(path: string, kind: Source['kind'] | undefined, isUnsure: boolean): string | undefined {
  const problem = nameProblem(path);
  if (problem !== undefined) return problem;
  const folder = unloadedFolderOf(path);
  if (kind === 'settings' || (kind === 'test' && folder?.startsWith('.') !== true)) return undefined;
  if (folder !== undefined) return `it is in ${folder}/`;
  if (kind === undefined || isFlatPath(path)) return undefined;
  // Without its ignore list, a project would load its archive.
  return isUnsure ? `${settingsFile} has an error` : undefined;
}

function nameProblem(path: string): string | undefined {
  if (isLeftOver(path)) return 'it is a hidden file or a backup';
  const isRead = /\.(tick|ya?ml|json)$/.test(path) || testEnding.test(path);
  return isRead ? undefined : 'its name must end in .tick, .yaml, .yml or .json, in lower case';
}

function definedBy(path: string, text: string, kind: Source['kind'] | undefined): IgnoredFile['defines'] {
  const id = idOf(path).replace(/\.(tick|ya?ml|json)$/i, '');
  if (kind === 'test' || kind === 'settings' || kind === 'silence') return null;
  if (kind !== 'handler' && loadFolderOf(path) !== 'handlers') return { isHandler: false, id };
  const document = documentOf({ path, text });
  const handler = document.ok ? handlerDefinition(document.value) : document;
  const isKnown = handler.ok && handler.value.id !== '' && skippedParts({ path, text }).length === 0;
  return { isHandler: true, id: isKnown ? handler.value.id : null };
}
