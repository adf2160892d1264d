/**
 * `[load]` creates and updates templates, tasks and handlers from files in a folder, as the API does. It removes them
 * when their files are gone. Loading stops at the first file that can't be loaded, and then nothing is removed. The
 * error contains the file name and the API's message. At startup, such an error keeps the member from starting.
 * Messages match Kapacitor 1.5.4's, but these rules differ:
 *
 * - Tasks and templates that have not changed since they were last loaded are left alone. This matters because
 *   `logrotate` may send SIGHUP every night, and a restarted task loses its windows.
 * - A handler whose file is gone is removed regardless of its topic's name.
 * - Once an item is removed, it is no longer tracked. If someone later creates one with the same name, it is kept.
 * - If the whole folder is missing, nothing is removed, because this is probably a mistake.
 * - In a cluster, a handler change is retried until the topic's owners are alive and this member's clock is correct.
 */
import fs, { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { HandlerSpec } from '../../alerts/event.ts';
import { errorText } from '../../base/error-text.ts';
import { err, ok, type Result } from '../../base/result.ts';
import type { StoreWrite } from '../../base/store.ts';
import type { DecodedText } from '../../base/text-decoding.ts';
import { readTextFile } from '../../base/text-file.ts';
import {
  handlerDefinition,
  handlerKeys,
  ignoredKeys,
  taskDefinition,
  taskKeys,
  type LoadedHandler,
} from '../../tasks/load/definition.ts';
import {
  filesToLoad,
  loadFolders,
  skipReason,
  type LoadedFile,
  type LoadFolder,
} from '../../tasks/load/loaded-file.ts';
import { itemKey, itemOfRow, loadTable, rowOfItem, type LoadedItem } from '../../tasks/load/loaded-items.ts';
import { plainJson, type WireObject } from '../../base/wire-value.ts';
import type { TaskApi } from '../tasks/task-api.ts';
import { createTopicHandler, replaceTopicHandler, type TopicHandlers } from '../handlers/topic-handlers.ts';
import type { Logger } from '../log/log.ts';
import type { DurableStore } from '../store/lmdb-store.ts';
import { laterDocuments } from '../yaml/go-yaml.ts';
import { readDocument } from './read-document.ts';

export interface LoadOptions {
  /** An absolute path. */
  readonly dir: string;
  readonly tasks: Omit<TaskApi, 'view'>;
  readonly topics: TopicHandlers;
  readonly store: Pick<DurableStore, 'rows' | 'commit'>;
  readonly logger: Logger;
  readonly retryMs?: number;
}

type Done = Result<void, string>;

const done: Done = ok(undefined);
const defaultRetryMs = 5_000;

export class LoadService {
  private readonly options: LoadOptions;
  private readonly items = new Map<string, LoadedItem>();
  /**
   * For each task or template: its text at the last load, and the object created from it. If neither has changed, the
   * next load skips it.
   */
  private readonly results = new Map<string, { readonly text: string; readonly made: unknown }>();
  /** The items defined by the files in the current load. */
  private seen = new Set<string>();
  /** Handler changes to retry later, by handler key. They failed for a temporary reason (see `mustWait`). */
  private readonly waiting = new Map<string, () => Promise<Done>>();
  private retry: NodeJS.Timeout | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private isClosed = false;
  private errors = 0;
  private lastError: string | null = null;

  constructor(options: LoadOptions) {
    this.options = options;
    for (const [key, row] of options.store.rows(loadTable)) {
      const item = itemOfRow(row);
      if (item === undefined) options.logger.error('ignoring an unreadable row in the store', ['row', key]);
      else this.items.set(itemKey(item), item);
    }
  }

  /** Number of failed loads. */
  get errorCount(): number {
    return this.errors;
  }

  /**
   * Warns about a failed reload. The failure is otherwise easy to miss: the member keeps running for now, but the same
   * error would prevent its next start.
   */
  warnings(): readonly string[] {
    if (this.lastError === null) return [];
    const advice = 'correct it and reload, or this member may not start again';
    return [`the [load] folder could not be loaded: ${this.lastError}; ${advice}`];
  }

  /** Resolves when everything is loaded, or at the first error. Only one load runs at a time. */
  load(): Promise<Done> {
    const loaded = this.queue.then(() => this.loadNow());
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
    this.waiting.clear();
    this.lastError = null;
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
    const loaded = names.ok ? await this.loadFolders() : names;
    if (!loaded.ok) return this.failed('failed to load new files', loaded.error);
    const removed = await this.removeMissing();
    return removed.ok ? removed : this.failed('failed to remove missing', removed.error);
  }

  private failed(message: string, error: string): Done {
    this.errors++;
    this.lastError = error;
    this.options.logger.error(message, ['err', error]);
    return err(error);
  }

  private async loadFolders(): Promise<Done> {
    for (const folder of loadFolders) {
      this.options.logger.debug(`loading ${folder}`);
      const loaded = await this.loadFolder(folder);
      if (!loaded.ok) return folder === 'tasks' ? err(`failed to load tasks: ${loaded.error}`) : loaded;
    }
    return done;
  }

  private async loadFolder(folder: LoadFolder): Promise<Done> {
    const dir = join(this.options.dir, folder);
    const names = listFolder(dir);
    if (names === undefined) return done;
    if (!names.ok) return names;
    for (const name of names.value.folders) this.skip(dir, name, 'subfolders are not loaded');
    for (const name of names.value.files) this.skip(dir, name, skipReason(folder, name));
    for (const file of filesToLoad(folder, names.value.files)) {
      const path = join(dir, file.name);
      this.options.logger.debug('loading object from file', ['object', objectOf(file)], ['file', path]);
      const loaded = await this.loadFile(file, path);
      if (!loaded.ok) return err(`failed to load file ${path}: ${loaded.error}`);
    }
    return done;
  }

  /** Hidden files, such as `.gitkeep`, are not worth a line in the log. */
  private skip(dir: string, name: string, reason: string | undefined): void {
    if (reason !== undefined && !name.startsWith('.'))
      this.options.logger.info('skipping file', ['file', join(dir, name)], ['reason', reason]);
  }

  private warn(path: string, warnings: readonly string[]): void {
    for (const warning of warnings) this.options.logger.error('check this file', ['file', path], ['warning', warning]);
  }

  private async loadFile(file: LoadedFile, path: string): Promise<Done> {
    const read = readText(path, file.format);
    if (!read.ok) return read;
    const { text, warnings } = read.value;
    this.warn(path, warnings);
    if (file.folder !== 'handlers' && file.id === '') return err('the file has no name before its extension');
    if (file.folder === 'handlers') return this.loadText(file, path, text);
    const { folder, id } = file;
    const key = itemKey({ folder, topic: '', id });
    const held = (): unknown => this.options.tasks.catalog()[folder].get(id);
    const before = this.results.get(key);
    if (before?.text === text && before.made === held()) return this.loaded({ folder, topic: '', id });
    const loaded = await this.loadText(file, path, text);
    if (loaded.ok) this.results.set(key, { text, made: held() });
    return loaded;
  }

  private async loadText(file: LoadedFile, path: string, text: string): Promise<Done> {
    if (file.folder === 'templates') return this.loadTemplate(file.id, text);
    if (file.format === 'tick') return this.loadTask(file.id, { script: text });
    const document = readDocument(file.format, text);
    const unreadable = (error: string): Done =>
      err(`failed to unmarshal ${file.format} task vars file ${JSON.stringify(path)}: ${error}`);
    if (!document.ok) return unreadable(document.error);
    if (file.format === 'yaml') this.warn(path, laterDocuments(text));
    // A task's ID comes from the file name, but `kapacitor define -file` accepts the same file with an `id`.
    this.warn(path, ignoredKeys(document.value, text, file.folder === 'tasks' ? ['id', ...taskKeys] : handlerKeys));
    if (file.folder === 'tasks') {
      const body = taskDefinition(document.value);
      return body.ok ? this.loadTask(file.id, body.value) : unreadable(body.error);
    }
    const handler = handlerDefinition(document.value);
    return handler.ok ? this.loadHandler(handler.value) : unreadable(handler.error);
  }

  private async loadTemplate(id: string, script: string): Promise<Done> {
    const { tasks } = this.options;
    const isKnown = tasks.catalog().templates.has(id);
    const made = await (isKnown ? tasks.patchTemplate(id, { script }) : tasks.createTemplate({ id, script }));
    if (!made.ok) return err(`failed to create template: ${made.error.message}`);
    return this.loaded({ folder: 'templates', topic: '', id });
  }

  /** Creates a task, or updates and restarts it if it already exists. */
  private async loadTask(id: string, body: WireObject): Promise<Done> {
    const { tasks } = this.options;
    if (!tasks.catalog().tasks.has(id)) {
      const made = await tasks.createTask({ ...body, id, status: 'enabled' });
      if (!made.ok) return err(`failed to create task: ${made.error.message}`);
    } else {
      const changed = await tasks.patchTask(id, body);
      if (!changed.ok) return err(`failed to create task: ${changed.error.message}`);
      for (const status of ['disabled', 'enabled']) {
        const switched = await tasks.patchTask(id, { status });
        if (!switched.ok) return err(switched.error.message);
      }
    }
    return this.loaded({ folder: 'tasks', topic: '', id });
  }

  private async loadHandler(handler: LoadedHandler): Promise<Done> {
    const item: LoadedItem = { folder: 'handlers', topic: handler.topic, id: handler.id };
    const made = await this.orLater(itemKey(item), () => this.setHandler(handler));
    return made.ok ? this.loaded(item) : made;
  }

  private async setHandler({ topic, id, body }: LoadedHandler): Promise<Done> {
    const { topics } = this.options;
    const held = topics.handlers.get(topic, id);
    // Skip an unchanged definition, because replacing it would require confirmation from every owner.
    if (held !== undefined && isSame(held, body)) return done;
    const made =
      held === undefined
        ? await createTopicHandler(topic, body, topics)
        : await replaceTopicHandler({ topic, id }, body, topics);
    return made.ok ? done : err(made.error.message);
  }

  private async loaded(item: LoadedItem): Promise<Done> {
    const key = itemKey(item);
    this.seen.add(key);
    if (this.items.has(key)) return done;
    this.items.set(key, item);
    return this.commit([{ table: loadTable, key, value: rowOfItem(item) }]);
  }

  private commit(writes: readonly StoreWrite[]): Promise<Done> {
    return this.options.store.commit({ durability: 'sync', writes });
  }

  /** Tasks are removed before their templates, as in 1.5.4. */
  private async removeMissing(): Promise<Done> {
    for (const folder of ['tasks', 'templates', 'handlers'] as const) {
      for (const [key, item] of this.items) {
        if (item.folder !== folder || this.seen.has(key)) continue;
        const removed = await this.orLater(key, () => this.remove(key, item));
        if (!removed.ok) return removed;
      }
    }
    return done;
  }

  private async remove(key: string, { folder, topic, id }: LoadedItem): Promise<Done> {
    const { tasks, topics } = this.options;
    const removed = await (folder === 'tasks'
      ? tasks.deleteTask(id)
      : folder === 'templates'
        ? tasks.deleteTemplate(id)
        : topics.handlers.delete(topic, id));
    if (!removed.ok) return err(removed.error.message);
    this.items.delete(key);
    return this.commit([{ table: loadTable, key, value: null }]);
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
      else this.failed('failed to load new files', result.error);
    }
    if (this.waiting.size > 0) this.scheduleRetry();
  }
}

