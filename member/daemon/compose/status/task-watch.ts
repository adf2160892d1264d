/** Fills the record of each of a member's tasks, has it judged, and stores what must outlast a restart. */
import type { Millis } from '../../../base/deadline.ts';
import { remembered } from '../../../base/remembered.ts';
import { alertsIn, type Outline } from '../../../health/routes/outline.ts';
import type { Loss } from '../../../health/routes/reach.ts';
import { roleRank } from '../../../health/routes/route.ts';
import type { StoreWrite } from '../../../base/store.ts';
import { judgeTask } from '../../../health/tasks/judge.ts';
import type { Receiver, SourceLack } from '../../../health/tasks/record.ts';
import type { RouteMemory } from '../../../health/tasks/route-memory.ts';
import { TaskHistory } from '../../../health/tasks/task-history.ts';
import { isTroubled, type JudgedTask } from '../../../health/tasks/task-report.ts';
import type { TaskCounters } from '../../../health/tasks/task-counters.ts';
import { unknownReceivers, receiverStatus } from '../../../health/tasks/receiver-status.ts';
import type { OpinionPeers } from '../opinion-peers.ts';
import type { StoreLink } from '../store-link.ts';
import { PeerInputs } from './peer-inputs.ts';
import { handlerKeyOf, stateOfRoute, type Moment, type Outlet } from './receivers.ts';
import { Sources, type SourceState } from './sources.ts';
import type { TaskRoutes } from './task-routes.ts';

export interface DefinedTask {
  readonly id: string;
  /** See `JudgedTask`. */
  readonly name?: string;
  readonly isEnabled: boolean;
  readonly isInternal: boolean;
  /** The last failure, or empty. */
  readonly error: string;
  /** Null unless it runs. */
  readonly counters: TaskCounters | null;
  /** The same object until the task changes. */
  outline(): Outline;
}

/** The running tasks with alerts. */
export interface RunningRules {
  /** The topics that they feed, and the databases that they read. */
  readonly topics: ReadonlySet<string>;
  readonly sources: readonly SourceState[];
  /** Empty for a batch task. Tasks with the same databases get the same list. */
  sourcesOf(task: string): readonly SourceState[];
  outletsOf(task: string): readonly Outlet[];
}

export interface TaskWatchOptions {
  readonly store: Pick<StoreLink, 'rows' | 'commit'>;
  readonly running: () => RunningRules;
  /** The members that are meant to get the same points. */
  readonly peers: OpinionPeers;
}

/** No task has a space in its ID. */
const [table, sourcesKey] = ['task-health', 'the databases'];
/** A crash loses this much of what has been learned. A trouble is saved as soon as it begins or ends. */
const saveEveryMs = 30 * 60_000;
/** A member that was frozen has not watched, so that time is no pause of its data. */
const longestStepMs = 5_000;

const outletOf = (outlets: readonly Outlet[], { node }: { readonly node: string }) =>
  outlets.find(({ name }) => name === node);
const isWorkingPager = ({ route: { end }, isRefusing }: Receiver): boolean =>
  end.destination.role === 'pager' && end.obstacle === null && isRefusing === false;

const marks = new WeakMap<RouteMemory, string>();

/** Changes when other receivers are expected. */
function markOf(routes: RouteMemory): string {
  const owed = () => routes.settled.flatMap(({ key, role, count }) => (count > 0 ? key + role + count : [])).join();
  return remembered(marks, routes, owed);
}

export class TaskWatch {
  readonly #options: TaskWatchOptions;
  readonly #histories = new Map<string, TaskHistory>();
  readonly #sources: Sources;
  readonly #peers: PeerInputs;
  /** What each task's row was saved for. */
  readonly #saved = new Map<string, string>();
  readonly #judged = new Map<string, JudgedTask>();
  #listed: readonly DefinedTask[] = [];
  #sampledMs: Millis;
  #savedMs: Millis;

