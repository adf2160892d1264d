/**
 * Carries the state of unchanged nodes over an edit of the task, such as the points in a window (rule D32). A node is
 * unchanged if neither it nor anything above it has changed.
 *
 * `live-run.ts` calls both sides. The run that stops leaves its nodes in memory, and the next run goes on with their
 * state and their table of groups. Nothing of this is written to disk.
 *
 * The task must run again within ten seconds. The carried state covers windows, joins without `on()`, `derivative`,
 * `difference`, `elapsed`, `movingAverage`, `cumulativeSum`, `sample`, and the running totals in `eval`, `where` and an
 * alert's levels. The state lacks only the points of that pause. A reload without an edit resets it. So does any edit
 * if the node holds the counts of `stats`, or has got half-joined points as the task stopped. A shifted join passes on
 * no such points.
 */
import type { Dbrp } from '../task-types.ts';
import type { GroupTable } from '../engine/groups.ts';
import type { Machine } from '../engine/machine.ts';
import type { PipelineNode } from '../graph/node.ts';
import { readParameters, stateHashes } from '../graph/parameters.ts';
import { JoinNode } from '../nodes/join/join.ts';
import type { StoppedRun } from '../ports/live-task.ts';
import type { RunCopy } from './copy/run-copy.ts';

/** What a stopped run leaves for the task's next run. */
export interface CarriedOverState extends StoppedRun {
  /** The next run must use this table, because the nodes know their groups by number. */
  readonly groups: GroupTable;
  /** True if the task had never run here before, so that the run has missed no data before its start. */
  readonly wasFirstRun: boolean;
  /** Undefined if the run had nothing to copy. */
  readonly copy: RunCopy | undefined;
  /** Each hash covers the node and all nodes above it. */
  readonly nodes: readonly { readonly hash: string; readonly machine: Machine }[];
}

export function isCarriedOverState(left: StoppedRun | undefined): left is CarriedOverState {
  return left !== undefined && 'nodes' in left;
}

/** The nodes that a later run may go on with. `machines` must list parents before children. */
export function nodesToCarryOver(
  machines: ReadonlyMap<PipelineNode, Machine>,
  dbrps: readonly Dbrp[],
  isInvalidated: (machine: Machine) => boolean = () => false,
): CarriedOverState['nodes'] {
  const hashState = stateHashes(dbrps);
  const carriedOver: CarriedOverState['nodes'][number][] = [];
  // The old and the new results of a total that starts again don't belong in one window or average.
  const restarting = new Set<PipelineNode>();

  for (const [node, machine] of machines) {
    const followsRestart = node.parents.some((parent) => restarting.has(parent));
    const isCarriedOver = !followsRestart && canMove(node, machine) && !isInvalidated(machine);

    if (isCarriedOver) carriedOver.push({ hash: hashState(node), machine });
    else if (followsRestart ? !isRateOfStats(node) : isTotal(node)) restarting.add(node);
  }
  return carriedOver;
}

/** Call this before the machines start, and after they have got their warm-up. Returns whether any state was kept. */
export function takeOverState(
  carriedOver: CarriedOverState,
  machines: ReadonlyMap<PipelineNode, Machine>,
  dbrps: readonly Dbrp[],
): boolean {
  const unclaimed = [...carriedOver.nodes];

  for (const { hash, machine } of nodesToCarryOver(machines, dbrps)) {
    const at = unclaimed.findIndex((one) => one.hash === hash);
    const old = at < 0 ? undefined : unclaimed.splice(at, 1)[0]?.machine;
    if (old === undefined) continue;

    machine.takeOver(old);
    const { warmUp } = old.context;
    if (warmUp?.progress)
      machine.context.warmUp?.progress?.takeOver(warmUp.progress, carriedOver.wasFirstRun && !warmUp.hadGap());
  }
  return unclaimed.length < carriedOver.nodes.length;
}

/** Whether the node can hand its state to an equal node. */
function canMove(node: PipelineNode, machine: Machine): boolean {
  if (node instanceof JoinNode) return node.dimensions.length === 0 && !node.flushesHalves;
  // Saved state comes back from the task's memory.
  if (node.remembers === 'state') return false;
  return machine.stateSnapshots() !== undefined;
}

/** Whether the node turns the counters of `stats` into a rate, as in a deadman. That rate survives their restart. */
function isRateOfStats({ kind, parents }: PipelineNode): boolean {
  return (kind === 'derivative' || kind === 'difference') && parents[0]?.kind === 'stats';
}

/** Whether the node's results add up since the start of the run. */
function isTotal(node: PipelineNode): boolean {
  if (node.kind === 'cumulativeSum') return node.wants === 'stream';
  return node.kind === 'stats' || (node.children.length > 0 && readParameters(node.parameters()).isStateful);
}
