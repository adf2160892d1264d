/**
 * Knows which of a task's results may lack data (rule D32). State that is not saved, such as a window, is *warming up*
 * after the task has started, and after a gap in the data. A result that depends on such state is *cold*: it may differ
 * from that of a member that has all the data.
 *
 * `live-run.ts` creates one `WarmUp` for each run. Each node with state gets a `WarmUpProgress`, and each node gets a
 * `NodeWarmUp`, which combines all progress above it. A `time` is the data's time, in seconds since 1970. Names that
 * end in `Ms` are of the monotonic clock.
 *
 * A *shifted join* compares each point with an earlier one, as Chronograf's relative rules do. After missed data, it
 * drops each row that `fill` would complete only because of that gap. A row with two real sides is as warm as its
 * inputs, and a task's first run fills as the original does. The rule counts as warming up for the length of its shift,
 * but `/ready` never waits for a shift. Why: a zero in place of the past would page for every host.
 *
 * A gap comes round again after the shift. Unless a copy has closed it, a rule with windows above or below the join is
 * then cold once more, for the gap and their periods. Counted windows, `movingAverage` and running totals add 15
 * minutes each.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { PipelineNode } from '../graph/node.ts';
import { type Lookback, WarmUpProgress, type IsCold } from '../engine/warm-up-progress.ts';
import { readParameters } from '../graph/parameters.ts';
import { ancestorsOf, totalShiftSeconds } from '../graph/walk.ts';
import type { Holes } from '../nodes/join/holes.ts';
import { JoinNode } from '../nodes/join/join.ts';
import { StateNode } from '../nodes/state-tracking.ts';
import type { NodeWarmUp, StateRun } from '../engine/node-state.ts';

/** State without a period is cold for at most this long after the windows above it have filled. */
const longestWarmUpSeconds = 15 * 60;

/**
 * The state that a node's results depend on, each with the seconds by which `shift` nodes have moved its times since.
 */
type Sources = ReadonlyMap<WarmUpProgress, number>;

export class WarmUp {
  /** Has an entry for each node that an alert, or a writer of windows, depends on. */
  readonly ofNode = new Map<PipelineNode, NodeWarmUp>();
  /** One for each of those nodes that has state. */
  private readonly allProgress: WarmUpProgress[] = [];
  /** True from the first gap on, until a copy without gaps has replaced the state. */
  hadGap = false;
  /** True for a first run that has turned out to lack data which other members have had. */
  isLate = false;
  /** True once no progress is active any more. It only saves `tick` its loop. */
  private isOver = false;
  /** True once `filledAtMs` has found all awaited state full. New groups don't reset it, but gaps and copies do. */
  private hasFilled = false;

  /** `nodes` must list parents before children. `holesByJoin` is by the names of the shifted joins. */
  constructor(
    nodes: readonly PipelineNode[],
    lookbackOf: (node: PipelineNode) => Lookback | undefined,
    holesByJoin: ReadonlyMap<string, Holes>,
    nowMs: Millis,
  ) {
    const sourcesOf = new Map<PipelineNode, Sources>();
    const joins = nodes.filter((node) => node instanceof JoinNode).filter(({ leadSeconds }) => leadSeconds > 0);
    const hadGap = (): boolean => this.hadGap || this.isLate;

    for (const node of nodes) {
      // The node depends on all state that its parents depend on.
      const sources = new Map<WarmUpProgress, number>();
      for (const parent of node.parents) {
        for (const [progress, shift] of sourcesOf.get(parent) ?? [])
          sources.set(progress, Math.max(shift + node.shiftSeconds, sources.get(progress) ?? -Infinity));
      }

      // Its own state can fill only after the state above it has, so its limit comes on top of theirs.
      const lookback = lookbackOf(node);
      const limit = Math.max(longestWarmUpSeconds, ...[...sources.keys()].map(({ limitSeconds }) => limitSeconds));
      const runs = this.runsAbove(node);
      const isInputCold = coldnessOf(without(sources, unreadBy(node, runs)));
      const progress =
        lookback === undefined
          ? undefined
          : new WarmUpProgress(lookback, isInputCold, limit + periodOf(lookback), nowMs);

      if (progress !== undefined) {
        progress.lingerSeconds = longestLeadAround(node, joins);
        this.allProgress.push(progress);
        sources.set(progress, 0);
      }

      sourcesOf.set(node, sources);

      const others = without(sources, runs);
      const coldFor: NodeWarmUp['coldFor'] = (group, time, atMs) => this.coldFor(others, group, time, atMs);
      const hasHole = createHoleCheck(node, sources, holesByJoin);

      this.ofNode.set(node, {
        isCold: either(coldnessOf(sources), hasHole),
        warmAt: (group) => Math.max(...Array.from(sources, ([source, shift]) => source.warmAt(group) + shift)),
        runs,
        isColdBesidesRuns: either(coldnessOf(others), hasHole),
        coldFor,
        progress,
        hasState: sources.size > 0,
        hadGap,
        isGapless: () => sources.size > 0 && [...sources.keys()].every(({ isGapless }) => isGapless),
      });
    }
  }

