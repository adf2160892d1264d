/**
 * Runs replays. Each one feeds a recording or live query results to its own copy of a task. The API responds once the
 * replay's entry is in the store. The replay continues in the background, and any error is saved in that entry.
 */
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { inlineTopicName } from '../../base/rules/script-topic.ts';
import type { LongResult } from '../../influx/long-result.ts';
import { badRequest, notFound, serverError, type ApiError } from '../../tasks/api-error.ts';
import { pointsByTime } from '../../tasks/recordings/points-by-time.ts';
import {
  readReplay,
  readReplayBatch,
  readReplayQuery,
  type ReplayRequest,
} from '../../tasks/recordings/recording-request.ts';
import { ended, type Recording, type Replay } from '../../tasks/recordings/recording.ts';
import type { TaskRunner } from '../../tasks/task-runner.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import type { EnvironmentOf } from '../tasks/environments.ts';
import { batchesOf, feedBatches, feedPoints, pointsOf, type Pace, type RecordedPoint } from './feed.ts';
import { Cancelled, PrivateRun } from './private-run.ts';
import { placedAnswer, plannedBatches, TaskFailure, WorkFailure, type QueryAnswer } from './query-source.ts';
import { definedTask, type DefinedTask, type RecordingServiceOptions } from './recording-service.ts';
import type { WorkTable } from './work-table.ts';

export interface ReplayServiceOptions extends Omit<RecordingServiceOptions, 'table'> {
  readonly table: WorkTable<Replay>;
  readonly recordingOf: (id: string) => Recording | undefined;
  readonly environmentOf: EnvironmentOf;
  readonly nowMs: () => number;
  readonly deleteInlineTopic: (topic: string) => void;
  readonly endReplay: (replay: string) => void;
}

type Feed = (run: PrivateRun, pace: Pace) => Promise<void>;

export class ReplayService {
  private readonly options: ReplayServiceOptions;
  private readonly runs = new Map<string, PrivateRun>();
  private readonly working = new Set<Promise<void>>();
  private readonly abort = new AbortController();

  constructor(options: ReplayServiceOptions) {
    this.options = options;
  }

  /** Newest first. */
  list(): readonly Replay[] {
    return this.options.table.list();
  }

  get(id: string): Replay | undefined {
    return this.options.table.get(id);
  }

  running(id: string): { readonly task: string; readonly runner: TaskRunner } | undefined {
    const run = this.runs.get(id);
    return run === undefined ? undefined : { task: run.task.id, runner: run.runner };
  }

  /** The output of an `httpOut` node while the replay runs. */
  output(id: string, name: string): LongResult | undefined {
    const run = this.runs.get(id);
    return run?.runner.httpOutput(run.task.id, name);
  }

  async replay(body: WireValue): Promise<Result<Replay, ApiError>> {
    const request = readReplay(body, this.context());
    if (!request.ok) return request;
    const task = definedTask(this.options, request.value.task, 'task load: ');
    if (!task.ok) return task;
    const recording = this.options.recordingOf(request.value.recording);
    if (recording === undefined) return err(notFound('recording not found: no recording exists'));
    const feed: Feed = (run, pace) => this.feedRecording(run, recording.id, pace);
    // As in 1.5.4, reusing an existing replay's ID is not an error here. When the new replay finishes, it replaces the
    // old one.
    return this.begin(request.value, recording.id, task.value, feed, true);
  }

  async replayBatch(body: WireValue): Promise<Result<Replay, ApiError>> {
    const request = readReplayBatch(body, this.context());
    if (!request.ok) return request;
    const task = definedTask(this.options, request.value.task, 'task load: ');
    if (!task.ok) return task;
    const { startNs, stopNs } = request.value;
    if (task.value.task.type === 'stream')
      return err(badRequest(`cannot replay batch against stream task: ${request.value.task}`));
    // Require a start time. Without one, Kapacitor 1.5.4 would start the replay in the year 1.
    if (startNs === undefined) return err(badRequest('must provide start time'));
    const feed: Feed = async (run, pace) => {
      const { dbrps } = task.value.task;
      const plans = task.value.definition.planQueries({ dbrps, startNs, stopNs, nowNs: this.options.nowNs() });
      if (!plans.ok) throw new WorkFailure(plans.error);
      const sources = plans.value.map((plan) => plannedBatches(this.options.influx, plan));
      await feedBatches(run, sources, pace);
    };
    return this.begin(request.value, '', task.value, feed, false);
  }

