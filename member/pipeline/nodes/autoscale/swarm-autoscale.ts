import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import { adding, chainMethod, nodeDefinition } from '../../graph/chain-node.ts';
import { textField } from '../../graph/own-field.ts';
import { AutoscaleNode, scalingHelp, scalingProperties } from './autoscale-node.ts';

const swarmAutoscaleDefinition: ObjectDefinition<SwarmAutoscaleNode> = nodeDefinition({
  goType: '*pipeline.SwarmAutoscaleNode',
  help: {
    ...scalingHelp,
    serviceName: ['The name of the service.', ".serviceName('web')"],
    serviceNameTag: ['The tag that holds the name of the service.', ".serviceNameTag('service')"],
    outputServiceNameTag: [
      'The tag that gets the name of the service when it changes.',
      ".outputServiceNameTag('service')",
    ],
  },
  properties: {
    ...scalingProperties,
    serviceName: textField('resourceName'),
    serviceNameTag: textField('resourceNameTag'),
    outputServiceNameTag: textField('outputNameTag'),
  },
});

/** `swarmAutoscale`: sets the number of replicas of a Docker Swarm service. */
class SwarmAutoscaleNode extends AutoscaleNode {
  readonly definition = swarmAutoscaleDefinition;
  readonly kind = 'swarm_autoscale';
  readonly system = 'swarm';
  protected readonly purpose = 'swarmAutoscale node, could not create swarm';
  protected readonly nameProperty = 'ServiceName';
}

export const swarmAutoscaleModule = chainMethod('swarmAutoscale', adding(SwarmAutoscaleNode), [
  'Changes how many replicas a Docker Swarm service has.',
  `|swarmAutoscale()\n    .serviceName('web')\n    .replicas(lambda: int(ceil("requests" / 100.0)))`,
]);
