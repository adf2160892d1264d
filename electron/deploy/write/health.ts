/** Checks whether a member is still healthy after a change. Only the tasks that the change affects are read. */
import {
  isUnavailable,
  type ApiClient,
  type ApiError,
  type ApiResult,
  type SendOptions,
} from '../../../member/api/client.ts';
import { getDebugVars } from '../../../member/api/routes/server.ts';
import { getTask, listTasks, type TaskBody } from '../../../member/api/routes/tasks.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Outline } from '../../../member/health/routes/outline.ts';
import { countsIn } from '../../contract/member-counts.ts';
import { taskCounts } from '../../contract/task-counts.ts';
import { databaseNames, receivedPoints } from '../checks/checks.ts';
import { couldNotCheck, failureCause } from '../server/read-failure.ts';
import type { MemberCounts } from './figures.ts';
import {
  isUnproven,
  findRegression,
  mayBeStarved,
  noPast,
  summarizePast,
  type TaskPast,
  type TaskReading,
  type Traffic,
} from './judge.ts';
import { findSkips, noTrial, type TrialFindings } from './skipped-points.ts';

/** The counters of some tasks at one moment, by their IDs. */
export type Readings = ReadonlyMap<string, TaskReading>;

export type Judgement =
  /** `unproven` has the tasks that have had no work by which they could be judged. */
  | { readonly kind: 'fine'; readonly unproven: readonly string[] }
  /** A read has failed, so the judge must be asked again. If that goes on, it becomes a problem. */
  | { readonly kind: 'unknown' }
  | { readonly kind: 'problem'; readonly text: string };

/** Judges what has happened since the change. Only with `isOver` does it notice a task that gets no input. */
export type Judge = (isOver: boolean) => Promise<Judgement>;

/** Reads how one member is doing. */
export interface HealthProbe {
  /** Reads the tasks with these IDs that the member has. */
  readonly tasks: (ids: ReadonlySet<string>) => Promise<ApiResult<Readings>>;
  /** Begins to watch these tasks. Call it just before the change. Those in `written` must exist afterwards. */
  readonly watch: (
    ids: ReadonlySet<string>,
    earlier: Readings,
    written?: readonly string[],
  ) => Promise<Result<Judge, string>>;
  /** Reads the member's load, which is only displayed. Null if there is none to display. */
  readonly counts: () => Promise<MemberCounts | null>;
}

interface Probed {
  readonly name: string;
  readonly api: ApiClient;
  /** The wall-clock time in milliseconds. */
  readonly now: () => number;
  /** The new versions of the tasks, by their IDs. */
  readonly outlines: ReadonlyMap<string, Outline>;
  /** What the plan's trial has found out about them. */
  readonly tried: ReadonlyMap<string, TrialFindings>;
}

/** How many points each database of a member has received so far. */
interface Received {
  readonly at: number;
  readonly points: ReadonlyMap<string, number>;
}

const listedFields = ['error', 'stats', 'last-enabled', 'dbrps'] as const;
type TaskState = Pick<TaskBody, 'id' | 'last-errors' | (typeof listedFields)[number]>;

/** How long reads may fail before the change counts as failed. */
const unknownLimitMs = 10_000;
/** With more changed tasks than this, one list of all tasks is cheaper than a request for each. */
const mostSingleReads = 10;
/** A watch asks every second anyway. */
const polled: SendOptions = { once: true };

export function createHealthProbe(
  name: string,
  api: ApiClient,
  now: Probed['now'],
  outlines: Probed['outlines'] = new Map(),
  tried: Probed['tried'] = new Map(),
): HealthProbe {
  const readTasks: HealthProbe['tasks'] = async (ids) => {
    const tasks = await fetchTaskStates(api, ids);
    if (!tasks.ok) return tasks;

    return ok(new Map(tasks.value.map((task) => [task.id, toReading(task, now())])));
  };

  return {
    tasks: readTasks,
    counts: () => fetchCounts(api, now),

    async watch(ids, earlier, written = []) {
      const readings = await readTasks(ids);
      if (!readings.ok) return err(couldNotCheck('how the tasks are doing', api, readings.error));

      const pasts = new Map<string, TaskPast>();
      for (const [id, reading] of readings.value) pasts.set(id, summarizePast(earlier.get(id), reading));

      const watch = new HealthWatch({ name, api, now, outlines, tried }, { ids, written, pasts });
      return ok((isOver) => watch.judge(isOver));
    },
  };
}

