/**
 * Runs a whole project on the data in InfluxDB, and counts what each handler would have sent (backtest.md). A second
 * project to compare with gets the same points, which are read once.
 */
import fs from 'node:fs';
import type { BacktestNotice, ProjectJob } from '../../../contract/jobs/backtest.ts';
import type { ProjectFile } from '../../../../member/api/project.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import type { Block } from '../../../../member/influx/block.ts';
import { Gaps } from '../../backtest/run-report.ts';
import { hours } from '../backtest/backtest.ts';
import { BatchQueries, during, streamPieces, streamSources } from '../backtest/data-pieces.ts';
import type { InfluxReader } from '../backtest/influx-reader.ts';
import { projectOf } from '../project/project-root.ts';
import { runnableProject, type RunnableProject, type RunnableTask } from '../project/runnable-project.ts';
import { backtestRefusal, inTimeOrder } from '../../backtest/script-run.ts';
import { ChangedRules } from './changed-rules.ts';
import { variableChanges } from './handler-differences.ts';
import { ProjectRun } from './project-run.ts';
import { withReadableTasks } from './readable-tasks.ts';
import { sendingHandlers } from './run-project-test.ts';
import { differencesOf, SentLog } from './sent-log.ts';

/** @throws if a project can't run or InfluxDB fails. The notices before that remain valid. */
export async function* backtestProject(job: ProjectJob, influx: InfluxReader): AsyncGenerator<BacktestNotice> {
  influx.limitTime(during(job));
  const project = await withReadableTasks(
    readOnlyProject(job.folder, job.environment, ['task', 'template']),
    influx,
    job,
  );
  if (project.tasks.length === 0 && project.broken.length > 0) throw new Error(project.broken[0]);
  const base = job.against === undefined ? undefined : await startBase(job.against, job, influx);
  const changed = base && new ChangedRules(project, base.project);
  const draft = await Version.start(project, job, influx, changed);
  const versions = base === undefined ? [draft] : [draft, base];
  const streams = versions.flatMap((one) => one.project.tasks).filter((task) => !isBatch(task));
  const sources = await streamSources(influx, streams, {}, JSON.stringify(versions.map((one) => one.project.handlers)));
  const statements = [
    ...sources.map(({ query }) => `${query}time … GROUP BY *`),
    ...versions.flatMap(({ batches }) => batches).flatMap(({ queries }) => queries.statements),
  ];
  // A comparison says so in its result, because a cluster without data yet must not fail every pull request.
  if (statements.length === 0 && base === undefined)
    throw new Error("InfluxDB has none of the measurements that the project's tasks read");
  yield { kind: 'started', queries: [...new Set(statements)] };
  const gaps = new Gaps(job.fromMs);
  let points = 0;
  for await (const { toMs, blocks } of sources.length > 0 ? streamPieces(influx, sources, job) : hours(job)) {
    const isLast = toMs === job.toMs;
    for (const version of versions) await version.play(blocks, toMs, isLast);
    points += blocks.reduce((sum, { length }) => sum + length, 0);
    const streamed = sources.reduce((sum, { columns }) => sum + columns.tagTable.size, 0);
    const [own, other] = [draft.log.take(), base?.log.take()];
    yield {
      kind: 'progress',
      reachedMs: toMs,
      points: points + Math.max(...versions.map(({ batchPoints }) => batchPoints)),
      series: Math.max(streamed, ...versions.map(({ batchSeries }) => batchSeries)),
      events: draft.events,
      changes: [],
      gaps: sources.length === 0 ? [] : gaps.in(blocks, isLast ? toMs : null),
      handlers: own.figures,
      ...(other && { against: { handlers: other.figures, differences: differencesOf(other.changes, own.changes) } }),
    };
  }
  const isEmpty = points === 0 && versions.every(({ batchPoints }) => batchPoints === 0);
  const troubles = draft.troubles();
  const earlier = (base?.troubles() ?? []).filter((text) => !troubles.includes(text));
  yield {
    kind: 'done',
    ...(versions.some((version) => version.project.broken.length > 0) && { isPartial: true }),
    warnings: [
      ...(isEmpty ? ['InfluxDB has no points for this project in this time.'] : []),
      ...project.broken.map((text) => `Not tried: ${text}`),
      ...(base?.project.broken ?? [])
        .filter((text) => !project.broken.includes(text))
        .map((text) => `Not tried before the change: ${text}`),
      ...troubles.map((text) => `Warning: ${text}`),
      ...earlier.map((text) => `Only before the change: ${text}`),
      ...(changed === undefined || isEmpty ? [] : changed.remarks()),
      ...variableChanges(base?.project.writtenHandlers ?? [], project.writtenHandlers),
    ],
  };
}

