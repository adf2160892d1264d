/** Reads past data piece by piece: the points that stream scripts would have got, or the answers to a batch script. */
import { formatRfc3339 } from '../../../../member/base/time/rfc3339.ts';
import { withDocumentLines } from '../../../../member/base/influx/answer-documents.ts';
import { AnswerReader } from '../../../../member/influx/answer-reader.ts';
import type { Block } from '../../../../member/influx/block.ts';
import { readJsonPoints, readPackedPoints, seriesIn } from '../../../../member/influx/select-answer.ts';
import { PointColumns } from '../../../../member/influx/point-columns.ts';
import { listOf } from '../../../../member/influx/json-object.ts';
import type { QueriedBatch } from '../../../../member/influx/queried-batch.ts';
import type { QueryPlan, QueryRange } from '../../../../member/pipeline/nodes/query/query-plan.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { streamQuery, sourcesIn, type StoredMeasurement } from '../../backtest/stream-query.ts';
import { AnswerTooLarge, QueryRejected, type RawAnswer, type InfluxReader } from './influx-reader.ts';

export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface StreamSource {
  readonly stored: StoredMeasurement;
  readonly query: string;
  readonly columns: PointColumns;
}

export const nsOf = (ms: number): bigint => BigInt(ms) * 1_000_000n;

export const during = ({ fromMs, toMs }: TimeRange): string =>
  `time >= '${formatRfc3339(nsOf(fromMs))}' AND time < '${formatRfc3339(nsOf(toMs))}'`;

export async function streamSources(
  influx: InfluxReader,
  runs: readonly Pick<ScriptRun, 'definition' | 'dbrps'>[],
  only?: Readonly<Record<string, string>>,
  otherTexts = '',
): Promise<readonly StreamSource[]> {
  const readers = runs.map(({ definition, dbrps }) => ({ nodes: definition.nodes, dbrps, otherTexts }));
  const places = new Map(readers.flatMap(({ dbrps }) => dbrps).map((place) => [`${place.db}\n${place.rp}`, place]));
  const sources: StreamSource[] = [];
  for (const place of places.values()) {
    const names = readers.flatMap((reader) => sourcesIn(reader, place)).map(({ measurement }) => measurement);
    for (const stored of names.length === 0 ? [] : await influx.measurements(place, names)) {
      const query = streamQuery(readers, stored, only);
      if (query !== null) sources.push({ stored, query, columns: new PointColumns() });
    }
  }
  return sources;
}

const dayMs = 86_400_000;
const firstPieceMs = 600_000;
/** Large enough that a query's own cost doesn't count, and small enough to keep the memory low. */
const pieceBytes = 3 << 20;

/** Each piece is sized by the one before it, and is at most a day long. */
export async function* streamPieces(
  influx: InfluxReader,
  sources: readonly StreamSource[],
  range: TimeRange,
): AsyncGenerator<{ readonly toMs: number; readonly blocks: readonly Block[] }> {
  let lengthMs = firstPieceMs;
  for (let fromMs = range.fromMs; fromMs < range.toMs;) {
    const toMs = Math.min(range.toMs, fromMs + lengthMs);
    const blocks: Block[] = [];
    let bytes = 0;
    try {
      for (const source of sources) {
        const answer = await influx.query(
          `${source.query}${during({ fromMs, toMs })} GROUP BY *`,
          source.stored.db,
          true,
        );
        bytes += answer.body.length;
        blocks.push(blockOf(source, answer));
      }
    } catch (error) {
      if (!(error instanceof AnswerTooLarge) || lengthMs <= 1) throw error;
      lengthMs = Math.ceil(lengthMs / 16);
      continue;
    }
    yield { toMs, blocks };
    fromMs = toMs;
    lengthMs = Math.ceil(Math.min(dayMs, lengthMs * Math.min(8, pieceBytes / Math.max(1, bytes))));
  }
}

/** The newest points of each series in the range, at most `count` of each. */
export async function newestPoints(
  influx: InfluxReader,
  source: StreamSource,
  range: TimeRange,
  count: number,
  mostBytes?: number,
): Promise<Block> {
  const statement = `${source.query}${during(range)} GROUP BY * ORDER BY time DESC LIMIT ${count}`;
  return blockOf(source, await influx.query(statement, source.stored.db, true, mostBytes));
}

const sampleCount = 6;

/** Counts the points in a few pieces that are spread over the range, and extrapolates. The last piece is the newest data. */
export async function estimatePoints(
  influx: InfluxReader,
  sources: readonly StreamSource[],
  { fromMs, toMs }: TimeRange,
): Promise<number> {
  const stepMs = Math.floor((toMs - fromMs) / sampleCount);
  const lengthMs = Math.min(stepMs, firstPieceMs);
  const ends = Array.from({ length: sampleCount }, (_, index) => toMs - index * stepMs);
  let points = 0;
  for (const { query, stored } of sources) {
    const counts = ends.map((end) => `SELECT count(*) FROM (${query}${during({ fromMs: end - lengthMs, toMs: end })})`);
    for (const statements of (await influx.mayBeVersion3()) ? counts : [counts.join(';')]) {
      const { body } = await influx.query(statements, stored.db, false);
      // A row has the time, and then one count for each field.
      for (const series of seriesIn(body.toString()))
        points += Math.max(0, ...listOf(listOf(series['values'])[0]).slice(1).map(Number));
    }
  }
  return lengthMs === 0 ? 0 : Math.round((points * stepMs) / lengthMs);
}

