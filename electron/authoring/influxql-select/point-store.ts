/** The points that `select` reads. It knows which points it has dropped, so that no query is answered from a part. */
import { hasValue, timeNs, type Block, type WriteBody } from '../../../member/influx/block.ts';
import { earliestNs, Table, type Series, type StoredPoint, type TableName } from './table.ts';

export interface StoreLimits {
  /** How long a measurement's points are kept, counted from its newest one. */
  readonly keptNs: bigint;
  readonly bytes: number;
}

/** Dropping copies every series, so it is done in steps. */
const dropStepNs = 60_000_000_000n;
const shareAfterDrop = 0.9;

const keyOf = ({ db, rp, name }: TableName): string => JSON.stringify([db, rp, name]);

export class PointStore {
  readonly #tables = new Map<string, Table>();
  readonly #limits: StoreLimits | undefined;
  #bytes = 0;
  #completeFromNs: bigint;

  /** Without limits, it keeps every point. */
  constructor(limits?: StoreLimits, completeFromNs = earliestNs) {
    this.#limits = limits;
    this.#completeFromNs = completeFromNs;
  }

  get tables(): readonly Table[] {
    return [...this.#tables.values()];
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Before this time, there may have been measurements of which the store knows nothing any more. */
  get completeFromNs(): bigint {
    return this.#completeFromNs;
  }

  add({ blocks }: WriteBody, nowNs: bigint): void {
    const { bytes: mostBytes = Infinity, keptNs } = this.#limits ?? {};
    for (const block of blocks) {
      const name = { db: block.database, rp: block.retentionPolicy, name: block.name };
      let table = this.#tableOf(name);
      for (const point of pointsIn(block)) {
        while (this.#bytes + table.bytesToWiden(point) > mostBytes) {
          this.#shrinkTo(this.#bytes * shareAfterDrop);
          table = this.#tableOf(name);
        }
        this.#change(table, (own) => own.add(point, nowNs));
      }
      if (keptNs !== undefined && table.oldestNs < table.newestNs - keptNs - dropStepNs)
        this.#change(table, (own) => own.dropBefore(own.newestNs - keptNs));
    }
  }

  /** Notes that a measurement has earlier points elsewhere, which were not copied. */
  lacksBefore(name: TableName, ns: bigint): void {
    this.#tableOf(name).lacksBefore(ns);
  }

  dropSeries(table: Table, isMeant: (series: Series) => boolean): void {
    this.#change(table, (own) => own.dropSeries(isMeant));
  }

  dropDatabase(db: string): void {
    for (const table of this.#tables.values()) if (table.db === db) this.#remove(table);
  }

  #tableOf(name: TableName): Table {
    const known = this.#tables.get(keyOf(name));
    if (known !== undefined) return known;
    const table = new Table(name, this.#completeFromNs);
    this.#tables.set(keyOf(name), table);
    this.#bytes += table.bytes;
    return table;
  }

  #change(table: Table, change: (table: Table) => void): void {
    const before = table.bytes;
    change(table);
    this.#bytes += table.bytes - before;
  }

  #remove(table: Table): void {
    this.#tables.delete(keyOf(table));
    this.#bytes -= table.bytes;
  }

  /** The largest measurements lose their oldest points first. One that is large even without points is forgotten. */
  #shrinkTo(bytes: number): void {
    while (this.#bytes > bytes) {
      const tables = this.tables.toSorted((a, b) => b.bytes - a.bytes);
      const large = (tables[0]?.bytes ?? 0) * shareAfterDrop;
      for (const table of tables) {
        if (table.bytes < large || this.#bytes <= bytes) break;
        if (table.series.size > 0) this.#change(table, (own) => own.dropOldest());
        else {
          this.#remove(table);
          if (table.completeFromNs > this.#completeFromNs) this.#completeFromNs = table.completeFromNs;
        }
      }
    }
  }
}

/** The oldest comes first, because appending to a series is far cheaper than inserting. */
function* pointsIn({ length, seconds, nanos, tagIds, tagTable, fields }: Block): Generator<StoredPoint> {
  const rows = Array.from({ length }, (_, row) => row);
  rows.sort((a, b) => (seconds[a] ?? 0) - (seconds[b] ?? 0) || (nanos[a] ?? 0) - (nanos[b] ?? 0));
  const known = new Map<number, Pick<StoredPoint, 'key' | 'tags'>>();
  const seriesOf = (id: number): Pick<StoredPoint, 'key' | 'tags'> => {
    const { keys, values } = tagTable.at(id);
    const series = {
      key: JSON.stringify([keys, values]),
      tags: new Map(keys.map((key, at) => [key, values[at] ?? ''])),
    };
    known.set(id, series);
    return series;
  };
  for (const row of rows) {
    const id = tagIds[row] ?? 0;
    const { key, tags } = known.get(id) ?? seriesOf(id);
    const own = fields
      .filter(({ column }) => hasValue(column, row))
      .map(({ name, column }) => ({ name, type: column.type, value: column.values[row] ?? NaN }));
    yield { key, tags, fields: own, ns: timeNs(seconds[row] ?? 0, nanos[row] ?? 0) };
  }
}
