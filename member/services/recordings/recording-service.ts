/**
 * Records streams, batch task queries, and one-off queries. A request to record is answered as soon as the recording's
 * entry is in the store. Recording continues in the background, and any error is saved in that entry.
 */
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { WriteBody } from '../../influx/block.ts';
import { formatBatch } from '../../influx/batch-json.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import type { QueriedBatch } from '../../influx/queried-batch.ts';
import type { PipelineDefinition } from '../../pipeline/definition.ts';
import type { TaskType } from '../../pipeline/task-types.ts';
import { badRequest, notFound, serverError, type ApiError } from '../../tasks/api-error.ts';
import { pointsByTime } from '../../tasks/recordings/points-by-time.ts';
import { DataReader, type RecordedData } from '../../tasks/recordings/recorded-data.ts';
import {
  readRecordBatch,
  readRecordPoints,
  readRecordQuery,
  readRecordStream,
  type RecordBatchRequest,
  type RecordQueryRequest,
} from '../../tasks/recordings/recording-request.ts';
import { ended, type Recording } from '../../tasks/recordings/recording.ts';
import { StreamRecording } from '../../tasks/recordings/stream-recording.ts';
import type { Task } from '../../tasks/task.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import type { Logger } from '../../io/log/log.ts';
import { readRecording } from './feed.ts';
import { placedAnswer, plannedBatches, WorkFailure, type QueryPort } from './query-source.ts';
import type { RecordingFiles, StreamWriter } from './recording-files.ts';
import type { WorkTable } from './work-table.ts';

export interface RecordingServiceOptions {
  readonly table: WorkTable<Recording>;
  readonly files: RecordingFiles;
  readonly taskOf: (id: string) => Task | undefined;
  readonly define: (task: Task) => Result<PipelineDefinition, string>;
  readonly influx: QueryPort;
  readonly nowNs: () => bigint;
  readonly newId: () => string;
  readonly logger: Logger;
}

/** A stream that is being recorded. */
interface Tap {
  readonly recording: StreamRecording;
  readonly writer: StreamWriter;
  readonly complete: () => void;
}

export class RecordingService {
  private readonly options: RecordingServiceOptions;
  private readonly taps = new Map<string, Tap>();

  /** Registers the files already in the folder as recordings. */
  constructor(options: RecordingServiceOptions) {
    this.options = options;
    this.find();
  }

  private find(): void {
    const { files, table, logger } = this.options;
    try {
      const { recordings, others } = files.find();
      for (const name of others) logger.error('unknown file type in replay dir', ['file', name]);
      for (const { id, type, size, modifiedNs } of recordings) {
        if (table.get(id) !== undefined) continue;
        const recording = { id, type, size, dateNs: modifiedNs, status: 'finished', error: '', progress: 1 } as const;
        void table.put(recording);
      }
    } catch (error) {
      logger.error('failed to look for recordings', ['err', errorText(error)]);
    }
  }

  /** Newest first. */
  list(): readonly Recording[] {
    return this.options.table.list();
  }

  get(id: string): Recording | undefined {
    return this.options.table.get(id);
  }

  async recordStream(body: WireValue): Promise<Result<Recording, ApiError>> {
    const request = readRecordStream(body, this.context());
    if (!request.ok) return request;
    const { id, stopNs } = request.value;
    const task = definedTask(this.options, request.value.task);
    if (!task.ok) return task;
    const { dbrps } = task.value.task;
    const tap = new StreamRecording({ dbrps, measurements: task.value.definition.measurements, stopNs });
    return this.begin(id, 'stream', () => this.tap(id, tap));
  }

  async recordBatch(body: WireValue): Promise<Result<Recording, ApiError>> {
    const request = readRecordBatch(body, this.context());
    if (!request.ok) return request;
    const task = definedTask(this.options, request.value.task);
    if (!task.ok) return task;
    return this.begin(request.value.id, 'batch', () => this.writeBatches(task.value, request.value));
  }

  async recordQuery(body: WireValue): Promise<Result<Recording, ApiError>> {
    const request = readRecordQuery(body, this.context());
    if (!request.ok) return request;
    return this.begin(request.value.id, request.value.type, () => this.writeQuery(request.value));
  }

  /**
   * Creates a recording from the points in the request. As with `/write`, they are validated before the response is
   * sent.
   */
  async recordPoints(body: WireValue): Promise<Result<Recording, ApiError>> {
    const request = readRecordPoints(body, this.context());
    if (!request.ok) return request;
    const parser = new LineProtocolParser();
    const texts: string[] = [];
    for (const { db, rp, lines } of request.value.writes) {
      const place = { database: db, retentionPolicy: rp, precision: 'n', nowNs: this.options.nowNs() } as const;
      const read = parser.parse(Buffer.from(lines), place);
      if (!read.ok) return err(badRequest(read.error));
      const all = new StreamRecording({ dbrps: [{ db, rp }], measurements: [''], stopNs: 2n ** 63n });
      texts.push(all.take(read.value));
    }
    const { id } = request.value;
    return this.begin(id, 'stream', () => this.options.files.writeStream(id, texts));
  }

  /** Stops a stream recording early. */
  stop(id: string): Result<void, ApiError> {
    const tap = this.taps.get(id);
    if (tap === undefined) return err(notFound(`no stream is being recorded as ${id}`));
    this.taps.delete(id);
    tap.complete();
    return ok(undefined);
  }

