/**
 * Keeps a lab's members in step with a folder (projects.md). A file with an error never reaches a member, so its last
 * good version keeps running. All work goes through one queue, so that changes arrive in their order.
 */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { IgnoredFile, ProjectDefinition, ProjectFile } from '../../../member/api/project.ts';
import { errorText } from '../../../member/base/error-text.ts';
import { settingsFile } from '../../../member/base/project-files.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import type { FollowedFile, ProjectState } from '../../contract/project.ts';
import { commandLine } from '../../contract/shell-word.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { projectDefinitionKey, MemberSync } from '../../deploy/folder/member-sync.ts';
import { folderStamp, fullPath } from '../../deploy/folder/project-folder.ts';
import { ProjectReader } from '../../deploy/folder/project-reader.ts';
import { ownerUrl, runningMembers } from '../lab-context.ts';
import type { LabCore } from '../lab-core.ts';
import { failure, type LabError } from '../lab-error.ts';
import type { RunningLab } from '../running-lab.ts';
import { noProject, readProjectRecord, saveProjectRecord, type ProjectRecord } from './project-record.ts';

type Done = Result<void, LabError>;

const lookEveryMs = 150;
/** Git and editors write several files, or one file in several steps. */
const settleMs = 30;

const nothingSeen: { readonly stamp: Result<string, string> | null; readonly members: string } = {
  stamp: null,
  members: '',
};

export class LabProject {
  private readonly lab: LabCore;
  private readonly reader: ProjectReader;
  private readonly listeners = new Set<(state: ProjectState | null) => void>();
  private readonly members = new Map<string, MemberSync>();
  private record = noProject;
  private files: readonly ProjectFile[] = [];
  private ignored: readonly IgnoredFile[] = [];
  private problem: string | null = null;
  private isBusy = false;
  /** The folder's stamp and the running members when they were last looked at. */
  private seen = nothingSeen;
  private queue: Promise<unknown> = Promise.resolve();
  private timer: NodeJS.Timeout | null = null;

  constructor(lab: LabCore, program: string) {
    this.lab = lab;
    this.reader = new ProjectReader(program);
    lab.store.watch(() => {
      if (lab.isUp !== (this.timer !== null)) this.labChanged();
    });
  }

  get state(): ProjectState | null {
    const { dir, isTrusted, isFollowed, environment } = this.record;
    if (dir === null) return null;
    const { isBusy, problem, ignored } = this;
    return {
      dir,
      name: basename(dir),
      isTrusted,
      isFollowed,
      ...(environment === undefined ? {} : { environment }),
      isBusy,
      problem,
      ...(problem !== null && !existsSync(dir) && { isGone: true }),
      ignored,
      files: this.files.map((file) => this.shown(file)),
    };
  }

  /** Calls the listener at once, and after every change. */
  follow(listener: (state: ProjectState | null) => void): () => void {
    this.listeners.add(listener);
    listener(this.state);
    return () => this.listeners.delete(listener);
  }

  /** Opening the same folder again keeps its trust, and its environment unless one is given. An empty name means none. */
  open(wanted: string, trusts: boolean, given?: string): Promise<Done> {
    const dir = fullPath(wanted);
    const flags = [...(trusts ? ['--trust'] : []), ...(given === undefined ? [] : ['--env', given])];
    return this.change(['project', dir, ...flags], async (running) => {
      const stamp = folderStamp(dir);
      if (!stamp.ok) return failure('not-found', stamp.error);
      const isSame = this.record.dir === dir;
      const isTrusted = trusts || (isSame && this.record.isTrusted);
      const environment = (given ?? (isSame ? this.record.environment : '')) || undefined;
      const read =
        given === undefined || environment === undefined ? null : await this.reader.read({ dir, environment });
      if (read?.ok === false) return failure('not-found', read.error);
      const refusal = this.awayRefusal(isSame, isTrusted);
      if (refusal !== null) return refusal;
      const removed = isSame ? ok(undefined) : await this.removeAll();
      const guarded = removed.ok ? await this.guard(running, isTrusted) : removed;
      if (environment !== this.record.environment) this.seen = nothingSeen;
      if (guarded.ok) await this.keep({ dir, isTrusted, isFollowed: true, environment });
      return guarded;
    });
  }

  /** Removes the project's definitions from the members. Its files stay. */
  close(): Promise<Done> {
    return this.change(['project', '--close'], async (running) => {
      const removed = this.refusalIfAway(() => true) ?? (await this.removeAll());
      return removed.ok ? this.guard(running, true) : removed;
    });
  }

  async setFollowed(isFollowed: boolean): Promise<void> {
    await this.queued(() => this.keep({ isFollowed }));
    await this.refresh();
  }

