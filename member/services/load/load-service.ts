/**
 * `[load]` creates and updates templates, tasks and handlers from files in a folder, as the API does. It removes them
 * when their files are gone. A file that can't be loaded is a warning until it is corrected: the other files load, and
 * what it defined before stays as it is.
 * Messages match Kapacitor 1.5.4's, but these rules differ:
 *
 * - A file replaces its task. So a folder that is valid as a whole loads, whatever was loaded before.
 * - Tasks and templates that have not changed since they were last loaded are left alone. This matters because
 *   `logrotate` may send SIGHUP every night, and a restarted task loses its windows.
 * - A file that has not changed doesn't undo what the API has changed, disabled or deleted (rule D52).
 * - A handler whose file is gone is removed regardless of its topic's name.
 * - Once an item is removed, it is no longer tracked. If someone later creates one with the same name, it is kept.
 * - If the whole folder is missing, nothing is removed, because this is probably a mistake.
 * - In a cluster, a handler change is retried until the topic's owners are alive and this member's clock is correct.
 */
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { LoadedDefinition } from '../../api/loaded.ts';
import { digest } from '../../base/bytes/digest.ts';
import { isErrorOf } from '../../base/errors/error-words.ts';
import { grouped } from '../../base/values/grouped.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { StoreWrite } from '../../base/cores/store.ts';
import { definitionDigest } from '../../cluster/replaced-definitions.ts';
import type { Warning } from '../../health/warnings/warning.ts';
import type { CatalogChange } from '../../tasks/catalog.ts';
import {
  handlerDefinition,
  handlerKeys,
  ignoredKeys,
  taskDefinition,
  taskKeys,
  type LoadedHandler,
} from '../../tasks/load/definition.ts';
import { contentDigest, statesTable, stateWrites } from '../../tasks/load/edits.ts';
import {
  filesToLoad,
  isTestFile,
  loadFolders,
  skipReason,
  type LoadedFile,
  type LoadFolder,
} from '../../tasks/load/loaded-file.ts';
import {
  itemKey,
  itemKinds,
  itemOfRow,
  loadTable,
  rowOfItem,
  type CatalogItem,
  type LoadedItem,
} from '../../tasks/load/loaded-items.ts';
import type { Task, Template } from '../../tasks/task.ts';
import type { TaskApi } from '../tasks/task-api.ts';
import { readSpec, type TopicHandlers } from '../handlers/topic-handlers.ts';
import type { Logger } from '../../io/log/log.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';
import { laterDocuments } from '../../io/documents/go-yaml.ts';
import { CatalogLoader } from './catalog-loader.ts';
import { loadWarnings, type LoadProblem } from './load-problems.ts';
import { LoadedEdits, type EditSources } from './loaded-edits.ts';
import { offNotes } from './off-notes.ts';
import { readDocument } from './read-document.ts';
import { listFolder, readText } from './read-folder.ts';
import { setHandler } from './set-handler.ts';

export interface LoadOptions extends EditSources {
  /** An absolute path. */
  readonly dir: string;
  readonly tasks: Omit<TaskApi, 'view'>;
  /** Its changes must count as those of files, not as edits. */
  readonly topics: TopicHandlers & EditSources['topics'];
  readonly store: Pick<DurableStore, 'row' | 'rows' | 'commit'>;
  readonly logger: Logger;
  /** Called when an item has been deleted because its file is gone. */
  readonly onDeleted: (item: LoadedItem) => void;
  readonly retryMs?: number;
}

/** The cluster's shared tasks and templates. A file with the same ID only covers them (rule D46). */
interface CoveredItems {
  /** Puts the shared version in the place of a file's. Resolves to false if there is none. */
  uncover(kind: 'tasks' | 'templates', id: string): Promise<Result<boolean, string>>;
  noteLoaded(): void;
}

/** A file that has been read. */
interface Source extends LoadedFile {
  readonly path: string;
  readonly text: string;
}

type Done = Result<void, string>;

const done: Done = ok(undefined);
const defaultRetryMs = 5_000;

