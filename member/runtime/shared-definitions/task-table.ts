/**
 * The way to the shared tasks and services in the cluster's replicated table (rules D46 and D48). It reads and saves
 * entries, and passes each change to two *followers*, which apply it to the member's own tasks and services.
 *
 * It also knows whether this member has caught up with the table after a start or a join. Until then, its tasks don't
 * start and `/ready` waits. Times are of the monotonic clock.
 *
 * A member that starts or joins waits until it has the tables of enough members to make more than half, for at most one
 * `delay-per-member`. Its tasks, its saves and `/ready` wait for that, and so do writes during a start. Deletions
 * arrive first. Only a tombstone deletes. Why: a removed member drops its table, but keeps its tasks (rule D11).
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { remembered } from '../../base/values/remembered.ts';
import { ok, type Result } from '../../base/errors/result.ts';
import type { JsonValue, StoreWrite } from '../../base/cores/store.ts';
import type { TaskChangeTimes } from '../../cluster/awaited-changes.ts';
import type { ClusterError, TasksChange } from '../../cluster/cluster-io.ts';
import { isCatalogEntry, isTombstone, servicesPrefix, type TableEntry } from '../../cluster/table-entry.ts';
import type { ClusterLink } from '../links/cluster-link.ts';
import type { ClockPort } from '../ports.ts';
import type { StoreLink } from '../links/store-link.ts';
import type { EntryBatch } from './plan-taking.ts';

/** Applies the table's entries to a member's own tasks. */
export interface TableFollower {
  take(batch: EntryBatch): void;
  /** Calls `done` once it has applied what it has been given so far, or has failed to. */
  whenApplied(done: () => void): void;
}

/** Applies the table's entries to a member's alert services. It reads them itself. */
interface ServicesFollower extends Pick<TableFollower, 'whenApplied'> {
  noteChanged(): void;
}

/** A save's answer waits no longer than this for another member. */
const appliedLimitMs = 1_000;

/** Connects the cluster core to its followers. The member reports what the core has done through the `note…` methods. */
export class TaskTable {
  readonly clock: ClockPort;
  readonly #cluster: ClusterLink;
  readonly #store: StoreLink;
  /** Undefined unless this member shares tasks. */
  #follower: TableFollower | undefined;
  /** Undefined unless this member shares services. */
  #services: ServicesFollower | undefined;
  #onChanged: (() => void) | undefined;
  /** The `membership` to which the fields below belong. Empty before the first look. */
  #membership = '';
  /** When this member has started or joined. */
  #sinceMs: Millis = 0;
  /** When it has last got a part of the table. Never before `#sinceMs`. */
  #arrivedMs: Millis = 0;
  /** The other members whose whole table this one has fetched. */
  readonly #fetched = new Set<MemberId>();
  /** True once those make a majority with this member, or if the cluster shares nothing. */
  #isFetched = false;
  /** True once the followers have applied the table after that. */
  #isApplied = false;
  /** The callers of `whenFetched`. */
  readonly #waiting = new Set<() => void>();
  /** The results of `entriesUnder` for one state of the table. */
  readonly #entriesByPrefix = new WeakMap<readonly TableEntry[], Map<string, ReadonlyMap<string, TableEntry>>>();

  constructor(cluster: ClusterLink, store: StoreLink, clock: ClockPort) {
    this.#cluster = cluster;
    this.#store = store;
    this.clock = clock;
  }

  /** Identifies this member's present stay in a cluster: by the cluster's ID, and the member's epoch in it. */
  membership(): string {
    const { clusterId, epoch } = this.#cluster.core.credentials();
    return `${clusterId}@${epoch}`;
  }

  /** The entries of tasks and templates, including tombstones. */
  entries(): readonly TableEntry[] {
    return this.#cluster.core.taskEntries().filter(isCatalogEntry);
  }