  /** Reads the folder now, and sends again what has failed. With `isAll`, it compares every file with every member. */
  async refresh(isAll = false): Promise<void> {
    await this.queued(() => {
      for (const member of this.members.values()) member.forget(isAll);
      this.seen = { ...this.seen, members: '' };
      return this.look();
    });
  }

  private async change(words: readonly string[], work: (running: RunningLab) => Promise<Done>): Promise<Done> {
    const done = await this.lab.act(commandLine('kapacitor-lab', ...words), (running) =>
      this.queued(async () => {
        const saved = readProjectRecord(this.lab.plan.dir);
        if (!saved.ok) return failure('refused', saved.error);
        return work(running);
      }),
    );
    await this.refresh();
    return done;
  }

  /**
   * A member that is down catches up when it returns. But a frozen one would not learn in time that alerts now go to
   * the inbox, and no member may keep the tasks of an untrusted folder once they don't.
   */
  private awayRefusal(isSame: boolean, isTrusted: boolean): Done | null {
    const leavesUntrusted = !isSame && isTrusted && this.record.dir !== null && !this.record.isTrusted;
    return this.refusalIfAway(
      (process) => leavesUntrusted || (process === 'frozen' && !isTrusted && !this.lab.plan.isSandboxed),
    );
  }

  private refusalIfAway(matters: (process: string) => boolean): Done | null {
    const away = this.lab.store.state.members.find(({ process }) => process !== 'running' && matters(process));
    if (away === undefined) return null;
    return failure('wrong-state', `${away.name} is ${away.process}; kapacitor-lab fault heal brings it back`);
  }

  /** Sends all alerts to the inbox while an untrusted folder is open. A lab with copied tasks stays that way. */
  private async guard(running: RunningLab, isTrusted: boolean): Promise<Done> {
    const { engine, isSandboxed, isSandboxLiftable } = this.lab.plan;
    if (isTrusted)
      return isSandboxLiftable === true
        ? running.redirectAlerts({ isSandboxed: false, isSandboxLiftable: false })
        : ok(undefined);
    if (engine.kind === 'path')
      return failure(
        'refused',
        "this lab runs another kapacitord, whose alerts can't be sent to the inbox; trust the folder to open it",
      );
    return isSandboxed ? ok(undefined) : running.redirectAlerts({ isSandboxed: true, isSandboxLiftable: true });
  }

  private async removeAll(): Promise<Done> {
    const gone = [...this.record.gone, ...Object.values(this.record.good)];
    [this.files, this.ignored, this.problem, this.seen] = [[], [], null, nothingSeen];
    this.reader.close();
    await this.keep({ ...noProject, gone });
    await this.send();
    const reached = runningMembers(this.lab).map(({ name }) => this.syncOf(name));
    const left = this.record.gone.find((one) => !reached.every((sync) => sync.lacks(one)));
    return left === undefined
      ? ok(undefined)
      : failure('refused', `the ${left.name.kind} ${left.name.id} could not be removed from every member`);
  }

  private labChanged(): void {
    if (this.timer !== null) clearInterval(this.timer);
    this.timer = null;
    if (!this.lab.isUp) return this.reader.close();
    let isLooking = false;
    this.timer = setInterval(() => {
      if (isLooking || this.record.dir === null) return;
      isLooking = true;
      void this.queued(() => this.look()).finally(() => (isLooking = false));
    }, lookEveryMs).unref();
    void this.queued(async () => {
      const saved = readProjectRecord(this.lab.plan.dir);
      if (!saved.ok) this.lab.running?.context.journal.write({ kind: 'trouble', message: saved.error });
      this.record = saved.ok ? saved.value : noProject;
      this.members.clear();
      this.seen = nothingSeen;
    });
  }

  private async look(): Promise<void> {
    const { dir } = this.record;
    if (!this.lab.isUp) return;
    if (dir === null) return this.tell();
    const members = this.lab.store.state.members.map(({ name, pid, process }) => `${name} ${pid} ${process}`).join();
    const [stamp, before] = [folderStamp(dir), this.seen];
    const isChanged = !isDeepStrictEqual(stamp, before.stamp);
    if (!isChanged && members === before.members) return;
    if (isChanged) {
      await pause(settleMs);
      if (!isDeepStrictEqual(folderStamp(dir), stamp)) return this.look();
      const read = stamp.ok ? await this.reader.read({ dir, environment: this.record.environment }) : stamp;
      this.problem = read.ok ? null : read.error;
      if (read.ok) [this.files, this.ignored] = [read.value.files, read.value.ignored];
    }
    this.seen = { stamp, members };
    // What failed while a member was away may work now.
    if (members !== before.members) for (const member of this.members.values()) member.forget(false);
    this.isBusy = this.record.isFollowed && this.problem === null;
    this.tell();
    if (!this.isBusy) return;
    await this.send().catch((error: unknown) => (this.problem = errorText(error)));
    this.isBusy = false;
    this.tell();
  }

