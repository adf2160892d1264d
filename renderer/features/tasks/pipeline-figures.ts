/** A running task's nodes and their statistics, as `kapacitor show` prints them, for one or more members. */
import type { TaskDetail } from '../../shared/api/tasks.ts';

export interface PipelineNode {
  /** The node's unique name in the pipeline, such as `http_out5`. */
  readonly name: string;
  /** The node's name as written in the script, such as `httpOut`. */
  readonly title: string;
  readonly stats: NodeStats;
  /**
   * How many points or batches the node has passed on. Unlike `stats.emitted`, this counts each one only once, even if
   * the node has several children.
   */
  readonly passed: number;
  /** True if it has no children. */
  readonly isLast: boolean;
}

export interface PipelineEdge {
  readonly from: string;
  readonly to: string;
  /** The number of points or batches. */
  readonly processed: number;
}

export interface Pipeline {
  readonly nodes: readonly PipelineNode[];
  readonly edges: readonly PipelineEdge[];
}

type NodeStats = Readonly<Record<string, number>>;

/**
 * Combines the statistics of several members. Counters are summed, times are averaged, and the highest series count is
 * used.
 */
export function pipelineOf(details: readonly TaskDetail[]): Pipeline {
  const edges = summedEdges(details);
  const passed = new Map(edges.map(({ from, processed }) => [from, processed]));

  const nodes = Array.from(statsByNode(details), ([name, byMember]) => ({
    name,
    title: titleOf(name),
    stats: combineStats(byMember),
    passed: passed.get(name) ?? 0,
    isLast: !passed.has(name),
  }));

  return { nodes: nodes.toSorted((a, b) => nodeNumber(a.name) - nodeNumber(b.name)), edges };
}

function summedEdges(details: readonly TaskDetail[]): readonly PipelineEdge[] {
  const edges = new Map<string, PipelineEdge>();

  for (const edge of details.flatMap(({ dot }) => parseEdges(dot))) {
    const key = `${edge.from} ${edge.to}`;
    edges.set(key, { ...edge, processed: edge.processed + (edges.get(key)?.processed ?? 0) });
  }

  return [...edges.values()];
}

/** For each node, the statistics of each member. */
function statsByNode(details: readonly TaskDetail[]): ReadonlyMap<string, readonly NodeStats[]> {
  const byNode = new Map<string, NodeStats[]>();

  for (const { dot, stats } of details) {
    const nodeStats = stats?.['node-stats'] ?? {};
    const drawn = parseEdges(dot).flatMap(({ from, to }) => [from, to]);
    const names = new Set([...drawn, ...Object.keys(nodeStats)]);

    // A batch task's root has statistics, but its graph begins at the query nodes.
    if (!dot.includes('batch0')) names.delete('batch0');

    for (const name of names) byNode.set(name, [...(byNode.get(name) ?? []), nodeStats[name] ?? {}]);
  }

  return byNode;
}

/** Reads lines such as `from1 -> window2 [processed="12"];` from a task's graph. */
function parseEdges(dot: string): readonly PipelineEdge[] {
  return [...dot.matchAll(/^[ \t]*(\S+) -> (\S+?)(?: \[processed="(\d+)"\])?;$/gm)].map(
    ([, from = '', to = '', processed = '0']) => ({ from, to, processed: Number(processed) }),
  );
}

/** A node's name is its kind and then its number in the pipeline. The lookbehind only keeps the search fast. */
const numberAtEnd = /(?<!\d)\d+$/;

function nodeNumber(name: string): number {
  return Number(numberAtEnd.exec(name)?.[0] ?? 0);
}

const oddTitles: Readonly<Record<string, string>> = { influxdb_out: 'influxDBOut' };

function titleOf(name: string): string {
  const kind = name.replace(numberAtEnd, '');
  return oddTitles[kind] ?? kind.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}

function combineStats(byMember: readonly NodeStats[]): NodeStats {
  const total: Record<string, number> = {};
  for (const stats of byMember) {
    for (const [key, value] of Object.entries(stats)) {
      if (key === 'working_cardinality') total[key] = Math.max(total[key] ?? 0, value);
      else if (key !== 'avg_exec_time_ns') total[key] = (total[key] ?? 0) + value;
    }
  }

  return { ...total, avg_exec_time_ns: averageTimeNs(byMember) };
}

/** Each member's time is weighted by the points that it has collected. Without any points, all count the same. */
function averageTimeNs(byMember: readonly NodeStats[]): number {
  const hasPoints = byMember.some(({ collected = 0 }) => collected > 0);
  let totalNs = 0;
  let totalWeight = 0;

  for (const { avg_exec_time_ns: ns = 0, collected = 0 } of byMember) {
    const weight = hasPoints ? collected : 1;
    totalNs += ns * weight;
    totalWeight += weight;
  }

  return totalWeight === 0 ? 0 : totalNs / totalWeight;
}

/** For an alert node, its events. Another node without children has passed on what it has got. */
export function passedOn({ stats, passed, isLast }: PipelineNode): number {
  return stats['alerts_triggered'] ?? (isLast ? (stats['collected'] ?? 0) : passed);
}

/** Formats a short duration, such as `840 ns`, `14 µs` or `2.1 ms`. */
export function shortTime(ns: number): string {
  if (ns < 1_000) return `${Math.round(ns)} ns`;
  const unit = ns < 1e6 ? 'µs' : 'ms';
  const value = unit === 'µs' ? ns / 1_000 : ns / 1e6;
  return `${value < 10 ? Number(value.toFixed(1)) : Math.round(value)} ${unit}`;
}

/** The counts of a pipeline's edges at one time. Rates are calculated from the samples of the last ten seconds. */
export interface Sample {
  readonly atMs: number;
  readonly edges: readonly PipelineEdge[];
}

const rateOverMs = 10_000;

/** Adds a reading, and drops those older than ten seconds. If the task has restarted, only the new reading is kept. */
export function withSample(samples: readonly Sample[], next: Sample): readonly Sample[] {
  const last = samples.at(-1);
  if (last !== undefined && last.atMs === next.atMs) return samples;
  const hasRestarted = last !== undefined && totalProcessed(next) < totalProcessed(last);
  return hasRestarted ? [next] : [...samples.filter(({ atMs }) => atMs > next.atMs - rateOverMs), next];
}

function totalProcessed({ edges }: Sample): number {
  return edges.reduce((sum, { processed }) => sum + processed, 0);
}

/** Throughput in points or batches per second. Null until there are two readings. */
export function rateOf(samples: readonly Sample[], from: string, to: string): number | null {
  const first = samples[0];
  const last = samples.at(-1);
  if (first === undefined || last === undefined || first === last) return null;

  const count = ({ edges }: Sample): number =>
    edges.find((edge) => edge.from === from && edge.to === to)?.processed ?? 0;
  return ((count(last) - count(first)) * 1_000) / (last.atMs - first.atMs);
}
