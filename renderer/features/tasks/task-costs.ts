/** Works out a pipeline node's resource usage, and warns if it is too high. */
import { parseDuration } from '../../../member/tick/text/duration.ts';
import type { ScriptNode } from './editor/script-nodes.ts';
import { figure } from '../../state/selectors/words.ts';
import type { PipelineNode } from './pipeline-figures.ts';

export const costLimits = { series: 10_000, heldPoints: 1_000_000 } as const;

/** A snapshot of each node's series count. */
export interface SeriesReading {
  readonly atMs: number;
  readonly series: Readonly<Record<string, number>>;
}

const readEveryMs = 5_000;
const keptMs = 300_000;

/** Adds a reading, unless the last is very recent, and drops the old ones. */
export function withReading(readings: readonly SeriesReading[], next: SeriesReading): readonly SeriesReading[] {
  const last = readings.at(-1);
  if (last !== undefined && next.atMs < last.atMs + readEveryMs) return readings;
  return [...readings.filter(({ atMs }) => atMs > next.atMs - keptMs), next];
}

const growthParts = 3;
const shortestGrowthMs = 30_000;

/**
 * How many series a node gains per minute. Null unless the growth is sustained, because the count always rises
 * briefly at first, as data arrives from each new host.
 */
export function growthOf(readings: readonly SeriesReading[], node: string): number | null {
  const counts = readings.map(({ atMs, series }) => ({ atMs, count: series[node] ?? 0 }));
  const first = counts[0];
  const last = counts.at(-1);
  if (first === undefined || last === undefined || last.atMs - first.atMs < shortestGrowthMs) return null;

  if (!risesThroughout(counts.map(({ count }) => count))) return null;

  const minuteMs = 60_000;
  return ((last.count - first.count) * minuteMs) / (last.atMs - first.atMs);
}

/** Cuts the counts into equal parts, and says whether each part ends higher than it begins. */
function risesThroughout(counts: readonly number[]): boolean {
  const countAfter = (parts: number): number => counts[Math.round((parts * (counts.length - 1)) / growthParts)] ?? 0;

  for (let part = 1; part <= growthParts; part++) if (countAfter(part) <= countAfter(part - 1)) return false;
  return true;
}

/** How many points a `window` node keeps in memory. Null for other nodes. */
export function heldPoints(node: ScriptNode | undefined, pointsPerSecond: number | null): number | null {
  if (node?.call.name !== 'window') return null;

  const valueOf = (property: string) => node.properties.find(({ name }) => name === property)?.args[0];
  const period = valueOf('period');
  const count = valueOf('periodCount');
  if (count?.kind === 'int') return Number(count.value);
  if (period?.kind !== 'duration' || pointsPerSecond === null) return null;

  const length = parseDuration(period.literal);
  return length.ok ? (Number(length.value) / 1e9) * pointsPerSecond : null;
}

interface NodeCost {
  readonly node: PipelineNode;
  /** New series per minute, if their number keeps growing. */
  readonly growth: number | null;
  /** The points that a window keeps in memory. */
  readonly held: number | null;
}

/**
 * The warnings for a node. Each completes a sentence that starts with the node's name. There is none about time, because
 * members report the slowest stretch so far, which says nothing about the rate that a node can handle.
 */
export function costWarnings({ node: { title, stats }, growth, held }: NodeCost): readonly string[] {
  const { working_cardinality: series = 0 } = stats;
  const cost = title === 'window' ? 'The latest points of each series are kept in memory' : 'Each series uses memory';
  const remedy = 'Group by fewer tags, or drop old series with |barrier().idle(10m).delete(TRUE).';

  const warnings: string[] = [];
  if (growth !== null)
    warnings.push(
      `grows without bound: ${figure(series)} series, ${figure(growth)} more each minute. ${cost}. ${remedy}`,
    );
  else if (series >= costLimits.series)
    warnings.push(`handles ${figure(series)} series. ${cost}. Group by fewer tags.`);

  if (held !== null && held >= costLimits.heldPoints)
    warnings.push(
      `keeps about ${figure(held)} points in memory. Choose a shorter period, or reduce the data before it reaches this node.`,
    );

  return warnings;
}
