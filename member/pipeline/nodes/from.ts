import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { method } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../tick/evaluate/value.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import { durationField, flag, listOf, textField } from '../graph/own-field.ts';
import { checkDimensions, Grouper, groupingOf } from '../engine/grouper.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { Predicate } from '../engine/predicate.ts';
import { withGroups, withTimes } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { alignTimes } from '../engine/times.ts';
import type { Times } from '../engine/times.ts';
import { nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { Graph } from '../graph/node.ts';
import { comparedTags } from './tag-filter.ts';

const fromDefinition: ObjectDefinition<FromNode> = nodeDefinition({
  goType: '*pipeline.FromNode',
  help: {
    database: ['Only points from this database.', ".database('telegraf')"],
    retentionPolicy: ['Only points from this retention policy.', ".retentionPolicy('autogen')"],
    measurement: ['Only points with this measurement.', ".measurement('cpu')"],
    truncate: ['Truncates times to a multiple of this duration.', '.truncate(1s)'],
    round: ['Rounds times to the nearest multiple of this duration.', '.round(1s)'],
    where: [
      'Only points for which the condition is true. Several conditions must all be true.',
      `.where(lambda: "cpu" == 'cpu-total')`,
    ],
    groupBy: ['Handles each value of these tags separately. * means all tags.', ".groupBy('host')"],
    groupByMeasurement: ['Also handles each measurement separately.', '.groupByMeasurement()'],
    from: ['Selects a subset of these points.', "|from()\n    .measurement('cpu')"],
  },
  properties: {
    database: textField('database'),
    retentionPolicy: textField('retentionPolicy'),
    measurement: textField('measurement'),
    truncate: durationField('truncateNs'),
    round: durationField('roundNs'),
    where: method(['lambda'], (node, [lambda]) => {
      node.addCondition(lambda);
    }),
    groupBy: listOf('any', 'dimensions'),
    groupByMeasurement: flag('isByMeasurement'),
  },
  chainMethods: {
    from: method([], (node: FromNode) => node.link(new FromNode(node.graph))),
  },
});

/** `from`: selects points from a stream and groups them. */
export class FromNode extends PipelineNode {
  readonly definition = fromDefinition;
  readonly kind = 'from';
  database = '';
  retentionPolicy = '';
  measurement = '';
  truncateNs = 0n;
  roundNs = 0n;
  dimensions: readonly ScriptValue[] = [];
  isByMeasurement = false;
  condition: LambdaNode | undefined;

  constructor(graph: Graph) {
    super(graph, 'stream');
  }

  /**
   * Adds a condition. As in Kapacitor 1.5.4, a second condition is merged by mutating the first condition's lambda. If
   * a script variable holds that lambda, the variable changes too.
   */
  addCondition(lambda: LambdaNode): void {
    const first = this.condition;
    if (first?.expression === undefined || lambda.expression === undefined) {
      this.condition = lambda;
      return;
    }
    first.expression = {
      kind: 'binary',
      operator: 'AND',
      left: first.expression,
      right: lambda.expression,
      position: first.position,
      hasParens: false,
      isMultiLine: false,
    };
  }

  override validate(): string | undefined {
    return checkDimensions(this.dimensions, []);
  }

  override grouping(): readonly unknown[] {
    return this.dimensions.length > 0 || this.isByMeasurement ? [this.dimensions, this.isByMeasurement] : [];
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    if (this.condition?.expression === undefined) return ok(new FromMachine(context, this, undefined));
    const predicate = Predicate.compile(this.condition.expression, context.environment);
    if (!predicate.ok) return err(`Failed to compile from expression: ${predicate.error}`);
    return ok(new FromMachine(context, this, predicate.value));
  }
}

class FromMachine extends Machine<FromNode> {
  private readonly condition: Predicate | undefined;
  private hasUnseen = false;
  private readonly grouper = new Grouper(
    this.context.groups,
    groupingOf(this.node.dimensions, [], this.node.isByMeasurement),
  );

  constructor(context: MachineContext, node: FromNode, condition: Predicate | undefined) {
    super(context, node);
    this.condition = condition;
    // Stateful functions in the condition, such as `count()`, share one state across all groups, because Kapacitor
    // 1.5.4 evaluates the condition before it groups points.
    if (condition !== undefined) condition.isGrouped = false;
  }

  /** Only points that have the filter's tags are left out for their values. */
  protected override onUnseen(): void {
    if (this.hasUnseen) return;

    this.hasUnseen = true;
    for (const tag of comparedTags(this.node.condition?.expression)) this.errors.names.noteFound(tag);
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    const { database, retentionPolicy, measurement } = this.node;
    if (database !== '' && rows.database !== database) return;
    if (retentionPolicy !== '' && rows.retentionPolicy !== retentionPolicy) return;
    if (measurement !== '' && rows.name !== measurement) return;
    let chosen = selected;
    let chosenCount = count;
    if (this.condition !== undefined) {
      chosen = this.roomFor(count);
      chosenCount = this.condition.filter(rows, selected, count, chosen, this.onConditionError);
    }
    if (chosenCount === 0) return;
    const groups = this.grouper.groupsOf(rows, chosen, chosenCount);
    this.emitRows(this.timed(withGroups(rows, groups)), chosen, chosenCount);
  }

  private readonly onConditionError = (_row: number, error: string, missing?: string): void => {
    this.report('failed to evaluate WHERE expression', { error, missing });
  };

  private timed(rows: Rows): Rows {
    const { truncateNs, roundNs } = this.node;
    if (truncateNs === 0n && roundNs === 0n) return rows;
    let times: Times = rows;
    if (truncateNs !== 0n) times = alignTimes(times, rows.length, 'truncate', truncateNs);
    if (roundNs !== 0n) times = alignTimes(times, rows.length, 'round', roundNs);
    return withTimes(rows, times);
  }
}

/** The measurements that these nodes read. An empty name means every measurement. */
export function measurementsOf(nodes: readonly PipelineNode[]): readonly string[] {
  return nodes.flatMap((node) => (node instanceof FromNode ? [node.measurement] : []));
}
