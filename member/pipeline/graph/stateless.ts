import type { PipelineNode } from './node.ts';
import { readParameters } from './parameters.ts';

/** Whether the node holds nothing of earlier points, and lets the state below it be copied. */
export function isStateless(node: PipelineNode): boolean {
  if (node.lookback !== undefined || readParameters(node.parameters()).isStateful) return false;
  return node.traits.allowsCopy !== 'nowhere';
}
