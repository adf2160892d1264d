/** The content of a recording, for clients that use it to run scripts themselves. */
import type { Result } from '../../base/errors/result.ts';
import type { QueriedBatch } from '../../influx/queried-batch.ts';
import type { Dbrp } from '../../pipeline/task-types.ts';

export interface RecordedWrite {
  readonly db: string;
  readonly rp: string;
  /** Line protocol with nanosecond timestamps. */
  readonly lines: string;
}

export interface RecordedData {
  /**
   * The total number of points in the recording, including any that were left out because of `DataReader`'s `limit`.
   */
  readonly points: number;
  /** The earliest and latest timestamps. Null if there are no points. */
  readonly fromNs: bigint | null;
  readonly toNs: bigint | null;
  /** The databases and retention policies that a stream's points were written to. Empty for a batch recording. */
  readonly dbrps: readonly Dbrp[];
  readonly writes: readonly RecordedWrite[];
  /** For a batch recording: one string per query, with one batch per line. */
  readonly queries: readonly string[];
}

/** Counts all points, but keeps only the first `limit` of them. */
export class DataReader {
  private points = 0;
  private fromNs: bigint | null = null;
  private toNs: bigint | null = null;
  private readonly limit: number;
  private readonly dbrps: Dbrp[] = [];
  private lastDbrp: Dbrp | null = null;
  private readonly writes: { readonly db: string; readonly rp: string; readonly lines: string[] }[] = [];
  private readonly queries: string[][] = [];

  constructor(limit: number) {
    this.limit = limit;
  }

  count(timeNs: bigint): void {
    this.points += 1;
    if (this.fromNs === null || timeNs < this.fromNs) this.fromNs = timeNs;
    if (this.toNs === null || timeNs > this.toNs) this.toNs = timeNs;
  }

  /**
   * Records a database and retention policy. Call this for each point, or once for a group of points that share them.
   */
  notePlace(db: string, rp: string): void {
    if (this.lastDbrp?.db === db && this.lastDbrp.rp === rp) return;
    const known = this.dbrps.find((dbrp) => dbrp.db === db && dbrp.rp === rp);
    this.lastDbrp = known ?? { db, rp };
    if (known === undefined) this.dbrps.push(this.lastDbrp);
  }

  /** Adds a recorded point. `line` must end with a nanosecond timestamp, as all recorded lines do. */
  addPoint(db: string, rp: string, line: string): void {
    this.count(BigInt(line.slice(line.lastIndexOf(' ') + 1)));
    this.notePlace(db, rp);
    if (this.points > this.limit) return;
    let last = this.writes.at(-1);
    if (last?.db !== db || last.rp !== rp) {
      last = { db, rp, lines: [] };
      this.writes.push(last);
    }
    last.lines.push(line);
  }

  beginQuery(): void {
    this.queries.push([]);
  }

  addBatch(line: string, parse: (line: string) => Result<QueriedBatch, string>): Result<void, string> {
    const batch = parse(line);
    if (!batch.ok) return batch;
    for (const time of batch.value.timesNs) this.count(time);
    if (this.points <= this.limit) this.queries.at(-1)?.push(line);
    return { ok: true, value: undefined };
  }

  data(): RecordedData {
    const { points, fromNs, toNs, dbrps } = this;
    return {
      points,
      fromNs,
      toNs,
      dbrps: [...dbrps],
      writes: this.writes.map(({ lines, ...place }) => ({ ...place, lines: `${lines.join('\n')}\n` })),
      queries: this.queries.map((lines) => lines.map((line) => `${line}\n`).join('')),
    };
  }
}
