import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { GroupMachine } from '../engine/group-machine.ts';
import type { Group } from '../engine/groups.ts';
import { snapshotsOfLambdas } from '../engine/lambda-snapshots.ts';
import type { Machine, MachineContext } from '../engine/machine.ts';
import { Predicate } from '../engine/predicate.ts';
import type { Rows } from '../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';

const whereDefinition: ObjectDefinition = nodeDefinition({ goType: '*pipeline.WhereNode' });

/** `where`: passes on points for which a lambda is true. */
export class WhereNode extends PipelineNode {
  readonly definition = whereDefinition;
  readonly kind = 'where';
  readonly condition: LambdaNode;

  constructor(graph: Graph, edge: EdgeType, condition: LambdaNode) {
    super(graph, edge);
    this.condition = condition;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    if (this.condition.expression === undefined) return err('nil expression passed to WhereNode');
    const predicate = Predicate.compile(this.condition.expression, context.environment);
    if (!predicate.ok) return err(`Failed to compile expression in where clause: ${predicate.error}`);
    return ok(new WhereMachine(context, this, predicate.value));
  }
}

class WhereMachine extends GroupMachine<WhereNode> {
  private readonly predicate: Predicate;

  constructor(context: MachineContext, node: WhereNode, predicate: Predicate) {
    super(context, node);
    this.predicate = predicate;
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.seeRows(rows, selected, count);
    const kept = this.roomFor(count);
    this.emitRows(rows, kept, this.predicate.filter(rows, selected, count, kept, this.onError));
  }

  /** A batch is passed on even if no points are left in it. */
  override onBatch(batch: Batch): void {
    this.see(batch.header.group);
    const parts = batch.parts().map(({ rows, selected, count }) => {
      const kept = new Int32Array(count);
      return { rows, selected: kept, count: this.predicate.filter(rows, selected, count, kept, this.onError) };
    });
    this.emitBatch(new PartBatch(batch.header, parts));
  }

  override stateSnapshots() {
    return snapshotsOfLambdas(this.predicate.totals, (group) => this.see(group));
  }

  override *heldGroups(): Iterable<number> {
    yield* super.heldGroups();
    yield* this.predicate.heldGroups();
  }

  protected override forget(group: Group): void {
    this.predicate.dropGroup(group);
  }

  private readonly onError = (_row: number, error: string, missing?: string): void => {
    this.report('error while evaluating expression', { error, missing });
  };
}

export const whereModule = chainMethod('where', adding(WhereNode, 'lambda'), [
  'Passes on only points for which the condition is true.',
  `|where(lambda: "host" != 'test')`,
]);
