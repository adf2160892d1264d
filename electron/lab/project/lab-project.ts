/**
 * Keeps a lab's members in step with a folder (projects.md). A file with an error never reaches a member, so its last
 * good version keeps running. All work goes through one queue, so that changes arrive in their order.
 */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { IgnoredFile, ProjectDefinition, ProjectFile } from '../../../member/api/project.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { FollowedFile, ProjectState } from '../../contract/project.ts';
import { commandLine } from '../../contract/shell-word.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { MemberSync } from '../../deploy/folder/member-sync.ts';
import { folderStamp, fullPath } from '../../deploy/folder/project-folder.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';
import { ProjectReader } from '../../deploy/folder/project-reader.ts';
import { ownerUrl, runningMembers } from '../lab-context.ts';
import type { LabCore } from '../lab-core.ts';
import { failure, type LabError } from '../lab-error.ts';
import type { RunningLab } from '../running-lab.ts';
import { SerialQueue } from '../serial-queue.ts';
import { noProject, readProjectRecord, saveProjectRecord, type ProjectRecord } from './project-record.ts';
import { sendProject } from './send-project.ts';

type Done = Result<void, LabError>;

const pollIntervalMs = 150;
/** Git and editors write several files, or one file in several steps. */
const settleMs = 30;

/** What the last poll has seen. A part that is null counts as changed at the next poll. */
interface Seen {
  /** The folder's stamp, which changes whenever one of its files does. */
  readonly stamp: Result<string, string> | null;
  /** The members' names, process IDs and states, as one text that can be compared. */
  readonly members: string | null;
}

const nothingSeen: Seen = { stamp: null, members: null };

const isAway = (process: string): boolean => process !== 'running';

export class LabProject {
  private readonly lab: LabCore;
  private readonly reader: ProjectReader;
  private readonly listeners = new Set<(state: ProjectState | null) => void>();
  /** What each member has got of the project. */
  private readonly syncs = new Map<string, MemberSync>();
  private record = noProject;
  private files: readonly ProjectFile[] = [];
  private ignored: readonly IgnoredFile[] = [];
  private problem: string | null = null;
  private isBusy = false;
  private seen = nothingSeen;
  private readonly queue = new SerialQueue();
  private timer: NodeJS.Timeout | null = null;