  async replayQuery(body: WireValue): Promise<Result<Replay, ApiError>> {
    const request = readReplayQuery(body, this.context());
    if (!request.ok) return request;
    const task = definedTask(this.options, request.value.task, 'task load: ');
    if (!task.ok) return task;
    const { query, cluster } = request.value;
    const feed: Feed = async (run, pace) => {
      const answer = await placedAnswer(this.options.influx, query, cluster);
      if (run.task.type === 'stream') await feedPoints(run, answeredPoints(answer), pace);
      else await feedBatches(run, [answer.batches], pace);
    };
    return this.begin(request.value, '', task.value, feed, false);
  }

  /** Deletes a replay. If it is in progress, it keeps running, but its result is discarded. */
  async remove(id: string): Promise<Result<void, ApiError>> {
    const replay = this.options.table.get(id);
    if (replay === undefined) return ok(undefined);
    const removed = await this.options.table.remove(id);
    if (!removed.ok) return err(serverError(removed.error));
    if (replay.status !== 'running') for (const topic of replay.topics) this.options.deleteInlineTopic(topic);
    return ok(undefined);
  }

  /** Stops running replays. They are marked as failed when the member restarts. */
  async close(): Promise<void> {
    this.abort.abort();
    await Promise.all(this.working);
  }

  private context() {
    return { nowNs: this.options.nowNs(), newId: this.options.newId };
  }

  private async begin(
    request: ReplayRequest,
    recording: string,
    defined: DefinedTask,
    feed: Feed,
    mayReplace: boolean,
  ): Promise<Result<Replay, ApiError>> {
    const { table, nowNs } = this.options;
    const { id, task, hasRecordingTime, clock } = request;
    const isTaken = table.get(id) !== undefined;
    if (isTaken && !mayReplace) return err(serverError('replay already exists'));
    const replay: Replay = {
      id,
      task,
      recording,
      hasRecordingTime,
      clock,
      status: 'running',
      error: '',
      progress: 0,
      dateNs: nowNs(),
      stats: null,
      topics: defined.definition.nodeNames
        .filter((node) => /^alert\d+$/.test(node))
        .map((node) => inlineTopicName(task, node, id)),
    };
    if (!isTaken) {
      const written = await table.put(replay);
      if (!written.ok) return err(serverError(written.error));
    }
    const work = this.perform(replay, defined, feed).catch((error: unknown) =>
      this.options.logger.error('failed to finish a replay', ['replay_id', id], ['err', String(error)]),
    );
    this.working.add(work);
    void work.finally(() => this.working.delete(work));
    return ok(replay);
  }

  private async perform(replay: Replay, { task, definition }: DefinedTask, feed: Feed): Promise<void> {
    const { table, nowMs, nowNs, environmentOf } = this.options;
    const run = new PrivateRun({
      task,
      definition,
      environment: (runInTask) => environmentOf(task, { id: replay.id, runInTask }),
      nowMs,
      signal: this.abort.signal,
    });
    this.runs.set(replay.id, run);
    const outcome = await this.play(replay, run, feed);
    this.options.endReplay(replay.id);
    run.close();
    if (this.runs.get(replay.id) === run) this.runs.delete(replay.id);
    if (outcome === undefined) return;
    if (table.get(replay.id) === undefined) for (const topic of replay.topics) this.options.deleteInlineTopic(topic);
    else await table.put({ ...ended(replay, outcome.error, nowNs()), stats: outcome.stats });
  }

  /** Runs the replay. Returns undefined if the member stops before the replay finishes. */
  private async play(
    replay: Replay,
    run: PrivateRun,
    feed: Feed,
  ): Promise<{ readonly error: string | null; readonly stats: Replay['stats'] } | undefined> {
    const { clock, hasRecordingTime } = replay;
    const { nowNs } = this.options;
    try {
      const started = run.start();
      if (!started.ok) return { error: `task start: ${started.error}`, stats: null };
      await feed(run, { clock, hasRecordingTime, zeroNs: nowNs(), nowNs });
      await run.drain();
      const stats = run.runner.stats(run.task.id);
      return { error: null, stats: stats === undefined ? null : { throughput: stats.throughput, nodes: stats.nodes } };
    } catch (error) {
      if (error instanceof Cancelled) return undefined;
      const message = errorText(error);
      return { error: error instanceof TaskFailure ? message : `running replay: ${message}`, stats: null };
    }
  }

  private async feedRecording(run: PrivateRun, recording: string, pace: Pace): Promise<void> {
    const { files } = this.options;
    try {
      if (run.task.type === 'stream') await feedPoints(run, pointsOf(files.streamLines(recording)), pace);
      else await feedBatches(run, (await files.batchLines(recording)).map(batchesOf), pace);
    } catch (error) {
      if (error instanceof WorkFailure || error instanceof Cancelled) throw error;
      throw new WorkFailure(`data source open: ${errorText(error)}`);
    }
  }
}

function* answeredPoints({ db, rp, batches }: QueryAnswer): Generator<RecordedPoint> {
  for (const line of pointsByTime(batches)) yield { db, rp, line };
}
