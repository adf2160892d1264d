/** Reads the sample for a preview, and splits it into slices that are processed one at a time. */
import { err, ok } from '../../../member/base/errors/result.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import { runsOf, timeNs } from '../../../member/influx/block.ts';
import type { Block, WriteBody } from '../../../member/influx/block.ts';
import { parseBatch } from '../../../member/influx/batch-json.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import type { QueriedBatch } from '../../../member/influx/queried-batch.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import { PointStore } from '../influxql-select/point-store.ts';
import { answersFromPoints } from './answers-from-points.ts';
import type { PreviewLimits, PreviewWrite } from './input.ts';
import type { PreviewNote } from './outcome.ts';

/** A part of the sample that the preview processes in one step. All of its data arrives at `timeNs`. */
export interface Slice {
  readonly timeNs: bigint;
  readonly points: number;
  readonly load:
    | { readonly kind: 'write'; readonly body: WriteBody }
    | { readonly kind: 'batch'; readonly query: number; readonly batch: QueriedBatch };
}

export interface Sample {
  /** Timestamp of the first point. Undefined if there are no points. */
  readonly startNs: bigint | undefined;
  /** Number of points for a stream task, number of batches for a batch task. */
  readonly size: number;
  readonly slices: Iterable<Slice>;
  readonly notes: readonly PreviewNote[];
  /** For queries that ran on points: when the run ends, and the last statement of each query. */
  readonly endNs?: bigint;
  readonly statements?: readonly string[];
}

const noSample: Sample = { startNs: undefined, size: 0, slices: [], notes: [] };

// ---- streams ----

interface ReadOptions {
  readonly place: Dbrp;
  readonly wallNs: bigint;
  readonly limits: PreviewLimits;
  /**
   * True if the preview's clock stands still instead of following the points' timestamps. Points with different
   * timestamps can then be fed to the pipeline in one write.
   */
  readonly isStill: boolean;
}

/** Parses the sample's writes. Invalid data produces the same error as a real write to the member. */
export function readWrites(writes: readonly PreviewWrite[], options: ReadOptions): Result<Sample, string> {
  const { limits, wallNs } = options;
  const parser = new LineProtocolParser({ seriesLimit: limits.inputRows + 1 });
  const bodies: WriteBody[] = [];
  let room = limits.inputLength;
  let isCut = false;
  for (const { place = options.place, points: text } of writes) {
    const taken = text.length <= room ? text : text.slice(0, text.lastIndexOf('\n', room) + 1);
    isCut ||= taken.length < text.length;
    room -= taken.length;
    const request = { database: place.db, retentionPolicy: place.rp, precision: 'n', nowNs: wallNs } as const;
    const body = parser.parse(new TextEncoder().encode(taken), request);
    if (!body.ok) return err(firstErrors(body.error));
    bodies.push(body.value);
  }
  const size = bodies.reduce((sum, body) => sum + body.rowCount, 0);
  const played = Math.min(size, limits.inputRows);
  const notes = isCut || played < size ? [cutNote(played, 'points')] : [];
  return ok({ startNs: firstTime(bodies), size: played, slices: slicesOf(bodies, played, options.isStill), notes });
}

function cutNote(played: number, what: string): PreviewNote {
  return { kind: 'input', text: `the sample is too large for a preview: only the first ${played} ${what} are played` };
}

function firstTime(bodies: readonly WriteBody[]): bigint | undefined {
  for (const { blocks, runs } of bodies) {
    const block = blocks[runs[0] ?? 0];
    if (block !== undefined && block.length > 0) return rowTime(block, 0);
  }
  return undefined;
}

function rowTime(block: Block, row: number): bigint {
  return timeNs(block.seconds[row] ?? 0, block.nanos[row] ?? 0);
}

/** Maximum number of rows per slice. Slices are small so that the preview can check its limits often. */
const sliceRows = 256;

/**
 * Splits the sample into slices of rows, in order. All rows in a slice have the same timestamp, unless `isStill` is
 * true.
 */
function* slicesOf(bodies: readonly WriteBody[], size: number, isStill: boolean): Generator<Slice> {
  let left = size;
  for (const body of bodies) {
    for (const [block, first, stop] of runsOf(body)) {
      const end = Math.min(stop, first + left);
      for (let row = first; row < end;) {
        const start = row;
        const time = rowTime(block, start);
        const limit = Math.min(end, start + sliceRows);
        row = isStill ? limit : sameTimeEnd(block, start, limit);
        const slice = { blocks: [part(block, start, row)], runs: [0, row - start], rowCount: row - start };
        yield { timeNs: time, points: row - start, load: { kind: 'write', body: slice } };
      }
      left -= end - first;
    }
  }
}

