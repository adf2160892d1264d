import type { Result } from '../../../base/errors/result.ts';
import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../../tick/evaluate/value.ts';
import { nodeDefinition } from '../../graph/chain-node.ts';
import { anyField, flag, listOf } from '../../graph/own-field.ts';
import { nilValue } from '../../graph/script-values.ts';
import { readSettings } from './query-settings.ts';
import { ScheduledQueryNode, scheduleHelp, scheduleProperties, type QuerySettings } from './scheduled-query.ts';

const queryDefinition: ObjectDefinition<QueryNode> = nodeDefinition({
  goType: '*pipeline.QueryNode',
  help: {
    period: ['How far back each query looks.', '.period(5m)'],
    ...scheduleHelp,
    fill: ["What to use for intervals without data: a number, 'null', 'none' or 'previous'.", '.fill(0)'],
    alignGroup: ['Aligns the intervals of a time grouping with the start of the time range.', '.alignGroup()'],
    groupBy: ['Handles each value of these tags separately. time() adds intervals.', ".groupBy(time(1m), 'host')"],
    groupByMeasurement: ['Also handles each measurement separately.', '.groupByMeasurement()'],
  },
  properties: {
    ...scheduleProperties,
    fill: anyField('fill'),
    alignGroup: flag('isGroupAligned'),
    groupBy: listOf('any', 'dimensions'),
    groupByMeasurement: flag('isByMeasurement'),
  },
});

/** `query`: queries an InfluxDB server on a schedule. */
export class QueryNode extends ScheduledQueryNode {
  readonly definition = queryDefinition;
  readonly kind = 'query';
  fill: ScriptValue = nilValue;
  isGroupAligned = false;
  dimensions: readonly ScriptValue[] = [];
  isByMeasurement = false;

  override grouping(): readonly unknown[] {
    return [this.dimensions.filter(({ type }) => type === 'string' || type === 'star'), this.isByMeasurement];
  }

  override settings(): Result<QuerySettings, string> {
    return readSettings(this);
  }
}
