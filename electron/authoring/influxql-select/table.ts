/** One measurement's points in memory, by series and time. As in InfluxDB, points with the same series and time merge. */
import type { FieldType, FieldValue } from '../../../member/influx/block.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';

export interface Series {
  readonly tags: ReadonlyMap<string, string>;
  /** Nanoseconds since 1970, in ascending order. */
  times: bigint[];
  /** Each is as long as `times`. NaN, which line protocol can't express, marks a missing value. */
  readonly columns: Map<string, FieldValue[]>;
}

export interface TableName extends Dbrp {
  readonly name: string;
}

export interface TypedValue {
  readonly name: string;
  readonly type: FieldType;
  readonly value: FieldValue;
}

export interface StoredPoint {
  /** The same text for all points with the same tags. */
  readonly key: string;
  readonly tags: ReadonlyMap<string, string>;
  readonly fields: readonly TypedValue[];
  readonly ns: bigint;
}

/** No point's time lies outside these. */
export const [earliestNs, latestNs] = [-(2n ** 63n), 2n ** 63n];

export const compareTimes = (a: bigint, b: bigint): number => (a < b ? -1 : a > b ? 1 : 0);

/** The index of the first time that is not before `ns`. */
export function indexOf(times: readonly bigint[], ns: bigint): number {
  let [low, high] = [0, times.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((times[middle] ?? ns) < ns) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** About what V8 needs for each of these, in bytes. */
const cost = { table: 1_000, series: 700, column: 200, time: 36, cell: 24, text: 40 };
const textBytes = (value: FieldValue | undefined): number =>
  typeof value === 'string' ? cost.text + 2 * value.length : 0;
const seriesBytes = (key: string): number => cost.series + 2 * textBytes(key);

export class Table implements TableName {
  readonly db: string;
  readonly rp: string;
  readonly name: string;
  readonly fields = new Map<string, FieldType>();
  readonly tags = new Set<string>();
  readonly series = new Map<string, Series>();
  /** Earlier points were dropped, or never copied. */
  completeFromNs: bigint;
  /** No point is older than this. */
  oldestNs = latestNs;
  /** The time of the newest point that was not in the future when it came. */
  newestNs = earliestNs;
  /** When the last point came, and its own time. */
  last: { readonly arrivalNs: bigint; readonly ns: bigint } | undefined;
  /** Why the last point that was left out did not fit. */
  conflict: string | undefined;
  bytes: number;

  constructor({ db, rp, name }: TableName, completeFromNs: bigint) {
    [this.db, this.rp, this.name] = [db, rp, name];
    this.completeFromNs = completeFromNs;
    this.bytes = cost.table + 2 * textBytes(db + rp + name);
  }

  /** A new field costs a cell for each earlier point of its series. */
  bytesToWiden({ key, fields }: StoredPoint): number {
    const series = this.series.get(key);
    return series === undefined
      ? 0
      : fields.filter(({ name }) => !series.columns.has(name)).length * series.times.length * cost.cell;
  }

  /** As in InfluxDB, a point that would change a field's type is left out. */
  add(point: StoredPoint, nowNs: bigint): void {
    const { fields, ns } = point;
    const other = fields.find(({ name, type }) => (this.fields.get(name) ?? type) !== type);
    if (other !== undefined) {
      this.conflict = `the field "${other.name}" of ${this.name} has the type ${this.fields.get(other.name)}, but a later point has the type ${other.type}`;
      return;
    }
    const series = this.#seriesOf(point);
    const at = indexOf(series.times, ns);
    if (series.times[at] !== ns) {
      series.times.splice(at, 0, ns);
      for (const column of series.columns.values()) column.splice(at, 0, NaN);
      this.bytes += cost.time + series.columns.size * cost.cell;
    }
    for (const field of fields) {
      const column = this.#columnOf(series, field);
      this.bytes += textBytes(field.value) - textBytes(column[at]);
      column[at] = field.value;
    }
    if (ns < this.oldestNs) this.oldestNs = ns;
    if (ns > this.newestNs && ns <= nowNs) this.newestNs = ns;
    this.last = { arrivalNs: nowNs, ns };
  }

  lacksBefore(ns: bigint): void {
    if (ns > this.completeFromNs) this.completeFromNs = ns;
  }

  dropBefore(ns: bigint): void {
    for (const [key, series] of this.series) {
      const count = indexOf(series.times, ns);
      const lastDropped = series.times[count - 1];
      if (lastDropped === undefined) continue;
      this.lacksBefore(lastDropped + 1n);
      this.#dropFirst(count, key, series);
    }
    this.oldestNs = ns;
  }

  /** These series are unwanted, so queries don't miss them. */
  dropSeries(isMeant: (series: Series) => boolean): void {
    for (const [key, series] of this.series) if (isMeant(series)) this.#dropFirst(series.times.length, key, series);
  }

  /** Drops about an eighth of the points, and at least one. */
  dropOldest(): void {
    const sample = [...this.series.values()].flatMap(({ times }) => times.filter((_, at) => at % 16 === 0));
    this.dropBefore((sample.sort(compareTimes)[sample.length >> 3] ?? earliestNs) + 1n);
  }

  #dropFirst(count: number, key: string, series: Series): void {
    // Copies give the spare room of the old arrays back.
    series.times = series.times.slice(count);
    this.bytes -= count * (cost.time + series.columns.size * cost.cell);
    for (const [name, column] of series.columns) {
      for (let at = 0; at < count; at++) this.bytes -= textBytes(column[at]);
      series.columns.set(name, column.slice(count));
    }
    if (series.times.length > 0) return;
    this.series.delete(key);
    this.bytes -= seriesBytes(key) + series.columns.size * cost.column;
  }

  #seriesOf({ key, tags }: StoredPoint): Series {
    const known = this.series.get(key);
    if (known !== undefined) return known;
    const series: Series = { tags, times: [], columns: new Map() };
    this.series.set(key, series);
    this.bytes += seriesBytes(key);
    for (const tag of tags.keys()) {
      if (!this.tags.has(tag)) this.bytes += textBytes(tag);
      this.tags.add(tag);
    }
    return series;
  }

  #columnOf({ times, columns }: Series, { name, type }: TypedValue): FieldValue[] {
    const known = columns.get(name);
    if (known !== undefined) return known;
    const column = times.map((): FieldValue => NaN);
    columns.set(name, column);
    this.bytes += cost.column + times.length * cost.cell + (this.fields.has(name) ? 0 : textBytes(name));
    this.fields.set(name, type);
    return column;
  }
}
