import type { ValueType } from '../../../tick/lambda/column.ts';
import { PartBatch } from '../../engine/batch.ts';
import type { Batch } from '../../engine/batch.ts';
import { GroupMachine } from '../../engine/group-machine.ts';
import { GroupStates } from '../../engine/group-states.ts';
import type { Group } from '../../engine/groups.ts';
import type { MachineContext } from '../../engine/machine.ts';
import { FieldList, RowOutput } from '../../engine/row-output.ts';
import { fieldOf, isPresent } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import type { InfluxqlNode } from './influxql.ts';
import type { Transformation, Transformer } from './transformations.ts';
import { mistyped, reportInapplicable, reportMissing } from './value-errors.ts';

interface Running {
  readonly type: ValueType;
  readonly name: string;
  readonly transformer: Transformer;
}

/**
 * Runs functions such as `movingAverage`, which compute a new point from each incoming point and the earlier points in
 * its group or batch.
 */
export class TransformationMachine extends GroupMachine<InfluxqlNode> {
  private readonly transformation: Transformation;
  private readonly running = new GroupStates<Running>();
  private readonly output = new RowOutput(this.context.groups.tags);
  private readonly fields = new FieldList();

  constructor(context: MachineContext, node: InfluxqlNode, transformation: Transformation) {
    super(context, node);
    this.transformation = transformation;
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.seeRows(rows, selected, count);
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const group = this.context.groups.at(rows.groups[row] ?? 0);
      const state = this.advance(this.running.get(group.number), rows, row, 'point');
      if (state === undefined) continue;
      this.running.set(group.number, state);
      this.addResult(state, group);
    }
    this.emitParts(this.output.take());
  }

  override onBatch(batch: Batch): void {
    const { group } = batch.header;
    this.see(group);
    let state: Running | undefined;
    for (const { rows, selected, count } of batch.parts()) {
      for (let i = 0; i < count; i++) {
        state = this.advance(state, rows, selected[i] ?? 0, 'batch point') ?? state;
        if (state !== undefined) this.addResult(state, group);
      }
    }
    this.emitBatch(new PartBatch(batch.header, this.output.take()));
  }

  protected override forget(group: Group): void {
    this.running.delete(group);
  }

  /**
   * Adds a point and returns the new state. The state is undefined until a point arrives that has the field, with a
   * type that the function accepts.
   */
  private advance(state: Running | undefined, rows: Rows, row: number, what: string): Running | undefined {
    const { field, kind } = this.node;
    const report = (message: string, error: string): void => this.report(message, error);
    const column = fieldOf(rows, field);
    const isThere = column !== undefined && isPresent(column, row);
    if (state === undefined) {
      if (!isThere) {
        reportMissing(field, report);
        return undefined;
      }
      if (this.transformation.resultType(column.type) === undefined) {
        reportInapplicable(kind, field, column.type, report);
        return undefined;
      }
    }
    const running = state ?? {
      type: column?.type ?? 'float',
      name: rows.name,
      transformer: this.transformation.create(column?.type ?? 'float'),
    };
    // If the field is missing or has the wrong type, the state stays unchanged. The node then emits its previous result
    // again, as in Kapacitor 1.5.4.
    if (!isThere) report(`failed to aggregate ${what}`, `field ${field} missing from point cannot aggregate`);
    else if (column.type !== running.type)
      report(`failed to aggregate ${what}`, mistyped(field, column.type, running.type));
    else running.transformer.add(column.values[row] ?? 0, rows.seconds[row] ?? 0, rows.nanos[row] ?? 0);
    return running;
  }

  private addResult(state: Running, group: Group): void {
    const result = state.transformer.result();
    if (result === undefined) return;
    const type = this.transformation.resultType(state.type) ?? state.type;
    this.fields.clear();
    this.fields.add(this.node.as, type, result.value);
    const block = this.output.rowWith(state.name, this.fields);
    block.addRow(result.seconds, result.nanos, group.tags.id, group.number);
  }
}
