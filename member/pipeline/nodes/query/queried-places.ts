import { RangeQuery } from '../../../influx/influxql/range-query.ts';
import type { Dbrp } from '../../task-types.ts';
import type { PipelineNode } from '../../graph/node.ts';
import { QueryNode } from './query.ts';

/** The databases and retention policies that the queries among these nodes read. */
export function queriedPlaces(nodes: readonly PipelineNode[]): readonly Dbrp[] {
  const places = nodes.flatMap((node) => {
    const query = node instanceof QueryNode ? RangeQuery.parse(node.query) : undefined;
    return query?.ok === true ? query.value.sources.map(({ database: db, retentionPolicy: rp }) => ({ db, rp })) : [];
  });
  return [...new Map(places.map((place) => [JSON.stringify(place), place])).values()];
}
