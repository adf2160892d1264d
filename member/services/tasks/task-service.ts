/**
 * Applies changes to tasks and templates, one change at a time. Each is validated, written to disk and applied in
 * memory, and then the affected tasks are stopped or started. An acknowledged change is on disk, and a rejected one has
 * no effect. If a task fails to start or stops on its own, its error is recorded.
 */
import type { CarryOrder, CarryResult } from '../../api/carried-alerts.ts';
import type { TaskObservation } from '../../base/cores/observation.ts';
import { AlertNode } from '../../pipeline/nodes/alert/alert.ts';
import { errorStack } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { JsonValue, StoreWrite } from '../../base/cores/store.ts';
import type { PipelineEnvironment } from '../../pipeline/environment.ts';
import { alertNodesOf } from '../../pipeline/nodes/alert/definition/node-topics.ts';
import type { EndedTask, TaskSize } from '../../tasks/task-runner.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';
import type { Logger } from '../../io/log/log.ts';
import { inTurns, turnTaker } from '../../io/clock/in-turns.ts';
import { CarriedAlerts } from './carried-alerts.ts';
import { DeletedTasks, type TaskPast } from './deleted-tasks.ts';
import type { TaskApi, ViewContext } from './task-api.ts';
import { notFound, serverError, type ApiError } from '../../tasks/api-error.ts';
import {
  applyChange,
  changeWrites,
  loadCatalog,
  type Catalog,
  type CatalogChange,
  type ChangeContext,
  type ChangePlan,
  type Planned,
} from '../../tasks/catalog.ts';
import {
  createTask,
  defineTask,
  deleteTask,
  patchTask,
  recordError,
  replaceTask,
  startProblem,
} from '../../tasks/change-task.ts';
import { feedsSharedTopic } from '../../pipeline/nodes/alert/definition/topic-problem.ts';
import { createTemplate, deleteTemplate, patchTemplate } from '../../tasks/change-template.ts';
import type { WireObject, WireValue } from '../../base/values/wire-value.ts';
import { snapshotTable, taskTable, templateTable, type Saver, type Task } from '../../tasks/task.ts';
import {
  continueVersions,
  unknownSaver,
  versionsOf,
  versionWrites,
  withSaves,
  type ReadRow,
} from '../../tasks/task-versions.ts';

export interface TaskServiceOptions {
  readonly store: DurableStore;
  readonly view: ViewContext;
  readonly newId: () => string;
  /** The tasks that `-disable-tasks` names. */
  readonly barred?: readonly string[];
  readonly environmentOf: (task: Task) => PipelineEnvironment;
  readonly logger: Logger;
  readonly observe: (observation: TaskObservation) => void;
  /**
   * Called after an enabled task has been deleted, so that the topics created automatically for its alert nodes can be
   * deleted too.
   */
  readonly onDeleted: (task: Task) => void;
  /** Called when a task has started. Work for each task belongs here, or it would later hold the thread for all at once. */
  readonly onStarted?: (task: Task, isFeeder: boolean) => void;
  /** Further rows for the transaction of a change. */
  readonly writesFor?: (change: CatalogChange) => readonly StoreWrite[];
  readonly memory: {
    /** Deletes what a stopped task remembers of its groups. */
    forget(task: string): void;
    /** Passes the groups that a task's deadmen watch on to a new task. */
    readonly deadmen: {
      watchedBy(task: string): TaskPast['watched'];
      takeOver(task: string, left: TaskPast['watched']): void;
    };
  };
  /** Called after tasks have started or stopped, so that the timer that wakes the tasks can be rescheduled. */
  readonly settled: () => void;
}

const keptDeletions = 1_000;
const barredError =
  'the task is stored, but -disable-tasks keeps it from starting: once it is harmless, restart this member without that flag';

/** Only an undo brings back a group whose alert was cleared, because the deletion may have done that. */
const withoutCleared = (lists: TaskPast['watched']) => lists.map((list) => ({ ...list, cleared: [] }));