  /** Ends each warm-up whose time is up by the clock. Call this before the nodes get data. */
  tick(nowMs: Millis): void {
    if (this.isOver) return;
    for (const progress of this.allProgress) progress.isActive &&= nowMs < progress.endMs;
    this.isOver = this.allProgress.every(({ isActive }) => !isActive);
  }

  /** Call this before the numbers are given to other groups. */
  forget(groups: readonly number[]): void {
    for (const progress of this.allProgress) for (const group of groups) progress.forget(group);
  }

  /** Call this when a whole copy has arrived. */
  noteCopied(): void {
    this.resumeChecks();
    if (this.allProgress.every(({ isGapless }) => isGapless)) {
      this.hadGap = false;
      this.isLate = false;
    }
  }

  /** These nodes have missed some of their input. */
  restartNodes(nodes: readonly PipelineNode[], nowMs: Millis): void {
    for (const progress of this.listProgress(nodes)) {
      progress.restart(nowMs);
      this.resumeChecks();
    }
  }

  /** Begins the warm-up of all nodes anew, after a gap in the task's input. */
  restart(nowMs: Millis): void {
    this.hadGap = true;
    this.resumeChecks();
    for (const progress of this.allProgress) progress.restart(nowMs);
  }

  /**
   * When the awaited nodes will have filled at the latest, or null if they have. A group that appears later is new to
   * every member, so it doesn't count.
   */
  filledAtMs(nowMs: Millis, isResumed: boolean, awaited: readonly PipelineNode[]): Millis | null {
    this.tick(nowMs);
    if (this.isOver || this.hasFilled || !(isResumed || this.hadGap)) return null;

    const spansMs = this.periodsMs(awaited);
    const ends = this.listProgress(awaited).flatMap(
      ({ lookback, isFull, isActive, isGapless, startMs, limitSeconds }) => {
        if (!isActive || isGapless || isFull || lookback === 'run') return [];
        if ('seconds' in lookback) return startMs + Math.min(spansMs, 1000 * limitSeconds);
        // State of two points gives no half results, so nobody has to wait for it.
        return lookback.points <= 2 ? [] : startMs + 1000 * limitSeconds;
      },
    );

    const filledAtMs = Math.max(...ends);
    this.hasFilled = filledAtMs <= nowMs;
    return this.hasFilled ? null : filledAtMs;
  }

  /** The periods of these nodes' windows together. */
  periodsMs(nodes: readonly PipelineNode[]): Millis {
    return this.listProgress(nodes).reduce((sum, { lookback }) => sum + 1000 * periodOf(lookback), 0);
  }

  /** Some progress may have become active again. */
  private resumeChecks(): void {
    this.isOver = false;
    this.hasFilled = false;
  }

