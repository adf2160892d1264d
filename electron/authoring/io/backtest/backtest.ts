/** Runs one or two versions of a script on the data in InfluxDB (backtest.md). It only reads. */
import type {
  BacktestEstimate,
  BacktestJob,
  BacktestNotice,
  BacktestSample,
  LevelChange,
  SampleJob,
} from '../../../contract/jobs/backtest.ts';
import { localZone } from '../../../../member/base/time/time-zone.ts';
import { formatBatch } from '../../../../member/influx/batch-json.ts';
import type { Block } from '../../../../member/influx/block.ts';
import { formatRow } from '../../../../member/influx/line-protocol/write.ts';
import { changesOf, Gaps, troublesOf } from '../../backtest/run-report.ts';
import { ScriptRun } from '../../backtest/script-run.ts';
import { projectOf } from '../project/project-root.ts';
import { projectSideload, type ProjectSideload } from '../project/project-sideload.ts';
import {
  BatchQueries,
  during,
  estimatePoints,
  nsOf,
  streamPieces,
  streamSources,
  type TimeRange,
} from './data-pieces.ts';
import { emptyQueryReason } from './empty-query.ts';
import type { InfluxReader } from './influx-reader.ts';
import { RecentPoints } from './recent-points.ts';

const hourMs = 3_600_000;

function sideloadOf(job: BacktestJob, version: LevelChange['version']): ProjectSideload {
  const { script, vars } = job[version] ?? job.draft;
  return projectSideload(job.project && projectOf(job.project).dir, script, vars);
}

function start(job: BacktestJob, version: LevelChange['version']): ScriptRun {
  const script = { ...(job[version] ?? job.draft), sideload: sideloadOf(job, version).folders };
  const run = ScriptRun.start(script, nsOf(job.fromMs), localZone());
  if (run.ok) return run.value;
  throw new Error(`the ${version === 'draft' ? 'script' : 'deployed script'} can't run: ${run.error}`);
}

async function prepare(job: BacktestJob, influx: InfluxReader) {
  const versions = (job.deployed === null ? (['draft'] as const) : (['draft', 'deployed'] as const)).map((version) => ({
    version,
    run: start(job, version),
  }));
  const runs = versions.map(({ run }) => run);
  const streams = runs.filter(({ definition }) => definition.type === 'stream');
  const batches = runs
    .filter((run) => !streams.includes(run))
    .map((run) => ({ run, queries: new BatchQueries(influx, run, job) }));
  influx.limitTime(during(job));
  const sources = await streamSources(influx, streams);
  if (batches.length === 0 && sources.length === 0)
    throw new Error('InfluxDB has none of the measurements that the script reads');
  const statements = new Set([
    ...sources.map(({ query }) => `${query}time … GROUP BY *`),
    ...batches.flatMap(({ queries }) => queries.statements),
  ]);
  return { versions, runs, streams, batches, sources, statements: [...statements] };
}

/** @throws if a script can't run or InfluxDB fails. */
export async function estimate(job: BacktestJob, influx: InfluxReader): Promise<BacktestEstimate> {
  const { batches, sources, statements } = await prepare(job, influx);
  return {
    queries: statements,
    points: sources.length === 0 ? null : await estimatePoints(influx, sources, job),
    batchQueries: batches.reduce((sum, { queries }) => sum + queries.skipAll(job.toMs), 0),
  };
}

