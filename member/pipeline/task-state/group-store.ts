/**
 * Writes the saved state of one node's groups to the task's rows, either one row for each group or many groups in a
 * page. `NodeMemory` says which groups to write, and when. `stored-groups.ts` has the formats. A `group` is the group's
 * number in this run.
 */
import { grown } from '../../base/values/grown.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { Group, GroupTable } from '../engine/groups.ts';
import { formatPage, groupRowKey, namesOf, pageKey } from '../engine/stored-groups.ts';

export interface GroupStoreOptions {
  /** The number by which rows refer to the node. See `NodeRecord`. */
  readonly slot: number;
  readonly groups: GroupTable;
  /** Null if the group has nothing to remember. */
  readonly stateOf: (group: number) => JsonValue | null;
  /** Null deletes the row. */
  readonly set: (key: string, row: JsonValue | null) => void;
}

export interface GroupStore {
  /** Call this for each group that an earlier run has stored. Returns true if the group should be written anew. */
  noteStored(group: Group, page: number | null): boolean;
  /** Writes a group whose state must be saved with an event. That must be cheap, because a storm has many events. */
  writeOne(group: number): void;
  /** Writes the groups that have changed since the last regular save. */
  writeAll(groups: Iterable<number>): void;
}

/** A row for each group. That suits nodes that remember few groups, such as those with an open alert. */
export class GroupRows implements GroupStore {
  private readonly options: GroupStoreOptions;

  constructor(options: GroupStoreOptions) {
    this.options = options;
  }

  noteStored(): boolean {
    return false;
  }

  writeOne(number: number): void {
    const { slot, groups, stateOf, set } = this.options;
    const group = groups.at(number);
    const state = stateOf(number);
    set(groupRowKey(slot, group), state === null ? null : { slot, ...namesOf(group), state });
  }

  writeAll(groups: Iterable<number>): void {
    for (const group of groups) this.writeOne(group);
  }
}

const groupsPerPage = 64;
const noPage = -1;

/**
 * Pages of many groups. That suits nodes that remember healthy groups too, such as the time since which they are healthy.
 * A group stays in its page, also across restarts. With an event, it gets a row of its own until that page is next written.
 */
export class GroupPages implements GroupStore {
  private readonly options: GroupStoreOptions;
  /** The groups that each stored page lists, by the page's number. */
  private readonly pages = new Map<number, number[]>();
  /** By group: the page that lists it, or `noPage`. */
  private pageOf = new Int32Array(0);
  /** The pages that list fewer than `groupsPerPage`. */
  private readonly pagesWithRoom = new Set<number>();
  /** Higher than the number of any page so far. */
  private nextPage = 0;
  /** By group: the key of its own row, while it has one besides its page. */
  private readonly ownKeys = new Map<number, string>();

  constructor(options: GroupStoreOptions) {
    this.options = options;
  }

  noteStored(group: Group, page: number | null): boolean {
    if (page === null) {
      this.ownKeys.set(group.number, groupRowKey(this.options.slot, group));
      return true;
    }

    this.nextPage = Math.max(this.nextPage, page + 1);
    this.addToPage(group.number, page);
    return false;
  }

  writeOne(number: number): void {
    const { slot, groups, stateOf, set } = this.options;
    const state = stateOf(number);
    if (state === null && this.findPage(number) === noPage) return this.deleteOwnRow(number);

    const group = groups.at(number);
    const key = groupRowKey(slot, group);
    this.ownKeys.set(number, key);
    set(key, { slot, ...namesOf(group), state });
  }

  writeAll(groups: Iterable<number>): void {
    const changedPages = new Set<number>();

    for (const group of groups) {
      const needsPage = this.findPage(group) === noPage && this.options.stateOf(group) !== null;
      if (needsPage) this.addToPage(group, this.choosePage());

      const page = this.findPage(group);
      if (page === noPage) this.deleteOwnRow(group);
      else changedPages.add(page);
    }

    for (const page of changedPages) this.writePage(page);
  }

  /** Writes the present state of the page's groups. Those without state leave the page. */
  private writePage(page: number): void {
    const { slot, groups, stateOf, set } = this.options;
    const states: (readonly [Group, JsonValue])[] = [];

    for (const group of this.pages.get(page) ?? []) {
      this.deleteOwnRow(group);

      const state = stateOf(group);
      if (state === null) this.pageOf[group] = noPage;
      else states.push([groups.at(group), state]);
    }

    const listed = states.map(([{ number }]) => number);
    this.pages.set(page, listed);
    if (listed.length < groupsPerPage) this.pagesWithRoom.add(page);

    set(pageKey(slot, page), states.length === 0 ? null : formatPage(states));
  }

  private findPage(group: number): number {
    return this.pageOf[group] ?? noPage;
  }

  /** A page with room, or else a new one. */
  private choosePage(): number {
    const [page] = this.pagesWithRoom;
    return page ?? this.nextPage++;
  }

  private addToPage(group: number, page: number): void {
    if (group >= this.pageOf.length) this.pageOf = grown(this.pageOf, 2 * group + 4, noPage);
    this.pageOf[group] = page;

    const listed = this.pages.get(page) ?? [];
    listed.push(group);
    this.pages.set(page, listed);

    if (listed.length >= groupsPerPage) this.pagesWithRoom.delete(page);
    else if (listed.length === 1) this.pagesWithRoom.add(page);
  }

  private deleteOwnRow(group: number): void {
    const key = this.ownKeys.get(group);
    if (key === undefined) return;

    this.ownKeys.delete(group);
    this.options.set(key, null);
  }
}