interface WatchedTasks {
  readonly ids: ReadonlySet<string>;
  readonly written: readonly string[];
  readonly pasts: ReadonlyMap<string, TaskPast>;
}

/** Compares a member's changed tasks with their past, again and again. */
class HealthWatch {
  private readonly member: Probed;
  private readonly tasks: WatchedTasks;
  private readonly startedAt: number;
  /** When the first of the latest failed attempts began. Null after a judgement. */
  private failingSince: number | null = null;
  /** The statistics from when a task was first seen without work. */
  private firstReceived: ApiResult<Received> | null = null;

  constructor(member: Probed, tasks: WatchedTasks) {
    this.member = member;
    this.tasks = tasks;
    this.startedAt = member.now();
  }

  async judge(isOver: boolean): Promise<Judgement> {
    const { name, now } = this.member;
    const askedAt = now();

    const judgement = await this.readAndJudge(isOver);
    if (judgement.ok) {
      this.failingSince = null;
      return judgement.value;
    }

    // One timeout lasts longer than the limit, and must be retried too.
    const isFirstFailure = this.failingSince === null;
    this.failingSince ??= askedAt;
    if (isFirstFailure || now() - this.failingSince < unknownLimitMs) return { kind: 'unknown' };

    const cause = failureCause(judgement.error);
    return {
      kind: 'problem',
      text: `${name} has not responded for ${unknownLimitMs / 1_000} s, so its health is unknown: ${cause}.`,
    };
  }

  private async readAndJudge(isOver: boolean): Promise<ApiResult<Judgement>> {
    const { name, now } = this.member;

    // A task can only have missed points that came after its change and before it is read, however long a step takes.
    const first = isOver ? this.firstReceived : null;
    const last = first?.ok === true ? await this.fetchReceived() : first;

    const readings = await this.readTasks();
    if (!readings.ok) return readings;

    const missing = this.tasks.written.find((id) => !readings.value.has(id));
    if (missing !== undefined)
      return ok({ kind: 'problem', text: `${name} does not show the task ${missing}, which it has just got.` });

    const ms = now() - this.startedAt;
    const unproven: string[] = [];
    let needsTraffic = false;

    for (const [id, reading] of readings.value) {
      const past = this.tasks.pasts.get(id) ?? noPast;
      const traffic = first?.ok && last?.ok ? trafficBetween(first.value, last.value, reading.places) : null;

      const problem = findRegression(id, past, reading, { ms, traffic, isOver });
      if (problem !== null) return ok({ kind: 'problem', text: `${name} ${problem}.` });

      if (isUnproven(reading)) unproven.push(id);
      needsTraffic ||= mayBeStarved(past, reading, ms);
    }

    if (needsTraffic && last?.ok === false && !hidesStatistics(last.error)) return last;

    const lacksFirst = !isOver && unproven.length > 0 && this.firstReceived?.ok !== true;
    if (lacksFirst) this.firstReceived = await this.fetchReceived();

    return ok({ kind: 'fine', unproven });
  }

  private async readTasks(): Promise<ApiResult<Readings>> {
    const { api, now, outlines, tried } = this.member;
    const tasks = await fetchTaskStates(api, this.tasks.ids, polled);
    if (!tasks.ok) return tasks;

    const readings = new Map<string, TaskReading>();
    for (const task of tasks.value) {
      // A plan has warned of a rule whose output fails. That undoes only a change that has broken a working one.
      const hasWorked = (this.tasks.pasts.get(task.id)?.inputPerMs ?? 0) > 0;
      const outline = outlines.get(task.id);
      const skips = findSkips(task, outline, tried.get(task.id) ?? noTrial);
      const excused = [...skips.nodes, ...(hasWorked ? [] : nodesBesideAlerts(outline))];
      readings.set(task.id, {
        ...toReading(task, now(), excused),
        skipsAll: skips.isAll,
        neverFound: skips.neverFound,
      });
    }
    return ok(readings);
  }

  private async fetchReceived(): Promise<ApiResult<Received>> {
    const statistics = await this.member.api.send(getDebugVars(['kapacitor']), polled);
    if (!statistics.ok) return statistics;

    return ok({ at: this.member.now(), points: receivedPoints(statistics.value) });
  }
}

