/**
 * Fills the records of one server's tasks from its API, and has them judged as a member would.
 *
 * The app reads the counters of all tasks every ten seconds, and less often if their list is very long. They show
 * stopped tasks, failing nodes, lost writes and missing data. InfluxData's Kapacitor counts a window's batches, but its
 * errors by the point. So errors in an alert directly after a window are only a note, and so are those of a script that
 * the app can't read. From the scripts and the configuration, the app also finds a handler whose service is off or that
 * has nowhere to send, and an ID, message or details that can't be rendered. Such a text stops a task there. If a
 * topic's handlers or the list of members can't be read twice in a row, for example because a proxy answers 502, the
 * verdict says so. It is then unknown whether that server may stop. The counters don't show refused deliveries, hanging
 * queries or points from 1970. The app learns only while the connection is open.
 *
 * `status` reads the counters once, and again after eleven seconds if they include errors. It therefore names a task
 * that has never had data, but not one whose data has stopped.
 */
import type { ApiResult } from '../../../member/api/client.ts';
import type { Place } from '../../../member/base/rules/dbrp-statement.ts';
import { heartbeatTask } from '../../../member/base/rules/heartbeat.ts';
import { maskedText } from '../../../member/base/secrets/find-secrets.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { topicsIn, type KnownOutline } from '../../../member/health/routes/outline.ts';
import { isSending, type Route } from '../../../member/health/routes/route.ts';
import { judgeTask } from '../../../member/health/tasks/judge.ts';
import { growthWarnings, taskWarnings, type JudgedTask } from '../../../member/health/tasks/task-report.ts';
import {
  unknownReceivers,
  receiverStatus,
  summarizeRoutes,
  type RouteSummary,
} from '../../../member/health/tasks/receiver-status.ts';
import type { Warning } from '../../../member/health/warnings/warning.ts';
import type { SurveyedTask } from '../../contract/survey.ts';
import { InfluxOutage } from './influx-outage.ts';
import { listCounters, type CountedTask, type SurveyReader } from './requests.ts';
import { CountedHistory } from './counted-task.ts';
import { DefinitionCache } from './definitions.ts';
import { LoadRecord } from './load-record.ts';
import { originalWarnings, type RunningTask } from './original-warnings.ts';
import { ServerFigures } from './server-figures.ts';

/** What the app knows of the server from elsewhere. */
export interface ServerFacts {
  /** False for a server that lists its cluster's members, such as one of ours that is too old. */
  readonly isOriginal: boolean;
  /** The server's topics. They include one for each alert node with handlers of its own, or with global ones. */
  readonly topics: readonly string[];
}

/** What all tasks of a server share while they are judged. */
interface JudgingContext extends Pick<ServerFacts, 'isOriginal'> {
  /** The topics that running tasks feed. */
  readonly fedTopics: ReadonlySet<string>;
  /** The IDs of the tasks for which the server lists a topic of an alert node. */
  readonly tasksWithTopic: ReadonlySet<string>;
}

const usualEveryMs = 10_000;
/** A long list is read less often, so that it leaves room for what the screens read. */
const bytesPerSecond = 8_000;

/** Surveys one original or older member. `read` takes a reading, and `judge` says what the readings show. */
export class Surveyor {
  readonly #summaries = new WeakMap<readonly Route[], RouteSummary>();
  readonly figures = new ServerFigures();
  readonly load: LoadRecord;
  readonly outage = new InfluxOutage();
  /** How often to read. It grows with the size of the list of tasks. */
  everyMs = usualEveryMs;
  readonly #now: () => number;
  readonly #definitions = new DefinitionCache();
  #tasks = new Map<string, { readonly task: CountedTask; readonly counted: CountedHistory }>();
  /** When the counters were last read. */
  readAt = 0;
  /** How far the server's clock is ahead. */
  #aheadMs = 0;

  constructor(now: () => number, load = new LoadRecord()) {
    this.load = load;
    this.#now = now;
  }