  constructor(lab: LabCore, programs: JobPrograms) {
    this.lab = lab;
    this.reader = new ProjectReader(programs);
    lab.store.watch(() => {
      const hasTimer = this.timer !== null;
      if (lab.isUp !== hasTimer) this.startOrStopPolling();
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
  open(folder: string, trusts: boolean, environment?: string): Promise<Done> {
    const dir = fullPath(folder);
    const words = ['project', dir];
    if (trusts) words.push('--trust');
    if (environment !== undefined) words.push('--env', environment);

    return this.change(words, (running) => this.switchTo(running, dir, trusts, environment));
  }

  private async switchTo(running: RunningLab, dir: string, trusts: boolean, chosen?: string): Promise<Done> {
    const stamp = folderStamp(dir);
    if (!stamp.ok) return failure('not-found', stamp.error);

    const isSame = this.record.dir === dir;
    const isTrusted = trusts || (isSame && this.record.isTrusted);
    const remembered = isSame ? this.record.environment : undefined;
    const environmentName = chosen ?? remembered;
    const environment = environmentName === '' ? undefined : environmentName;

    // An environment that the user has just named is tried first, so that a wrong name changes nothing.
    if (chosen !== undefined && environment !== undefined) {
      const read = await this.reader.read({ dir, environment });
      if (!read.ok) return failure('not-found', read.error);
    }

    const refusal = this.refusalToSwitch({ isSame, isTrusted });
    if (refusal !== null) return refusal;

    if (!isSame) {
      const removed = await this.removeAll();
      if (!removed.ok) return removed;
    }

    const redirected = await (isTrusted ? liftSandbox(running) : enterSandbox(running));
    if (environment !== this.record.environment) this.seen = nothingSeen;
    if (redirected.ok) await this.saveRecord({ dir, isTrusted, isFollowed: true, environment });
    return redirected;
  }

  /** Removes the project's definitions from the members. Its files stay. */
  close(): Promise<Done> {
    return this.change(['project', '--close'], async (running) => {
      const refusal = this.refusalIf(isAway);
      if (refusal !== null) return refusal;

      const removed = await this.removeAll();
      return removed.ok ? liftSandbox(running) : removed;
    });
  }

  async setFollowed(isFollowed: boolean): Promise<void> {
    await this.queue.run(() => this.saveRecord({ isFollowed }));
    await this.refresh();
  }

  /** Reads the folder now, and sends again what has failed. With `isAll`, it compares every file with every member. */
  async refresh(isAll = false): Promise<void> {
    await this.queue.run(() => {
      for (const member of this.syncs.values()) member.forget({ isAll });
      this.seen = { ...this.seen, members: null };
      return this.poll();
    });
  }

  private async change(words: readonly string[], work: (running: RunningLab) => Promise<Done>): Promise<Done> {
    const done = await this.lab.act(commandLine('kapacitor-lab', ...words), (running) =>
      this.queue.run(async () => {
        const saved = readProjectRecord(this.lab.plan.dir);
        if (!saved.ok) return failure('refused', saved.error);
        return work(running);
      }),
    );

    await this.refresh();
    return done;
  }

  /** A member that is away usually catches up when it returns. In two cases, that would be too late. */
  private refusalToSwitch({
    isSame,
    isTrusted,
  }: {
    readonly isSame: boolean;
    readonly isTrusted: boolean;
  }): Done | null {
    // No member may keep the tasks of an untrusted folder once alerts no longer go to the inbox.
    const leavesUntrusted = !isSame && isTrusted && this.record.dir !== null && !this.record.isTrusted;
    if (leavesUntrusted) return this.refusalIf(isAway);

    // A frozen member would not learn in time that alerts now go to the inbox.
    const entersSandbox = !isTrusted && !this.lab.plan.isSandboxed;
    return entersSandbox ? this.refusalIf((process) => process === 'frozen') : null;
  }

  private refusalIf(isInTheWay: (process: string) => boolean): Done | null {
    const away = this.lab.store.state.members.find(({ process }) => isInTheWay(process));
    if (away === undefined) return null;
    return failure('wrong-state', `${away.name} is ${away.process}; kapacitor-lab fault heal brings it back`);
  }

  private async removeAll(): Promise<Done> {
    const gone = [...this.record.gone, ...Object.values(this.record.good)];
    this.files = [];
    this.ignored = [];
    this.problem = null;
    this.seen = nothingSeen;
    this.reader.close();

    await this.saveRecord({ ...noProject, gone });
    await this.send();

    const reached = runningMembers(this.lab).map(({ name }) => this.syncOf(name));
    const left = this.record.gone.find((one) => !reached.every((sync) => sync.lacks(one)));
    return left === undefined
      ? ok(undefined)
      : failure('refused', `the ${left.name.kind} ${left.name.id} could not be removed from every member`);
  }

  /** Polls the folder for as long as the lab is up. */
  private startOrStopPolling(): void {
    if (this.timer !== null) clearInterval(this.timer);
    this.timer = null;
    if (!this.lab.isUp) return this.reader.close();

    let isPollUnderWay = false;
    this.timer = setInterval(() => {
      if (isPollUnderWay || this.record.dir === null) return;
      isPollUnderWay = true;
      void this.queue.run(() => this.poll()).finally(() => (isPollUnderWay = false));
    }, pollIntervalMs).unref();

    void this.queue.run(async () => this.loadRecord());
  }

  private loadRecord(): void {
    const saved = readProjectRecord(this.lab.plan.dir);
    if (!saved.ok) this.lab.running?.context.journal.write({ kind: 'trouble', message: saved.error });

    this.record = saved.ok ? saved.value : noProject;
    this.syncs.clear();
    this.seen = nothingSeen;
  }

  /** Sends the project to the members, if the folder or the members' processes have changed since the last poll. */
  private async poll(): Promise<void> {
    const { dir } = this.record;
    if (!this.lab.isUp) return;
    if (dir === null) return this.notifyListeners();

    const members = this.lab.store.state.members.map(({ name, pid, process }) => `${name} ${pid} ${process}`).join();
    const stamp = folderStamp(dir);
    const hasFolderChanged = !isDeepStrictEqual(stamp, this.seen.stamp);
    const haveMembersChanged = members !== this.seen.members;
    if (!hasFolderChanged && !haveMembersChanged) return;

    if (hasFolderChanged) {
      await pause(settleMs);
      const isStillChanging = !isDeepStrictEqual(folderStamp(dir), stamp);
      if (isStillChanging) return this.poll();

      this.problem = stamp.ok ? await this.readFiles(dir) : stamp.error;
    }
    this.seen = { stamp, members };

    // What failed while a member was away may work now.
    if (haveMembersChanged) for (const member of this.syncs.values()) member.forget({ isAll: false });

    const maySend = this.record.isFollowed && this.problem === null;
    this.isBusy = maySend;
    this.notifyListeners();
    if (!maySend) return;

    await this.send().catch((error: unknown) => (this.problem = errorText(error)));
    this.isBusy = false;
    this.notifyListeners();
  }

  /** Returns why the folder can't be read, or null. */
  private async readFiles(dir: string): Promise<string | null> {
    const read = await this.reader.read({ dir, environment: this.record.environment });
    if (!read.ok) return read.error;

    this.files = read.value.files;
    this.ignored = read.value.ignored;
    return null;
  }

  private async send(): Promise<void> {
    const { plan } = this.lab;
    const members = runningMembers(this.lab).flatMap(({ name, api: port }) => {
      const api = retryingClient(ownerUrl(plan, port));
      return api.ok ? [{ sync: this.syncOf(name), api: api.value }] : [];
    });

    const { good, gone } = await sendProject({ files: this.files, ignored: this.ignored }, this.record, members);
    const isRemoved = (definition: ProjectDefinition): boolean =>
      plan.members.every(({ name }) => this.syncOf(name).lacks(definition));
    await this.saveRecord({ good, gone: gone.filter((definition) => !isRemoved(definition)) });
  }

  private syncOf(name: string): MemberSync {
    // A member that was removed and added again has the same name, but a new ID and no tasks.
    const key = `${name} ${this.lab.store.state.members.find((member) => member.name === name)?.id ?? ''}`;
    const sync = this.syncs.get(key) ?? new MemberSync();
    this.syncs.set(key, sync);
    return sync;
  }

  private shown(file: ProjectFile): FollowedFile {
    const { definition, path } = file;

    // An error is null if the member has the definition, and undefined if that is unknown.
    const errors = this.lab.plan.members.map(({ name }) => ({
      name,
      error: definition === null ? undefined : this.syncOf(name).errorOf(definition),
    }));

    const refused = errors.find(({ error }) => typeof error === 'string');
    const hasFailed = definition === null || refused !== undefined;
    const good = this.record.good[path];

    return {
      ...file,
      definedOn: errors.filter(({ error }) => error === null).map(({ name }) => name),
      refusal: refused === undefined ? null : `${refused.name}: ${refused.error ?? ''}`,
      keepsEarlier: hasFailed && good !== undefined && !isDeepStrictEqual(good, definition),
    };
  }

  private async saveRecord(part: Partial<ProjectRecord>): Promise<void> {
    const record = { ...this.record, ...part };
    if (!isDeepStrictEqual(record, this.record)) await saveProjectRecord(this.lab.plan.dir, record);
    this.record = record;
  }

  private notifyListeners(): void {
    const { state } = this;
    for (const listener of this.listeners) listener(state);
  }
}

/** Sends alerts to their receivers again, unless the lab has copied tasks. */
async function liftSandbox(running: RunningLab): Promise<Done> {
  if (running.context.plan.isSandboxLiftable !== true) return ok(undefined);
  return running.redirectAlerts({ isSandboxed: false, isSandboxLiftable: false });
}

/** Sends all alerts to the inbox, for as long as an untrusted folder is open. */
async function enterSandbox(running: RunningLab): Promise<Done> {
  const { engine, isSandboxed } = running.context.plan;
  if (engine.kind === 'path')
    return failure(
      'refused',
      "this lab runs another kapacitord, whose alerts can't be sent to the inbox; trust the folder to open it",
    );
  return isSandboxed ? ok(undefined) : running.redirectAlerts({ isSandboxed: true, isSandboxLiftable: true });
}