/**
 * Whether a handler change failed because one of the topic's owners is not responding or this member's clock is wrong
 * (rule D24).
 */
function mustWait(error: string): boolean {
  return /could not verify liveness of topic owners|the clock of this member is/.test(error);
}

/** The term that Kapacitor 1.5.4 logs for the kind of object this file defines. */
function objectOf({ folder, content }: LoadedFile): string {
  if (folder === 'tasks') return content === 'script' ? 'task' : 'template task';
  return folder === 'templates' ? 'template' : 'handler';
}

/** Names of the files and subfolders in a folder. Undefined if there is no such folder. */
function listFolder(dir: string): Result<Record<'files' | 'folders', readonly string[]>, string> | undefined {
  try {
    const entries = readdirSync(dir, { withFileTypes: true });
    const named = (isFolder: boolean): readonly string[] =>
      entries.filter((entry) => entry.isDirectory() === isFolder).map(({ name }) => name);
    return ok({ files: named(false), folders: named(true) });
  } catch (error) {
    return isMissing(error) ? undefined : err(`open ${dir}: ${errorText(error)}`);
  }
}

function readText(path: string, syntax: LoadedFile['format']): Result<DecodedText, string> {
  try {
    return ok(readTextFile(fs, path, { syntax }));
  } catch (error) {
    return err(`failed to open file ${path}: ${errorText(error)}`);
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}

function isSame(held: HandlerSpec, { kind, match, options }: WireObject): boolean {
  if (held.kind !== kind || held.match !== match || options === undefined) return false;
  return isDeepStrictEqual(held.options, plainJson(options));
}