  /** Whether any node has had errors. Only a second reading tells whether errors go on. */
  get hasErrors(): boolean {
    const nodes = [...this.#tasks.values()].flatMap(({ task }) => Object.values(task.stats?.['node-stats'] ?? {}));
    return nodes.some(({ errors = 0 }) => errors > 0);
  }

  /** Why the last reading is incomplete although the tasks were listed, or null. */
  get doubt(): string | null {
    return this.#definitions.doubt;
  }

  /** What each enabled stream task reads, unless a running task feeds it through a loopback. */
  readers(): readonly (readonly Place[])[] {
    const outputs = this.#runningOutlines().flatMap((outline) => outline.outputs);
    const loopbacks = outputs.filter(({ kind }) => kind === 'loopback');
    const loopedDatabases = new Set(loopbacks.map(({ into }) => into?.db).filter(Boolean));

    const readers: (readonly Place[])[] = [];
    for (const { task } of this.#tasks.values()) {
      const script = this.#definitions.get(task.id);
      if (task.status !== 'enabled' || !script?.isStream) continue;

      const isLooped = script.places.some(({ db }) => loopedDatabases.has(db));
      if (!isLooped) readers.push(script.places);
    }
    return readers;
  }

  /** Reads the tasks' counters, and whatever else is due. `isOnce` is for a command, which has no later rounds. */
  async read(ask: SurveyReader, { isOriginal }: ServerFacts, isOnce = false): Promise<ApiResult<void>> {
    const list = await ask(listCounters);
    if (!list.ok) return list;

    const { body, bytes, serverAt } = list.value;
    const at = this.#now();
    const defined = await this.#definitions.read(body.tasks, ask, isOnce);
    if (!defined.ok) return defined;
    if (isOriginal) await this.figures.read(ask, this.#now);
    this.load.take(this.figures, body.tasks);

    // While this computer slept, nobody has watched.
    const elapsedMs = Math.min(at - this.readAt, 3 * this.everyMs);
    const startedAt = this.figures.shown?.startedAt ?? 0;
    this.readAt = at;
    this.#aheadMs = serverAt - at;
    this.everyMs = Math.max(usualEveryMs, (1_000 * bytes) / bytesPerSecond);

    this.outage.take(body.tasks, (id) => this.#definitions.get(id), at);

    const before = this.#tasks;
    this.#tasks = new Map();
    for (const task of body.tasks) {
      const counted = before.get(task.id)?.counted ?? new CountedHistory();
      const runningSince = Math.max(startedAt, this.#localTime(task['last-enabled']));
      const ageMs = Math.max(0, at - runningSince);
      counted.take(task, this.#definitions.get(task.id), ageMs, Math.max(0, elapsedMs));
      this.#tasks.set(task.id, { task, counted });
    }

    return ok(undefined);
  }

  /** Stops expecting the data and the receivers that these tasks lack, because somebody has called that intended. */
  accept(ids: readonly string[]): void {
    for (const id of ids) {
      const history = this.#tasks.get(id)?.counted.history;
      history?.acceptCut();
      history?.acceptPause();
    }
  }

  /** Judges each task by the readings so far, and returns the warnings that a member would have given. */
  judge({ isOriginal, topics }: ServerFacts): {
    readonly tasks: SurveyedTask[];
    readonly warnings: readonly Warning[];
  } {
    const runningAlerts = this.#runningOutlines().flatMap(({ alerts }) => alerts);
    const context = {
      isOriginal,
      fedTopics: new Set(runningAlerts.map(({ topic }) => topic)),
      tasksWithTopic: new Set(topics.flatMap((topic) => /^main:(.+):[^:]+$/.exec(topic)?.[1] ?? [])),
    };

    const results = Array.from(this.#tasks.values(), ({ task, counted }) => this.#judgeTask(task, counted, context));
    const judged = results.map((result) => result.judged);

    const growing = growthWarnings(judged, (id) => this.#tasks.get(id)?.counted.growth());
    const warnings = [...taskWarnings(judged), ...growing];
    if (isOriginal) warnings.push(...originalWarnings(this.#runningTasks()), ...this.#definitions.retiredNotes());

    return { tasks: results.map(({ shown }) => shown), warnings };
  }

  #runningTasks(): readonly RunningTask[] {
    const running = [...this.#tasks.values()].filter(({ task }) => task.executing);
    return running.map(({ task: { id }, counted }) => ({
      id,
      name: this.#definitions.get(id)?.name ?? id,
      isInDoubt: counted.isInDoubt,
      routes: this.#definitions.routesOf(id),
    }));
  }

  #runningOutlines(): readonly KnownOutline[] {
    return this.#runningTasks().flatMap(({ id }) => this.#definitions.get(id)?.outline ?? []);
  }

  #judgeTask(
    task: CountedTask,
    { history }: CountedHistory,
    { isOriginal, fedTopics, tasksWithTopic }: JudgingContext,
  ): { readonly judged: JudgedTask; readonly shown: SurveyedTask } {
    const { id, status, executing, error } = task;
    const { name = id, places = [], outline = null, digest = '', fatalText } = this.#definitions.get(id) ?? {};
    const routes = this.#definitions.routesOf(id);
    const summary = outline && this.#summarize(outline, routes, isOriginal);
    const senders = summary?.sending ?? [];

    // If the configuration is hidden, only the topic of a script without handlers shows that there is a global one.
    const hasGlobal = !this.#definitions.knowsServices && tasksWithTopic.has(id) && !routes.some(beginsInScript);
    const isKnown = summary !== null && executing && !(hasGlobal && senders.length === 0);
    const receivers = isKnown
      ? receiverStatus(summary, () => ({ isRefusing: null, silence: 'none' }))
      : unknownReceivers;

    const topics = outline === null ? [] : topicsIn(outline);
    const unfed = topics.find((topic) => !fedTopics.has(topic) && senders.some(({ via }) => via[0]?.topic === topic));

    const record = history.updateRecord({
      isEnabled: status === 'enabled',
      hasAlerts: hasAlertNode(task, outline),
      isInternal: false,
      isHeartbeat: id === heartbeatTask,
      stop: !executing && error !== '' ? maskedText(error) : null,
      fatalText: executing && isOriginal ? fatalText : undefined,
      source: null,
      isBehindPeers: false,
      ...receivers,
      ...(hasGlobal && { reach: null, unheard: [] }),
      unfed: unfed ?? null,
    });

    const databases = places.map(({ db, rp }) => `${db}.${rp}`);
    const findings = judgeTask(record);

    const services = [...new Set(senders.map(({ end }) => end.destination.kind))];
    if (hasGlobal) services.push('global');

    const shown = {
      id,
      name,
      findings: [...findings],
      ...(executing && record.supply === null && { isInputUnseen: true }),
      digest: digest === '' ? '' : [digest, ...databases.toSorted()].join(),
      changedAt: Math.max(this.#localTime(task.modified), this.#localTime(task['last-enabled'])),
      databases,
      services,
      hasOwnHandlers: hasGlobal || routes.some(beginsInScript),
    };
    return { judged: { id, name, record, findings }, shown };
  }

  /**
   * Sums up a task's routes. Obstacles count only for an original, because in a lab, a service that is off is no
   * obstacle.
   */
  #summarize(outline: KnownOutline, routes: readonly Route[], isOriginal: boolean): RouteSummary {
    const cached = this.#summaries.get(routes);
    if (cached !== undefined) return cached;

    const summary = summarizeRoutes(outline, isOriginal ? routes : routes.map(withoutObstacle));
    this.#summaries.set(routes, summary);
    return summary;
  }

  /** Converts one of the server's times to this computer's clock. 0 if it has none. */
  #localTime(text: string): number {
    const time = Date.parse(text) - this.#aheadMs;
    return Number.isNaN(time) ? 0 : Math.max(0, time);
  }
}

const beginsInScript = ({ via }: Route): boolean => via[0] !== undefined && via[0].origin !== 'topic';

function withoutObstacle(route: Route): Route {
  return isSending(route) ? { ...route, end: { ...route.end, obstacle: null, unmetNeed: undefined } } : route;
}

function hasAlertNode({ stats }: CountedTask, outline: KnownOutline | null): boolean {
  if (outline !== null) return outline.alerts.length > 0;

  const nodeNames = Object.keys(stats?.['node-stats'] ?? {});
  return nodeNames.some((name) => /^alert\d+$/.test(name));
}
