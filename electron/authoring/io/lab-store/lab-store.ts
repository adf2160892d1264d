/** A lab's points in memory. Writes are read with a member's parser, so both take the same. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type {
  HostSeries,
  LatestPoint,
  QueryParameters,
  QueryReply,
  RawWrite,
  StoreCalls,
  StoredWrite,
  StoreMessage,
  TimedLines,
} from '../../../../member/api/lab-store.ts';
import { runsOf, type WriteBody } from '../../../../member/influx/block.ts';
import { noPoints, siftWrite } from '../../../../member/influx/line-protocol/bad-lines.ts';
import { LineProtocolParser } from '../../../../member/influx/line-protocol/parse.ts';
import { formatRow } from '../../../../member/influx/line-protocol/write.ts';
import { PointStore } from '../../influxql-select/point-store.ts';
import { Databases } from './databases.ts';
import { answerQuery } from './query.ts';
import { isOpenToAll, statementsIn } from './statements.ts';
import { inPieces, latestPoints, recentLines } from './stored-lines.ts';

const nsOf = (ms: number): bigint => BigInt(ms) * 1_000_000n;
const limits = { keptNs: nsOf(2 * 3_600_000), bytes: 128_000_000 };
const sliceMs = 10;

export class LabStore implements StoreCalls {
  readonly #points: PointStore;
  readonly #databases = new Databases();
  readonly #parser = new LineProtocolParser({ seriesLimit: 20_000 });
  readonly #nowMs: () => number;
  #lastNs = 0n;
  #lastQuery: Promise<unknown> = Promise.resolve();

  constructor(nowMs: () => number, lostBeforeMs?: number) {
    this.#nowMs = nowMs;
    this.#points = new PointStore(limits, lostBeforeMs === undefined ? undefined : nsOf(lostBeforeMs));
  }

  write(write: RawWrite): StoredWrite {
    const { points, error } = this.#add(write);
    const counts = points.blocks.map(({ database: db, retentionPolicy: rp, name, length }) => ({
      db,
      rp,
      name,
      points: length,
    }));
    return { writes: inPieces(linesOf(points)), counts, error };
  }

  keep({ db, rp, lines }: TimedLines): string | null {
    return this.#add({ db, rp, body: Buffer.from(lines), precision: 'n', allowsPartial: true }).error;
  }

  lacks({ measurements, beforeMs }: StoreMessage<'lacks'>['input']): null {
    for (const name of measurements) this.#points.lacksBefore(name, nsOf(beforeMs));
    return null;
  }

  forget({ db, measurements, hosts }: HostSeries): null {
    for (const table of this.#points.tables)
      if (table.db === db && measurements.includes(table.name))
        this.#points.dropSeries(table, ({ tags }) => hosts.includes(tags.get('host') ?? ''));
    return null;
  }

  /** Queries run one at a time, which limits their memory. Other calls are answered in between. */
  query(parameters: QueryParameters, signal?: AbortSignal): Promise<QueryReply> {
    const reply = this.#lastQuery.then(() => this.#answer(parameters, signal));
    this.#lastQuery = Promise.allSettled([reply]);
    return reply;
  }

  needsOwner(statements: string): boolean {
    return !statementsIn(statements).every(isOpenToAll);
  }

  recent({ seconds, length, measurements }: StoreMessage<'recent'>['input']): TimedLines[] {
    const tables = this.#points.tables.filter(({ name }) => measurements?.includes(name) ?? true);
    return recentLines(tables, this.#nowNs(), nsOf(seconds * 1_000), length);
  }

  latest(wanted: StoreMessage<'latest'>['input']): LatestPoint[] {
    return latestPoints(this.#points.tables, wanted, nsOf(this.#nowMs()));
  }

  async #answer(parameters: QueryParameters, signal?: AbortSignal): Promise<QueryReply> {
    const steps = answerQuery(parameters, { points: this.#points, databases: this.#databases, nowNs: this.#nowNs() });
    for (;;) {
      await nextTurn(undefined, { signal });
      const startedMs = this.#nowMs();
      do {
        const step = steps.next();
        if (step.done === true) return step.value;
      } while (Math.abs(this.#nowMs() - startedMs) < sliceMs);
    }
  }

  #add({ db, rp, precision, body, allowsPartial }: RawWrite) {
    const nowNs = this.#nowNs();
    const request = { database: db, retentionPolicy: rp || this.#databases.policyOf(db), precision, nowNs };
    const { points: valid, error } = siftWrite(this.#parser, body, request);
    const points = error === null || allowsPartial ? valid : noPoints;
    if (points.rowCount > 0) this.#databases.create(db);
    this.#points.add(points, nowNs);
    return { points, error };
  }

  /** Two writes in one millisecond must get different times, or their points would merge. */
  #nowNs(): bigint {
    const ns = nsOf(this.#nowMs());
    this.#lastNs = ns <= this.#lastNs && this.#lastNs < ns + nsOf(1) ? this.#lastNs + 1n : ns;
    return this.#lastNs;
  }
}

function* linesOf(points: WriteBody): Generator<TimedLines> {
  for (const [block, start, end] of runsOf(points))
    for (let row = start; row < end; row++)
      yield { db: block.database, rp: block.retentionPolicy, lines: `${formatRow(block, row)}\n` };
}
