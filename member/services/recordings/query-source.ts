/** Reads InfluxDB's query results as batches, for recordings and replays. Failures are thrown as `WorkFailure`. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { parseSelect } from '../../influx/influxql/parse.ts';
import { measurementsIn } from '../../influx/influxql/tree.ts';
import type { QueriedBatch } from '../../influx/queried-batch.ts';
import { readerFor, type InfluxQuery } from '../../influx/query.ts';
import type { QueryPlan } from '../../pipeline/nodes/query/query-plan.ts';
import type { Dbrp } from '../../pipeline/task-types.ts';
import type { InfluxPort } from '../../pipeline/environment.ts';

export type QueryPort = Pick<InfluxPort, 'check' | 'select'>;

/** The reason a recording or replay failed. The message is shown as that recording's or replay's error. */
export class WorkFailure extends Error {}

/** The replayed task has failed, and not the source of its data. */
export class TaskFailure extends WorkFailure {}

/** Runs the plan's query for each of its time ranges in turn, and yields the resulting batches. */
export async function* plannedBatches(influx: QueryPort, plan: QueryPlan): AsyncGenerator<QueriedBatch> {
  const usable = influx.check(plan.cluster);
  if (!usable.ok) throw new WorkFailure(usable.error);
  for (const { statement, stopNs } of plan.ranges) {
    for (const batch of await answerOf(influx, { cluster: plan.cluster, statement, byName: plan.isByMeasurement })) {
      yield batch.timeNs === null || !plan.keepsBatchTime ? { ...batch, timeNs: stopNs } : batch;
    }
  }
}

export interface QueryAnswer extends Dbrp {
  readonly batches: readonly QueriedBatch[];
}

/** Runs a query that reads from a single database and retention policy, both named in the statement. */
export async function placedAnswer(influx: QueryPort, statement: string, cluster: string): Promise<QueryAnswer> {
  const place = placeOf(statement);
  if (!place.ok) throw new WorkFailure(place.error);
  const usable = influx.check(cluster);
  if (!usable.ok) throw new WorkFailure(`failed to get InfluxDB client: ${usable.error}`);
  try {
    return { ...place.value, batches: await answerOf(influx, { cluster, statement, byName: false }) };
  } catch (error) {
    throw error instanceof WorkFailure ? new WorkFailure(`InfluxDB query failed: ${error.message}`) : error;
  }
}

function placeOf(statement: string): Result<Dbrp, string> {
  const select = parseSelect(statement);
  if (!select.ok) return err(select.error);
  const [source, ...others] = measurementsIn(select.value);
  if (source === undefined || others.length > 0 || source.database === '' || source.retentionPolicy === '')
    return err('could not determine database and retention policy. Is the query fully qualified?');
  return ok({ db: source.database, rp: source.retentionPolicy });
}

interface Question {
  readonly cluster: string;
  readonly statement: InfluxQuery;
  readonly byName: boolean;
}

function answerOf(influx: QueryPort, { cluster, statement, byName }: Question): Promise<readonly QueriedBatch[]> {
  return new Promise((resolve, reject) => {
    const reader = readerFor(statement, byName);
    const batches: QueriedBatch[] = [];
    let failure: string | undefined;
    influx.select(cluster, statement, {
      line(text) {
        const read = reader.read(text);
        if (read.ok) for (const batch of read.value) batches.push(batch);
        else failure ??= read.error.message;
      },
      done(error) {
        const problem = error ?? failure;
        if (problem === undefined) resolve([...batches, ...reader.finish()]);
        else reject(new WorkFailure(problem));
      },
    });
  });
}
