/**
 * Chooses the nodes whose state members copy from each other (rule D49), and finds the edges that lead into and out of
 * them. `live-run.ts` calls it once for each run.
 *
 * State is copied group by group. The requester then replays its own newest points of that group through the copied
 * nodes. So every node between two copied ones must keep each point in its group, and must have no other effect.
 *
 * In stream tasks, these are copied: `window`, a `join` of points, `derivative`, `difference`, `elapsed`,
 * `movingAverage`, `cumulativeSum`, `sample`, `stateDuration` and `stateCount`, and `changeDetect` above another copied
 * node. The totals of `count()`, `sigma()` and `spread()` in `eval`, `where` and an alert's levels are copied in batch
 * tasks too.
 */
import type { Dbrp, TaskType } from '../../task-types.ts';
import type { Edge, Machine } from '../../engine/machine.ts';
import type { StateSnapshots } from '../../engine/snapshots.ts';
import type { NodeKind } from '../../graph/kinds.ts';
import type { PipelineNode } from '../../graph/node.ts';
import { stateHashes } from '../../graph/parameters.ts';
import { ancestorsOf, totalShiftSeconds } from '../../graph/walk.ts';
import { isStateless } from '../../graph/stateless.ts';
import { DefaultNode } from '../../nodes/default.ts';
import { DeleteNode } from '../../nodes/delete.ts';
import { EvalNode } from '../../nodes/eval.ts';
import { JoinNode } from '../../nodes/join/join.ts';
import type { WarmUpProgress } from '../../engine/warm-up-progress.ts';

/** A node whose state is part of a copy. */
export interface CopiedNode {
  readonly node: PipelineNode;
  readonly machine: Machine;
  /** Covers the node and all nodes above it. It is equal on all members that run the same script. */
  readonly hash: string;
  /** Takes the node's state out, and puts another member's in. */
  readonly snapshots: StateSnapshots;
  /** Undefined if the node's results are never cold. */
  readonly progress: WarmUpProgress | undefined;
}

/** An edge on which points reach their first copied node. */
export interface Entry {
  readonly edge: Edge;
  /** The position of that node among the copied ones. */
  readonly nodeIndex: number;
  /** How far `shift` nodes above the edge have moved the points' times. 0 if there is none. */
  readonly shiftSeconds: number;
}

/** The only state of these nodes that is copied is that of their lambdas, such as `count()` or `sigma()`. */
const lambdaKinds = new Set<NodeKind>(['eval', 'where', 'alert']);

/** `machines` must list parents before children. The result has the same order on every member. */
export function chooseCopiedNodes(
  machines: ReadonlyMap<PipelineNode, Machine>,
  type: TaskType,
  dbrps: readonly Dbrp[],
): readonly CopiedNode[] {
  const hashState = stateHashes(dbrps);
  const copied: CopiedNode[] = [];
  const withOrBelowState = new Set<PipelineNode>();
  // No state below these nodes can be copied.
  const uncopyable = new Set<PipelineNode>();

  for (const [node, machine] of machines) {
    const { warmUp } = machine.context;
    if (warmUp === undefined || node.parents.some((parent) => uncopyable.has(parent))) {
      uncopyable.add(node);
      continue;
    }

    // Each member runs its queries at its own times, so only totals mean the same on all of them.
    const snapshots = type === 'stream' || lambdaKinds.has(node.kind) ? machine.stateSnapshots() : undefined;
    if (snapshots !== undefined)
      copied.push({ node, machine, hash: hashState(node), snapshots, progress: warmUp.progress });
    if (snapshots !== undefined || node.parents.some((parent) => withOrBelowState.has(parent)))
      withOrBelowState.add(node);

    const isPassable = snapshots === undefined ? isStateless(node) : node.kind !== 'alert';
    if (!isPassable || (withOrBelowState.has(node) && !canRepeat(node))) uncopyable.add(node);
  }

  // An alert directly below `changeDetect` must still get the change that its member has missed.
  const needed = copied.filter(({ node }) => node.kind !== 'changeDetect');
  const above = ancestorsOf(needed.map(({ node }) => node));
  return copied.filter((one) => needed.includes(one) || above.has(one.node)).sort((a, b) => (a.hash < b.hash ? -1 : 1));
}

/** Empty if only the totals of lambdas are copied. Those may be off by the points that were on their way. */
export function findEntries(copied: readonly CopiedNode[]): readonly Entry[] {
  if (copied.every(({ node }) => lambdaKinds.has(node.kind))) return [];

  const nodes = copied.map(({ node }) => node);
  const withOrBelowState = new Set([...nodes, ...ancestorsOf(nodes, ({ children }) => children)]);

  return copied.flatMap(({ node, machine }, nodeIndex) =>
    machine.inputs.flatMap((edge) => {
      const parent = node.parents[edge.source];
      if (parent === undefined || withOrBelowState.has(parent) || node.kind === 'alert') return [];
      return { edge, nodeIndex, shiftSeconds: totalShiftSeconds(parent) };
    }),
  );
}

/** The edges that leave the copied nodes. They are muted during a replay, so that no result goes out twice. */
export function findExits(copied: readonly CopiedNode[]): readonly Edge[] {
  const inside = new Set(copied.filter(({ node }) => node.kind !== 'alert').map(({ machine }) => machine));
  for (const machine of inside) for (const { parent } of machine.inputs) inside.add(parent);

  return [...inside].flatMap(({ outputs }) => outputs.filter(({ child }) => !inside.has(child)));
}

/** Whether the node keeps each point in its group, and may get it twice. */
function canRepeat(node: PipelineNode): boolean {
  if (node instanceof EvalNode) return node.tagNames.length === 0;
  if (node instanceof DefaultNode || node instanceof DeleteNode) return node.tags.size === 0;
  if (node instanceof JoinNode && node.streamName !== '') return ![...ancestorsOf([node])].some(groupsByMeasurement);
  return node.traits.allowsCopy !== 'above-state';
}

function groupsByMeasurement(node: PipelineNode): boolean {
  return 'isByMeasurement' in node && node.isByMeasurement === true;
}
