/** Which measurements a task reads, and which it writes to InfluxDB. */
import { parseSelect } from '../influx/influxql/parse.ts';
import { measurementsIn } from '../influx/influxql/tree.ts';
import { checkPattern, patternOf } from '../tick/text/pattern.ts';
import { measurementOf } from './outline/outline.ts';
import type { PipelineDefinition } from './definition.ts';
import type { Dbrp } from './task-types.ts';
import { FromNode } from './nodes/from.ts';
import { InfluxdbOutNode } from './nodes/influxdb-out/influxdb-out.ts';
import { QueryNode } from './nodes/query/query.ts';

export interface PlacedTask {
  readonly definition: PipelineDefinition;
  readonly dbrps: readonly Dbrp[];
}

export interface ReadData extends Dbrp {
  /** Empty if it reads all measurements, or those that fit the pattern. */
  readonly name: string;
  readonly pattern?: string | undefined;
  /** How far back a query reads. 0 for a stream. */
  readonly reachMs: number;
}

type PlacedNodes = Pick<PlacedTask, 'dbrps'> & { readonly definition: Pick<PipelineDefinition, 'nodes'> };

export function readBy({ definition: { nodes }, dbrps }: PlacedNodes): readonly ReadData[] {
  return nodes.flatMap((node): readonly ReadData[] => {
    // A later `from` node only narrows down what the first has selected.
    if (node instanceof FromNode && !(node.parents[0] instanceof FromNode))
      return dbrps
        .filter(({ db, rp }) => [db, ''].includes(node.database) && [rp, ''].includes(node.retentionPolicy))
        .map(({ db, rp }) => ({ db, rp, name: node.measurement, reachMs: 0 }));
    if (!(node instanceof QueryNode)) return [];
    const [select, reachMs] = [parseSelect(node.query), Number((node.periodNs + node.offsetNs) / 1_000_000n)];
    return (select.ok ? measurementsIn(select.value) : []).map(
      ({ database: db, retentionPolicy: rp, name, pattern }) => ({ db, rp, name, pattern, reachMs }),
    );
  });
}

export function isRead({ db, rp, name, pattern }: ReadData, measurement: Dbrp & { readonly name: string }): boolean {
  if (db !== measurement.db || rp !== measurement.rp) return false;
  if (pattern === undefined) return name === '' || name === measurement.name;
  return checkPattern(pattern) === undefined && patternOf(pattern).test(measurement.name);
}

/** The name is empty if it depends on the points. */
export function writtenBy({ definition, dbrps }: PlacedTask): readonly (Dbrp & { readonly name: string })[] {
  return definition.nodes
    .filter((node) => node instanceof InfluxdbOutNode)
    .flatMap((out) =>
      dbrps.map(({ db, rp }) => ({
        db: out.database || db,
        rp: out.retentionPolicy || rp,
        name: out.measurement || (measurementOf(out) ?? ''),
      })),
    );
}
