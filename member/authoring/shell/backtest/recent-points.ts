/**
 * Reads the last day for a plan's trial. If it has too many points, every series gives some from every hour. So rare
 * series and the night count too, whenever the plan runs.
 */
import type { Block } from '../../../influx/block.ts';
import { PointColumns } from '../../../influx/point-columns.ts';
import type { Dbrp } from '../../../pipeline/definition.ts';
import { wholeQuery, type StoredMeasurement } from '../../backtest/stream-query.ts';
import { newestPoints } from './data-pieces.ts';
import type { InfluxReader } from './influx-reader.ts';

export type Tags = Readonly<Record<string, string>>;

const hourMs = 3_600_000;
const hoursPerDay = 24;
/** Nodes such as `derivative` need several points in a row. */
const leastInRow = 3;

export class RecentPoints {
  readonly toMs: number;
  readonly influx: InfluxReader;
  readonly #described = new Map<string, Promise<readonly StoredMeasurement[]>>();
  readonly #read = new Map<string, Promise<readonly Block[]>>();
  readonly #newest = new Map<string, Promise<Block>>();
  readonly #mostPoints: number;

  /** `mostPoints` is the size that one sample should keep to. */
  constructor(influx: InfluxReader, toMs: number, mostPoints: number) {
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
    const day = { fromMs: this.toMs - hoursPerDay * hourMs, toMs: this.toMs };
    return once(this.#newest, [query], () =>
      newestPoints(this.influx, { stored, query, columns: new PointColumns() }, day, 1),
    );
  }

  /** Points of each of those series, the oldest first. */
  sample(stored: StoredMeasurement, fields?: readonly string[]): Promise<readonly Block[]> {
    const query = wholeQuery(stored, fields);
    return once(this.#read, [query], async () => {
      const series = (await this.newest(stored, fields)).length;
      if (series === 0) return [];
      const perSeries = Math.max(leastInRow, this.#mostPoints / series);
      const pieces = Math.min(hoursPerDay, Math.floor(perSeries / leastInRow));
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

/** As in `cpu=cpu0,host=a`. */
export function seriesText(tags: Tags): string {
  return Object.entries(tags)
    .map((pair) => pair.join('='))
    .sort()
    .join();
}
