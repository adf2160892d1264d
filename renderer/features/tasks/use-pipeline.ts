/** Reads a running task's counters from its members, and works out rates and growth from successive readings. */
import { useMemo, useState } from 'react';
import { getTaskDetail, type TaskDetail } from '../../shared/api/tasks.ts';
import { useAnswering, useEachLive } from '../../shared/api/use-live.ts';
import type { Live } from '../../shared/query/live.ts';
import { pipelineOf, rateOf, withSample, type Pipeline, type Sample } from './pipeline-figures.ts';
import { growthOf, withReading, type SeriesReading } from './task-costs.ts';
import type { TaskRow } from './task-rows.ts';

export interface LivePipeline {
  readonly pipeline: Pipeline;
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
function usePipeline(id: string, members: readonly string[], everyMs: number): LivePipeline | null {
  const details = useEachLive(members, getTaskDetail(id), { everyMs });

  const answers = useMemo(() => [...details.values()].flatMap(({ value }) => value ?? []), [details]);
  const pipeline = useMemo(() => pipelineOf(answers), [answers]);
  const readTimes = [...details.values()].flatMap(({ readAt }) => readAt ?? []);
  const atMs = Math.max(0, ...readTimes);

  // Totals are used only once all members have responded. Otherwise the numbers would jump.
  const isWhole = answers.length === members.length;
  const series = Object.fromEntries(pipeline.nodes.map(({ name, stats }) => [name, stats['working_cardinality'] ?? 0]));
  const edgeHistory = useHistory<Sample>(isWhole ? { atMs, edges: pipeline.edges } : null, withSample);
  const seriesHistory = useHistory<SeriesReading>(isWhole ? { atMs, series } : null, withReading);

  if (answers.length === 0) return null;

  const rate = (from: string, to: string): number | null => rateOf(edgeHistory, from, to);

  return {
    pipeline,
    details,
    growth: (node) => growthOf(seriesHistory, node),
    arriving: (node) => {
      const rates = pipeline.edges.filter(({ to }) => to === node).map(({ from }) => rate(from, node));
      return rates.includes(null) ? null : rates.reduce<number>((sum, value) => sum + (value ?? 0), 0);
    },
    readAt: readTimes.length === 0 ? null : Math.min(...readTimes),
    isRunning: answers.some(({ executing }) => executing),
  };
}

/** Collects the entries of successive renders. `add` must return the same list if it has that entry already. */
function useHistory<T>(entry: T | null, add: (history: readonly T[], entry: T) => readonly T[]): readonly T[] {
  const [before, keep] = useState<readonly T[]>([]);
  const history = entry === null ? before : add(before, entry);
  if (history !== before) keep(history);
  return history;
}

export interface MemberCounters {
  readonly live: LivePipeline | null;
  readonly holders: readonly string[];
  /** Null is the sum of all members. */
  readonly member: string | null;
  readonly setMember: (member: string | null) => void;
  /** An original names a task's template only in its details. It is undefined until they have been read. */
  readonly templateId: string | undefined;
}

/** The running task's counters, on the member that the user has chosen. */
export function useMemberCounters(task: TaskRow | undefined): MemberCounters {
  // Undefined until the user has chosen. As in `member`, null is the sum of all members.
  const [chosen, setMember] = useState<string | null>();
  const answering = useAnswering();
  const holders = task?.holders ?? [];

  const isChoiceValid = chosen === null || (chosen !== undefined && holders.includes(chosen));
  const defaultMember = holders.find((name) => answering.includes(name)) ?? holders[0] ?? null;
  const member = isChoiceValid ? chosen : defaultMember;
  const live = usePipeline(task?.id ?? '', member === null ? holders : [member], 2_000);

  return { live, holders, member, setMember, templateId: findTemplateId(task, live) };
}

/** Empty for a task without a template, and undefined while that is unknown. */
function findTemplateId(task: TaskRow | undefined, live: LivePipeline | null): string | undefined {
  if (task === undefined) return '';

  const listedId = task.model['template-id'];
  if (listedId !== undefined) return listedId;

  const [detail] = [...(live?.details.values() ?? [])].flatMap(({ value }) => value ?? []);
  return detail === undefined ? undefined : (detail['template-id'] ?? '');
}
