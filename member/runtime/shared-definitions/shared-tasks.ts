/**
 * The operations on tasks and templates under `[cluster] share-tasks` (rule D46). A save is validated as on one member,
 * and written to the cluster's table. Every member's catalog then follows that table.
 *
 * This is the entry for shared tasks. `plan-saves.ts` makes the saves, `TaskTable` writes them, and `CatalogFollower`
 * applies them.
 *
 * An entry has the whole definition, the status, and a token that changes whenever a save starts the task. So a member
 * that has missed a disabling and an enabling still reloads. A renaming is a tombstone and a new entry. A template's
 * save writes its tasks too. Errors are never shared: a member that can't start a version stops the old one, and
 * reports the error.
 *
 * The answer comes when the save is stored and applied here, and the living members have applied it or a second has
 * passed. Creating what exists with the same content succeeds.
 *
 * A member that reaches fewer than half of the members refuses saves. It still enables a task, with the earliest stamp
 * that follows the version it has. Why: Chronograf saves by disabling and enabling, so a refusal would leave the rule
 * off. With a later stamp, the enabling would undo what the others have saved or deleted meanwhile.
 *
 * Only the member that took a save has it in its audit log. A change that only waits for a member that is down raises
 * no warning of its own.
 */
import type { SharedTasksView } from '../../api/shared-tasks.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Warning } from '../../health/warnings/warning.ts';
import { isWireObject, type WireObject, type WireValue } from '../../base/values/wire-value.ts';
import type { ClusterError, TasksChange } from '../../cluster/cluster-io.ts';
import { isTombstone, longestRow } from '../../cluster/table-entry.ts';
import { badRequest, serverError, type ApiError } from '../../tasks/api-error.ts';
import {
  inOrder,
  type Catalog,
  type CatalogChange,
  type ChangeContext,
  type ChangePlan,
  type Planned,
} from '../../tasks/catalog.ts';
import { createTask, deleteTask, patchTask, replaceTask } from '../../tasks/change-task.ts';
import { createTemplate, deleteTemplate, patchTemplate } from '../../tasks/change-template.ts';
import { isValidId, type Saver } from '../../tasks/task.ts';
import { unknownSaver, withSaves } from '../../tasks/task-versions.ts';
import type { SharingMember } from './sharing-member.ts';
import { CatalogFollower, type FollowerOptions } from './catalog-follower.ts';
import { FileCovers } from './file-covers.ts';
import { localChangeWarnings } from './local-changes.ts';
import { planSaves } from './plan-saves.ts';
import {
  itemDigest,
  itemKey,
  isLocal,
  isTaskItem,
  findSourceEntry,
  type Holdings,
  type CatalogItem,
  type ItemKind,
} from './versions.ts';

export interface SharedTasksOptions extends Omit<FollowerOptions, 'table'> {
  readonly member: Pick<SharingMember, 'taskTable' | 'clusterView'>;
  /** Resolves to the reason if the store can't be written. The others would keep a save that this member loses. */
  readonly storeProblem: () => Promise<string | undefined>;
}

/** Resolves to the ID of the task or template. */
type Saved = Promise<Result<string, ApiError>>;

/** One operation on the catalog. */
interface Edit {
  readonly plan: ChangePlan;
  readonly saver?: Saver | undefined;
  /** The request sets the status `enabled`, whether or not the task has it already. */
  readonly asksToEnable?: boolean;
}

/** Receives a change that goes through the cluster's table. It stays empty for a change on this member alone. */
interface SharedPlan {
  /** What the save will do to the catalog. */
  change?: CatalogChange;
  /** What to write to the table. It is set together with `change`. */
  saves?: TasksChange;
}

/** The parts of a `CatalogChange` that changes nothing. */
const unchanged = { tasks: new Map(), templates: new Map(), runs: [] };

/** Serves the API's changes of tasks and templates, and says which of them are shared. */
export class SharedTasks {
  readonly #options: SharedTasksOptions;
  readonly #follower: CatalogFollower;
  readonly #covers: FileCovers;
  /** Settles when the last queued save has ended. */
  #saving: Promise<unknown> = Promise.resolve();
  /**
   * The last warnings about tasks that differ. They are kept while a change is being applied, so that they don't
   * flicker.
   */
  #localChanges: readonly Warning[] = [];

  constructor(options: SharedTasksOptions) {
    this.#options = options;
    this.#follower = new CatalogFollower({ ...options, table: options.member.taskTable });
    this.#covers = new FileCovers(options.member, (kind, id) => options.tasks.isLoaded(kind, id));
  }

  /** Catches up with the cluster's table, and calls `done` when the enabled tasks may start. */
  start(done: () => void): void {
    this.#follower.start(done);
  }