  /** Returns at most `limit` points. For a stream recording that is still running, returns only the counts so far. */
  async data(id: string, limit: number): Promise<Result<RecordedData, ApiError>> {
    const recording = this.options.table.get(id);
    if (recording === undefined) return err(notFound('no recording exists'));
    const tap = this.taps.get(id);
    if (tap !== undefined) return ok(tap.recording.counted.data());
    if (recording.status !== 'finished') return ok(new DataReader(0).data());
    try {
      return ok(await readRecording(this.options.files, id, recording.type, limit));
    } catch (error) {
      return err(serverError(errorText(error)));
    }
  }

  async remove(id: string): Promise<Result<void, ApiError>> {
    const { table, files } = this.options;
    const recording = table.get(id);
    if (recording === undefined) return ok(undefined);
    const removed = await table.remove(id);
    if (!removed.ok) return err(serverError(removed.error));
    this.taps.get(id)?.complete();
    try {
      // A failed recording may have left a partial file, which must be removed too.
      if (recording.status === 'failed') await files.removeRemains(id, recording.type);
      else await files.remove(id, recording.type);
      return ok(undefined);
    } catch (error) {
      return err(serverError(errorText(error)));
    }
  }

  get isRecordingStream(): boolean {
    return this.taps.size > 0;
  }

  /** Called when points arrive. */
  take(body: WriteBody): void {
    for (const [id, tap] of this.taps) {
      const text = tap.recording.take(body);
      if (text !== '') tap.writer.write(text);
      if (tap.recording.isComplete) this.stop(id);
    }
  }

  /** Stops the stream recordings in progress. They will be marked as failed the next time the member starts. */
  async close(): Promise<void> {
    const taps = [...this.taps.values()];
    this.taps.clear();
    for (const { writer } of taps) await writer.close().catch((error: unknown) => this.report('', error));
  }

  private context() {
    return { nowNs: this.options.nowNs(), newId: this.options.newId };
  }

  private async begin(id: string, type: TaskType, work: () => Promise<void>): Promise<Result<Recording, ApiError>> {
    const { table, nowNs } = this.options;
    if (table.get(id) !== undefined) return err(serverError('recording already exists'));
    const recording = { id, type, size: 0, dateNs: nowNs(), status: 'running', error: '', progress: 0 } as const;
    const written = await table.put(recording);
    if (!written.ok) return err(serverError(written.error));
    void this.perform(recording, work).catch((error: unknown) => this.report(id, error));
    return ok(recording);
  }

  private async perform(recording: Recording, work: () => Promise<void>): Promise<void> {
    const { table, files, nowNs } = this.options;
    const { id, type } = recording;
    let failure: string | null = null;
    try {
      await work();
    } catch (error) {
      failure = errorText(error);
      await files.removeRemains(id, type).catch((other: unknown) => this.report(id, other));
    }
    const size = await files.size(id, type);
    // If the recording was deleted in the meantime, don't recreate its entry.
    if (table.get(id)?.dateNs !== recording.dateNs) return;
    await table.put({ ...ended(recording, failure, nowNs()), size });
  }

  private async tap(id: string, recording: StreamRecording): Promise<void> {
    const writer = this.options.files.openStream(id);
    await new Promise<void>((resolve) => {
      this.taps.set(id, { recording, writer, complete: resolve });
    });
    this.taps.delete(id);
    try {
      await writer.close();
    } catch (error) {
      throw new WorkFailure(`failed to create recording file: ${errorText(error)}`);
    }
  }

  private async writeBatches({ task, definition }: DefinedTask, range: RecordBatchRequest): Promise<void> {
    if (task.type !== 'batch') throw new WorkFailure('wrong task type');
    const { influx, nowNs, files } = this.options;
    const { startNs, stopNs } = range;
    const plans = definition.planQueries({ dbrps: task.dbrps, startNs, stopNs, nowNs: nowNs() });
    if (!plans.ok) throw new WorkFailure(plans.error);
    await files.writeBatches(
      range.id,
      plans.value.map((plan) => batchLines(plannedBatches(influx, plan))),
    );
  }

  private async writeQuery({ id, query, type, cluster }: RecordQueryRequest): Promise<void> {
    const { influx, files } = this.options;
    const { db, rp, batches } = await placedAnswer(influx, query, cluster);
    if (type === 'batch') await files.writeBatches(id, [batchLines(batches)]);
    else await files.writeStream(id, records(pointsByTime(batches), `${db}\n${rp}\n`));
  }

  private report(id: string, error: unknown): void {
    this.options.logger.error('failed to finish a recording', ['recording_id', id], ['err', errorText(error)]);
  }
}

export interface DefinedTask {
  readonly task: Task;
  readonly definition: PipelineDefinition;
}

/** Looks up a task and compiles its script. `prefix` goes in front of the error message. */
export function definedTask(
  { taskOf, define }: Pick<RecordingServiceOptions, 'taskOf' | 'define'>,
  id: string,
  prefix = '',
): Result<DefinedTask, ApiError> {
  const task = taskOf(id);
  if (task === undefined) return err(notFound(`${prefix}no task exists`));
  const definition = define(task);
  return definition.ok ? ok({ task, definition: definition.value }) : err(notFound(prefix + definition.error));
}

async function* batchLines(batches: AsyncIterable<QueriedBatch> | Iterable<QueriedBatch>): AsyncGenerator<string> {
  for await (const batch of batches) yield formatBatch(batch);
}

function* records(lines: Iterable<string>, place: string): Generator<string> {
  for (const line of lines) yield `${place}${line}\n`;
}
