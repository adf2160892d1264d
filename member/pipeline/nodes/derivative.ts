import { ok } from '../../base/errors/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { goTypeOfCell } from '../../tick/lambda/functions/refusal.ts';
import type { MachineContext } from '../engine/machine.ts';
import { areNumbers, snapshotsOfStates, type StateSnapshots } from '../engine/snapshots.ts';
import { PointwiseMachine } from '../engine/pointwise-machine.ts';
import type { AddedField } from '../engine/pointwise-machine.ts';
import { fieldOf, isPresent } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { durationField, flag, textField } from '../graph/own-field.ts';
import { StatsNode } from './stats.ts';

const derivativeDefinition: ObjectDefinition<DerivativeNode> = nodeDefinition({
  goType: '*pipeline.DerivativeNode',
  help: {
    field: ['The field whose change is calculated.', ".field('requests')"],
    as: ['Name for the result. Defaults to the field name.', ".as('requests_per_second')"],
    unit: ['The time unit of the rate. Defaults to one second.', '.unit(1m)'],
    nonNegative: ['Drops negative rates, which appear when a counter resets to zero.', '.nonNegative()'],
  },
  properties: {
    field: textField('field'),
    as: textField('as'),
    unit: durationField('unitNs'),
    nonNegative: flag('isNonNegative'),
  },
});

/** `derivative`: the change in a field since the previous point, per unit of time. */
export class DerivativeNode extends PipelineNode {
  readonly definition = derivativeDefinition;
  readonly kind = 'derivative';
  field: string;
  as: string;
  unitNs = 1_000_000_000n;
  isNonNegative = false;

  constructor(graph: Graph, edge: EdgeType, fieldName: string) {
    super(graph, edge);
    this.field = fieldName;
    this.as = fieldName;
  }

  override get lookback() {
    return this.wants === 'stream' ? { points: 2 } : undefined;
  }

  override createMachine(context: MachineContext) {
    return ok(new DerivativeMachine(context, this));
  }
}

interface Previous {
  /** Whether the properties below hold a previous point. False until the first usable point arrives. */
  isKnown: boolean;
  /**
   * The previous value. It is never undefined (see `isKnown`), so V8 can update it in place instead of allocating a new
   * number object for each point.
   */
  value: number;
  seconds: number;
  nanos: number;
  /** When a deadman got the point, by the monotonic clock. */
  atMs: number;
}

class DerivativeMachine extends PointwiseMachine<DerivativeNode, Previous> {
  private readonly unitNs = Number(this.node.unitNs);
  /** Its points are dated by this member's wall clock, which can be set while the task runs. */
  private readonly isOfDeadman = this.node.parents.some((parent) => parent instanceof StatsNode && parent.isOfDeadman);
  protected override readonly added: AddedField = { name: this.node.as, type: 'float' };

  protected override newState(): Previous {
    return { isKnown: false, value: Number.NaN, seconds: 0, nanos: 0, atMs: 0 };
  }

  override stateSnapshots(): StateSnapshots | undefined {
    if (this.node.wants !== 'stream') return undefined;

    return snapshotsOfStates(this.states, {
      list: ({ isKnown, value, seconds, nanos }) => [Number(isKnown), value, seconds, nanos],
      parse(values) {
        if (!areNumbers(values, 4)) return undefined;
        const [known, value = 0, seconds = 0, nanos = 0] = values;
        return { isKnown: known === 1, value, seconds, nanos, atMs: 0 };
      },
    });
  }

  protected override visit(rows: Rows, row: number, previous: Previous, values: Float64Array): boolean {
    const column = fieldOf(rows, this.node.field);
    const type = column !== undefined && isPresent(column, row) ? column.type : undefined;
    if (column === undefined || (type !== 'float' && type !== 'int')) {
      const text = `field is the wrong type${type === undefined ? `: "${this.node.field}" is missing value` : ''}`;
      const found = type === undefined ? '<nil>' : goTypeOfCell(type);
      this.report(
        'cannot perform derivative',
        { error: text, missing: type === undefined ? this.node.field : undefined },
        ['field', this.node.field],
        ['type', found],
      );
      return false;
    }
    const { isKnown, value: before, seconds, nanos } = previous;
    previous.isKnown = true;
    previous.value = Number(column.values[row]);
    previous.seconds = rows.seconds[row] ?? 0;
    previous.nanos = rows.nanos[row] ?? 0;
    // Go clamps the difference between two times to the range of an int64 in nanoseconds.
    const datedNs = clamped((previous.seconds - seconds) * 1e9 + (previous.nanos - nanos));
    const elapsedNs = this.isOfDeadman ? this.withoutClockStep(previous, datedNs) : datedNs;
    if (!isKnown) return false;
    if (elapsedNs === 0) {
      this.report('cannot perform derivative', 'elaspsed time was 0');
      return false;
    }
    const difference = previous.value - before;
    if (this.node.isNonNegative && difference < 0) return false;
    values[row] = difference / (elapsedNs / this.unitNs);
    return true;
  }

  /** A step of the clock would make every host's rate negative or tiny, and so report them all as dead. */
  private withoutClockStep(previous: Previous, datedNs: number): number {
    const nowMs = this.context.environment.clock.monotonicMs();
    const passedNs = (nowMs - previous.atMs) * 1e6;
    previous.atMs = nowMs;
    return passedNs > 0 && Math.abs(datedNs - passedNs) > this.unitNs / 2 ? passedNs : datedNs;
  }
}

function clamped(ns: number): number {
  return Math.max(-(2 ** 63), Math.min(2 ** 63, ns));
}

export const derivativeModule = chainMethod('derivative', adding(DerivativeNode, 'string'), [
  'Calculates how fast a field changes, for example requests per second from a counter.',
  "|derivative('requests')\n    .unit(1s)\n    .nonNegative()",
]);
