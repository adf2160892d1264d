import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import { adding, chainMethod, nodeDefinition } from '../../graph/chain-node.ts';
import { textField } from '../../graph/own-field.ts';
import { AutoscaleNode, scalingHelp, scalingProperties } from './autoscale-node.ts';

const ec2AutoscaleDefinition: ObjectDefinition<Ec2AutoscaleNode> = nodeDefinition({
  goType: '*pipeline.Ec2AutoscaleNode',
  help: {
    ...scalingHelp,
    groupName: ['The name of the scaling group.', ".groupName('web')"],
    groupNameTag: ['The tag that holds the name of the scaling group.', ".groupNameTag('group')"],
    outputGroupNameTag: [
      'The tag that gets the name of the scaling group when it changes.',
      ".outputGroupNameTag('ec2')",
    ],
  },
  properties: {
    ...scalingProperties,
    groupName: textField('resourceName'),
    groupNameTag: textField('resourceNameTag'),
    outputGroupNameTag: textField('outputNameTag'),
  },
});

/**
 * `ec2Autoscale`: sets the desired capacity of an AWS auto scaling group. `cluster` is the `id` of an `[[ec2]]`
 * section in the configuration.
 */
class Ec2AutoscaleNode extends AutoscaleNode {
  readonly definition = ec2AutoscaleDefinition;
  readonly kind = 'ec2_autoscale';
  readonly system = 'ec2';
  protected readonly purpose = 'EC2Autoscale node, could not create ec2';
  protected readonly nameProperty = 'GroupName';
}

export const ec2AutoscaleModule = chainMethod('ec2Autoscale', adding(Ec2AutoscaleNode), [
  'Changes the size of a scaling group in AWS EC2.',
  `|ec2Autoscale()\n    .groupName('web')\n    .replicas(lambda: int(ceil("requests" / 100.0)))`,
]);