  stop(): void {
    this.#follower.stop();
    this.#covers.stop();
  }

  /** See `FileCovers`. */
  noteLoaded(): void {
    this.#covers.noteLoaded();
  }

  /** Takes the shared version again, after its `[load]` file has gone. Resolves to false if there is none. */
  async uncover(kind: ItemKind, id: string): Promise<Result<boolean, string>> {
    const { member, tasks } = this.#options;
    const uncovered = itemKey(kind, id);
    const isLive = member.taskTable.entries().some((entry) => entry.key === uncovered && !isTombstone(entry));
    if (!isLive) return ok(false);

    // A template's file has covered the template's tasks too.
    const keys = new Set([uncovered]);
    for (const task of tasks.catalog().tasks.values()) {
      if (kind === 'templates' && task.templateId === id) keys.add(itemKey('tasks', task.id));
    }

    const entries = member.taskTable.entries().filter(({ key }) => keys.has(key));
    this.#follower.take({ membership: member.taskTable.membership(), entries, uncovered });
    await new Promise<void>((resolve) => this.#follower.whenApplied(resolve));
    return this.#follower.isFollowing ? ok(true) : err(`can't store the shared version of ${id}`);
  }

  /** The operations of the HTTP API. */
  readonly api = {
    createTask: (body: WireValue, saver?: Saver): Saved =>
      this.#create('tasks', (held, context) => createTask(held, body, context), saver),
    patchTask: (id: string, body: WireValue, saver?: Saver): Saved =>
      this.#save({
        saver,
        plan: (held, context) => patchTask(held, id, body, context),
        asksToEnable: isWireObject(body) && body['status'] === 'enabled',
      }),
    replaceTask: (id: string, body: WireObject, saver?: Saver): Saved =>
      this.#save({ saver, plan: (held, context) => replaceTask(held, id, body, context) }),
    deleteTask: (id: string) => this.#delete('tasks', id, (held) => ok(deleteTask(held, id))),
    createTemplate: (body: WireValue): Saved =>
      this.#create('templates', (held, context) => createTemplate(held, body, context)),
    patchTemplate: (id: string, body: WireValue, saver?: Saver): Saved =>
      this.#save({ saver, plan: (held, context) => patchTemplate(held, id, body, context) }),
    deleteTemplate: (id: string) => this.#delete('templates', id, (held) => ok(deleteTemplate(held, id))),
  };

  /** The IDs of the shared tasks and templates, for the API. */
  view(): Omit<SharedTasksView, 'loaded'> {
    const holdings = this.#follower.holdings();
    const shared = { tasks: listSharedIds(holdings, 'tasks'), templates: listSharedIds(holdings, 'templates') };
    return { enabled: true, active: true, shared };
  }

  /** Whether the present version, or the lack of one, is that of the cluster's table. */
  isShared(kind: ItemKind, id: string): boolean {
    const holdings = this.#follower.holdings();
    const item = holdings.catalog[kind].get(id);
    return item === undefined ? findSourceEntry(holdings, kind, id) !== undefined : isShared(holdings, kind, item);
  }

  /** Warns if some tasks differ from the cluster's table. */
  warnings(): readonly Warning[] {
    if (this.#follower.isSettled) this.#localChanges = this.#findLocalChanges();
    return this.#localChanges;
  }

  #findLocalChanges(): readonly Warning[] {
    const { members, 'member-id': self } = this.#options.member.clusterView();
    if (members.length <= 1) return [];

    const address = members.find(({ id }) => id === self)?.api ?? 'MEMBER';
    return localChangeWarnings(this.#follower.holdings(), this.#options.member.taskTable.entries(), address);
  }

  /**
   * Creates a task or template. Creating what is there already succeeds, because many clients write the same to each
   * member.
   */
  #create(kind: ItemKind, create: (catalog: Catalog, context: ChangeContext) => Planned, saver?: Saver): Saved {
    const plan: ChangePlan = (catalog, context) => {
      const creation = create(catalog, context);
      if (creation.ok) return creation;

      // Find out what the request would create if its ID were free.
      const trial = create({ ...catalog, [kind]: new Map() }, context);
      if (!trial.ok || trial.value === undefined) return creation;

      const { subject } = trial.value;
      const held = catalog[kind].get(subject);
      const wanted = trial.value[kind].get(subject);
      const holdings = this.#follower.holdings();
      if (held === undefined || itemDigest(wanted) !== itemDigest(held) || isLocal(holdings, held)) return creation;

      const isEnabling =
        isTaskItem(wanted) && isTaskItem(held) && wanted.status === 'enabled' && held.status === 'disabled';
      if (isEnabling) return patchTask(catalog, subject, { status: 'enabled' }, context);

      if (isShared(holdings, kind, held)) return ok({ subject, ...unchanged });
      return ok({ subject, ...unchanged, [kind]: new Map([[subject, held]]) });
    };

    return this.#save({ plan, saver });
  }

  /**
   * Deletes a task or template, even one that this member lacks. Others may have it from before `share-tasks` was set.
   */
  async #delete(kind: ItemKind, id: string, remove: (catalog: Catalog) => Planned): Promise<Result<void, ApiError>> {
    const plan: ChangePlan = (catalog) => {
      const isUnknownHere = !catalog[kind].has(id) && !findSourceEntry(this.#follower.holdings(), kind, id);
      if (isUnknownHere && isValidId(id)) return ok({ subject: id, ...unchanged, [kind]: new Map([[id, null]]) });
      return remove(catalog);
    };

    const result = await this.#save({ plan });
    return result.ok ? ok(undefined) : result;
  }

  /** Queues a save. They run one at a time, so that each is worked out from the one before. */
  #save(edit: Edit): Saved {
    const saved = this.#saving.then(() => this.#saveNow(edit));
    // The error goes to the caller. Ignore it here, so that the next save still runs.
    this.#saving = saved.catch(() => undefined);
    return saved;
  }

  async #saveNow(edit: Edit): Saved {
    const { member, tasks } = this.#options;
    await new Promise<void>((resolve) => member.taskTable.whenFetched(() => this.#follower.whenApplied(resolve)));

    const planned: SharedPlan = {};
    const result = await new Promise<Result<string, ApiError>>((resolve) =>
      tasks.change((catalog, context) => this.#plan(edit, catalog, context, planned), resolve),
    );

    const { change, saves } = planned;
    if (change === undefined || saves === undefined) return result;
    if (saves.saves.length === 0) return ok(change.subject);
    return this.#saveInCluster(change, saves);
  }

  /** Writes the saves to the cluster's table, and waits until this member has applied them. */
  async #saveInCluster(change: CatalogChange, saves: TasksChange): Saved {
    const { member, tasks, storeProblem } = this.#options;

    const isTooLong = saves.saves.some(({ save }) => save.row.length > longestRow);
    if (isTooLong) return err(badRequest(`a shared task or template may have at most ${longestRow} characters`));

    const problem = await storeProblem();
    if (problem !== undefined) return err(refusal({ code: 'failed', message: problem }));

    const saved = await member.taskTable.save(saves);
    if (!saved.ok) return err(refusal(saved.error));

    await new Promise<void>((resolve) => this.#follower.whenApplied(resolve));
    if (!this.#follower.isFollowing) {
      return err(serverError("the cluster has the change, but this member hasn't applied it"));
    }
    if (change.failure !== undefined) return err(change.failure);

    const starts = change.runs.filter(({ kind }) => kind === 'start');
    const startError = starts.map(({ task }) => tasks.catalog().tasks.get(task)?.error).find(Boolean);
    return startError === undefined ? ok(change.subject) : err(serverError(startError));
  }

  /** Returns what to change here alone. A shared change goes into `planned` instead. */
  *#plan(
    { plan, saver = unknownSaver, asksToEnable = false }: Edit,
    catalog: Catalog,
    context: ChangeContext,
    planned: SharedPlan,
  ): Generator<void, Planned> {
    const planning = plan(catalog, context);
    const change = 'ok' in planning ? planning : yield* planning;
    if (!change.ok || change.value === undefined) return change;

    // The row says who has saved it, so that every member lists the same version.
    const saved = withSaves(catalog, change.value, saver);
    const saves = yield* planSaves(this.#follower.holdings(), saved, { run: context.newId(), asksToEnable });
    if (saves === null) return ok(saved);

    planned.change = saved;
    planned.saves = saves;
    return ok(undefined);
  }
}

function isShared(holdings: Holdings, kind: ItemKind, item: CatalogItem): boolean {
  return !isLocal(holdings, item) && findSourceEntry(holdings, kind, item.id) !== undefined;
}

function listSharedIds(holdings: Holdings, kind: ItemKind): readonly string[] {
  const items = inOrder<CatalogItem>(holdings.catalog[kind]);
  return items.filter((item) => isShared(holdings, kind, item)).map(({ id }) => id);
}

function refusal({ code, message }: ClusterError): ApiError {
  const advice = 'Try another member. To stop pages meanwhile, add a silence, which works on any member';
  return { status: code === 'unreachable' ? 503 : 500, message: `nothing was changed, because ${message}. ${advice}` };
}
