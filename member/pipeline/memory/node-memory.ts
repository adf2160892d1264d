/** One node's part of a task's memory: a row for each group that has something to remember. */
import { joinKey } from '../../alerts/model/event-key.ts';
import type { WatchedGroup } from '../../alerts/publishing/opinions.ts';
import { flag, integer, list, shape, text } from '../../base/shape.ts';
import type { JsonValue } from '../../base/store.ts';
import type { Group, GroupTable } from '../engine/groups.ts';

/** A remembered group that has had no point for this long is gone. A weekly series may miss one report. */
export const restoredLastsMs = 15 * 24 * 3_600_000;

export type GroupRow = WatchedGroup & { readonly slot: number; readonly state: JsonValue };

const groupRow = shape({
  slot: integer(0, Number.MAX_SAFE_INTEGER),
  name: text,
  byName: flag,
  tagNames: list(text),
  tagValues: list(text),
});

export const isGroupRow = (value: unknown): value is GroupRow => groupRow(value, 'row') === null;

export interface NodeMemoryOptions {
  readonly slot: number;
  /** `same` if the node has run before, `edited` if it had other lambdas or parameters then. */
  readonly past: 'none' | 'same' | 'edited';
  /** Equal for two nodes that get the same points in the same groups. */
  readonly lineage: string;
  readonly groups: GroupTable;
  readonly set: (key: string, row: GroupRow | null) => void;
  readonly saveSoon: () => void;
}

export class NodeMemory {
  readonly past: NodeMemoryOptions['past'];
  readonly lineage: string;
  /** The rows from the earlier run, until `restore` takes them. */
  readonly stored: GroupRow[] = [];
  /** The memories of the nodes above this one. */
  feeders: readonly NodeMemory[] = [];
  private readonly options: NodeMemoryOptions;
  private readonly changed = new Set<number>();
  private readonly deferred = new Set<number>();
  private stateOf: (group: number) => JsonValue | null = () => null;

  constructor(options: NodeMemoryOptions) {
    this.options = options;
    this.past = options.past;
    this.lineage = options.lineage;
  }

  /**
   * Returns each group's state from the earlier run. From now on, `stateOf` is asked for a group's state whenever that
   * is saved. It returns null if there is nothing to remember.
   */
  restore(stateOf: (group: number) => JsonValue | null): readonly (readonly [Group, JsonValue])[] {
    this.stateOf = stateOf;
    return this.stored.splice(0).map((row) => [groupFrom(this.options.groups, row), row.state]);
  }

  /** Call this when a group's state has changed. It is saved within seconds. */
  touch(group: number): void {
    if (this.changed.size === 0) this.options.saveSoon();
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
    for (const group of this.deferred) this.write(group);
  }

  /** Saves the group's state, and the states that it depends on, with the next event that is published. */
  saveNow(group: number): void {
    for (const feeder of this.feeders) if (feeder.changed.has(group) || feeder.deferred.has(group)) feeder.write(group);
    this.write(group);
  }

  /** Returns the number of rows. */
  saveChanged(): number {
    const { size } = this.changed;
    for (const group of this.changed) this.write(group);
    return size;
  }

  private write(number: number): void {
    const { slot, groups, set } = this.options;
    this.changed.delete(number);
    this.deferred.delete(number);
    const group = groups.at(number);
    const key = joinKey([String(slot), group.id]);
    const state = this.stateOf(number);
    if (state === null) return set(key, null);
    set(key, { slot, ...namesOf(group), state });
  }
}

export function namesOf({ name, tags, dimensions: { tagNames, byName } }: Group): WatchedGroup {
  return { name, byName, tagNames, tagValues: tagNames.map((tag) => tags.get(tag) ?? '') };
}

export function groupFrom(groups: GroupTable, { name, byName, tagNames, tagValues }: WatchedGroup): Group {
  return groups.ofTags(groups.space(name, { tagNames, byName }), tagNames, tagValues);
}
