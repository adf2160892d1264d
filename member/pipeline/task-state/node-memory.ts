/**
 * One node's part of a task's saved state: which of its groups have changed, and when they must be saved (rule D32).
 * `RunMemory` creates it. The node calls `restore` at its start, and then reports each change with `touch`, `defer` or
 * `saveNow`. A `group` is the group's number in this run.
 *
 * A `changeDetect` that feeds only `derivative` is saved only with an event of its group, and when the task stops.
 *
 * Healthy groups have state too, so `stateDuration`, `stateCount` and `changeDetect` save 64 groups in one *page*. An
 * event saves only its own group, in a row that overrides the page until that is next written. A damaged page is
 * dropped, and the log says so. Its groups begin anew, and the node warms up, so their alerts don't end falsely.
 *
 * A count that the script only compares with numbers is saved until it has passed the highest of them. After that, it
 * is saved only with an event of its group, and when the task stops. A crash then leaves a lower count, which gives the
 * same levels. Why: a healthy fleet would write to the disk with every point.
 */
import type { JsonValue } from '../../base/cores/store.ts';
import { GroupSet } from '../engine/group-set.ts';
import type { Group, GroupTable } from '../engine/groups.ts';
import type { NodeMemoryPort } from '../engine/node-state.ts';
import { GroupPages, GroupRows, type GroupStore, type GroupStoreOptions } from './group-store.ts';
import { groupFrom, type StoredGroup } from '../engine/stored-groups.ts';

export interface NodeMemoryOptions
  extends Omit<GroupStoreOptions, 'stateOf'>, Pick<NodeMemoryPort, 'lastRun' | 'upstreamHash'> {
  /** Whether healthy groups have state too. */
  readonly isPaged: boolean;
  /** Asks the run for a save within seconds. */
  readonly saveSoon: () => void;
}

export class NodeMemory implements NodeMemoryPort {
  readonly lastRun: NodeMemoryOptions['lastRun'];
  readonly upstreamHash: string;
  /** The groups from the earlier run, until `restore` takes them. */
  readonly stored: StoredGroup[] = [];
  /** How many of the earlier run's pages could not be read. Their groups are missing in `stored`. */
  damagedPages = 0;
  /** The memories of the nodes above this one. Their state is saved together with this node's events. */
  feeders: readonly NodeMemory[] = [];
  private readonly groups: GroupTable;
  private readonly saveSoon: () => void;
  private readonly store: GroupStore;
  /** The groups that the next regular save writes. */
  private readonly changed = new GroupSet();
  /** The groups whose changes can wait for an event, or for the task's end. */
  private readonly deferred = new GroupSet();
  /** The node's function, from `restore` on. */
  private stateOf: (group: number) => JsonValue | null = () => null;

  constructor({ isPaged, lastRun, upstreamHash, saveSoon, slot, groups, set }: NodeMemoryOptions) {
    this.lastRun = lastRun;
    this.upstreamHash = upstreamHash;
    this.groups = groups;
    this.saveSoon = saveSoon;

    const options: GroupStoreOptions = { slot, groups, set, stateOf: (group) => this.stateOf(group) };
    this.store = isPaged ? new GroupPages(options) : new GroupRows(options);
  }

  /**
   * Returns each group's state from the earlier run. From now on, `stateOf` is asked for a group's state whenever that
   * is saved. It returns null if there is nothing to remember.
   */
  restore(stateOf: (group: number) => JsonValue | null): ReadonlyMap<Group, JsonValue> {
    this.stateOf = stateOf;
    const states = new Map<Group, JsonValue>();

    for (const stored of this.stored.splice(0)) {
      const group = groupFrom(this.groups, stored);
      if (this.store.noteStored(group, stored.page)) this.touch(group.number);

      // A group's own row is newer than what its page says.
      const isOverridden = stored.page !== null && states.has(group);
      if (!isOverridden) states.set(group, stored.state);
    }
    return states;
  }

  /** Call this when a group's state has changed. It is saved within seconds. */
  touch(group: number): void {
    if (this.changed.size === 0) this.saveSoon();
    this.changed.add(group);
  }

  /** For a change that no level depends on. It is saved when the group has an event, or when the task stops. */
  defer(group: number): void {
    this.deferred.add(group);
  }

  /** Call this for an event that only repeats the level. It may show what the nodes above have deferred. */
  noteRepeat(group: number): void {
    for (const feeder of this.feeders) if (feeder.deferred.has(group)) feeder.touch(group);
  }

  /** Saves all changes, also the deferred ones. Call it when the task stops. */
  saveDeferred(): void {
    for (const group of this.deferred.takeAll()) this.changed.add(group);
    this.saveChanged();
  }

  /** Saves the group's state, and the states that it depends on, with the next event that is published. */
  saveNow(group: number): void {
    for (const feeder of this.feeders) if (feeder.changed.has(group) || feeder.deferred.has(group)) feeder.write(group);
    this.write(group);
  }

  /** The regular save. Returns the number of groups that it has written. */
  saveChanged(): number {
    const groups = this.changed.takeAll();
    for (const group of groups) this.deferred.delete(group);

    this.store.writeAll(groups);
    return groups.length;
  }

  private write(group: number): void {
    this.changed.delete(group);
    this.deferred.delete(group);
    this.store.writeOne(group);
  }
}
