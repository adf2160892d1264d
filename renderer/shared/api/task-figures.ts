/** What each task of a member has counted, and how that has changed between readings. */
import { busyMsBetween, taskCounts, type TaskCounts } from '../../../electron/contract/task-counts.ts';
import { listTasks, type TaskBody } from '../../../member/api/routes/tasks.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { wallNow } from '../../ui/clock.ts';
import type { Source } from './source.ts';

export interface TaskFigures extends TaskCounts {
  readonly at: number;
  /** What has been added since the reading before. Null after the first one, and after a restart of the task. */
  readonly recent: { readonly ms: number; readonly input: number } | null;
  /** The share of a core that it has used since `first`, as an estimate. Null until that is long enough ago. */
  readonly cpu: number | null;
  readonly first: { readonly at: number; readonly stats: TaskBody['stats'] };
}

/** Only running tasks have figures. */
export type Figures = ReadonlyMap<string, TaskFigures>;

/** Telegraf writes every ten seconds. */
const shortestCostMs = 10_000;

function nextFigures(
  counts: TaskCounts,
  stats: TaskBody['stats'],
  at: number,
  before: TaskFigures | undefined,
): TaskFigures {
  if (before === undefined || counts.input < before.input || counts.errors < before.errors)
    return { ...counts, at, recent: null, cpu: null, first: { at, stats } };
  // After a change, everything is read again at once. Such a short time says nothing about rates.
  if (at - before.at < 1_000) return before;

  const { first } = before;
  const cpu = at - first.at < shortestCostMs ? null : busyMsBetween(first.stats, stats) / (at - first.at);
  return { ...counts, at, cpu, first, recent: { ms: at - before.at, input: counts.input - before.input } };
}

export const taskFigures: Source<Figures> = {
  name: 'task-figures',
  async read({ get }, before) {
    const list = await get(listTasks({ fields: ['stats'] }));
    if (!list.ok) return list;
    const [now, figures] = [wallNow(), new Map<string, TaskFigures>()];
    for (const { id, stats } of list.value.tasks) {
      const counts = taskCounts(stats);
      if (counts !== null) figures.set(id, nextFigures(counts, stats, now, before?.get(id)));
    }
    return ok(figures);
  },
  everyMs: (value) => Math.min(10_000, 2_000 + 12 * (value?.size ?? 0)),
};
