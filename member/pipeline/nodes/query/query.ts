import { ok } from '../../../base/result.ts';
import type { Result } from '../../../base/result.ts';
import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../../tick/evaluate/value.ts';
import type { Machine, MachineContext } from '../../engine/machine.ts';
import { nodeDefinition } from '../../graph/chain-node.ts';
import { PipelineNode } from '../../graph/node.ts';
import type { Graph } from '../../graph/node.ts';
import { anyField, durationField, flag, listOf, textField } from '../../graph/own-field.ts';
import { nilValue } from '../../graph/script-values.ts';
import { QueryMachine } from './query-machine.ts';
import { readSettings } from './query-settings.ts';

const queryDefinition: ObjectDefinition<QueryNode> = nodeDefinition({
  goType: '*pipeline.QueryNode',
  help: {
    period: ['How far back each query looks.', '.period(5m)'],
    every: ['How often the query runs.', '.every(1m)'],
    offset: ['Moves the time range into the past, for data that arrives late.', '.offset(30s)'],
    cron: ['When the query runs, as a cron expression. Use this or every().', ".cron('0 * * * *')"],
    cluster: ['The InfluxDB to query, by its name in the configuration.', ".cluster('default')"],
    fill: ["What to use for intervals without data: a number, 'null', 'none' or 'previous'.", '.fill(0)'],
    align: ['Runs the query at round times: multiples of every().', '.align()'],
    alignGroup: ['Aligns the intervals of a time grouping with the start of the time range.', '.alignGroup()'],
    groupBy: ['Handles each value of these tags separately. time() adds intervals.', ".groupBy(time(1m), 'host')"],
    groupByMeasurement: ['Also handles each measurement separately.', '.groupByMeasurement()'],
  },
  properties: {
    period: durationField('periodNs'),
    every: durationField('everyNs'),
    offset: durationField('offsetNs'),
    cron: textField('cron'),
    cluster: textField('cluster'),
    fill: anyField('fill'),
    align: flag('isAligned'),
    alignGroup: flag('isGroupAligned'),
    groupBy: listOf('any', 'dimensions'),
    groupByMeasurement: flag('isByMeasurement'),
  },
});

/** `query`: queries an InfluxDB server on a schedule. */
export class QueryNode extends PipelineNode {
  readonly definition = queryDefinition;
  readonly kind = 'query';
  readonly query: string;
  periodNs = 0n;
  everyNs = 0n;
  offsetNs = 0n;
  cron = '';
  cluster = '';
  fill: ScriptValue = nilValue;
  isAligned = false;
  isGroupAligned = false;
  dimensions: readonly ScriptValue[] = [];
  isByMeasurement = false;

  constructor(graph: Graph, query: string) {
    super(graph, 'batch');
    this.query = query;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const settings = readSettings(this);
    return settings.ok ? ok(new QueryMachine(context, this, settings.value)) : settings;
  }
}
