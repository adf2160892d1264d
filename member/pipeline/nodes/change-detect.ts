import { ok } from '../../base/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { Cell, ValueType } from '../../tick/lambda/column.ts';
import type { MachineContext } from '../engine/machine.ts';
import { PointwiseMachine } from '../engine/pointwise-machine.ts';
import { fieldOf, isPresent } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { addingAll, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';

const changeDetectDefinition: ObjectDefinition = nodeDefinition({ goType: '*pipeline.ChangeDetectNode' });

/** `changeDetect`: emits a point if at least one of the named fields has changed since the last emitted point. */
class ChangeDetectNode extends PipelineNode {
  readonly definition = changeDetectDefinition;
  readonly kind = 'changeDetect';
  readonly fields: readonly string[];

  constructor(graph: Graph, edge: EdgeType, fields: readonly string[]) {
    super(graph, edge);
    this.fields = fields;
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
}

class ChangeDetectMachine extends PointwiseMachine<ChangeDetectNode, Previous> {
  private readonly fields = this.node.fields;

  protected override newState(): Previous {
    return { types: this.fields.map(() => 'missing'), values: this.fields.map(() => undefined) };
  }

  protected override visit(rows: Rows, row: number, previous: Previous): boolean {
    if (!this.hasChanged(rows, row, previous)) return false;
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