/** @throws if a script can't run or InfluxDB fails. The notices before that remain valid. */
export async function* backtest(job: BacktestJob, influx: InfluxReader): AsyncGenerator<BacktestNotice> {
  const { versions, runs, streams, batches, sources, statements } = await prepare(job, influx);
  yield { kind: 'started', queries: statements };
  const gaps = new Gaps(job.fromMs);
  let [points, batchSeries] = [0, 0];
  for await (const { toMs, blocks } of sources.length > 0 ? streamPieces(influx, sources, job) : hours(job)) {
    for (const run of streams) run.write(blocks);
    for (const { run, queries } of batches) {
      for await (const { query, stopNs, batches: answers } of queries.until(toMs)) {
        run.advanceTo(stopNs);
        for (const batch of answers) run.collect(query, batch, stopNs);
        points += answers.reduce((sum, { timesNs }) => sum + timesNs.length, 0);
        batchSeries = Math.max(batchSeries, answers.length);
      }
    }
    // The last nanosecond stays open, because a point may have exactly the time at which the next piece begins.
    for (const run of runs) run.advanceTo(nsOf(toMs) - 1n);
    points += blocks.reduce((sum, { length }) => sum + length, 0);
    yield {
      kind: 'progress',
      reachedMs: toMs,
      points,
      series: Math.max(
        batchSeries,
        sources.reduce((sum, { columns }) => sum + columns.tagTable.size, 0),
      ),
      changes: versions.flatMap(changesOf).sort((a, b) => a.at - b.at),
      events: runs[0]?.events ?? 0,
      gaps: sources.length === 0 ? [] : gaps.in(blocks, toMs === job.toMs ? toMs : null),
    };
  }
  const troubles = versions.flatMap(troublesOf);
  const unread = new Set(versions.flatMap(({ version }) => sideloadOf(job, version).warnings));
  const empty = points === 0 ? ['InfluxDB has no points for this script in this time.'] : [];
  const late = points === 0 ? [] : await lateDataWarnings(runs[0], job, influx);
  yield { kind: 'done', warnings: [...empty, ...late, ...unread, ...troubles] };
}

/** The history also has the points that arrived after their query had run. Only a backtest up to now can tell. */
async function lateDataWarnings(
  run: ScriptRun | undefined,
  job: BacktestJob,
  influx: InfluxReader,
): Promise<readonly string[]> {
  const nowMs = Date.now();
  if (run?.definition.type !== 'batch' || nowMs - job.toMs > hourMs) return [];

  const reason = await emptyQueryReason(run, new RecentPoints(influx, nowMs, 0));
  return reason === undefined ? [] : [`The running task may see less than this backtest, because ${reason}.`];
}

export function* hours({
  fromMs,
  toMs,
}: TimeRange): Generator<{ readonly toMs: number; readonly blocks: readonly Block[] }> {
  for (let at = fromMs; at < toMs; at += hourMs) yield { toMs: Math.min(toMs, at + hourMs), blocks: [] };
}

/** A sample is sent to the window in one message, and may be saved as a test. */
const sampleLimit = 3_000_000;

/** The data that the draft would have got, in the form that tests take. */
export async function backtestSample(job: SampleJob, influx: InfluxReader): Promise<BacktestSample> {
  const run = start(job, 'draft');
  let size = 0;
  const counted = (text: string): string => {
    size += text.length;
    if (size > sampleLimit)
      throw new Error(`this time has more than ${sampleLimit / 1e6} MB of data; choose a shorter one`);
    return text;
  };
  if (run.definition.type === 'batch') {
    const reader = new BatchQueries(influx, run, job);
    const queries = run.definition.nodes.flatMap(({ kind }) => (kind === 'query' ? [''] : []));
    const isWanted = ({ tags }: { readonly tags: SampleJob['tags'] }): boolean =>
      Object.entries(job.tags).every(([key, value]) => (tags[key] ?? value) === value);
    const statements = new Map<number, string>();
    for await (const { query, statement, batches } of reader.until(job.toMs)) {
      statements.set(query, statement);
      queries[query] += counted(batches.filter(isWanted).map(formatBatch).join(''));
    }
    return { writes: [], queries, statements: [...statements.values()] };
  }
  const both = job.deployed === null ? [run] : [run, start(job, 'deployed')];
  influx.limitTime(during(job));
  const writes: BacktestSample['writes'] = [];
  for await (const { blocks } of streamPieces(influx, await streamSources(influx, both, job.tags), job)) {
    const rows = blocks.flatMap((block) =>
      Array.from({ length: block.length }, (_, row) => ({ block, row, line: counted(`${formatRow(block, row)}\n`) })),
    );
    const later = (a: (typeof rows)[number], b: (typeof rows)[number], unit: 'seconds' | 'nanos'): number =>
      (a.block[unit][a.row] ?? 0) - (b.block[unit][b.row] ?? 0);
    for (const { block, line } of rows.sort((a, b) => later(a, b, 'seconds') || later(a, b, 'nanos'))) {
      const last = writes.at(-1);
      if (last?.db === block.database && last.rp === block.retentionPolicy) last.lines += line;
      else writes.push({ db: block.database, rp: block.retentionPolicy, lines: line });
    }
  }
  return { writes, queries: [] };
}