export class LoadService {
  private readonly options: LoadOptions;
  private readonly edits: LoadedEdits;
  private readonly catalog: CatalogLoader;
  private readonly items = new Map<string, LoadedItem>();
  /**
   * For each task or template: the digest of its files at the last load, and the object created from them. If neither
   * has changed, the next load skips it.
   */
  private readonly results = new Map<string, { readonly file: string; readonly made: Task | Template }>();
  /** The items defined by the files in the current load. */
  private seen = new Set<string>();
  /** The paths of the files in the last load, by item key. Each load makes a new map. */
  private paths: ReadonlyMap<string, string> = new Map();
  private foundPaths = new Map<string, string>();
  /** Handler changes to retry later, by handler key. They failed for a temporary reason (see `mustWait`). */
  private readonly waiting = new Map<string, () => Promise<Done>>();
  private retry: NodeJS.Timeout | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private shared: CoveredItems | undefined;
  private isClosed = false;
  /** False until the load at the member's start has ended. */
  private isReload = false;
  private errors = 0;
  /** What went wrong in the last load. */
  private problems: LoadProblem[] = [];
  /** The folders in which the current load could not tell which items the files define. */
  private unknown = new Set<LoadFolder>();

  constructor(options: LoadOptions) {
    this.options = options;
    this.edits = new LoadedEdits(options);
    this.catalog = new CatalogLoader(options.tasks);
    for (const [key, row] of options.store.rows(loadTable)) {
      const item = itemOfRow(row);
      if (item === undefined) options.logger.error('ignoring an unreadable row in the store', ['row', key]);
      else this.items.set(itemKey(item), item);
    }
  }

  /** The definitions that come from the folder, even if the API has deleted them since. */
  definitions(): readonly LoadedDefinition[] {
    return Array.from(this.items, ([key, item]) => {
      const file = this.paths.get(key);
      return {
        kind: itemKinds[item.folder],
        id: item.id,
        topic: item.folder === 'handlers' ? item.topic : null,
        edited: this.edits.editOf(item) !== null,
        'keeps-edits': true,
        ...(file !== undefined && { file }),
      };
    });
  }

  /** The paths of the files that the last load has found, by `itemKey`. It is the same object until the next load. */
  get files(): ReadonlyMap<string, string> {
    return this.paths;
  }

  /** With `[cluster] share-tasks`, call this before the first load. */
  coverShared(shared: CoveredItems): void {
    this.shared = shared;
  }

  /** What the task service must store with each change, so that an edit outlasts an unchanged file. */
  writesFor(change: CatalogChange): readonly StoreWrite[] {
    return stateWrites(change, (key) => this.items.has(key));
  }

  has(folder: LoadFolder, id: string): boolean {
    return this.items.has(itemKey({ folder, topic: '', id }));
  }

  taskIds(): readonly string[] {
    return [...this.items.values()].flatMap(({ folder, id }) => (folder === 'tasks' ? id : []));
  }

  /** Number of failed loads. */
  get errorCount(): number {
    return this.errors;
  }

  warnings(): readonly Warning[] {
    const off = [...this.items].flatMap(([key, item]) => {
      const edit = this.edits.lastingStop(item);
      return edit === null ? [] : { ...item, edit, path: this.paths.get(key) };
    });
    return [...loadWarnings(this.problems), ...offNotes(off)];
  }

  /** Resolves to the first error, once every file has been tried. Only one load runs at a time. */
  load(): Promise<Done> {
    const loaded = this.queue
      .then(() => this.loadNow())
      .finally(() => {
        this.isReload = true;
        this.shared?.noteLoaded();
      });
    this.queue = loaded.catch(() => undefined);
    return loaded;
  }

  async close(): Promise<void> {
    this.isClosed = true;
    clearTimeout(this.retry);
    await this.queue;
  }

