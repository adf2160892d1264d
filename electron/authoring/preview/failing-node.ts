import type { PreviewNode, PreviewShown } from './outcome.ts';

export interface FailingNode {
  readonly node: PreviewNode;
  /** How many points it got. */
  readonly points: number;
}

/** The first node that has failed for every point that reached it, if any. Those that feed an alert come first. */
export function failingNode({ nodes }: Pick<PreviewShown, 'nodes'>): FailingNode | undefined {
  const erring = nodes.filter(({ errors }) => errors > 0);
  for (const node of erring.toSorted((a, b) => Number(a.isBesideAlerts) - Number(b.isBesideAlerts))) {
    const parents = nodes.filter(({ name }) => node.parents.includes(name));
    const points = parents.reduce((sum, parent) => sum + pointsFrom(parent), 0);
    // An alert has one error for each of its conditions, so the count alone doesn't show that every point failed.
    const { missing = '' } = node;
    const isOnlySometimesMissing = node.kind === 'alert' && parents.some(({ fields }) => fields.has(missing));
    if (points > 0 && node.errors >= points && !isOnlySometimesMissing) return { node, points };
  }
  return undefined;
}

function pointsFrom({ points, batches, cutPoints }: PreviewNode): number {
  return batches.reduce((sum, batch) => sum + batch.points.length, points.length + cutPoints);
}
