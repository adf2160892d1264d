import { useMemo, useState } from 'react';
import { getTaskDetail, type TaskDetail } from '../../shared/api/tasks.ts';
import { useEachLive, type Live } from '../../shared/api/use-live.ts';
import { growthOf, withReading, type SeriesReading } from './task-costs.ts';
import { pipelineOf, rateOf, withSample, type Pipeline, type Sample } from './pipeline-figures.ts';

export interface LivePipeline {
  readonly pipeline: Pipeline;
  readonly rate: (from: string, to: string) => number | null;
  /** Points or batches per second that reach a node. Null until this is known. */
  readonly arriving: (node: string) => number | null;
  /** How many series a node gains per minute. Null unless the number keeps growing. */
  readonly growth: (node: string) => number | null;
  readonly details: ReadonlyMap<string, Live<TaskDetail>>;
  /** The time of the oldest reading in use. If a member stops responding, its last statistics are kept. */
  readonly readAt: number | null;
  readonly isRunning: boolean;
}

/** A task's pipeline on these members. Null until one of them has responded. */
export function usePipeline(id: string, members: readonly string[], everyMs = 1_000): LivePipeline | null {
  const details = useEachLive(members, getTaskDetail(id), { everyMs });
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  const [readings, setReadings] = useState<readonly SeriesReading[]>([]);
  const known = useMemo(() => [...details.values()].flatMap(({ value }) => value ?? []), [details]);
  const pipeline = useMemo(() => pipelineOf(known), [known]);
  const readTimes = [...details.values()].flatMap(({ readAt }) => readAt ?? []);
  const atMs = Math.max(0, ...readTimes);
  // Totals are used only once all members have responded. Otherwise the numbers would jump.
  const isWhole = known.length === members.length;
  const next = isWhole ? withSample(samples, { atMs, edges: pipeline.edges }) : samples;
  if (next !== samples) setSamples(next);
  const series = Object.fromEntries(pipeline.nodes.map(({ name, stats }) => [name, stats['working_cardinality'] ?? 0]));
  const nextReadings = isWhole ? withReading(readings, { atMs, series }) : readings;
  if (nextReadings !== readings) setReadings(nextReadings);
  if (known.length === 0) return null;
  const rate = (from: string, to: string): number | null => rateOf(next, from, to);
  return {
    pipeline,
    details,
    growth: (node) => growthOf(nextReadings, node),
    rate,
    arriving: (node) => {
      const rates = pipeline.edges.filter(({ to }) => to === node).map(({ from }) => rate(from, node));
      return rates.includes(null) ? null : rates.reduce<number>((sum, each) => sum + (each ?? 0), 0);
    },
    readAt: readTimes.length === 0 ? null : Math.min(...readTimes),
    isRunning: known.some(({ executing }) => executing),
  };
}
