/** What each task of a member has counted, and how that has changed between readings. */
import { z } from 'zod';
import { taskCounts, taskStats, type TaskCounts } from '../../../electron/contract/task-counts.ts';
import { ok } from '../../../member/base/result.ts';
import { wallNow } from '../../ui/clock.ts';
import { noLimit } from '../../shared/api/tasks.ts';
import { SharedSource } from '../../shared/api/use-source.ts';

export interface TaskFigures extends TaskCounts {
  readonly at: number;
  /** What has been added since the reading before. Null after the first one, and after a restart of the task. */
  readonly recent: { readonly ms: number; readonly input: number; readonly errors: number } | null;
  /** Since when the readings have had the same input. */
  readonly quietSince: number;
  /** The same for the points that have arrived, whether or not a filter has dropped them. */
  readonly emptySince: number;
}

/** Only running tasks have figures. */
export type Figures = ReadonlyMap<string, TaskFigures>;

const statsList = z.object({ tasks: z.array(z.object({ id: z.string(), stats: taskStats })) });

export function nextFigures(counts: TaskCounts, at: number, before: TaskFigures | undefined): TaskFigures {
  if (before === undefined || counts.input < before.input || counts.errors < before.errors)
    return { ...counts, at, recent: null, quietSince: at, emptySince: at };
  // After a change, everything is read again at once. Such a short time says nothing about rates.
  if (at - before.at < 1_000) return before;
  const recent = { ms: at - before.at, input: counts.input - before.input, errors: counts.errors - before.errors };
  const quietSince = recent.input === 0 ? before.quietSince : at;
  const emptySince = recent.input === 0 && counts.arrived === before.arrived ? before.emptySince : at;
  return { ...counts, at, recent, quietSince, emptySince };
}

export const taskFigures = new SharedSource<Figures>({
  async read({ get }, before) {
    const list = await get(`/tasks?${noLimit}&fields=stats`, statsList);
    if (!list.ok) return list;
    const [now, figures] = [wallNow(), new Map<string, TaskFigures>()];
    for (const { id, stats } of list.value.tasks) {
      const counts = taskCounts(stats);
      if (counts !== null) figures.set(id, nextFigures(counts, now, before?.get(id)));
    }
    return ok(figures);
  },
  everyMs: (value) => Math.min(10_000, 2_000 + 12 * (value?.size ?? 0)),
});
