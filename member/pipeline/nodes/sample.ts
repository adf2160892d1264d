import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { method } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { Machine, MachineContext } from '../engine/machine.ts';
import { snapshotsOfStates, type StateSnapshots } from '../engine/snapshots.ts';
import { PointwiseMachine } from '../engine/pointwise-machine.ts';
import type { Rows } from '../engine/rows.ts';
import { TimeGrid } from '../engine/times.ts';
import { chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';

const sampleDefinition: ObjectDefinition = nodeDefinition({ goType: '*pipeline.SampleNode' });

/** `sample`: keeps every Nth point, or points whose timestamp is a multiple of a duration. */
class SampleNode extends PipelineNode {
  readonly definition = sampleDefinition;
  readonly kind = 'sample';
  readonly every: bigint;
  readonly durationNs: bigint;

  constructor(graph: Graph, edge: EdgeType, every: bigint, durationNs: bigint) {
    super(graph, edge);
    this.every = every;
    this.durationNs = durationNs;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    if (this.durationNs === 0n && this.every === 0n) {
      return err('invalid sample rate: must be positive integer or duration');
    }
    return ok(new SampleMachine(context, this));
  }
}

interface Counted {
  count: number;
}

class SampleMachine extends PointwiseMachine<SampleNode, Counted> {
  /**
   * The timestamps to keep, which are the multiples of the sampling duration. Undefined if the node keeps every Nth
   * point instead.
   */
  private readonly grid = this.node.durationNs === 0n ? undefined : new TimeGrid(this.node.durationNs);
  private readonly every = Number(this.node.every);

  protected override newState(): Counted {
    return { count: 0 };
  }

  override stateSnapshots(): StateSnapshots | undefined {
    if (this.node.wants !== 'stream' || this.grid !== undefined) return undefined;

    return snapshotsOfStates(this.states, {
      list: ({ count }) => [count],
      parse: ([count]) => (typeof count === 'number' ? { count } : undefined),
    });
  }

  protected override visit(rows: Rows, row: number, state: Counted): boolean {
    const count = state.count++;
    if (this.grid === undefined) return count % this.every === 0;
    return this.grid.isMultiple(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0);
  }
}

export const sampleModule = chainMethod(
  'sample',
  method(['any'], (parent: PipelineNode, [rate], call) => {
    if (rate.type === 'int') return parent.link(new SampleNode(parent.graph, parent.provides, rate.value, 0n));
    if (rate.type === 'duration') return parent.link(new SampleNode(parent.graph, parent.provides, 0n, rate.value));
    return call.panic('must pass int64 or duration to new sample node');
  }),
  ['Keeps every Nth point, or points whose time is a multiple of a duration.', '|sample(10)'],
);
