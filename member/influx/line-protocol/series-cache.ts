/**
 * The measurements and series that a parser remembers between bodies, within a memory limit.
 *
 * A fleet sends its series in a cycle, so a full cache that evicted old series would never find one again. Instead it
 * keeps what it has, and further series pass through small overflow tables. Room is made only by series that have gone.
 */
import { costs, type Allowance } from './allowance.ts';
import { Measurement } from './measurement.ts';
import { SeriesTable } from './series-table.ts';

export interface SeriesLimits {
  readonly seriesLimit?: number;
  /** Series keys may be long, so their number alone is no limit. */
  readonly seriesBytesLimit?: number;
}

/** A series has gone if it was not written between two reviews. */
const reviewNs = 3_600_000_000_000n;
/**
 * A table is replaced only if this share of its series has gone, and at least this many. Each point that a task still
 * holds keeps its old table alive, so frequent replacements would cost more memory than they free.
 */
const goneShare = 0.2;
const leastGone = 100;
const overflowBytesLimit = 500_000;
/** When memory is short, the cache may keep this share of what it had, but never less than `leastShare` of its limit. */
const shrunkShare = 1 / 4;
const leastShare = 1 / 16;

export class SeriesCache {
  /** The number of series, without those in overflow tables. */
  size = 0;
  /** Doesn't change while a body is read. */
  private isFull = false;
  private readonly sizeLimit: number;
  /** Lower than `usualBytesLimit` from a `shrink` until the next review. */
  private bytesLimit: number;
  private readonly usualBytesLimit: number;
  private readonly allowance: Allowance;
  private measurements = new Map<string, Measurement>();
  private overflows = new Map<Measurement, SeriesTable>();
  /** Estimated memory, in bytes. */
  private readonly bytes = { names: 0, series: 0, overflow: 0 };
  private earliestNs = 0n;
  private nextReviewNs = 0n;

  constructor(limits: SeriesLimits, allowance: Allowance) {
    this.sizeLimit = limits.seriesLimit ?? Number.POSITIVE_INFINITY;
    this.usualBytesLimit = limits.seriesBytesLimit ?? 400_000_000;
    this.bytesLimit = this.usualBytesLimit;
    this.allowance = allowance;
  }

  /** Call this before each body. */
  tidy(nowNs: bigint): void {
    const { bytes } = this;
    if (bytes.names > this.bytesLimit) this.clear();
    if (bytes.overflow > overflowBytesLimit) this.dropOverflows();
    if (nowNs >= this.nextReviewNs || nowNs < this.earliestNs) this.review(nowNs);
    this.isFull = this.size > this.sizeLimit || bytes.names + bytes.series > this.bytesLimit;
  }

  clear(): void {
    this.measurements = new Map();
    this.size = this.bytes.names = this.bytes.series = 0;
    this.dropOverflows();
  }

  /** Empties the cache, and keeps it smaller until the next review. Returns false if it is too small for that to help. */
  shrink(): boolean {
    const heldBytes = this.bytes.names + this.bytes.series;
    const leastBytes = leastShare * this.usualBytesLimit;
    if (heldBytes <= leastBytes || this.bytesLimit <= leastBytes) return false;

    this.bytesLimit = Math.max(leastBytes, shrunkShare * Math.min(heldBytes, this.bytesLimit));
    this.clear();
    return true;
  }

  measurement(name: string): Measurement {
    let found = this.measurements.get(name);
    if (found === undefined) {
      this.charge('names', costs.measurement + name.length);
      found = new Measurement(name);
      this.measurements.set(name, found);
    }
    return found;
  }

  addField(measurement: Measurement, name: string): number {
    this.charge('names', costs.field);
    return measurement.addField(name);
  }

  /** Where to look for a series first. */
  tableOf(measurement: Measurement): SeriesTable {
    return measurement.series ?? this.tableWithRoom(measurement);
  }

  /** Where a new series belongs. */
  tableWithRoom(measurement: Measurement): SeriesTable {
    if (!this.isFull) return (measurement.series ??= this.newTable());
    const table = this.overflows.get(measurement) ?? this.newTable();
    this.overflows.set(measurement, table);
    return table;
  }

  /** Call this when you add a series to the table that has room. */
  countSeries(keyLength: number): void {
    if (!this.isFull) this.size++;
    this.charge(this.isFull ? 'overflow' : 'series', seriesBytes(1, keyLength));
  }

  private newTable(): SeriesTable {
    this.charge(this.isFull ? 'overflow' : 'series', costs.table);
    return new SeriesTable();
  }

  private charge(kind: keyof SeriesCache['bytes'], bytes: number): void {
    this.bytes[kind] += bytes;
    this.allowance.take(bytes);
  }

  private dropOverflows(): void {
    this.overflows = new Map();
    this.bytes.overflow = 0;
  }

  private review(nowNs: bigint): void {
    // A body that has waited can be a little older than the last one. Only a clock that was set back is much older.
    this.earliestNs = nowNs - reviewNs;
    this.nextReviewNs = nowNs + reviewNs;
    this.bytesLimit = this.usualBytesLimit;
    for (const measurement of this.measurements.values()) {
      const { series } = measurement;
      if (series === undefined) continue;
      if (series.takeUnusedCount() < Math.max(goneShare * series.size, this.isFull ? 0 : leastGone)) continue;
      measurement.series = undefined;
      this.size -= series.size;
      this.bytes.series -= costs.table + seriesBytes(series.size, series.keyBytes);
    }
  }
}

/** A key is stored twice: as bytes, and as the strings of its tags. */
function seriesBytes(count: number, keyBytes: number): number {
  return count * costs.series + 2 * keyBytes;
}
