import { setOwn } from '../../base/values/own-members.ts';
import type { TagSet } from '../../influx/tag-table.ts';
import type { GroupTable } from './groups.ts';
import { tagsAt } from './rows.ts';
import type { RowField, Rows } from './rows.ts';

/** Changes the tags of rows. If a stream is grouped by a tag that changes, its points also move to other groups. */
export class Retagger {
  private readonly groups: GroupTable;

  constructor(groups: GroupTable) {
    this.groups = groups;
  }

  /**
   * Turns string columns into tags: each column in `tags` sets the tag of the same name. Every selected row must have a
   * value in each of these columns.
   */
  withTags(rows: Rows, selected: Int32Array, count: number, tags: readonly RowField[], isStream: boolean): Rows {
    const known = new Map<string, TagSet>();
    return this.mapped(rows, selected, count, isStream, (old, row) => {
      let key = String(old.id);
      for (const { column } of tags) key += `\u0000${String(column.values[row])}`;
      let made = known.get(key);
      if (made === undefined) {
        made = this.with(
          old,
          tags.map(({ name, column }) => [name, String(column.values[row])]),
        );
        known.set(key, made);
      }
      return made;
    });
  }

  /**
   * Replaces each selected row's tag set with the result of `change`, which must be a set interned in `groups.tags`.
   */
  mapped(
    rows: Rows,
    selected: Int32Array,
    count: number,
    isStream: boolean,
    change: (old: TagSet, row: number) => TagSet,
  ): Rows {
    const tagIds = new Uint32Array(rows.length);
    const groups = isStream ? new Uint32Array(rows.length) : rows.groups;
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const tags = change(tagsAt(rows, row), row);
      tagIds[row] = tags.id;
      if (isStream) {
        const dimensions = this.groups.at(rows.groups[row] ?? 0).dimensions;
        groups[row] = this.groups.of(rows.name, tags, dimensions).number;
      }
    }
    return { ...rows, tagTable: this.groups.tags, tagIds, groups };
  }

  /** Returns `old` with these tags added or replaced. The resulting tag set is interned in `groups.tags`. */
  with(old: TagSet, tags: Iterable<readonly [name: string, value: string]>): TagSet {
    const record = old.toRecord();
    for (const [name, value] of tags) setOwn(record, name, value);
    return this.groups.tags.internRecord(record);
  }

  /** Returns `old` without the tags in `names`. The resulting tag set is interned in `groups.tags`. */
  without(old: TagSet, names: ReadonlySet<string>): TagSet {
    const keys = old.keys.filter((key) => !names.has(key));
    return this.groups.tags.intern(
      keys,
      keys.map((key) => old.get(key) ?? ''),
    );
  }
}