export function blockOf({ stored, columns }: StreamSource, { isPacked, body }: RawAnswer): Block {
  if (isPacked) readPackedPoints(body, columns);
  else readJsonPoints(body.toString(), stored.fields, columns);
  return columns.take({ database: stored.db, retentionPolicy: stored.rp, name: stored.name });
}

export interface Answered {
  /** The index of the `query` node. */
  readonly query: number;
  readonly statement: string;
  readonly stopNs: bigint;
  readonly batches: readonly QueriedBatch[];
}

export type Asked = QueryRange & { readonly query: number; readonly plan: QueryPlan };

/** Runs the queries that a batch task would have run, in their order. Several of them share a request. */
export class BatchQueries {
  private readonly influx: InfluxReader;
  private readonly db: string;
  private readonly waiting: {
    readonly plan: QueryPlan;
    readonly ranges: Iterator<QueryRange, undefined>;
    next: QueryRange | undefined;
  }[];
  private perRequest = 1;

  /** @throws if the script's queries are not valid. */
  constructor(
    influx: InfluxReader,
    { definition, dbrps }: Pick<ScriptRun, 'definition' | 'dbrps'>,
    { fromMs, toMs }: TimeRange,
  ) {
    const plans = definition.planQueries({
      dbrps,
      startNs: nsOf(fromMs),
      stopNs: nsOf(toMs),
      nowNs: nsOf(toMs),
      isLive: true,
    });
    if (!plans.ok) throw new QueryRejected(plans.error);
    this.influx = influx;
    this.db = dbrps[0]?.db ?? '';
    this.waiting = plans.value.map((plan) => {
      const ranges: Iterator<QueryRange, undefined> = plan.ranges[Symbol.iterator]();
      return { plan, ranges, next: ranges.next().value };
    });
  }

  /** The next statement of each `query` node. */
  get statements(): readonly string[] {
    return this.waiting.flatMap(({ next }) => selectIn(next));
  }

  /** Counts the remaining queries instead of running them. After a thousand, it extrapolates. */
  skipAll(toMs: number): number {
    this.perRequest = 1_000;
    const asked = this.take(nsOf(toMs));
    const [firstNs, lastNs] = [asked[0]?.stopNs ?? 0n, asked.at(-1)?.stopNs ?? 0n];
    if (asked.length < this.perRequest || lastNs === firstNs) return asked.length;
    return Math.round((asked.length * Number(nsOf(toMs) - firstNs)) / Number(lastNs - firstNs));
  }

  async *until(toMs: number): AsyncGenerator<Answered> {
    for (let asked = this.take(nsOf(toMs)); asked.length > 0; asked = this.take(nsOf(toMs)))
      yield* await this.ask(asked);
  }

  private take(untilNs: bigint): readonly Asked[] {
    const asked: Asked[] = [];
    while (asked.length < this.perRequest) {
      const due = this.waiting.filter(({ next }) => next !== undefined && next.stopNs <= untilNs);
      const [first] = due.toSorted((a, b) => Number((a.next?.stopNs ?? 0n) - (b.next?.stopNs ?? 0n)));
      if (first?.next === undefined) break;
      asked.push({ ...first.next, plan: first.plan, query: this.waiting.indexOf(first) });
      first.next = first.ranges.next().value;
    }
    return asked;
  }

  private async ask(asked: readonly Asked[]): Promise<readonly Answered[]> {
    const statements = asked.flatMap(selectIn).join(';');
    const answer = await this.influx.query(statements, this.db, false).catch((error: unknown) => {
      if (error instanceof AnswerTooLarge && asked.length > 1) return null;
      throw error;
    });
    if (answer === null) {
      const half = asked.length >> 1;
      return [...(await this.ask(asked.slice(0, half))), ...(await this.ask(asked.slice(half)))];
    }
    const most = (await this.influx.mayBeVersion3()) ? 1 : 100;
    this.perRequest = Math.ceil(
      Math.min(most, asked.length * Math.min(8, pieceBytes / Math.max(1, answer.body.length))),
    );
    const lines = asked.map((): string[] => []);
    for (const line of withDocumentLines(answer.body.toString()).split('\n'))
      if (line.trim() !== '') lines[Number(/"statement_id":\s*(\d+)/.exec(line.slice(0, 80))?.[1] ?? 0)]?.push(line);
    return asked.map((one, index) => ({
      query: one.query,
      statement: selectIn(one).join(),
      stopNs: one.stopNs,
      batches: batchesOf(one, lines[index] ?? []),
    }));
  }
}

/** Runs one query by itself. */
export async function answerQuery(
  influx: InfluxReader,
  asked: Asked,
  db: string,
  mostBytes: number,
): Promise<readonly QueriedBatch[]> {
  const { body } = await influx.query(selectIn(asked).join(), db, false, mostBytes);
  const lines = withDocumentLines(body.toString()).split('\n');
  return batchesOf(
    asked,
    lines.filter((line) => line.trim() !== ''),
  );
}

/** A backtest runs no Flux (see `ScriptRun.start`). */
function selectIn(range: QueryRange | undefined): readonly string[] {
  return typeof range?.statement === 'string' ? [range.statement] : [];
}

function batchesOf({ plan, stopNs }: Asked, lines: readonly string[]): readonly QueriedBatch[] {
  const reader = new AnswerReader(plan.isByMeasurement);
  const batches = lines.flatMap((line) => {
    const read = reader.read(line);
    if (!read.ok) throw new QueryRejected(read.error.message);
    return read.value;
  });
  return [...batches, ...reader.finish()].map((batch) =>
    batch.timeNs !== null && plan.keepsBatchTime ? batch : { ...batch, timeNs: stopNs },
  );
}