const isBatch = ({ definition }: RunnableTask): boolean => definition.type === 'batch';

class Version {
  readonly project: RunnableProject;
  readonly batches: readonly { readonly task: RunnableTask; readonly queries: BatchQueries }[];
  readonly log: SentLog;
  events = 0;
  batchPoints = 0;
  batchSeries = 0;
  #run!: ProjectRun;

  private constructor(project: RunnableProject, job: ProjectJob, influx: InfluxReader) {
    this.project = project;
    this.batches = project.tasks
      .filter(isBatch)
      .map((task) => ({ task, queries: new BatchQueries(influx, task, job) }));
    this.log = new SentLog(sendingHandlers(project), job.against !== undefined);
  }

  static async start(
    project: RunnableProject,
    job: ProjectJob,
    influx: InfluxReader,
    changed?: ChangedRules,
  ): Promise<Version> {
    const version = new Version(project, job, influx);
    version.#run = await ProjectRun.start(project, job.fromMs, {
      // A backtest never reads the history.
      historyBytes: 1e6,
      watchOf: (task) => changed?.watchOf(task),
      onSent(sent) {
        version.log.add(sent);
        changed?.noteSent(sent.event, version.#run.lone.member.topics);
      },
      onPublished(publication) {
        version.events++;
        changed?.notePublished(publication);
      },
    });
    return version;
  }

  /** Plays one piece of the history, which ends at `toMs`. */
  async play(blocks: readonly Block[], toMs: number, isLast: boolean): Promise<void> {
    for (const { task, queries } of this.batches)
      for await (const { query, stopNs, batches: answers } of queries.until(toMs)) {
        for (const batch of answers) this.#run.answer(task, query, Number(stopNs / 1_000_000n), batch);
        this.batchPoints += answers.reduce((sum, { timesNs }) => sum + timesNs.length, 0);
        this.batchSeries = Math.max(this.batchSeries, answers.length);
      }
    for (const { atNs, body } of inTimeOrder(blocks, true)) {
      const { database: db = '', retentionPolicy: rp = '' } = body.blocks[0] ?? {};
      this.#run.write(Number(atNs / 1_000_000n), { db, rp }, body);
    }
    this.#run.lone.advanceTo(isLast ? toMs : toMs - 1);
  }

  troubles(): readonly string[] {
    return [...this.project.warnings, ...this.#run.failures()];
  }
}

async function startBase(folder: string, job: ProjectJob, influx: InfluxReader): Promise<Version> {
  const { dir } = projectOf(folder);
  // The change may be the one that adds this environment.
  const isThere = ['yaml', 'yml'].some((ending) => fs.existsSync(`${dir}/environments/${job.environment}.${ending}`));
  try {
    // It may also be the one that mends a file.
    const read = readOnlyProject(dir, isThere ? job.environment : undefined, [
      'task',
      'template',
      'handler',
      'silence',
      'settings',
    ]);
    return await Version.start(await withReadableTasks(read, influx, job), job, influx);
  } catch (error) {
    throw new Error(`the project to compare with can't run: ${errorText(error)}`, { cause: error });
  }
}

/** Leaves out the tasks whose queries may write. */
function readOnlyProject(
  folder: string,
  environment: string | undefined,
  dispensable: readonly ProjectFile['kind'][],
): RunnableProject {
  const read = runnableProject(projectOf(folder).dir, { environment }, dispensable);
  if (!read.ok) throw new Error(read.error);
  const { tasks, warnings } = read.value;
  const left = tasks.flatMap(({ id, definition }) => {
    const refusal = backtestRefusal(definition);
    return refusal === undefined ? [] : [`the task ${id} is left out: ${refusal}`];
  });
  const kept = tasks.filter(({ definition }) => backtestRefusal(definition) === undefined);
  return { ...read.value, tasks: kept, warnings: [...warnings, ...left] };
}
