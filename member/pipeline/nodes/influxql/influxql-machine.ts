import type { ValueType } from '../../../tick/lambda/column.ts';
import { goTypeOfCell } from '../../../tick/lambda/functions/refusal.ts';
import { GroupMachine } from '../../engine/group-machine.ts';
import type { InfluxqlNode } from './influxql.ts';

/**
 * The base class of aggregates and transformations. It reports skipped points with the same error messages as Kapacitor
 * 1.5.4. In both methods, `type` is the type of the point's field, or undefined if the point lacks the field.
 */
export abstract class InfluxqlMachine extends GroupMachine<InfluxqlNode> {
  /** Reports a point that was skipped before the function had accepted any value. */
  protected reportUnusable(type: ValueType | undefined): void {
    const { kind, field } = this.node;
    const error =
      type === undefined
        ? `field "${field}" missing from point`
        : `invalid influxql func ${kind} with field ${field}: cannot apply ${kind} to ${goTypeOfCell(type)} field`;
    this.report('failed to realize reduce context from fields', {
      error,
      missing: type === undefined ? field : undefined,
    });
  }

  /** Reports a point that was skipped because it doesn't match the earlier values, whose type is `expected`. */
  protected reportMismatch(what: string, type: ValueType | undefined, expected: ValueType): void {
    const error =
      type === undefined
        ? 'missing from point cannot aggregate'
        : `has wrong type: got ${goTypeOfCell(type)} exp ${goTypeOfCell(expected)}`;
    const { field } = this.node;
    this.report(`failed to aggregate ${what}`, {
      error: `field ${field} ${error}`,
      missing: type === undefined ? field : undefined,
    });
  }
}
