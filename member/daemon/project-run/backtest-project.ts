/** Runs a whole project on the data in InfluxDB, and counts what each handler would have sent (backtest.md). */
import type { BacktestNotice, HandlerFigures, ProjectJob } from '../../api/backtest.ts';
import { Gaps, hours } from '../../shell/backtest/backtest.ts';
import { BatchQueries, streamPieces, streamSources } from '../../shell/backtest/data-pieces.ts';
import type { InfluxReader } from '../../shell/backtest/influx-reader.ts';
import { projectOf } from '../../shell/project/project-root.ts';
import { runnableProject, type RunnableProject } from '../../shell/project/runnable-project.ts';
import { backtestRefusal, inTimeOrder } from '../../tasks/backtest/script-run.ts';
import { ProjectRun, type Sent } from './project-run.ts';
import { sendingHandlers } from './run-project-test.ts';

/** @throws if the project can't run or InfluxDB fails. The notices before that remain valid. */
export async function* backtestProject(job: ProjectJob, influx: InfluxReader): AsyncGenerator<BacktestNotice> {
  const project = readOnlyProject(job);
  const streams = project.tasks.filter(({ definition }) => definition.type === 'stream');
  const batches = project.tasks
    .filter((task) => !streams.includes(task))
    .map((task) => ({ task, queries: new BatchQueries(influx, task, job) }));
  const sources = await streamSources(influx, streams, {}, JSON.stringify(project.handlers));
  if (batches.length === 0 && sources.length === 0)
    throw new Error("InfluxDB has none of the measurements that the project's tasks read");
  const statements = [
    ...sources.map(({ query }) => `${query}time … GROUP BY *`),
    ...batches.flatMap(({ queries }) => queries.statements),
  ];
  yield { kind: 'started', queries: [...new Set(statements)] };
  const [counts, gaps] = [new Counts(sendingHandlers(project)), new Gaps(job.fromMs)];
  let [points, events, batchSeries] = [0, 0, 0];
  const run = await ProjectRun.start(project, job.fromMs, {
    onSent: (sent) => counts.add(sent),
    onPublished: () => void events++,
  });
  for await (const { toMs, blocks } of sources.length > 0 ? streamPieces(influx, sources, job) : hours(job)) {
    for (const { task, queries } of batches)
      for await (const { query, stopNs, batches: answers } of queries.until(toMs)) {
        for (const batch of answers) run.answer(task, query, Number(stopNs / 1_000_000n), batch);
        points += answers.reduce((sum, { timesNs }) => sum + timesNs.length, 0);
        batchSeries = Math.max(batchSeries, answers.length);
      }
    for (const { atNs, body } of inTimeOrder(blocks, true)) {
      const { database: db = '', retentionPolicy: rp = '' } = body.blocks[0] ?? {};
      run.write(Number(atNs / 1_000_000n), { db, rp }, body);
      points += body.rowCount;
    }
    const isLast = toMs === job.toMs;
    run.lone.advanceTo(isLast ? toMs : toMs - 1);
    const series = Math.max(
      batchSeries,
      sources.reduce((sum, { columns }) => sum + columns.tagTable.size, 0),
    );
    const silent = sources.length === 0 ? [] : gaps.in(blocks, isLast ? toMs : null);
    yield {
      kind: 'progress',
      reachedMs: toMs,
      points,
      series,
      events,
      changes: [],
      gaps: silent,
      handlers: counts.take(),
    };
  }
  const empty = points === 0 ? ['InfluxDB has no points for this project in this time.'] : [];
  yield {
    kind: 'done',
    warnings: [...empty, ...[...project.warnings, ...run.failures()].map((text) => `Warning: ${text}`)],
  };
}

/** Leaves out the tasks whose queries may write. */
function readOnlyProject({ folder, environment }: ProjectJob): RunnableProject {
  const read = runnableProject(projectOf(folder).dir, { environment });
  if (!read.ok) throw new Error(read.error);
  const { tasks, handlers, warnings } = read.value;
  const left = tasks.flatMap(({ id, definition }) => {
    const refusal = backtestRefusal(definition);
    return refusal === undefined ? [] : [`the task ${id} is left out: ${refusal}`];
  });
  const kept = tasks.filter(({ definition }) => backtestRefusal(definition) === undefined);
  return { tasks: kept, handlers, warnings: [...warnings, ...left] };
}

class Counts {
  readonly #names: readonly string[];
  readonly #figures = new Map<string, HandlerFigures>();

  constructor(names: readonly string[]) {
    this.#names = names;
  }

  add({ handler, atMs, event: { id, level, previousLevel } }: Sent): void {
    const own = this.#of(handler);
    this.#figures.set(handler, own);
    own.messages++;
    if (level === 'CRITICAL' && previousLevel !== 'CRITICAL') own.paged.push({ at: atMs, id });
  }

  /** The figures of all handlers since the last call. */
  take(): HandlerFigures[] {
    const all = this.#names.map((name) => this.#of(name));
    this.#figures.clear();
    return all;
  }

  #of(handler: string): HandlerFigures {
    return this.#figures.get(handler) ?? { handler, messages: 0, paged: [] };
  }
}
