import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import { adding, chainMethod, nodeDefinition } from '../../graph/chain-node.ts';
import { textField } from '../../graph/own-field.ts';
import type { ScaledResource } from '../../ports/node-ports.ts';
import { AutoscaleNode, scalingHelp, scalingProperties } from './autoscale-node.ts';

const k8sAutoscaleDefinition: ObjectDefinition<K8sAutoscaleNode> = nodeDefinition({
  goType: '*pipeline.K8sAutoscaleNode',
  help: {
    ...scalingHelp,
    namespace: ['The namespace of the resource. If unset, the default namespace is used.', ".namespace('production')"],
    kind: ['What is scaled: deployments, replicasets or replicationcontroller.', ".kind('deployments')"],
    resourceName: ['The name of the resource.', ".resourceName('web')"],
    resourceNameTag: ['The tag that holds the name of the resource.', ".resourceNameTag('deployment')"],
    namespaceTag: ['The tag that gets the namespace when it changes.', ".namespaceTag('namespace')"],
    kindTag: ['The tag that gets the kind when it changes.', ".kindTag('kind')"],
    resourceTag: ['The tag that gets the name of the resource when it changes.', ".resourceTag('resource')"],
  },
  properties: {
    ...scalingProperties,
    namespace: textField('namespace'),
    kind: textField('scaledKind'),
    resourceName: textField('resourceName'),
    resourceNameTag: textField('resourceNameTag'),
    namespaceTag: textField('namespaceTag'),
    kindTag: textField('kindTag'),
    resourceTag: textField('resourceTag'),
  },
});

/**
 * As in Kapacitor 1.5.4, only the singular `replicationcontroller` is accepted, although the error message lists the
 * plural.
 */
const kinds: ReadonlySet<string> = new Set(['deployments', 'replicasets', 'replicationcontroller']);

/** `k8sAutoscale`: sets the number of replicas of a Kubernetes resource. */
class K8sAutoscaleNode extends AutoscaleNode {
  readonly definition = k8sAutoscaleDefinition;
  readonly kind = 'k8s_autoscale';
  readonly system = 'kubernetes';
  protected readonly purpose = 'k8sAutoscale node, could not create kubernetes';
  protected readonly nameProperty = 'ResourceName';
  namespace = '';
  scaledKind = 'deployments';
  namespaceTag = 'namespace';
  kindTag = 'kind';
  resourceTag = 'resource';

  protected override kindProblem(): string | undefined {
    if (kinds.has(this.scaledKind)) return undefined;
    return `invalid Kind, must be 'deployments', 'replicasets' or 'replicationcontrollers', got ${this.scaledKind}`;
  }

  /**
   * If the script sets no namespace, `default` is used. As in Kapacitor 1.5.4, the namespace in the configuration file
   * applies only to service discovery.
   */
  override resource(name: string): ScaledResource {
    return { namespace: this.namespace === '' ? 'default' : this.namespace, kind: this.scaledKind, name };
  }

  override describe({ namespace, kind, name }: ScaledResource): string {
    return `${namespace}/${kind}/${name}`;
  }

  override resourceTags({ namespace, kind, name }: ScaledResource): [tag: string, value: string][] {
    return [
      [this.namespaceTag, namespace],
      [this.kindTag, kind],
      [this.resourceTag, name],
    ];
  }
}

export const k8sAutoscaleModule = chainMethod('k8sAutoscale', adding(K8sAutoscaleNode), [
  'Changes how many replicas a Kubernetes resource has.',
  `|k8sAutoscale()\n    .resourceName('web')\n    .replicas(lambda: int(ceil("requests" / 100.0)))`,
]);