export class TaskService implements TaskApi {
  readonly view: ViewContext;
  private readonly options: TaskServiceOptions;
  private readonly snapshots: Map<string, JsonValue>;
  /** Tasks with a pending snapshot request. */
  private readonly snapshotting = new Set<string>();
  private readonly carried: CarriedAlerts;
  /** The tasks that feed a shared topic, as they were when they started. */
  private readonly feeders = new Map<string, Task>();
  private readonly inline = new Set<string>();
  private readonly deletedNs = new Map<string, bigint>();
  private readonly deleted: DeletedTasks;
  private readonly readRow: ReadRow = (table, key) => this.options.store.row(table, key);
  private current: Catalog;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(options: TaskServiceOptions) {
    const { store, logger } = options;
    this.options = options;
    this.view = options.view;
    const loaded = loadCatalog(store.rows(taskTable), store.rows(templateTable));
    for (const row of loaded.unreadable) {
      logger.error('ignoring an unreadable row in the store', ['row', row]);
    }
    this.current = loaded.catalog;
    this.snapshots = new Map(store.rows(snapshotTable));
    this.carried = new CarriedAlerts(store, logger, options.view.nowNs);
    this.deleted = new DeletedTasks(options.view.nowNs);
  }

  catalog(): Catalog {
    return this.current;
  }

  /** When tasks were deleted, since the member has started. Only the latest are kept. */
  deletions(): ReadonlyMap<string, bigint> {
    return this.deletedNs;
  }

  /** The running tasks that feed a shared topic. A task that was redefined without a reload is listed as it runs. */
  feeding(): readonly Task[] {
    return [...this.feeders.values()].filter(({ id }) => this.view.runner.isExecuting(id));
  }

  /** The IDs of the running tasks that have handlers in their scripts, and don't share them. */
  sendingInline(): readonly string[] {
    return [...this.inline].filter((id) => this.view.runner.isExecuting(id));
  }

  createTask(body: WireValue, saver?: Saver): Promise<Result<string, ApiError>> {
    return this.change((held, context) => createTask(held, body, context), saver);
  }

  patchTask(id: string, body: WireValue, saver?: Saver): Promise<Result<string, ApiError>> {
    return this.change((held, context) => patchTask(held, id, body, context), saver);
  }

  replaceTask(id: string, body: WireObject, saver?: Saver): Promise<Result<string, ApiError>> {
    return this.change((held, context) => replaceTask(held, id, body, context), saver);
  }

  deleteTask(id: string): Promise<Result<void, ApiError>> {
    return this.removal(() => deleteTask(this.current, id));
  }

  createTemplate(body: WireValue): Promise<Result<string, ApiError>> {
    return this.change((held, context) => createTemplate(held, body, context));
  }

  patchTemplate(id: string, body: WireValue, saver?: Saver): Promise<Result<string, ApiError>> {
    return this.change((held, context) => patchTemplate(held, id, body, context), saver);
  }

  deleteTemplate(id: string): Promise<Result<void, ApiError>> {
    return this.removal(() => deleteTemplate(this.current, id));
  }

  /** Oldest first. Undefined if there is no such task. */
  versions(id: string): readonly Task[] | undefined {
    const task = this.current.tasks.get(id);
    return task && versionsOf(task, this.readRow);
  }

  /** Gives a new task the versions and the watched groups of another one, or of one that has just been deleted. */
  inherit(id: string, from: string): Promise<Result<void, ApiError>> {
    return this.inTurn(async () => {
      const task = this.current.tasks.get(id);
      if (task === undefined) return err(notFound('no task exists'));

      const past = (from === id ? undefined : this.pastOf(from)) ?? this.deleted.find(from);
      if (past === undefined) return err(notFound(`this member has nothing left of the task ${from}`));

      this.options.memory.deadmen.takeOver(id, from === id ? past.watched : withoutCleared(past.watched));
      const change = continueVersions(task, past.versions);
      return change === undefined ? ok(undefined) : this.commit(change);
    });
  }

  private pastOf(id: string): TaskPast | undefined {
    const versions = this.versions(id);
    return versions && { versions, watched: this.options.memory.deadmen.watchedBy(id) };
  }

  /** Only disabled tasks get the alerts. A running one knows better. */
  carryAlerts({ tasks, alerts }: CarryOrder): Promise<Result<CarryResult, string>> {
    return this.inTurn(async () => {
      const withStatus = (status: Task['status']) =>
        tasks.filter((id) => this.current.tasks.get(id)?.status === status);
      const replaced = await this.carried.replace({ tasks: withStatus('disabled'), alerts });
      return replaced.ok ? ok({ running: withStatus('enabled') }) : replaced;
    });
  }

  /** Starts every enabled task in ID order. Resolves when each one is running or has failed. */
  startEnabled(): Promise<void> {
    return this.inTurn(async () => {
      const giveWay = turnTaker();
      for (const task of this.current.tasks.values()) {
        if (task.status !== 'enabled') continue;
        await giveWay();
        const started = this.start(task.id, true);
        if (!started.ok) await this.fail(task.id, started.error);
        else if (task.error !== '') await this.recordError(task.id, '');
      }
      this.options.settled();
    });
  }