  /** The live entries whose keys begin with the prefix, by the rest of the key. */
  entriesUnder(prefix: string): ReadonlyMap<string, TableEntry> {
    const all = this.#cluster.core.taskEntries();
    const byPrefix = remembered(this.#entriesByPrefix, all, () => new Map());

    return remembered(byPrefix, prefix, () => {
      const entries = all.filter((entry) => entry.key.startsWith(prefix) && !isTombstone(entry));
      return new Map(entries.map((entry) => [entry.key.slice(prefix.length), entry]));
    });
  }

  /** When each task was last saved or deleted. */
  taskChangeTimes(): TaskChangeTimes {
    const prefix = '/tasks/';
    const entries = this.entries().filter(({ key }) => key.startsWith(prefix));
    return new Map(entries.map(({ key, stamp }) => [key.slice(prefix.length), stamp.ms]));
  }

  /** Sets the one function that is called whenever the table or the members may have changed. */
  watch(onChanged: () => void): void {
    this.#onChanged = onChanged;
  }

  /** Has the follower read the services now, and after each change. */
  followServices(follower: ServicesFollower): void {
    this.#services = follower;
    follower.noteChanged();
    this.#review();
  }

  /** Gives the follower the whole table, and then each change. */
  follow(follower: TableFollower): void {
    this.#follower = follower;
    this.#isApplied = false;
    follower.take({ membership: this.membership(), entries: this.entries() });
    this.#review();
  }

  /** Writes a change to the table. Resolves once the living members have applied the change, or a second has passed. */
  save(change: TasksChange): Promise<Result<void, ClusterError>> {
    return new Promise((resolve) => this.startSave(change, resolve));
  }

  /** Like `save`, with a callback. */
  startSave(change: TasksChange, done: (result: Result<void, ClusterError>) => void): void {
    this.#cluster.command({ kind: 'save-tasks', change }, (result) => done(result.ok ? ok(undefined) : result));
  }

  /** Stores a follower's rows, and keeps the documents as files in `removed/`, by name. Calls `done` once a crash can't lose them. */
  commit(writes: readonly StoreWrite[], documents: ReadonlyMap<string, JsonValue>, done: () => void): void {
    for (const [name, content] of documents) this.#store.setAside(name, content);
    this.#store.commit({ durability: 'sync', writes }, done);
  }

  /** Waits for the other members' tables, until one `delay-per-member` after this member has started or joined. */
  whenFetched(done: () => void): void {
    this.#checkMembership();
    const leftMs = this.#sinceMs + this.#delayMs() - this.clock.nowMs();
    if (this.#isFetched || leftMs <= 0) return done();

    const finish = (): void => {
      timer.cancel();
      this.#waiting.delete(finish);
      done();
    };

    const timer = this.clock.startTimer(leftMs, finish);
    this.#waiting.add(finish);
  }

  /** Holds back the answer to another member's save, so that its user finds the change on this member too. */
  whenApplied(done: () => void): void {
    if (!this.#isFollowed()) return done();

    let isDone = false;
    const finish = (): void => {
      timer.cancel();
      if (!isDone) done();
      isDone = true;
    };

    const timer = this.clock.startTimer(appliedLimitMs, finish);
    this.#whenAllApplied(finish);
  }

  whenServicesApplied(done: () => void): void {
    if (this.#services === undefined) done();
    else this.#services.whenApplied(done);
  }

  #whenAllApplied(done: () => void): void {
    this.whenServicesApplied(() => {
      if (this.#follower === undefined) done();
      else this.#follower.whenApplied(done);
    });
  }

  #isFollowed(): boolean {
    return this.#follower !== undefined || this.#services !== undefined;
  }

  /** What keeps the member from being ready. A member that nobody answers runs what it has. */
  notReadyReasons(): readonly string[] {
    if (!this.#isFollowed() || this.#isApplied) return [];

    const isExpecting = this.#isFetched || this.clock.nowMs() < this.#arrivedMs + this.#delayMs();
    const what = this.#follower === undefined ? 'services' : 'tasks';
    return isExpecting ? [`this member is fetching the cluster's ${what}`] : [];
  }

  /** Passes on entries that have been stored in this member's table. */
  noteSaved(entries: readonly TableEntry[]): void {
    this.#arrivedMs = this.clock.nowMs();
    if (entries.some(({ key }) => key.startsWith(servicesPrefix))) this.#services?.noteChanged();

    const ofCatalog = entries.filter(isCatalogEntry);
    if (ofCatalog.length > 0) this.#follower?.take({ membership: this.#membership, entries: ofCatalog });
    this.#onChanged?.();
  }

  /** Records that this member has fetched another member's table. */
  noteFetched(member: MemberId): void {
    this.#fetched.add(member);
    this.#review();
  }

  /** Call this when the members have changed. */
  noteMembers(): void {
    this.#checkMembership();
    this.#onChanged?.();
  }

  /** Starts to catch up anew if this member has joined or left a cluster. */
  #checkMembership(): void {
    const membership = this.membership();
    if (membership === this.#membership) return;

    this.#membership = membership;
    this.#sinceMs = this.clock.nowMs();
    this.#arrivedMs = this.#sinceMs;
    this.#fetched.clear();
    this.#isFetched = false;
    this.#isApplied = false;
    this.#services?.noteChanged();
    this.#review();
  }

  /**
   * Checks whether enough tables have been fetched. Every save was made among half of the members, so one of any
   * majority has it.
   */
  #review(): void {
    const membership = this.#membership;
    const hasMajority = 2 * (this.#fetched.size + 1) > this.#cluster.core.members().length;
    if (hasMajority) this.#isFetched = true;
    if (!this.#isFetched) return;

    for (const finish of this.#waiting) finish();
    if (!this.#isFollowed()) return;

    this.#whenAllApplied(() => {
      if (membership === this.#membership) this.#isApplied = true;
    });
  }

  #delayMs(): Millis {
    return this.#cluster.core.settings().delayPerMemberMs;
  }
}
