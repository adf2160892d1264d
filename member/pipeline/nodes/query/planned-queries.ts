/** The queries that a batch task would have run in a time range, for recordings and replays. */
import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { PlanOptions, QueryPlan, QueryRange } from './query-plan.ts';
import type { Dbrp } from '../../task-types.ts';
import type { QuerySettings, ScheduledQueryNode } from './scheduled-query.ts';

/** One plan for each query node, in order. */
export function planQueries(
  nodes: readonly ScheduledQueryNode[],
  options: PlanOptions,
): Result<readonly QueryPlan[], string> {
  const plans: QueryPlan[] = [];
  const settings = new Map<ScheduledQueryNode, QuerySettings>();
  for (const node of nodes) {
    const read = node.settings();
    if (!read.ok) return read;
    settings.set(node, read.value);
  }
  for (const [node, own] of settings) {
    const refused = refusedSource(own, options.dbrps);
    if (refused !== undefined) return err(refused);
    plans.push({
      cluster: node.cluster,
      isByMeasurement: own.isByMeasurement,
      keepsBatchTime: own.keepsBatchTime,
      ranges: { [Symbol.iterator]: () => ranges(node, own, options) },
    });
  }
  return ok(plans);
}

/** Returns an error if the query reads data that the task has no access to. Undefined if the query is allowed. */
export function refusedSource({ sources }: QuerySettings, dbrps: readonly Dbrp[]): string | undefined {
  for (const { database, retentionPolicy } of sources) {
    if (dbrps.some(({ db, rp }) => db === database && rp === retentionPolicy)) continue;
    const place = `${JSON.stringify(database)}.${JSON.stringify(retentionPolicy)}`;
    return `batch query is not allowed to request data from ${place}`;
  }
  return undefined;
}

function* ranges(node: ScheduledQueryNode, settings: QuerySettings, options: PlanOptions): Generator<QueryRange> {
  const { schedule } = settings;
  let current = schedule.next(options.startNs);
  while (current !== undefined && current <= options.stopNs) {
    const stopNs = current - node.offsetNs;
    if (stopNs > options.nowNs) return;
    yield { stopNs, statement: settings.queryFor(stopNs, options.isLive === true) };
    current = schedule.next(current);
  }
}
