import { never, type Millis } from '../../base/time/deadline.ts';
import { ok, type Result } from '../../base/errors/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { isValueType, type Cell, type ValueType } from '../../tick/lambda/column.ts';
import type { Group } from '../engine/groups.ts';
import { decodeCell, encodeCell, isJsonCell } from '../engine/json-cells.ts';
import type { MachineContext } from '../engine/machine.ts';
import { snapshotsOfStates, type StateSnapshots } from '../engine/snapshots.ts';
import { PointwiseMachine } from '../engine/pointwise-machine.ts';
import { fieldOf, isPresent } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { addingAll, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { restoredLastsMs } from '../engine/node-state.ts';

const changeDetectDefinition: ObjectDefinition = nodeDefinition({ goType: '*pipeline.ChangeDetectNode' });

/** `changeDetect`: emits a point if at least one of the named fields has changed since the last emitted point. */
export class ChangeDetectNode extends PipelineNode {
  readonly definition = changeDetectDefinition;
  readonly kind = 'changeDetect';
  readonly fields: readonly string[];

  constructor(graph: Graph, edge: EdgeType, fields: readonly string[]) {
    super(graph, edge);
    this.fields = fields;
  }

  /** In a batch, the state begins anew each time. */
  override get remembers() {
    return this.wants === 'stream' ? ('state' as const) : undefined;
  }

  override identities(): readonly unknown[] {
    return [this.fields];
  }

  override createMachine(context: MachineContext) {
    return ok(new ChangeDetectMachine(context, this));
  }
}

/**
 * The type and value that each watched field had in the last emitted point, in the order of `changeDetect`'s arguments.
 * A value is undefined if the point lacked that field.
 */
interface Previous {
  readonly types: ValueType[];
  readonly values: (Cell | undefined)[];
  /** True for a group from the task's earlier run, until its first point. */
  isRestored: boolean;
}

/** The types of the fields, followed by their values. */
function listValues({ types, values }: Previous): (Cell | null)[] {
  return [...types, ...values.map((value) => value ?? null)];
}

class ChangeDetectMachine extends PointwiseMachine<ChangeDetectNode, Previous> {
  private readonly fields = this.node.fields;
  /** A derivative makes nothing of its first point, so a change that is invented after a crash raises no alert. */
  private readonly savesEachChange = this.node.children.some(({ kind }) => kind !== 'derivative');
  private expiresMs = never;

  override start(): Result<void, string> {
    const { memory, environment } = this.context;
    const rows = memory?.restore((group) => this.savedState(group)) ?? [];

    for (const [group, saved] of rows) {
      const previous = Array.isArray(saved) && saved.every(isJsonCell) && this.readValues(saved.map(decodeCell));
      if (!previous) continue;

      this.states.set(group.number, { ...previous, isRestored: true });
      this.expiresMs = environment.clock.monotonicMs() + restoredLastsMs;
    }
    return ok(undefined);
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    if (!this.context.ignoresInput) super.onRows(rows, selected, count);
  }

  override onDeleteGroup(group: Group): void {
    this.context.memory?.touch(group.number);
    super.onDeleteGroup(group);
  }

  override nextDeadline(): Millis {
    return this.expiresMs;
  }

  override wake(): void {
    this.expiresMs = never;
    this.dropStates(({ isRestored }) => isRestored);
  }

  override stateSnapshots(): StateSnapshots | undefined {
    if (this.node.wants !== 'stream') return undefined;

    return snapshotsOfStates(this.states, {
      list: listValues,
      parse: (values) => this.readValues(values),
      onTaken: ({ number }) => this.noteChange(number),
    });
  }

  private noteChange(group: number): void {
    if (this.savesEachChange || this.states.get(group) === undefined) this.context.memory?.touch(group);
    else this.context.memory?.defer(group);
  }

  private savedState(group: number) {
    const previous = this.states.get(group);
    return previous === undefined ? null : listValues(previous).map(encodeCell);
  }

  private readValues(listed: readonly (Cell | null)[]): Previous | undefined {
    const { length } = this.fields;
    const types = listed.slice(0, length);
    if (listed.length !== 2 * length || !types.every(isValueType)) return undefined;

    return { types, values: listed.slice(length).map((value) => value ?? undefined), isRestored: false };
  }

  protected override newState(): Previous {
    return { types: this.fields.map(() => 'missing'), values: this.fields.map(() => undefined), isRestored: false };
  }

  protected override visit(rows: Rows, row: number, previous: Previous): boolean {
    previous.isRestored = false;
    if (!this.hasChanged(rows, row, previous)) return false;

    this.noteChange(rows.groups[row] ?? 0);
    for (let place = 0; place < this.fields.length; place++) {
      const name = this.fields[place] ?? '';
      const column = fieldOf(rows, name);
      const isThere = column !== undefined && isPresent(column, row);
      previous.types[place] = isThere ? column.type : 'missing';
      previous.values[place] = isThere ? column.values[row] : undefined;
    }
    return true;
  }

  private hasChanged(rows: Rows, row: number, { types, values }: Previous): boolean {
    for (let place = 0; place < this.fields.length; place++) {
      const name = this.fields[place] ?? '';
      const column = fieldOf(rows, name);
      if (column === undefined || !isPresent(column, row)) {
        this.report('Invalid field in change detect', { error: `expected field ${name} not found`, missing: name }, [
          'field',
          name,
        ]);
        continue;
      }
      const before = values[place];
      if (before === undefined || types[place] !== column.type || before !== column.values[row]) return true;
    }
    return false;
  }
}

export const changeDetectModule = chainMethod('changeDetect', addingAll(ChangeDetectNode, 'string'), [
  'Passes on a point only if one of these fields has changed.',
  "|changeDetect('status')",
]);