  private async send(): Promise<void> {
    const { files, record } = this;
    const defined = new Set(
      files.flatMap(({ definition }) => (definition === null ? [] : [projectDefinitionKey(definition)])),
    );
    // If the settings are broken, subfolders are not read. What they had keeps running, like a broken file's last version.
    const isUnsure = files.some(({ path, error }) => basename(path) === settingsFile && error !== null);
    const unread = isUnsure ? this.ignored.map(({ path }) => ({ path, definition: null })) : [];
    const wanted = [...files, ...unread].flatMap(({ path, definition }) => {
      const kept = definition ?? record.good[path];
      return kept === undefined || (definition === null && defined.has(projectDefinitionKey(kept)))
        ? []
        : [{ path, definition: kept }];
    });
    const keys = new Set(wanted.map(({ definition }) => projectDefinitionKey(definition)));
    const gone = [...record.gone, ...Object.values(record.good)].filter(
      (definition) => !keys.has(projectDefinitionKey(definition)),
    );
    // Tasks need their templates, and their first alert needs its handlers.
    const order = ({ name }: ProjectDefinition): number => ['template', 'handler', 'task'].indexOf(name.kind);
    const { plan } = this.lab;
    const reached = runningMembers(this.lab).flatMap(({ name, api: port }) => {
      const api = retryingClient(ownerUrl(plan, port));
      return api.ok ? [{ sync: this.syncOf(name), api: api.value }] : [];
    });
    // The members of a cluster share their handlers, so they must not all create the same one at once.
    const each = async (
      definition: ProjectDefinition,
      work: (member: (typeof reached)[number]) => Promise<void>,
    ): Promise<void> => {
      if (definition.name.kind === 'handler') for (const member of reached) await work(member);
      else await Promise.all(reached.map(work));
    };
    for (const { path, definition } of wanted.toSorted((a, b) => order(a.definition) - order(b.definition)))
      await each(definition, ({ sync, api }) => sync.define(api, definition, record.good[path]));
    for (const definition of gone.toSorted((a, b) => order(b) - order(a)))
      await each(definition, ({ sync, api }) => sync.remove(api, definition));
    const good = wanted.map(({ path, definition }) => {
      const isAccepted = reached.some(({ sync }) => sync.errorOf(definition) === null);
      const earlier = record.good[path];
      // A task that doesn't start is stored all the same, and must be removed with its file.
      return [
        path,
        isAccepted || earlier === undefined || projectDefinitionKey(earlier) !== projectDefinitionKey(definition)
          ? definition
          : earlier,
      ] as const;
    });
    await this.keep({
      good: Object.fromEntries(good),
      gone: gone.filter((one) => !plan.members.every(({ name }) => this.syncOf(name).lacks(one))),
    });
  }

  private syncOf(name: string): MemberSync {
    // A member that was removed and added again has the same name, but a new ID and no tasks.
    const key = `${name} ${this.lab.store.state.members.find((member) => member.name === name)?.id ?? ''}`;
    const sync = this.members.get(key) ?? new MemberSync();
    this.members.set(key, sync);
    return sync;
  }

  private shown(file: ProjectFile): FollowedFile {
    const { definition, path } = file;
    const errors = this.lab.plan.members.map(({ name }) => ({
      name,
      error: definition === null ? undefined : this.syncOf(name).errorOf(definition),
    }));
    const refused = errors.find(({ error }) => typeof error === 'string');
    const good = this.record.good[path];
    return {
      ...file,
      definedOn: errors.filter(({ error }) => error === null).map(({ name }) => name),
      refusal: refused === undefined ? null : `${refused.name}: ${refused.error ?? ''}`,
      keepsEarlier:
        good !== undefined && (definition === null || refused !== undefined) && !isDeepStrictEqual(good, definition),
    };
  }

  private async keep(part: Partial<ProjectRecord>): Promise<void> {
    const record = { ...this.record, ...part };
    if (!isDeepStrictEqual(record, this.record)) await saveProjectRecord(this.lab.plan.dir, record);
    this.record = record;
  }

  private tell(): void {
    const { state } = this;
    for (const listener of this.listeners) listener(state);
  }

  private queued<T>(work: () => Promise<T>): Promise<T> {
    const done = this.queue.then(work);
    // The caller gets the error. Later work must run all the same.
    this.queue = done.catch(() => undefined);
    return done;
  }
}