  /** Records tasks that have stopped on their own. */
  reap(): void {
    for (const { task, error, stack } of this.view.runner.takeFailures()) {
      if (stack !== undefined) this.logThrown(task, stack);
      void this.inTurn(() => this.fail(task, error));
    }
  }

  /** Stops the task that retains the most memory, if any task runs. */
  endLargest(explain: (size: TaskSize) => string): EndedTask | undefined {
    const ended = this.view.runner.endLargest(explain);
    // Otherwise its next run would begin with as many groups.
    if (ended !== undefined) this.options.memory.forget(ended.id);
    this.options.settled();
    return ended;
  }

  /**
   * Asks each running task for a snapshot of the node state that must survive a restart, and stores the snapshot once
   * it is ready.
   */
  saveSnapshots(): void {
    const { runner } = this.view;
    for (const id of runner.executingIds()) {
      if (this.snapshotting.has(id)) continue;
      this.snapshotting.add(id);
      runner.prepareSnapshot(id, () => {
        this.snapshotting.delete(id);
        void this.saveSnapshot(id, runner.snapshot(id));
      });
    }
  }

  private async saveSnapshot(key: string, value: JsonValue | null): Promise<void> {
    if (value === null) return;
    this.snapshots.set(key, value);
    const writes = [{ table: snapshotTable, key, value }];
    const written = await this.options.store.commit({ durability: 'group', writes });
    if (!written.ok) this.options.logger.error('failed to save snapshot', ['task', key], ['err', written.error]);
  }

  /** Waits for changes in progress, then stops all runs. */
  async close(): Promise<void> {
    await this.queue;
    this.view.runner.stopAll();
  }

  /** Works out a change without making it. */
  plan(plan: ChangePlan): Planned | Promise<Planned> {
    const context: ChangeContext = {
      language: this.view.language,
      nowNs: this.view.nowNs(),
      newId: this.options.newId,
    };
    const planned = plan(this.current, context);
    return 'ok' in planned ? planned : inTurns(planned);
  }

  /** Runs one change at a time, so that nothing else changes between validating a change and applying it. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(work);
    // The error goes to the caller. Ignore it here, so that the next change still runs.
    this.queue = result.catch(() => undefined);
    return result;
  }

  change(plan: ChangePlan, saver = unknownSaver): Promise<Result<string, ApiError>> {
    return this.inTurn(async () => {
      const planned = await this.plan(plan);
      if (!planned.ok) return planned;
      if (planned.value === undefined) return ok('');
      const wanted = withSaves(this.current, planned.value, saver);
      const held = this.current.tasks;
      const left = this.keepDeleted(wanted);
      const versions = versionWrites(this.current, wanted, this.readRow);
      const written = await this.commit(wanted, [...versions, ...(this.options.writesFor?.(wanted) ?? [])]);
      if (!written.ok) return written;
      const failure = await this.perform(wanted);
      for (const id of wanted.tasks.keys()) if (!held.has(id)) this.options.memory.deadmen.takeOver(id, left);
      // A task's stored alert levels are deleted only if the task is deleted while enabled. As in 1.5.4, the levels
      // survive if the task is renamed, or is disabled before it is deleted. A new task with the old ID then inherits
      // them.
      for (const [id, task] of wanted.tasks) {
        if (task === null) this.options.memory.forget(id);
        const gone = task === null && wanted.renamed?.includes(id) !== true ? held.get(id) : undefined;
        if (gone?.status === 'enabled') this.options.onDeleted(gone);
      }
      this.options.settled();
      if (wanted.failure !== undefined) return err(wanted.failure);
      return failure === undefined ? ok(wanted.subject) : err(serverError(failure));
    });
  }

  /** Keeps the past of the tasks that this change deletes or renames. Returns what their deadmen watch. */
  private keepDeleted({ tasks }: CatalogChange): TaskPast['watched'] {
    return [...tasks].flatMap(([id, task]) => {
      const past = task === null ? this.pastOf(id) : undefined;
      if (past !== undefined) this.deleted.keep(id, past);
      return withoutCleared(past?.watched ?? []);
    });
  }

  private async removal(plan: () => CatalogChange | undefined): Promise<Result<void, ApiError>> {
    const result = await this.change(() => ok(plan()));
    return result.ok ? ok(undefined) : result;
  }

