import type { ValueType } from '../../tick/lambda/column.ts';
import { PartBatch } from './batch.ts';
import type { Batch } from './batch.ts';
import { GroupStates } from './group-states.ts';
import type { Group } from './groups.ts';
import { Machine } from './machine.ts';
import type { Barrier } from './machine.ts';
import { withFields } from './rows.ts';
import type { Rows, RowSelection } from './rows.ts';

/** A field that a node adds to each point that it passes on. */
export interface AddedField {
  readonly name: string;
  readonly type: ValueType;
}

/**
 * A node that examines one point at a time and either passes it on or drops it, optionally adding a field. State is
 * kept per group and is reset for each batch.
 */
export abstract class PointwiseMachine<Node, State> extends Machine<Node> {
  private readonly states = new GroupStates<State>();

  /** The field that this node adds to each point, or undefined if points pass through unchanged. */
  protected abstract added(): AddedField | undefined;
  protected abstract newState(): State;
  /**
   * Called for each point in order. Returns whether to pass the point on. Implementations write the added field's value
   * to `values[row]`.
   */
  protected abstract visit(rows: Rows, row: number, state: State, values: Float64Array): boolean;
  /**
   * Called before the points of a block are visited. It may remove points from the selection, and returns the number
   * that remain.
   */
  protected prepare(_rows: Rows, _selected: Int32Array, count: number): number {
    return count;
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    const kept = this.roomFor(count);
    const left = this.prepareInto(rows, selected, count, kept);
    const values = this.newValues(rows);
    let keptCount = 0;
    for (let i = 0; i < left; i++) {
      const row = kept[i] ?? 0;
      if (this.visit(rows, row, this.stateOf(rows.groups[row] ?? 0), values)) kept[keptCount++] = row;
    }
    this.emitRows(this.withField(rows, values), kept, keptCount);
  }

  override onBatch(batch: Batch): void {
    const group = batch.header.group.number;
    const state = this.newState();
    this.states.set(group, state);
    const parts = batch.parts().map(({ rows, selected, count }): RowSelection => {
      const kept = new Int32Array(count);
      const left = this.prepareInto(rows, selected, count, kept);
      const values = this.newValues(rows);
      let keptCount = 0;
      for (let i = 0; i < left; i++) {
        const row = kept[i] ?? 0;
        if (this.visit(rows, row, state, values)) kept[keptCount++] = row;
      }
      return { rows: this.withField(rows, values), selected: kept, count: keptCount };
    });
    this.emitBatch(new PartBatch(batch.header, parts));
  }

  override onBarrier(barrier: Barrier): void {
    this.stateOf(barrier.group.number);
    this.emitBarrier(barrier);
  }

  override onDeleteGroup(group: Group): void {
    if (this.states.delete(group) !== undefined) this.emitDeleteGroup(group);
  }

  override cardinality(): number {
    return this.states.size;
  }

  private stateOf(group: number): State {
    let state = this.states.get(group);
    if (state === undefined) {
      state = this.newState();
      this.states.set(group, state);
    }
    return state;
  }

  private prepareInto(rows: Rows, selected: Int32Array, count: number, kept: Int32Array): number {
    kept.set(count === selected.length ? selected : selected.subarray(0, count));
    return this.prepare(rows, kept, count);
  }

  private newValues(rows: Rows): Float64Array {
    return new Float64Array(this.added() === undefined ? 0 : rows.length);
  }

  private withField(rows: Rows, values: Float64Array): Rows {
    const added = this.added();
    if (added === undefined) return rows;
    const field = { name: added.name, column: { type: added.type, values } };
    return withFields(rows, [...rows.fields.filter(({ name }) => name !== added.name), field]);
  }
}
