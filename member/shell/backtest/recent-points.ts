/** Reads the latest points of whole measurements for a plan's trial. Each measurement is read once. */
import type { Block } from '../../influx/block.ts';
import { PointColumns } from '../../influx/point-columns.ts';
import type { Dbrp } from '../../pipeline/definition.ts';
import { wholeQuery, type StoredMeasurement } from '../../tasks/backtest/stream-query.ts';
import { streamPieces } from './data-pieces.ts';
import type { InfluxReader } from './influx-reader.ts';

export interface RecentMeasurement {
  readonly stored: StoredMeasurement;
  readonly blocks: readonly Block[];
}

/** A longer time is read only if the shorter one has fewer points than `enough`. Some series report only hourly. */
const spans = [
  { lengthMs: 120_000, enough: 10_000 },
  { lengthMs: 900_000, enough: 1 },
  { lengthMs: 86_400_000, enough: 0 },
] as const;
const mostPoints = 200_000;

export class RecentPoints {
  readonly toMs: number;
  readonly influx: InfluxReader;
  readonly #described = new Map<string, Promise<readonly StoredMeasurement[]>>();
  readonly #read = new Map<string, Promise<readonly Block[]>>();

  constructor(influx: InfluxReader, toMs: number) {
    this.influx = influx;
    this.toMs = toMs;
  }

  /** An empty name stands for all measurements. */
  described(place: Dbrp, name: string): Promise<readonly StoredMeasurement[]> {
    return once(this.#described, [place.db, place.rp, name], () => this.influx.measurements(place, [name]));
  }

  async of(stored: StoredMeasurement): Promise<RecentMeasurement> {
    return { stored, blocks: await once(this.#read, [stored.db, stored.rp, stored.name], () => this.#latest(stored)) };
  }

  async #latest(stored: StoredMeasurement): Promise<readonly Block[]> {
    const sources = [{ stored, query: wholeQuery(stored), columns: new PointColumns() }];
    for (const { lengthMs, enough } of spans) {
      const blocks: Block[] = [];
      let points = 0;
      for await (const piece of streamPieces(this.influx, sources, { fromMs: this.toMs - lengthMs, toMs: this.toMs })) {
        blocks.push(...piece.blocks.filter(({ length }) => length > 0));
        points = blocks.reduce((sum, { length }) => sum + length, 0);
        if (points >= mostPoints) break;
      }
      if (points >= enough) return blocks;
    }
    return [];
  }
}

function once<T>(known: Map<string, T>, parts: readonly string[], make: () => T): T {
  const key = parts.join('\n');
  const value = known.get(key) ?? make();
  known.set(key, value);
  return value;
}

/** The distinct series among these points. */
export function seriesOf(blocks: readonly Block[]): readonly { name: string; tags: Record<string, string> }[] {
  const names = new Map(
    blocks.flatMap(({ name, tagTable, tagIds }) =>
      Array.from(new Set(tagIds), (id) => [tagTable.at(id), name] as const),
    ),
  );
  return Array.from(names, ([tags, name]) => ({ name, tags: tags.toRecord() }));
}
