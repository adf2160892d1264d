/** Finds the nodes that make the members of a cluster compute different events from the same data. */
import { ancestorsOf } from './graph/walk.ts';
import type { PipelineNode } from './graph/node.ts';
import { AlertNode } from './nodes/alert/alert.ts';

/**
 * The names of the windows and queries that feed an alert on a shared topic, and whose times depend on when the task
 * was started. Each member's events then have other times, so the owners take them for different events (rule D15).
 */
export function unalignedNodes(nodes: readonly PipelineNode[]): readonly string[] {
  const feeding = ancestorsOf(nodes.filter((node) => node instanceof AlertNode && node.topic !== ''));
  return nodes.filter((node) => node.isUnaligned && feeding.has(node)).map(({ name }) => name);
}

export function unalignedWarning(node: string): string {
  return `${node} has no align(), so each member of the cluster computes its alerts at other times, and one alert can be sent several times: add .align()`;
}
