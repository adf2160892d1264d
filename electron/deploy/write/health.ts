/** Checks whether a member is still healthy after a change. Only the tasks that the change affects are read. */
import { z } from 'zod';
import type { Outline } from '../../../member/health/routes/outline.ts';
import { countsIn } from '../../contract/member-counts.ts';
import { taskCounts, taskStats } from '../../contract/task-counts.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { receivedPoints } from '../checks/checks.ts';
import type { MemberCounts } from './figures.ts';
import {
  isUnproven,
  noPast,
  summarizePast,
  judgeTask,
  type TaskPast,
  type TaskReading,
  type Traffic,
} from './judge.ts';

export type Readings = ReadonlyMap<string, TaskReading>;

/** `unproven` has the tasks that have had no work, so that their health is unknown. */
export type Judgement =
  | { readonly kind: 'fine'; readonly unproven: readonly string[] }
  | { readonly kind: 'silent' }
  | { readonly kind: 'problem'; readonly text: string };

export interface HealthProbe {
  /** The tasks with these IDs that the member has. Null if it does not respond. */
  readonly tasks: (ids: ReadonlySet<string>) => Promise<Readings | null>;
  /** Call this just before the change. The function that it returns judges what has happened since. */
  readonly watch: (ids: ReadonlySet<string>, earlier: Readings) => Promise<(isOver: boolean) => Promise<Judgement>>;
  /** Null if the member does not respond or does not expose its statistics. */
  readonly counts: () => Promise<MemberCounts | null>;
}

/** How many points each database of a member has received so far. */
interface Received {
  readonly at: number;
  readonly points: ReadonlyMap<string, number>;
}

const listedTask = z.object({
  id: z.string(),
  error: z.string().default(''),
  stats: taskStats,
  dbrps: z.array(z.object({ db: z.string(), rp: z.string() })).nullish(),
  'last-enabled': z.string().default(''),
  'last-errors': z.record(z.string(), z.object({ error: z.string() })).nullish(),
});
const taskList = z.object({ tasks: z.array(listedTask) });

const silentLimitMs = 10_000;
/** With more changed tasks than this, one list of all tasks is cheaper than a request for each. */
const mostSingleReads = 10;
const everything = '1000000';

/** `now` returns the wall-clock time in milliseconds. `outlines` has the new versions of the tasks. */
export function createHealthProbe(
  name: string,
  api: KapacitorApi,
  now: () => number,
  outlines: ReadonlyMap<string, Outline> = new Map(),
): HealthProbe {
  const listed = async (ids: ReadonlySet<string>): Promise<readonly z.infer<typeof listedTask>[] | null> => {
    const isLong = ids.size > mostSingleReads;
    // The short list only shows that the member responds.
    const query = isLong
      ? { fields: ['error', 'stats', 'last-enabled', 'dbrps'], limit: everything }
      : { fields: 'id', limit: '1' };
    const list = await api.read('/tasks', taskList, query);
    if (list === null || isLong) return list?.tasks.filter(({ id }) => ids.has(id)) ?? null;
    const each = await Promise.all(Array.from(ids, (id) => api.read(`/tasks/${encodeURIComponent(id)}`, listedTask)));
    return each.filter((task) => task !== null);
  };
  const tasks = async (ids: ReadonlySet<string>, spared?: (id: string) => Outline | undefined) => {
    const all = await listed(ids);
    return all && new Map(all.map((task) => [task.id, readingOf(task, now(), spared?.(task.id))]));
  };
  const received = async (): Promise<Received | null> => {
    const points = receivedPoints(await api.read('/debug/vars', z.unknown()));
    return points && { at: now(), points };
  };
  return {
    tasks,
    async watch(ids, earlier) {
      const pasts = new Map<string, TaskPast>();
      for (const [id, last] of (await tasks(ids)) ?? []) pasts.set(id, summarizePast(earlier.get(id), last));
      const startedAt = now();
      let answeredAt = startedAt;
      let first: Received | null = null;
      return async (isOver) => {
        // A task can only have missed points that came after its change and before it is read, however long a step takes.
        const last = isOver && first !== null ? await received() : null;
        // A plan has warned of a rule whose output fails. That undoes only a change that has broken a working one.
        const readings = await tasks(ids, (id) =>
          (pasts.get(id)?.inputPerMs ?? 0) > 0 ? undefined : outlines.get(id),
        );
        if (readings === null)
          return now() - answeredAt < silentLimitMs
            ? { kind: 'silent' }
            : { kind: 'problem', text: `${name} has not responded for ${silentLimitMs / 1_000} s.` };
        answeredAt = now();
        const unproven = [...readings].flatMap(([id, reading]) => (isUnproven(reading) ? [id] : []));
        if (!isOver && unproven.length > 0) first ??= await received();
        for (const [id, reading] of readings) {
          const traffic = first && last && trafficBetween(first, last, reading.places);
          const problem = judgeTask(id, pasts.get(id) ?? noPast, reading, { ms: answeredAt - startedAt, traffic });
          if (problem !== null) return { kind: 'problem', text: `${name} ${problem}.` };
        }
        return { kind: 'fine', unproven };
      };
    },
    async counts() {
      const [list, statistics] = await Promise.all([
        api.read('/tasks', taskList, { fields: 'error', limit: everything }),
        api.read('/debug/vars', z.unknown()),
      ]);
      const counts = countsIn(statistics);
      if (list === null || counts === null) return null;
      const { points, alerts } = counts;
      return { at: now(), points, alerts, failingTasks: list.tasks.filter(({ error }) => error !== '').length };
    },
  };
}

function trafficBetween(first: Received, last: Received, places: readonly string[]): Traffic {
  const total = ({ points }: Received): number => places.reduce((sum, place) => sum + (points.get(place) ?? 0), 0);
  return { ms: last.at - first.at, points: total(last) - total(first) };
}

/** With an outline, the errors of a rule's nodes that feed no alert don't count. */
function readingOf(task: z.infer<typeof listedTask>, at: number, outline: Outline | undefined): TaskReading {
  const nodes = { ...task.stats?.['node-stats'] };
  if (outline !== undefined && outline.known !== 'nothing' && outline.alerts.length > 0)
    for (const { name, feedsAlert } of outline.nodes)
      if (!feedsAlert && name in nodes) nodes[name] = { ...nodes[name], errors: 0 };
  const counts = taskCounts({ 'node-stats': nodes });
  const lastError = task['last-errors']?.[counts?.worstNode ?? '']?.error ?? null;
  const places = (task.dbrps ?? []).map(({ db, rp }) => `${db}.${rp}`);
  return { at, places, error: task.error, enabledAt: Date.parse(task['last-enabled']) || 0, counts, lastError };
}