/** The first row after `start` with a different timestamp, or `limit`. */
export function sameTimeEnd(block: Block, start: number, limit: number): number {
  let row = start + 1;
  while (row < limit && block.seconds[row] === block.seconds[start] && block.nanos[row] === block.nanos[start]) row++;
  return row;
}

/** Returns a range of a block's rows. Blocks are immutable, so the result can share the block's arrays. */
export function part(block: Block, start: number, end: number): Block {
  if (start === 0 && end === block.length) return block;
  return {
    ...block,
    length: end - start,
    seconds: block.seconds.subarray(start, end),
    nanos: block.nanos.subarray(start, end),
    tagIds: block.tagIds.subarray(start, end),
    fields: block.fields.flatMap(({ name, column: { type, values, present } }) => {
      if (present !== undefined && !present.subarray(start, end).includes(1)) return [];
      const ownValues = values instanceof Float64Array ? values.subarray(start, end) : cells(values, start, end);
      const own = { type, values: ownValues };
      return [{ name, column: present === undefined ? own : { ...own, present: present.subarray(start, end) } }];
    }),
  };
}

function cells<T>(values: ArrayLike<T>, start: number, end: number): readonly T[] {
  return Array.isArray(values) ? values.slice(start, end) : Array.from(values).slice(start, end);
}

// ---- batches ----

/** Answers a batch script's queries from points, from the first point until `restNs` after the last. */
export function queryPoints(
  points: Sample,
  definition: PipelineDefinition,
  restNs: bigint,
  limits: PreviewLimits,
): Result<Sample, string> {
  if (points.notes.length > 0)
    return err(`the queries need all points, but only the first ${points.size} can be read. Use fewer points`);
  if (points.startNs === undefined) return ok(noSample);
  const store = new PointStore();
  let [startNs, lastNs] = [points.startNs, points.startNs];
  for (const { timeNs, load } of points.slices) {
    if (load.kind === 'write') store.add(load.body, timeNs);
    if (timeNs < startNs) startNs = timeNs;
    if (timeNs > lastNs) lastNs = timeNs;
  }
  const span = { startNs, endNs: lastNs + restNs };
  const answers = answersFromPoints(store, definition, span, limits.inputRows);
  if (!answers.ok) return answers;
  const slices = answers.value.flatMap(({ query, atNs, batches }) =>
    batches.map((batch): Slice => ({ timeNs: atNs, points: 1, load: { kind: 'batch', query, batch } })),
  );
  const statements = [...new Map(answers.value.map(({ query, statement }) => [query, statement])).values()];
  return ok({ ...span, size: slices.length, slices, notes: [], statements });
}

/** Reads a batch recording, earliest batch first. Batches without points are skipped, as in a replay. */
export function readRecorded(
  queries: readonly string[],
  queryCount: number,
  limits: PreviewLimits,
): Result<Sample, string> {
  if (queries.length !== queryCount)
    return err(`the recording belongs to a script with ${queries.length} queries, and this one has ${queryCount}`);
  const slices: Slice[] = [];
  let room = limits.inputLength;
  let rows = 0;
  for (const [query, text] of queries.entries()) {
    for (const line of text.split('\n')) {
      if (line === '') continue;
      room -= line.length;
      if (room < 0 || rows > limits.inputRows) return ok(batchSample(slices, true));
      const batch = parseBatch(line);
      if (!batch.ok) return batch;
      const timeNs = batch.value.timeNs ?? batch.value.timesNs.at(-1);
      rows += batch.value.timesNs.length;
      if (timeNs !== undefined && batch.value.timesNs.length > 0)
        slices.push({ timeNs, points: 1, load: { kind: 'batch', query, batch: batch.value } });
    }
  }
  return ok(batchSample(slices, false));
}

function batchSample(slices: Slice[], isCut: boolean): Sample {
  if (slices.length === 0) return noSample;
  slices.sort((a, b) => (a.timeNs < b.timeNs ? -1 : a.timeNs > b.timeNs ? 1 : 0));
  const notes = isCut ? [cutNote(slices.length, 'batches')] : [];
  return { startNs: slices[0]?.timeNs, size: slices.length, slices, notes };
}

const shownErrors = 3;

/** The parser names each invalid line, and in a file of the wrong kind, all lines are. */
function firstErrors(error: string): string {
  const lines = error.split('\n');
  const more = lines.length - shownErrors;
  return more <= 1
    ? error
    : [...lines.slice(0, shownErrors), 'More lines are invalid. Is this line protocol?'].join('\n');
}
