/** The queries that a batch task would have run in a time range, for recordings and replays. */
import { err, ok } from '../../../base/result.ts';
import type { Result } from '../../../base/result.ts';
import type { RangeQuery } from '../../../influx/influxql/range-query.ts';
import type { Dbrp, PlanOptions, QueryPlan, QueryRange } from '../../definition.ts';
import { readSettings } from './query-settings.ts';
import type { QuerySettings } from './query-settings.ts';
import type { QueryNode } from './query.ts';

/** One plan for each query node, in order. */
export function planQueries(nodes: readonly QueryNode[], options: PlanOptions): Result<readonly QueryPlan[], string> {
  const plans: QueryPlan[] = [];
  const settings = new Map<QueryNode, QuerySettings>();
  for (const node of nodes) {
    const read = readSettings(node);
    if (!read.ok) return read;
    settings.set(node, read.value);
  }
  for (const [node, own] of settings) {
    const refused = refusedSource(own.query, options.dbrps);
    if (refused !== undefined) return err(refused);
    plans.push({
      cluster: node.cluster,
      isByMeasurement: node.isByMeasurement,
      isGroupedByTime: own.query.isGroupedByTime,
      ranges: { [Symbol.iterator]: () => ranges(node, own, options) },
    });
  }
  return ok(plans);
}

/** Returns an error if the query reads data that the task has no access to. Undefined if the query is allowed. */
export function refusedSource(query: RangeQuery, dbrps: readonly Dbrp[]): string | undefined {
  for (const { database, retentionPolicy } of query.sources) {
    if (dbrps.some(({ db, rp }) => db === database && rp === retentionPolicy)) continue;
    const place = `${JSON.stringify(database)}.${JSON.stringify(retentionPolicy)}`;
    return `batch query is not allowed to request data from ${place}`;
  }
  return undefined;
}

function* ranges(node: QueryNode, { query, schedule }: QuerySettings, options: PlanOptions): Generator<QueryRange> {
  let current = schedule.next(options.startNs);
  while (current !== undefined && current <= options.stopNs) {
    const stopNs = current - node.offsetNs;
    if (stopNs > options.nowNs) return;
    // This reproduces a quirk of Kapacitor 1.5.4: `alignGroup` shifts the `GROUP BY time` intervals for a live task,
    // but not for a recording.
    yield { stopNs, statement: query.text(stopNs - node.periodNs, stopNs, false) };
    current = schedule.next(current);
  }
}