  private listProgress(nodes: readonly PipelineNode[]): readonly WarmUpProgress[] {
    return nodes.flatMap((node) => this.ofNode.get(node)?.progress ?? []);
  }

  /** See `NodeWarmUp.runs`. */
  private runsAbove({ parents: [node, ...others] }: PipelineNode): readonly StateRun[] {
    if (!(node instanceof StateNode) || others.length > 0) return [];
    const above = this.ofNode.get(node);
    return above?.progress?.lookback === 'run' ? [...above.runs, { node, progress: above.progress }] : [];
  }

  /** See `NodeWarmUp.coldFor`. A time of 0 means that the group has had no result yet. */
  private coldFor(sources: Sources, group: number, time: number, nowMs: Millis): number {
    const left = [...sources].map(([progress, shift]) => {
      const passed = (nowMs - progress.startMs) / 1000;
      const byData = time === 0 ? Number.POSITIVE_INFINITY : progress.warmAt(group) - (time - shift);

      // Before its first result, only the periods are known.
      const byPeriods = progress.limitSeconds - (periodOf(progress.lookback) > 0 ? longestWarmUpSeconds : 0);
      const longest = progress.limitSeconds + progress.lingerSeconds;
      return Math.min(byData, (byData === Number.POSITIVE_INFINITY ? byPeriods : longest) - passed);
    });
    return Math.max(0, ...left);
  }
}

/** The longest time for which a join above or below this node holds points back. */
function longestLeadAround(node: PipelineNode, joins: readonly JoinNode[]): number {
  if (joins.length === 0) return 0;

  const related = new Set([...ancestorsOf([node]), ...ancestorsOf([node], ({ children }) => children)]);
  return Math.max(0, ...joins.filter((join) => related.has(join)).map(({ leadSeconds }) => leadSeconds));
}

/** Finds the results that lack data because a gap has come round in a shifted join. Undefined if the node has none. */
function createHoleCheck(
  node: PipelineNode,
  sources: Sources,
  holesByJoin: ReadonlyMap<string, Holes>,
): IsCold | undefined {
  if (holesByJoin.size === 0) return undefined;

  const above = [node, ...ancestorsOf([node])].flatMap((one) => holesByJoin.get(one.name) ?? []);
  const reach = [...sources.keys()].reduce((sum, { lookback }) => sum + reachSeconds(lookback), 0);
  if (above.length === 0 || reach === 0) return undefined;

  const shift = totalShiftSeconds(node);
  return (_group, time) => above.some((holes) => holes.affects(time - shift, reach));
}

/** For how long missing points distort a node's results. Runs and state of two points give no half results. */
function reachSeconds(lookback: Lookback): number {
  if (lookback === 'run') return 0;
  if ('seconds' in lookback) return lookback.seconds;
  return lookback.points <= 2 ? 0 : longestWarmUpSeconds;
}

function either(first: IsCold, second: IsCold | undefined): IsCold {
  return second === undefined ? first : (group, time) => first(group, time) || second(group, time);
}

/** The runs whose field the node doesn't read. One state node makes the next one cold only if that reads its field. */
function unreadBy(node: PipelineNode, runs: readonly StateRun[]): readonly StateRun[] {
  if (!(node instanceof StateNode)) return [];
  const { references } = readParameters(node.condition);
  return runs.filter((run) => !references.has(run.node.as));
}

function without(sources: Sources, runs: readonly StateRun[]): Sources {
  return new Map([...sources].filter(([progress]) => !runs.some((run) => run.progress === progress)));
}

/** In seconds. 0 for a lookback that is no span of time. */
function periodOf(lookback: Lookback): number {
  return lookback !== 'run' && 'seconds' in lookback ? lookback.seconds : 0;
}

/** A result is cold if any state that it depends on is. */
function coldnessOf(sources: Sources): IsCold {
  const listed = [...sources].map(([progress, shift]) => ({ progress, shift }));
  return (group, time) => listed.some(({ progress, shift }) => progress.isCold(group, time - shift));
}
