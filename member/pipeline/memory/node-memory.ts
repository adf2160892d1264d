/** One node's part of a task's memory: which of its groups have changed, and when they must be saved. */
import type { JsonValue } from '../../base/store.ts';
import { GroupSet } from '../engine/group-set.ts';
import type { Group, GroupTable } from '../engine/groups.ts';
import { GroupPages, GroupRows, type GroupStore, type GroupStoreOptions } from './group-store.ts';
import { groupFrom, type StoredGroup } from './stored-groups.ts';

/** A remembered group that has had no point for this long is gone. A weekly series may miss one report. */
export const restoredLastsMs = 15 * 24 * 3_600_000;

export interface NodeMemoryOptions extends Omit<GroupStoreOptions, 'stateOf'> {
  /** Whether healthy groups have state too. */
  readonly isPaged: boolean;
  /** `same` if the node has run before, `edited` if it had other lambdas or parameters then. */
  readonly past: 'none' | 'same' | 'edited';
  /** Equal for two nodes that get the same points in the same groups. */
  readonly lineage: string;
  readonly saveSoon: () => void;
}

export class NodeMemory {
  readonly past: NodeMemoryOptions['past'];
  readonly lineage: string;
  /** The groups from the earlier run, until `restore` takes them. */
  readonly stored: StoredGroup[] = [];
  /** How many of the earlier run's pages could not be read. Their groups are missing in `stored`. */
  damagedPages = 0;
  /** The memories of the nodes above this one. */
  feeders: readonly NodeMemory[] = [];
  private readonly groups: GroupTable;
  private readonly saveSoon: () => void;
  private readonly store: GroupStore;
  private readonly changed = new GroupSet();
  private readonly deferred = new GroupSet();
  private stateOf: (group: number) => JsonValue | null = () => null;

  constructor({ isPaged, past, lineage, saveSoon, slot, groups, set }: NodeMemoryOptions) {
    this.past = past;
    this.lineage = lineage;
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

  saveDeferred(): void {
    for (const group of this.deferred.takeAll()) this.changed.add(group);
    this.saveChanged();
  }

  /** Saves the group's state, and the states that it depends on, with the next event that is published. */
  saveNow(group: number): void {
    for (const feeder of this.feeders) if (feeder.changed.has(group) || feeder.deferred.has(group)) feeder.write(group);
    this.write(group);
  }

  /** Returns the number of groups. */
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