  private async loadNow(): Promise<Done> {
    const { logger } = this.options;
    this.seen = new Set();
    this.foundPaths = new Map();
    this.waiting.clear();
    this.problems = [];
    this.unknown = new Set();
    const names = listFolder(this.options.dir);
    if (names === undefined) {
      logger.info('skipping load: the folder does not exist, so everything loaded before stays', [
        'dir',
        this.options.dir,
      ]);
      return done;
    }
    if (names.ok) {
      const { files, folders } = names.value;
      const others = [...files, ...folders].filter((name) => !loadFolders.some((folder) => folder === name));
      for (const name of others) this.skip(this.options.dir, name, `only ${loadFolders.join('/, ')}/ are loaded`);
    }
    if (names.ok) {
      for (const folder of loadFolders) await this.loadFolder(folder);
      this.paths = this.foundPaths;
      await this.removeMissing();
      for (const problem of await this.catalog.applyTemplates()) this.failed(problem);
    } else this.failed({ error: names.error });
    const [first] = this.problems;
    if (first === undefined) return done;
    this.errors++;
    return err(first.error);
  }

  private failed(problem: LoadProblem, message = 'failed to load new files'): void {
    this.problems.push(problem);
    this.options.logger.error(message, ['err', problem.error]);
  }

  private async loadFolder(folder: LoadFolder): Promise<void> {
    this.options.logger.debug(`loading ${folder}`);
    const dir = join(this.options.dir, folder);
    const names = listFolder(dir);
    if (names === undefined) return;
    if (!names.ok) {
      this.unknown.add(folder);
      return this.failed({ error: errorPrefix(folder) + names.error });
    }
    for (const name of names.value.folders) this.skip(dir, name, 'subfolders are not loaded');
    for (const name of names.value.files) this.skip(dir, name, skipReason(folder, name));

    const sources = filesToLoad(folder, names.value.files).flatMap(
      (file) => this.read(file, join(dir, file.name)) ?? [],
    );
    if (folder === 'handlers') {
      for (const source of sources) await this.apply(source);
      return;
    }

    // A task may have two files, such as `cpu.tick` and `cpu.yaml`.
    for (const [id, files] of grouped(sources, (source) => source.id))
      await this.loadCatalogItem({ folder, topic: '', id }, files);
  }

  /** What the file has defined before stays. */
  private fileFailed({ folder, id, path }: Omit<Source, 'text'>, error: string): void {
    const code = folder === 'tasks' ? 'task-file-broken' : 'file-broken';
    this.failed({
      error: `${errorPrefix(folder)}failed to load file ${path}: ${error}`,
      about: { code, subject: path },
    });
    // A handler's ID is inside its file.
    if (folder === 'handlers') this.unknown.add(folder);
    else this.seen.add(itemKey({ folder, topic: '', id }));
  }

  /** Hidden files, such as `.gitkeep`, are not worth a line in the log. */
  private skip(dir: string, name: string, reason: string | undefined): void {
    if (reason !== undefined && !name.startsWith('.'))
      this.options.logger.info('skipping file', ['file', join(dir, name)], ['reason', reason]);
  }

  private warn(path: string, warnings: readonly string[]): void {
    for (const warning of warnings) this.options.logger.error('check this file', ['file', path], ['warning', warning]);
  }

  /** Undefined if the file defines nothing, or can't be read. */
  private read(file: LoadedFile, path: string): Source | undefined {
    this.options.logger.debug('loading object from file', ['object', objectOf(file)], ['file', path]);
    const read = readText(path, file.format);
    if (!read.ok) {
      this.fileFailed({ ...file, path }, read.error);
      return undefined;
    }

    const { text, warnings } = read.value;
    if (isTestFile(file.name, text)) {
      this.skip(dirname(path), file.name, 'it is a script test');
      return undefined;
    }

    this.warn(path, warnings);
    if (file.folder === 'handlers' || file.id !== '') return { ...file, path, text };

    this.fileFailed({ ...file, path }, 'the file has no name before its extension');
    return undefined;
  }

  private async loadCatalogItem(item: CatalogItem, sources: readonly [Source, ...Source[]]): Promise<void> {
    const key = itemKey(item);
    const file = digest(sources.map(({ text }) => text));
    const last = sources.at(-1) ?? sources[0];
    this.seen.add(key);
    this.foundPaths.set(key, last.path);
    if (this.edits.outdatesFiles(this.items.get(key), file)) return this.logOutdated(last.path);

    const made = this.currentResult(item, file) ?? (await this.applyAll(item, file, sources));
    if (made === undefined) return;

    const recorded = await this.record({ ...item, file, made: contentDigest(made) });
    if (!recorded.ok) this.fileFailed(last, recorded.error);
  }

