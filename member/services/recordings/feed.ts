/** Reads recordings, and feeds a replay's data to its own copy of the task, in real time or as fast as possible. */
import { parseBatch } from '../../influx/batch-json.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import type { QueriedBatch } from '../../influx/queried-batch.ts';
import type { TaskType } from '../../pipeline/task-types.ts';
import { DataReader, type RecordedData } from '../../tasks/recordings/recorded-data.ts';
import { BatchTimes, PointTimes, type Due, type ReplayTimes } from '../../tasks/recordings/replay-times.ts';
import type { ReplayClock } from '../../tasks/recordings/recording.ts';
import type { PrivateRun } from './private-run.ts';
import { WorkFailure } from './query-source.ts';
import type { RecordingFiles } from './recording-files.ts';

export interface RecordedPoint {
  readonly db: string;
  readonly rp: string;
  readonly line: string;
}

type Source<T> = AsyncIterable<T> | Iterable<T>;

export interface Pace extends ReplayTimes {
  readonly clock: ReplayClock;
  readonly nowNs: () => bigint;
}

/**
 * Maximum number of points passed to the task at once. In a real-time replay, each point is instead sent separately
 * when it is due.
 */
const bodyPoints = 1000;

export async function feedPoints(run: PrivateRun, points: Source<RecordedPoint>, pace: Pace): Promise<void> {
  const times = new PointTimes(pace);
  const parser = new LineProtocolParser();
  const encoder = new TextEncoder();
  const limit = pace.clock === 'real' ? 1 : bodyPoints;
  let held: RecordedPoint[] = [];
  const flush = async (): Promise<void> => {
    const [first] = held;
    if (first === undefined) return;
    const bytes = encoder.encode(held.map(({ line }) => `${line}\n`).join(''));
    held = [];
    const place = { database: first.db, retentionPolicy: first.rp, precision: 'n', nowNs: pace.zeroNs } as const;
    const body = parser.parse(bytes, place);
    if (!body.ok) throw new WorkFailure(body.error);
    const { item, dueNs } = times.place(body.value);
    await untilDue(run, dueNs, pace);
    await run.write(item);
  };
  for await (const point of points) {
    const [first] = held;
    if (first !== undefined && (first.db !== point.db || first.rp !== point.rp)) await flush();
    held.push(point);
    if (held.length >= limit) await flush();
  }
  await flush();
}

/** Parses a stream recording. Each point takes three lines: database, retention policy and line protocol. */
export async function* pointsOf(lines: AsyncIterable<string>): AsyncGenerator<RecordedPoint> {
  const held: string[] = [];
  for await (const line of lines) {
    held.push(line);
    const [db, rp, text] = held;
    if (db === undefined || rp === undefined || text === undefined) continue;
    held.length = 0;
    yield { db, rp, line: text };
  }
  if (held.length > 0) throw new WorkFailure('invalid replay file format, expected another line');
}

/** Feeds batches to the run in time order, merging the sources. There is one source per query. */
export async function feedBatches(
  run: PrivateRun,
  sources: readonly Source<QueriedBatch>[],
  pace: Pace,
): Promise<void> {
  if (sources.length !== run.queryCount)
    throw new WorkFailure(`unexpected number of batch collectors. exp ${sources.length} got ${run.queryCount}`);
  const feeds = sources.map((source) => timed(source, new BatchTimes(pace)));
  const heads = await Promise.all(feeds.map(async (feed) => (await feed.next()).value));
  for (;;) {
    const head = earliest(heads);
    if (head === undefined) return;
    const query = heads.indexOf(head);
    await untilDue(run, head.dueNs, pace);
    await run.collect(query, head.item);
    heads[query] = (await feeds[query]?.next())?.value;
  }
}

async function* timed(batches: Source<QueriedBatch>, times: BatchTimes): AsyncGenerator<Due<QueriedBatch>, undefined> {
  for await (const batch of batches) yield times.place(batch);
}

function earliest(heads: readonly (Due<QueriedBatch> | undefined)[]): Due<QueriedBatch> | undefined {
  let first: Due<QueriedBatch> | undefined;
  for (const head of heads)
    if (head !== undefined && (first === undefined || orderOf(head) < orderOf(first))) first = head;
  return first;
}

function orderOf({ item, dueNs }: Due<QueriedBatch>): bigint {
  return item.timeNs ?? dueNs ?? 0n;
}

async function untilDue(run: PrivateRun, dueNs: bigint | undefined, pace: Pace): Promise<void> {
  if (pace.clock === 'fast' || dueNs === undefined) return;
  for (let left = dueNs - pace.nowNs(); left > 0n; left = dueNs - pace.nowNs()) await run.wait(Number(left) / 1e6);
}

/** Reads the lines of a recording as batches. Empty batches are skipped, as in 1.5.4. */
export async function* batchesOf(lines: AsyncIterable<string>): AsyncGenerator<QueriedBatch> {
  for await (const line of lines) {
    if (line === '') continue;
    const batch = parseBatch(line);
    if (!batch.ok) throw new WorkFailure(batch.error);
    if (batch.value.timesNs.length > 0) yield batch.value;
  }
}

/** Reads a recording. All of its points are counted, but only the first `limit` are kept. */
export async function readRecording(
  files: RecordingFiles,
  id: string,
  type: TaskType,
  limit: number,
): Promise<RecordedData> {
  const reader = new DataReader(limit);
  if (type === 'stream')
    for await (const { db, rp, line } of pointsOf(files.streamLines(id))) reader.addPoint(db, rp, line);
  else
    for (const lines of await files.batchLines(id)) {
      reader.beginQuery();
      for await (const line of lines) {
        const added = line === '' ? undefined : reader.addBatch(line, parseBatch);
        if (added?.ok === false) throw new WorkFailure(added.error);
      }
    }
  return reader.data();
}