  constructor(options: TaskWatchOptions, nowMs: Millis) {
    this.#options = options;
    const rows = new Map(options.store.rows(table));
    this.#sources = new Sources(rows.get(sourcesKey));
    for (const [id, row] of rows) if (id !== sourcesKey) this.#histories.set(id, new TaskHistory(row));
    this.#peers = new PeerInputs(options.peers);
    this.#sampledMs = this.#savedMs = nowMs;
  }

  /** Call this once a second. */
  sample(tasks: readonly DefinedTask[], nowMs: Millis): void {
    const elapsedMs = Math.round(Math.min(nowMs - this.#sampledMs, longestStepMs));
    this.#sampledMs = nowMs;
    for (const { id, counters } of tasks) this.#historyOf(id).sample(counters, elapsedMs);
    this.#sources.sample(this.#options.running().sources, nowMs, elapsedMs);
  }

  judge(tasks: readonly DefinedTask[], routes: TaskRoutes, moment: Moment, nowMs: Millis): readonly JudgedTask[] {
    const running = this.#options.running();
    const isUnfed = (topic: string): boolean => !running.topics.has(topic) && routes.hasHandlers(topic);
    // Thousands of tasks read the same few databases.
    const lacks = new Map<readonly SourceState[], SourceLack | null>();
    const lackOf = (sources: readonly SourceState[]) =>
      remembered(lacks, sources, () => this.#sources.lackOf(sources, nowMs));
    const judged = tasks.map((task): JudgedTask => {
      const { id, isEnabled, isInternal, error, counters } = task;
      const [history, sources, outlets] = [this.#historyOf(id), running.sourcesOf(id), running.outletsOf(id)];
      history.sample(counters, 0);
      const outline = task.outline();
      const alerts = alertsIn(outline);
      const ways =
        counters === null || outline.known === 'nothing'
          ? unknownReceivers
          : receiverStatus(
              routes.of(outline, () => [...new Set(outlets.flatMap(({ globals }) => globals))]),
              (route) => stateOfRoute(route, outletOf(outlets, route), moment),
            );
      const record = history.updateRecord({
        isEnabled,
        isInternal,
        hasAlerts: alerts.length > 0,
        stop: counters === null && error !== '' ? error : null,
        source: isInternal ? null : lackOf(sources),
        isBehindPeers: this.#peers.isBehind(id),
        receivers: ways.receivers,
        reach: ways.reach,
        unusable: ways.unusable,
        unheard: ways.unheard,
        unfed: counters === null ? (alerts.find(({ topic }) => isUnfed(topic))?.topic ?? null) : null,
      });
      const isCritical = record.shortfalls.some(({ now }) =>
        record.reach?.some((one) => one.key === now.key && outletOf(outlets, one)?.isCritical() === true),
      );
      return { id, name: task.name ?? id, record, findings: judgeTask(record), isCritical };
    });
    if (tasks !== this.#listed) this.#judged.clear();
    this.#listed = tasks;
    for (const one of judged) this.#judged.set(one.id, one);
    this.#askPeers(nowMs);
    this.save(nowMs, nowMs - this.#savedMs >= saveEveryMs);
    return judged;
  }

  /** The refusing chats and logs, as `topic/handler`, all of whose alert nodes also have a pager that works. */
  besidePagers(moment: Moment): ReadonlySet<string> {
    if (moment.refusals.size === 0) return new Set();
    const [minor, major] = [new Set<string>(), new Set<string>()];
    const running = this.#options.running();
    for (const { id, record } of this.#judged.values())
      for (const { route } of record.receivers?.filter(({ isRefusing }) => isRefusing) ?? []) {
        const isBesidePager =
          roleRank(route.end.destination.role) <= roleRank('chat') &&
          record.receivers?.some((other) => other.route.node === route.node && isWorkingPager(other)) === true;
        (isBesidePager ? minor : major).add(handlerKeyOf(route, outletOf(running.outletsOf(id), route), moment));
      }
    return new Set([...minor].filter((key) => !major.has(key)));
  }

  /** As of the last judgement. */
  get(id: string): JudgedTask | undefined {
    return this.#judged.get(id);
  }

  /** How long ago a task that gets data has last had some. Null for any other. */
  inputAgeMs(id: string): Millis | null {
    return this.get(id)?.record.intake === 'selected' ? this.#historyOf(id).inputAgeMs : null;
  }

  /** How long ago a point from outside has last reached a task with alerts. Null if none has since the start. */
  lastPointAgeMs(): Millis | null {
    const ages = [...this.#judged.values()]
      .filter(({ record }) => record.isEnabled && record.stop === null && record.hasAlerts && !record.isInternal)
      .flatMap(({ id }) => this.#historyOf(id).inputAgeMs ?? []);
    return ages.length === 0 ? null : ages.reduce((least, age) => Math.min(least, age));
  }

  /** Somebody has called it intended that these tasks lack their data or their receivers. What they do have stays expected. */
  accept(ids: readonly string[], nowMs: Millis): void {
    for (const id of ids) {
      const { source = null, supply } = this.get(id)?.record ?? {};
      this.#histories.get(id)?.acceptCut();
      if (supply !== 'fed' || source !== null) this.#histories.get(id)?.acceptPause();
      if (source !== null) this.#sources.accept(source.name);
    }
    this.#askPeers(nowMs);
  }

  /** The same for all tasks that have lost their receivers within this time. */
  acceptCuts(withinMs: Millis): void {
    for (const history of this.#histories.values()) history.acceptCut(withinMs);
  }

  /** A plan takes these away. */
  acceptLosses(losses: readonly Loss[]): void {
    for (const { task, left } of losses) this.#histories.get(task)?.acceptLoss(left);
  }

  /** Whether the task is known to have no handler, and to have never had one for long. */
  isUnwired(id: string): boolean {
    const { reach, routes } = this.#histories.get(id)?.memory ?? {};
    const hasHad = reach?.isOwed === true || routes?.settled.some(({ count }) => count > 0) === true;
    return this.get(id)?.record.receivers?.length === 0 && !hasHad;
  }

  /** Saves the tasks whose troubles have changed, or all. It forgets those that were deleted. */
  save(nowMs: Millis, isAll: boolean): void {
    const writes: StoreWrite[] = [];
    for (const [key, { memory }] of this.#histories) {
      const { findings, record } = this.get(key) ?? {};
      if (findings === undefined) {
        this.#histories.delete(key);
        this.#saved.delete(key);
        writes.push({ table, key, value: null });
        continue;
      }
      // Declared data is expected from its first point on, also after a crash.
      const isExpected = (record?.expectedMs ?? 0) > 0 && record?.supply !== 'waiting';
      const troubles = findings.filter(isTroubled).map(({ cause }) => cause);
      const mark = `${troubles.join()}${memory.reach.isOwed ? ' owed' : ''}${isExpected ? ' expected' : ''}${markOf(memory.routes)}`;
      if (!isAll && mark === (this.#saved.get(key) ?? '')) continue;
      this.#saved.set(key, mark);
      writes.push({ table, key, value: { ...memory, flows: memory.flows.map((flow) => ({ ...flow })) } });
    }
    if (isAll) this.#savedMs = nowMs;
    if (writes.length === 0) return;
    writes.push({ table, key: sourcesKey, value: this.#sources.saved() });
    this.#options.store.commit({ durability: 'group', writes });
  }

  #askPeers(nowMs: Millis): void {
    const isQuiet = ({ id, record: { supply, intake, hasAlerts, isInternal } }: JudgedTask): boolean =>
      supply === 'quiet' && intake !== 'selected' && hasAlerts && !isInternal && this.#historyOf(id).isUsedToInput;
    const quiet = [...this.#judged.values()].filter(isQuiet).map(({ id }) => id);
    this.#peers.update(quiet, nowMs);
  }

  #historyOf(id: string): TaskHistory {
    const history = this.#histories.get(id) ?? new TaskHistory();
    this.#histories.set(id, history);
    return history;
  }
}
