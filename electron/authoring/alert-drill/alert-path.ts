/** What lies on the way from the data to one alert node, and how much has come along it. */
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { ancestorsOf } from '../../../member/pipeline/graph/walk.ts';
import type { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import type { Node } from '../../../member/tick/syntax/node.ts';
import type { PreviewNode } from '../preview/outcome.ts';

export interface AlertPath {
  readonly alert: AlertNode;
  /** The alert node and all that feed it, the nearest first. */
  readonly nodes: readonly PipelineNode[];
  /** Every part of their lambdas. */
  readonly parts: readonly Node[];
  /** The rank of the highest level that has a condition. 0 if none has. */
  readonly topLevel: number;
}

/** What has reached an alert node in one run. */
export interface AlertFlow {
  readonly points: number;
  readonly groups: number;
  /** Without points: the node that had input from every parent, and passed nothing on. */
  readonly endsAt: PipelineNode | undefined;
}

export function pathTo(alert: AlertNode): AlertPath {
  const nodes = [alert, ...ancestorsOf([alert], ({ feeders }) => feeders)];
  const parts = nodes.flatMap(lambdasOf).flatMap((lambda) => partsOf(lambda));
  const topLevel = 1 + [alert.info, alert.warn, alert.crit].findLastIndex((level) => level?.expression !== undefined);
  return { alert, nodes, parts, topLevel };
}

/** Whether a lambda on the path calls one of these functions. */
export function callsAny({ parts }: AlertPath, names: readonly string[]): boolean {
  return parts.some((part) => part.kind === 'call' && names.includes(part.name));
}

export function countFlow(
  { alert, nodes }: Pick<AlertPath, 'nodes'> & { readonly alert: PipelineNode },
  counted: readonly PreviewNode[],
): AlertFlow {
  const byName = new Map(counted.map((node) => [node.name, node]));
  const { collected: points = 0, working_cardinality: groups = 0 } = byName.get(alert.name)?.stats ?? {};
  if (points > 0) return { points, groups, endsAt: undefined };

  const hasOutput = ({ name, parents }: PipelineNode): boolean =>
    parents.length === 0 || (byName.get(name)?.emitted ?? 0) > 0;
  const endsAt = nodes.find((node) => node !== alert && !hasOutput(node) && node.parents.every(hasOutput));
  return { points, groups, endsAt };
}

export function numbersIn(parts: readonly Node[]): number[] {
  return parts.flatMap((part) => (part.kind === 'int' || part.kind === 'float' ? [Number(part.value)] : []));
}