  /** Applies the change on disk first, then in memory. */
  private async commit(change: CatalogChange, further: readonly StoreWrite[] = []): Promise<Result<void, ApiError>> {
    const writes = [...changeWrites(change), ...further];
    const written = await this.options.store.commit({ durability: 'sync', writes });
    if (!written.ok) return err(serverError(written.error));
    this.current = applyChange(this.current, change);
    for (const [id, task] of change.tasks) {
      if (task === null) this.noteDeleted(id);
      else this.deletedNs.delete(id);
    }
    return ok(undefined);
  }

  private noteDeleted(id: string): void {
    this.snapshots.delete(id);
    this.deletedNs.set(id, this.view.nowNs());
    const [oldest = id] = this.deletedNs.keys();
    if (this.deletedNs.size > keptDeletions) this.deletedNs.delete(oldest);
  }

  /**
   * Stops and starts tasks in the order given by `change.runs`. If any fail to start, returns the first error. Other work gets
   * its turn only after a start, so a task that is swapped misses no point.
   */
  private async perform(change: CatalogChange): Promise<string | undefined> {
    let failure: string | undefined;
    const giveWay = turnTaker();
    for (const order of change.runs) {
      if (order.kind === 'stop') {
        this.stop(order.task);
        continue;
      }
      const started = this.start(order.task);
      if (!started.ok) {
        failure ??= started.error;
        await this.fail(order.task, started.error);
      }
      if (order === change.runs.at(-1)) break;
      this.options.settled();
      await giveWay();
    }
    return failure;
  }

  /**
   * Starts a task, and turns any exception into the task's error. Otherwise one task could prevent the rest from
   * starting when the member restarts.
   */
  private start(id: string, startsWithMember = false): Result<void, string> {
    try {
      return this.launch(id, startsWithMember);
    } catch (thrown) {
      this.logThrown(id, errorStack(thrown));
      return err(String(thrown));
    }
  }

  private logThrown(task: string, stack = ''): void {
    this.options.logger.error('a task raised an error', ['task', task], ['stack', stack]);
  }

  private launch(id: string, startsWithMember: boolean): Result<void, string> {
    const task = this.current.tasks.get(id);
    if (task === undefined) return ok(undefined);
    if (this.options.barred?.includes(id) === true) return err(barredError);
    const { runner, language, nowNs } = this.view;
    const definition = defineTask(task.script, task.vars, { language, nowNs: nowNs() });
    if (!definition.ok) return err(definition.error.message);
    const problem = startProblem(task);
    if (problem !== null) return err(problem);
    const environment = { ...this.options.environmentOf(task), carried: this.carried.portOf(id), startsWithMember };
    const snapshot = this.snapshots.get(id) ?? null;
    const started = runner.start({ id, dbrps: task.dbrps }, definition.value, environment, snapshot);
    if (started.ok && runner.isExecuting(id)) {
      const alerts = definition.value.nodes.filter((node) => node instanceof AlertNode);
      const shares = alerts.some((node) => alertNodesOf(node, environment).topics.scriptTopic !== '');
      if (shares || alerts.some(feedsSharedTopic)) this.feeders.set(id, task);
      else this.feeders.delete(id);
      // What the configuration leaves to each member is no mistake.
      const isMeantToShare = ({ kind }: { readonly kind: string }): boolean =>
        environment.sharesHandler?.(kind) !== false;
      if (!shares && alerts.some(({ handlers }) => handlers.some(isMeantToShare))) this.inline.add(id);
      this.options.onStarted?.(task, this.feeders.has(id));
      this.options.logger.info('started task', ['task', id]);
      this.options.observe({ kind: 'task-started', task: id });
    }
    return started;
  }

  private stop(id: string): void {
    this.feeders.delete(id);
    this.inline.delete(id);
    if (!this.view.runner.stop(id)) return;
    this.options.logger.info('stopped task', ['task', id]);
    this.options.observe({ kind: 'task-stopped', task: id });
  }

  private async fail(id: string, error: string): Promise<void> {
    this.options.logger.error('task failed', ['task', id], ['err', error]);
    this.options.observe({ kind: 'task-failed', task: id, error });
    await this.recordError(id, error);
  }

  private async recordError(id: string, error: string): Promise<void> {
    const change = recordError(this.current, id, error);
    if (change === undefined) return;
    const written = await this.commit(change);
    if (written.ok) return;
    this.options.logger.error('failed to save last error of task', ['task', id], ['err', written.error.message]);
  }
}