  /** What the last load has made of the same files. Undefined if it has changed since, or needs its template's new script. */
  private currentResult(item: CatalogItem, file: string): Task | Template | undefined {
    const result = this.results.get(itemKey(item));
    if (result?.file !== file || result.made !== this.held(item)) return undefined;

    const isBehind = 'templateId' in result.made && this.catalog.isUnapplied(result.made.templateId);
    return isBehind ? undefined : result.made;
  }

  /** Resolves to what the files have stored, if anything. A version that can't start is stored all the same. */
  private async applyAll(
    item: CatalogItem,
    file: string,
    sources: readonly Source[],
  ): Promise<Task | Template | undefined> {
    const before = this.held(item);
    let hasFailed = false;
    for (const source of sources) if (!(await this.apply(source))) hasFailed = true;

    const made = this.held(item);
    if (hasFailed) return made === before ? undefined : made;

    if (made !== undefined) this.results.set(itemKey(item), { file, made });
    return made;
  }

  private held({ folder, id }: CatalogItem): Task | Template | undefined {
    return this.options.tasks.catalog()[folder].get(id);
  }

  private logOutdated(path: string): void {
    this.options.logger.info('skipping file', ['file', path], ['reason', 'it is older than a change through the API']);
  }

  /** Resolves to false if the file has a problem. */
  private async apply(source: Source): Promise<boolean> {
    const loaded = await this.loadText(source);
    if (!loaded.ok) this.fileFailed(source, loaded.error);
    return loaded.ok;
  }

  private async loadText(file: Source): Promise<Done> {
    const { path, text } = file;
    if (file.folder === 'templates') return this.catalog.loadTemplate(file.id, text);
    if (file.format === 'tick') return this.catalog.loadTask(file.id, { script: text });
    const document = readDocument(file.format, text);
    const unreadable = (error: string): Done =>
      err(`failed to unmarshal ${file.format} task vars file ${JSON.stringify(path)}: ${error}`);
    if (!document.ok) return unreadable(document.error);
    if (file.format === 'yaml') this.warn(path, laterDocuments(text));
    // A task's ID comes from the file name, but `kapacitor define -file` accepts the same file with an `id`.
    this.warn(path, ignoredKeys(document.value, text, file.folder === 'tasks' ? ['id', ...taskKeys] : handlerKeys));
    if (file.folder === 'tasks') {
      const body = taskDefinition(document.value);
      return body.ok ? this.catalog.loadTask(file.id, body.value) : unreadable(body.error);
    }
    const handler = handlerDefinition(document.value);
    return handler.ok ? this.loadHandler(handler.value, file) : unreadable(handler.error);
  }

  private async loadHandler(handler: LoadedHandler, { path, text }: Source): Promise<Done> {
    const spec = readSpec(handler.topic, handler.body);
    if (!spec.ok) return spec;

    const item: LoadedItem = { folder: 'handlers', topic: handler.topic, id: handler.id };
    const key = itemKey(item);
    const file = { spec: spec.value, fileDigest: digest([text]), isReload: this.isReload };
    this.seen.add(key);
    this.foundPaths.set(key, path);

    // The digest is recorded only once the file is applied. Otherwise a restart would forget a change that still waits.
    const loaded = await this.orLater(key, async () => {
      const isOutdated = this.edits.outdatesHandlerFile(this.items.get(key), file);
      if (isOutdated) this.logOutdated(path);

      const set = isOutdated ? done : await setHandler(handler, this.options.topics);
      return set.ok ? this.record({ ...item, file: file.fileDigest, made: definitionDigest(spec.value) }) : set;
    });
    return loaded.ok && !this.items.has(key) ? this.record(item) : loaded;
  }

