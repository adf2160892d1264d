/** Works out how long a made-up incident must last before an alert node can react to it. */
import { partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { ScheduledQueryNode } from '../../../member/pipeline/nodes/query/scheduled-query.ts';
import { StateNode } from '../../../member/pipeline/nodes/state-tracking.ts';
import { StatsNode } from '../../../member/pipeline/nodes/stats.ts';
import { WindowNode } from '../../../member/pipeline/nodes/window.ts';
import { numbersIn, type AlertPath } from './alert-path.ts';

const toSeconds = (ns: bigint): number => Math.abs(Number(ns)) / 1e9;

/** How often a node passes something on. 0 if it does so for each point. */
export function tickSeconds(node: PipelineNode): number {
  if (node instanceof WindowNode) return toSeconds(node.everyNs);
  if (node instanceof StatsNode) return toSeconds(node.intervalNs);
  if (!(node instanceof ScheduledQueryNode)) return 0;

  const settings = node.settings();
  if (node.cron === '' || !settings.ok) return toSeconds(node.everyNs);

  const { schedule } = settings.value;
  const firstNs = schedule.next(0n) ?? 0n;
  return toSeconds((schedule.next(firstNs) ?? firstNs) - firstNs);
}

/** How long a change takes to get through one node. */
export function nodeDelaySeconds(node: PipelineNode): number {
  if (node instanceof ScheduledQueryNode) return toSeconds(node.periodNs + node.offsetNs) + tickSeconds(node);
  if (node instanceof WindowNode) return toSeconds(node.periodNs) + tickSeconds(node);
  if (node instanceof StatsNode) return 2 * tickSeconds(node);
  return Math.abs(node.shiftSeconds);
}

/** The length of each phase of a drill, for points that come `everySeconds`. The alert gets `spareTicks` more inputs than it needs. */
export function phaseSeconds(path: AlertPath, everySeconds: number, spareTicks: number): number {
  const tick = Math.max(everySeconds, ...path.nodes.map(tickSeconds));

  const delays = new Map<PipelineNode, number>();
  const delayUpTo = (node: PipelineNode): number => {
    const ownDelay = nodeDelaySeconds(node) + keptPoints(node) * tick;
    const delay = delays.get(node) ?? ownDelay + Math.max(0, ...node.feeders.map(delayUpTo));
    delays.set(node, delay);
    return delay;
  };

  // A tenth more makes up for the points that a long phase leaves out.
  const needed = delayUpTo(path.alert) + holdSeconds(path, tick);
  return Math.ceil(1.1 * needed + spareTicks * tick);
}

/** How many earlier points a node such as `movingAverage` needs. */
export function keptPoints(node: PipelineNode): number {
  const { lookback } = node;
  if (node instanceof StateNode || typeof lookback !== 'object' || !('points' in lookback)) return 0;
  return lookback.points;
}

/** The longest time that a condition may ask a state to last. */
function holdSeconds({ nodes, parts }: AlertPath, tick: number): number {
  const holds = parts.flatMap((part) => (part.kind === 'duration' ? [2 * toSeconds(part.value)] : []));
  const comparisons = parts.flatMap((part) => (part.kind === 'binary' ? [[part.left, part.right]] : []));

  for (const state of nodes.filter((node) => node instanceof StateNode)) {
    const unitSeconds = state.kind === 'state_count' ? tick : toSeconds(state.unitNs);

    for (const sides of comparisons) {
      if (!sides.some((side) => side.kind === 'reference' && side.name.endsWith(state.as))) continue;

      // The limit may be a product, such as 5 * 60.
      const factors = numbersIn(sides.flatMap((side) => partsOf(side)));
      holds.push(factors.reduce((product, factor) => product * factor, unitSeconds));
    }
  }

  return Math.max(0, ...holds);
}
