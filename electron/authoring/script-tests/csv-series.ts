/** An export of `SELECT *` doesn't say that a column such as `port` is a tag. It shows in rows that would overwrite each other. */
import type { Row } from './csv-numbers.ts';

/** Indexes into a table's rows. */
export interface Columns {
  readonly time: number;
  /** Those that are known to name a row's series. */
  readonly series: readonly number[];
  readonly values: readonly number[];
  /** The values that no script reads. */
  readonly unread: readonly number[];
}

/** The fewest unread columns that tell all rows apart. None if that is needless or impossible. */
export function numericTags(rows: readonly Row[], columns: Columns): readonly number[] {
  const { time, series, values, unread } = columns;
  if (unread.length === 0) return [];

  const crowded = groupsOf(rows, series).filter((own) => collide(own, [time], values));
  const shared = crowded.flat();
  const areApart = (tags: readonly number[]): boolean => !collide(shared, [time, ...series, ...tags], values);
  const labels = unread
    .filter((column) => isLabel(crowded, column, time))
    .map((column) => ({ column, count: countOf(shared, column) }))
    .sort((a, b) => a.count - b.count)
    .map(({ column }) => column);

  let tags: readonly number[] = [];
  for (const column of labels) if (!areApart(tags)) tags = [...tags, column];
  if (!areApart(tags)) return [];

  for (const column of tags.toReversed()) {
    const others = tags.filter((other) => other !== column);
    if (areApart(others)) tags = others;
  }
  return tags.length < values.length ? tags : [];
}

/**
 * A label has no more values than there are rows at one time, unless series come and go, as with `pid`. Its values then
 * recur, which those of a measured count seldom do. Local times may repeat because the clocks went back, and any
 * measured number would then tell the rows apart.
 */
function isLabel(crowded: readonly (readonly Row[])[], column: number, time: number): boolean {
  const isSteady = (rows: readonly Row[]): boolean => {
    const count = countOf(rows, column);
    return groupsOf(rows, [time]).some(({ length }) => length >= count);
  };
  const isNumbered = (row: Row): boolean => /^\d*$/.test(row[column] ?? '') && !isLocal(row[time] ?? '');
  const recurs = (rows: readonly Row[]): boolean => 2 * countOf(rows, column) <= rows.length;
  return crowded.every((rows) => (rows.every(isNumbered) && recurs(rows)) || isSteady(rows));
}

const isLocal = (time: string): boolean => /:\d\d(\.\d+)?$/.test(time) && !/^[^:]*:.*[-+]\d\d:\d\d$/.test(time);

/** Whether two rows with the same `keys` differ in a value that both have. */
function collide(rows: readonly Row[], keys: readonly number[], values: readonly number[]): boolean {
  return groupsOf(rows, keys).some(
    (same) =>
      same.length > 1 && values.some((column) => new Set(same.map((row) => row[column]).filter(Boolean)).size > 1),
  );
}

function groupsOf(rows: readonly Row[], keys: readonly number[]): readonly (readonly Row[])[] {
  return [...Map.groupBy(rows, (row) => keys.map((column) => row[column]).join('\n')).values()];
}

const countOf = (rows: readonly Row[], column: number): number => new Set(rows.map((row) => row[column])).size;
