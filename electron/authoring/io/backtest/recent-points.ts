/**
 * Reads the last day for a plan's trial. If it has too many points, every series gives some from every hour. So rare
 * series and the night count too, whenever the plan runs.
 */
import type { Block } from '../../../../member/influx/block.ts';
import { PointColumns } from '../../../../member/influx/point-columns.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import { wholeQuery, type StoredMeasurement } from '../../backtest/stream-query.ts';
import { describeSeries, type RealSeries, type Tags } from '../../alert-drill/real-series.ts';
import { newestPoints } from './data-pieces.ts';
import type { InfluxReader } from './influx-reader.ts';

const hourMs = 3_600_000;
const hoursPerDay = 24;
/** Nodes such as `derivative` need several points in a row. */
const leastInRow = 3;
/** Enough to tell a counter from a gauge. */
const mostLatest = 12;

export class RecentPoints {
  readonly toMs: number;
  readonly influx: InfluxReader;
  readonly #described = new Map<string, Promise<readonly StoredMeasurement[]>>();
  readonly #read = new Map<string, Promise<readonly Block[]>>();
  readonly #newest = new Map<string, Promise<Block>>();
  readonly #latest = new Map<string, Promise<readonly RealSeries[]>>();
  readonly #mostPoints: number;
  readonly #mostPieces: number;

  /** `mostPoints` is the size that one sample should keep to. Each of its pieces costs a query. */
  constructor(influx: InfluxReader, toMs: number, mostPoints: number, mostPieces = hoursPerDay) {
    this.#mostPieces = mostPieces;
    this.#mostPoints = mostPoints;
    this.influx = influx;
    this.toMs = toMs;
  }

  /** An empty name stands for all measurements. */
  described(place: Dbrp, name: string): Promise<readonly StoredMeasurement[]> {
    return once(this.#described, [place.db, place.rp, name], () => this.influx.measurements(place, [name]));
  }

  /** The day's series that have one of these fields, or any field. */
  async series(stored: StoredMeasurement, fields?: readonly string[]): Promise<readonly Tags[]> {
    const { tagTable, tagIds } = await this.newest(stored, fields);
    return Array.from(new Set(tagIds), (id) => tagTable.at(id).toRecord());
  }

  /** The last point of each of those series. */
  newest(stored: StoredMeasurement, fields?: readonly string[]): Promise<Block> {
    const query = wholeQuery(stored, fields);
    return once(this.#newest, [query], () =>
      newestPoints(this.influx, { stored, query, columns: new PointColumns() }, this.#day, 1),
    );
  }

  /** Those series as their latest points describe them. It reuses their sample, if that has been read. */
  latest(stored: StoredMeasurement, fields?: readonly string[]): Promise<readonly RealSeries[]> {
    const query = wholeQuery(stored, fields);
    return once(this.#latest, [query], async () => {
      const sample = this.#read.get(query);
      if (sample !== undefined) return describeSeries(await sample);

      const series = (await this.newest(stored, fields)).length;
      if (series === 0) return [];

      const count = Math.max(leastInRow, Math.min(mostLatest, Math.floor(this.#mostPoints / series)));
      const source = { stored, query, columns: new PointColumns() };
      return describeSeries([await newestPoints(this.influx, source, this.#day, count)]);
    });
  }

  get #day() {
    return { fromMs: this.toMs - hoursPerDay * hourMs, toMs: this.toMs };
  }

  /** Points of each of those series, the oldest first. */
  sample(stored: StoredMeasurement, fields?: readonly string[]): Promise<readonly Block[]> {
    const query = wholeQuery(stored, fields);
    return once(this.#read, [query], async () => {
      const series = (await this.newest(stored, fields)).length;
      if (series === 0) return [];
      const perSeries = Math.max(leastInRow, this.#mostPoints / series);
      const pieces = Math.min(this.#mostPieces, Math.floor(perSeries / leastInRow));
      const timeOf = (piece: number): number => this.toMs - Math.round(hoursPerDay * hourMs * (1 - piece / pieces));
      const source = { stored, query, columns: new PointColumns() };
      const blocks: Block[] = [];
      for (let piece = 0; piece < pieces; piece++) {
        const range = { fromMs: timeOf(piece), toMs: timeOf(piece + 1) };
        blocks.push(await newestPoints(this.influx, source, range, Math.floor(perSeries / pieces)));
      }
      return blocks.filter(({ length }) => length > 0);
    });
  }
}

function once<T>(known: Map<string, T>, parts: readonly string[], make: () => T): T {
  const key = parts.join('\n');
  const value = known.get(key) ?? make();
  known.set(key, value);
  return value;
}
