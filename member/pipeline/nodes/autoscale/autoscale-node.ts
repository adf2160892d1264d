/** The properties, validation and help that the three autoscale nodes share. */
import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { LambdaNode } from '../../../tick/syntax/node.ts';
import type { Machine, MachineContext } from '../../engine/machine.ts';
import { durationField, intField, lambdaField, textField } from '../../graph/own-field.ts';
import { PipelineNode } from '../../graph/node.ts';
import type { EdgeType, Graph } from '../../graph/node.ts';
import type { ScaledResource, ScalingSystem } from '../../ports/node-ports.ts';
import { AutoscaleMachine } from './autoscale-machine.ts';
import { ReplicasExpression } from './replicas-expression.ts';

/** The base class of the autoscale nodes. The resource name is either fixed or read from a tag on each point. */
export abstract class AutoscaleNode extends PipelineNode {
  cluster = '';
  resourceName = '';
  resourceNameTag = '';
  /**
   * After scaling, the node emits a point with the resource's name in this tag. If empty, `resourceNameTag` is used.
   */
  outputNameTag = '';
  currentField = '';
  /** 0 means no limit. */
  max = 0n;
  min = 1n;
  replicas: LambdaNode | undefined;
  increaseCooldownNs = 0n;
  decreaseCooldownNs = 0n;

  constructor(graph: Graph, edge: EdgeType) {
    super(graph, edge, 'stream');
  }

  abstract readonly system: ScalingSystem;
  /** The client's name in the startup error `cannot use the <purpose> client`. */
  protected abstract readonly purpose: string;
  /** The TICKscript property name for `resourceName`, as it appears in Kapacitor 1.5.4's error messages. */
  protected abstract readonly nameProperty: string;

  resource(name: string): ScaledResource {
    return { namespace: '', kind: '', name };
  }

  /** The resource's name in messages. */
  describe({ name }: ScaledResource): string {
    return name;
  }

  /** Returns the tags that identify the resource in an emitted point. The caller skips tags with an empty name. */
  resourceTags({ name }: ScaledResource): [tag: string, value: string][] {
    return [[this.outputNameTag === '' ? this.resourceNameTag : this.outputNameTag, name]];
  }

  /** Returns an error if the resource kind is invalid. Only Kubernetes has kinds. */
  protected kindProblem(): string | undefined {
    return undefined;
  }

  override validate(): string | undefined {
    if ((this.resourceName === '') === (this.resourceNameTag === ''))
      return `must specify exactly one of ${this.nameProperty} or ${this.nameProperty}Tag`;
    const kindProblem = this.kindProblem();
    if (kindProblem !== undefined) return kindProblem;
    if (this.min < 1n) return `min must be >= 1, got ${this.min}`;
    return this.replicas === undefined ? 'must provide a replicas lambda expression' : undefined;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const cluster = context.environment.autoscale.cluster(this.system, this.cluster);
    if (!cluster.ok) return err(`cannot use the ${this.purpose} client: ${cluster.error}`);
    const expression = ReplicasExpression.compile(this.replicas, this.currentField, context.environment);
    if (!expression.ok) return err(`invalid replicas expression: ${expression.error}`);
    return ok(new AutoscaleMachine(context, this, cluster.value, expression.value));
  }
}

export const scalingHelp = {
  cluster: ['The cluster to scale, by its name in the configuration.', ".cluster('default')"],
  currentField: [
    'The name under which replicas() can read the current number of replicas.',
    ".currentField('replicas')",
  ],
  max: ['Never scales to more than this.', '.max(20)'],
  min: ['Never scales to less than this.', '.min(2)'],
  replicas: ['The desired number of replicas.', '.replicas(lambda: if("load" > 80.0, "replicas" + 1, "replicas"))'],
  increaseCooldown: ['Waits this long before it adds replicas again.', '.increaseCooldown(1m)'],
  decreaseCooldown: ['Waits this long before it removes replicas again.', '.decreaseCooldown(5m)'],
} as const;

export const scalingProperties = {
  cluster: textField('cluster'),
  currentField: textField('currentField'),
  max: intField('max'),
  min: intField('min'),
  replicas: lambdaField('replicas'),
  increaseCooldown: durationField('increaseCooldownNs'),
  decreaseCooldown: durationField('decreaseCooldownNs'),
} as const;