  private async record(item: LoadedItem): Promise<Done> {
    const key = itemKey(item);
    if (isDeepStrictEqual(this.items.get(key), item)) return done;

    this.items.set(key, item);
    return this.commit([{ table: loadTable, key, value: rowOfItem(item) }]);
  }

  private commit(writes: readonly StoreWrite[]): Promise<Done> {
    return this.options.store.commit({ durability: 'sync', writes });
  }

  /** Tasks are removed before their templates, as in 1.5.4. */
  private async removeMissing(): Promise<void> {
    for (const folder of ['tasks', 'templates', 'handlers'] as const) {
      // This is a copy, because a removal that fails puts its item back.
      for (const [key, item] of new Map(this.items)) {
        if (item.folder !== folder || this.seen.has(key) || this.unknown.has(folder)) continue;
        const removed = await this.orLater(key, () => this.remove(key, item));
        if (!removed.ok) this.failed({ error: removed.error }, 'failed to remove missing');
      }
    }
  }

  private async remove(key: string, item: LoadedItem): Promise<Done> {
    const uncovered = await this.uncover(key, item);
    if (!uncovered.ok) return uncovered;

    if (!uncovered.value && !this.edits.isOthersHandler(item)) {
      const deleted = await this.deleteItem(item);
      if (!deleted.ok) return err(deleted.error.message);
      this.options.onDeleted(item);
    }

    this.items.delete(key);
    return this.commit([loadTable, statesTable].map((table) => ({ table, key, value: null })));
  }

  private async uncover(key: string, item: LoadedItem): Promise<Result<boolean, string>> {
    if (this.shared === undefined || item.folder === 'handlers') return ok(false);

    // Shared versions are passed over as long as the item counts as loaded.
    this.items.delete(key);
    const uncovered = await this.shared.uncover(item.folder, item.id);
    if (!uncovered.ok || !uncovered.value) this.items.set(key, item);
    return uncovered;
  }

  private deleteItem({ folder, topic, id }: LoadedItem): Promise<Result<unknown, { readonly message: string }>> {
    const { tasks, topics } = this.options;
    if (folder === 'handlers') return topics.handlers.delete(topic, id);
    return folder === 'tasks' ? tasks.deleteTask(id) : tasks.deleteTemplate(id);
  }

  /**
   * Applies a handler change and returns its result. If the failure is temporary (see `mustWait`), this reports success
   * and retries the change later.
   */
  private async orLater(key: string, work: () => Promise<Done>): Promise<Done> {
    const result = await work();
    if (result.ok || !mustWait(result.error)) return result;
    this.options.logger.info('will retry', ['what', key], ['err', result.error]);
    this.waiting.set(key, work);
    this.scheduleRetry();
    return done;
  }

  private scheduleRetry(): void {
    if (this.isClosed || this.retry !== undefined) return;
    this.retry = setTimeout(() => {
      this.retry = undefined;
      this.queue = this.queue.then(() => this.tryAgain());
    }, this.options.retryMs ?? defaultRetryMs);
  }

  private async tryAgain(): Promise<void> {
    for (const [key, work] of this.waiting) {
      if (this.isClosed) return;
      const result = await work();
      if (!result.ok && mustWait(result.error)) continue;
      this.waiting.delete(key);
      if (result.ok) this.options.logger.info('done, after waiting for the cluster', ['what', key]);
      else {
        this.errors++;
        this.failed({ error: result.error });
      }
    }
    if (this.waiting.size > 0) this.scheduleRetry();
  }
}

/**
 * Whether a handler change failed because one of the topic's owners is not responding or this member's clock is wrong
 * (rule D24).
 */
function mustWait(error: string): boolean {
  return isErrorOf('owner-away', error) || isErrorOf('wrong-clock', error);
}

/** As 1.5.4 does. */
function errorPrefix(folder: LoadFolder): string {
  return folder === 'tasks' ? 'failed to load tasks: ' : '';
}

/** The term that Kapacitor 1.5.4 logs for the kind of object this file defines. */
function objectOf({ folder, content }: LoadedFile): string {
  if (folder === 'tasks') return content === 'script' ? 'task' : 'template task';
  return folder === 'templates' ? 'template' : 'handler';
}
