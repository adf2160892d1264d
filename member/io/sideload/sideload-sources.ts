/**
 * The folders that `sideload` nodes read. All nodes that name a folder share its values. Files are read only when such
 * a task starts or on a reload, so points never wait for the disk. If that fails, the previous values stay. Sources
 * that are not folders go to `web-sources.ts`.
 */
import fs, { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { sizeLimits } from '../../base/files/size-limits.ts';
import { withWarnings } from '../../base/files/text-checks.ts';
import type { DecodedText } from '../../base/files/text-decoding.ts';
import { readTextFile } from '../../base/files/text-file.ts';
import type { SideloadFiles, SideloadPort } from '../../pipeline/ports/node-ports.ts';
import type { Logger } from '../log/log.ts';
import { laterDocuments } from '../documents/go-yaml.ts';
import { readValues, syntaxOf, type Values } from './read-values.ts';
import { sourceFolder } from './source-folder.ts';
import { createWebSources, isWebSource, type WebAccess } from './web-sources.ts';

export interface SideloadSources extends SideloadPort {
  /** Reloads all open sources. The error names the first source that failed. */
  reload(): Promise<Result<void, string>>;
  /** The folders that running tasks read, as they were last read. `source` is as a script names the folder. */
  loaded(): readonly { readonly source: string; readonly files: SideloadFiles }[];
}

interface Shared {
  files: SideloadFiles;
  users: number;
  readonly urls: Set<string>;
  /** Until then, a task that starts takes the values as they are. */
  restsUntilMs: number;
}

/** Hundreds of tasks may start together, so a folder that takes longer than this is read for a tenth of the time at most. */
const quickReadMs = 5;

export function createSideloadSources(
  logger: Logger,
  access: WebAccess,
  nowMs = (): number => performance.now(),
): SideloadSources {
  const web = createWebSources(access);
  const open = new Map<string, Shared>();

  function refresh(folder: string, shared: Shared): Result<void, string> {
    const startMs = nowMs();
    const files = readFolder(folder, logger);
    const endMs = nowMs();
    shared.restsUntilMs = endMs + 10 * (endMs - startMs - quickReadMs);
    if (!files.ok) return files;

    shared.files = files.value;
    return ok(undefined);
  }

  return {
    open(url, loaded) {
      if (isWebSource(url)) return web.open(url, loaded);
      const named = sourceFolder(url);
      if (!named.ok) return named;
      // Different ways of writing a path must map to the same source.
      const folder = resolve(named.value);
      const shared = open.get(folder) ?? { files: new Map(), users: 0, urls: new Set(), restsUntilMs: 0 };
      const read = nowMs() >= shared.restsUntilMs ? refresh(folder, shared) : ok(undefined);
      if (!read.ok) {
        if (shared.users === 0) return read;
        logger.error('a task starts with the earlier sideload values', ['err', read.error]);
      }

      open.set(folder, shared);
      shared.users++;
      shared.urls.add(url);
      return ok(sourceOf(shared, () => open.delete(folder)));
    },
    loaded: () => [...open.values()].flatMap(({ urls, files }) => Array.from(urls, (source) => ({ source, files }))),
    async reload() {
      let [failure] = await web.reload();
      for (const [folder, shared] of open) {
        const read = refresh(folder, shared);
        if (!read.ok) failure ??= `failed to update source ${JSON.stringify(folder)}: ${read.error}`;
      }
      return failure === undefined ? ok(undefined) : err(failure);
    },
  };
}

function sourceOf(shared: Shared, forget: () => void): { files(): SideloadFiles; close(): void } {
  let isClosed = false;
  return {
    files: () => shared.files,
    close() {
      if (isClosed) return;
      isClosed = true;
      shared.users--;
      if (shared.users === 0) forget();
    },
  };
}

export function readFolder(folder: string, logger: Reading['logger']): Result<SideloadFiles, string> {
  const files = new Map<string, Values>();
  const problem = readInto({ files, folder, logger }, '');
  return problem === undefined
    ? ok(files)
    : err(`failed to update sideload cache for source ${JSON.stringify(folder)}: ${problem}`);
}

interface Reading {
  readonly files: Map<string, Values>;
  readonly folder: string;
  readonly logger: Pick<Logger, 'info' | 'error'>;
}

function readInto(reading: Reading, below: string): string | undefined {
  let entries;
  try {
    entries = readdirSync(join(reading.folder, below), { withFileTypes: true });
  } catch (error) {
    return fileProblem(error);
  }
  entries.sort((a, b) => (a.name < b.name ? -1 : 1));
  for (const entry of entries) {
    // Editors and Git leave hidden files. Kubernetes keeps a ConfigMap's files in a hidden folder, and links to them.
    if (entry.name.startsWith('.')) continue;

    const path = below === '' ? entry.name : `${below}/${entry.name}`;
    const problem = isFolder(entry, join(reading.folder, path)) ? readInto(reading, path) : readFile(reading, path);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Follows only the links that Kubernetes makes, because others could form a loop. */
function isFolder(entry: fs.Dirent, path: string): boolean {
  if (!entry.isSymbolicLink()) return entry.isDirectory();
  return fs.existsSync(path) && fs.statSync(path).isDirectory() && fs.readlinkSync(path).startsWith('..data');
}

function readFile({ files, folder, logger }: Reading, path: string): string | undefined {
  const full = join(folder, path);
  const syntax = syntaxOf(path);
  if (syntax === undefined)
    logger.info(
      'skipping sideload file',
      ['file', full],
      ['reason', 'its name must end in .yaml, .yml or .json, in lower case'],
    );
  let read: DecodedText = { text: '', warnings: [] };
  try {
    if (syntax !== undefined) read = readTextFile(fs, full, { syntax, limitBytes: sizeLimits.sideloadFileBytes });
  } catch (error) {
    return `failed to read values file ${JSON.stringify(full)}: ${fileProblem(error)}`;
  }
  const values = readValues(full, read.text);
  if (!values.ok) return withWarnings(values.error, read.warnings);
  for (const warning of [...read.warnings, ...(syntax === 'yaml' ? laterDocuments(read.text) : [])])
    logger.error('check this file', ['file', full], ['warning', warning]);
  files.set(path, values.value);
  return undefined;
}

/** Formats the error as Go does: `lstat /path: no such file or directory`. */
function fileProblem(error: unknown): string {
  const message = errorText(error);
  const known = /^E[A-Z]+: ([^,]*), (\w+)(?: '(.*)')?$/.exec(message);
  if (known === null) return message;
  const [, what = '', call = '', path = ''] = known;
  return `${call === 'scandir' ? 'lstat' : call} ${path}: ${what}`;
}