/** Whether the server has no statistics that this caller can use. A task without input is then reported as unproven. */
const hidesStatistics = (error: ApiError): boolean => isUnavailable(error) || error.code === 'malformed';

/** Fetches the tasks with these IDs. Those that the member lacks are left out, and any other failure fails the whole. */
async function fetchTaskStates(
  api: ApiClient,
  ids: ReadonlySet<string>,
  options?: SendOptions,
): Promise<ApiResult<TaskState[]>> {
  const fetchFromList = async (): Promise<ApiResult<TaskState[]>> => {
    const list = await api.send(listTasks({ fields: listedFields }), options);
    if (!list.ok) return list;

    const tasks = list.value.tasks.filter(({ id }) => ids.has(id));
    return ok(tasks.some(hasErrors) ? await withLastErrors(api, tasks, options) : tasks);
  };
  if (ids.size > mostSingleReads) return fetchFromList();

  // The short list shows that the member responds, also if there is no task to read.
  const shortList = await api.send(listTasks({ fields: ['id'], limit: 1 }), options);
  if (!shortList.ok) return shortList;

  const requests = Array.from(ids, (id) => getTask(id, ['id', 'last-errors', ...listedFields]));
  const answers = await Promise.all(requests.map((request) => api.send(request, options)));

  const tasks: TaskState[] = [];
  for (const answer of answers) {
    if (answer.ok) tasks.push(answer.value);
    else if (answer.error.code === 'forbidden') return fetchFromList();
    else if (answer.error.code !== 'not-found') return answer;
  }
  return ok(tasks);
}

const hasErrors = ({ stats }: TaskState): boolean => (taskCounts(stats)?.errors ?? 0) > 0;

/** An original refuses this list, and so does a member to some logins. The tasks are then judged by their counters. */
async function withLastErrors(api: ApiClient, tasks: TaskState[], options?: SendOptions): Promise<TaskState[]> {
  const list = await api.send(listTasks({ fields: ['last-errors'] }), options);
  if (!list.ok) return tasks;

  const byId = new Map(list.value.tasks.map((task) => [task.id, task['last-errors']]));
  return tasks.map((task) => ({ ...task, 'last-errors': byId.get(task.id) }));
}

async function fetchCounts(api: ApiClient, now: () => number): Promise<MemberCounts | null> {
  const [list, statistics] = await Promise.all([
    api.send(listTasks({ fields: ['error'] }), polled),
    api.send(getDebugVars(['kapacitor']), polled),
  ]);

  if (!list.ok || !statistics.ok) return null;

  const counts = countsIn(statistics.value);
  const failing = list.value.tasks.filter(({ error }) => error !== '');
  return { at: now(), points: counts.points, alerts: counts.alerts, failingTasks: failing.length };
}

function trafficBetween(first: Received, last: Received, places: readonly string[]): Traffic {
  const total = ({ points }: Received): number => places.reduce((sum, place) => sum + (points.get(place) ?? 0), 0);
  return { ms: last.at - first.at, points: total(last) - total(first) };
}

/** The nodes of a rule on which no alert depends. */
function nodesBesideAlerts(outline: Outline | undefined): readonly string[] {
  if (outline === undefined || outline.known === 'nothing' || outline.alerts.length === 0) return [];
  return outline.nodes.filter(({ feedsAlert }) => !feedsAlert).map(({ name }) => name);
}

/** Sums up a task's state. The errors of the `excused` nodes don't count. */
function toReading(task: TaskState, at: number, excused: readonly string[] = []): TaskReading {
  const nodes = { ...task.stats?.['node-stats'] };
  for (const name of excused) {
    if (name in nodes) nodes[name] = { ...nodes[name], errors: 0 };
  }

  const counts = taskCounts({ 'node-stats': nodes });
  const lastError = task['last-errors']?.[counts?.worstNode ?? '']?.error ?? null;
  const enabledAt = Date.parse(task['last-enabled']) || 0;
  const neverFound = Object.values(task['last-errors'] ?? {}).flatMap((last) => last['never-found'] ?? []);
  return { at, places: databaseNames(task), error: task.error, enabledAt, counts, lastError, neverFound };
}
