/** Runs a batch script's queries on given points, at the times at which its task would run them. */
import { needsInflux } from '../../../member/base/influx/needs-influx.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { AnswerReader } from '../../../member/influx/answer-reader.ts';
import type { QueriedBatch } from '../../../member/influx/queried-batch.ts';
import { queryResultJson } from '../../../member/influx/result-json.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import { truncateNs } from '../../../member/pipeline/engine/times.ts';
import { ScheduledQueryNode, type QuerySettings } from '../../../member/pipeline/nodes/query/scheduled-query.ts';
import type { PointStore } from '../influxql-select/point-store.ts';
import { select } from '../influxql-select/select.ts';
import { compareTimes } from '../influxql-select/table.ts';

export interface QueryAnswer {
  /** The index of the query node. */
  readonly query: number;
  readonly statement: string;
  /** When the query runs, and where its range ends. */
  readonly atNs: bigint;
  readonly stopNs: bigint;
  readonly batches: readonly QueriedBatch[];
}

/** The task starts at `startNs`, and runs its last queries at `endNs` or before. */
interface Span {
  readonly startNs: bigint;
  readonly endNs: bigint;
  /** Chooses among the queries that are due. Without it, all run. */
  readonly isWanted?: (atNs: bigint) => boolean;
}

const mostQueries = 200_000;

/** The answers in the order of their times, also the empty ones. */
export function answersFromPoints(
  store: PointStore,
  { nodes }: PipelineDefinition,
  span: Span,
  mostRows: number,
): Result<readonly QueryAnswer[], string> {
  const answers: QueryAnswer[] = [];
  let rows = 0;
  for (const [query, node] of nodes.filter((one) => one instanceof ScheduledQueryNode).entries()) {
    const settings = node.settings();
    if (!settings.ok) return settings;
    const times = runTimes(node, settings.value, span);
    if (times.length > mostQueries)
      return err(
        `${node.name} would run more than ${mostQueries} times between the first and the last point. Check their times`,
      );
    for (const atNs of times) {
      if (span.isWanted?.(atNs) === false) continue;

      const answer = answerAt(store, settings.value, atNs, atNs - node.offsetNs);
      if (!answer.ok) return err(`${node.name}: ${answer.error}`);
      rows += answer.value.batches.reduce((sum, { timesNs }) => sum + timesNs.length, 0);
      if (rows > mostRows) return err(`the queries return more than ${mostRows} rows. Use fewer points`);
      answers.push({ query, ...answer.value });
    }
  }
  return ok(answers.sort((a, b) => compareTimes(a.atNs, b.atNs)));
}

function runTimes(
  { isAligned, everyNs }: ScheduledQueryNode,
  { schedule }: QuerySettings,
  { startNs, endNs }: Span,
): readonly bigint[] {
  const times: bigint[] = [];
  // An aligned schedule rounds, so from a late start it would skip its first run.
  let atNs = schedule.next(isAligned && everyNs > 0n ? truncateNs(startNs, everyNs) : startNs);
  for (; atNs !== undefined && atNs <= endNs && times.length <= mostQueries; atNs = schedule.next(atNs))
    times.push(atNs);
  return times;
}

function answerAt(
  store: PointStore,
  settings: QuerySettings,
  atNs: bigint,
  stopNs: bigint,
): Result<Omit<QueryAnswer, 'query'>, string> {
  const statement = settings.queryFor(stopNs, true);
  if (typeof statement !== 'string') return err(needsInflux('Flux'));
  const series = select(statement, store, { nowNs: atNs });
  if (!series.ok) return series;
  const mixed = store.tables.find(
    ({ name, conflict }) => conflict !== undefined && series.value.some((one) => one.name === name),
  );
  if (mixed !== undefined) return err(`${mixed.conflict}. InfluxDB would drop that point`);
  // The answer goes through JSON, so that integers become floats, as they do in a running task.
  const reader = new AnswerReader(settings.isByMeasurement);
  const read = reader.read(`{"results":[${queryResultJson({ series: series.value })}]}`);
  if (!read.ok) return err(read.error.message);
  const batches = [...read.value, ...reader.finish()].map((batch) =>
    batch.timeNs !== null && settings.keepsBatchTime ? batch : { ...batch, timeNs: stopNs },
  );
  return ok({ statement, atNs, stopNs, batches });
}
