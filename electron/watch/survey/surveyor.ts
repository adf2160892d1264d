/** Fills the records of one server's tasks from its API, and has them judged as a member would. */
import type { Place } from '../../../member/base/dbrp-statement.ts';
import { maskedText } from '../../../member/base/find-secrets.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import type { KnownOutline } from '../../../member/health/routes/outline.ts';
import { isSending, type Route, type SendingRoute } from '../../../member/health/routes/route.ts';
import { judgeTask } from '../../../member/health/tasks/judge.ts';
import type { TaskRecord } from '../../../member/health/tasks/record.ts';
import { growthWarnings, taskWarnings, type JudgedTask } from '../../../member/health/tasks/task-report.ts';
import {
  unknownReceivers,
  receiverStatus,
  summarizeRoutes,
  type RouteSummary,
} from '../../../member/health/tasks/receiver-status.ts';
import type { Warning } from '../../../member/health/warnings/warning.ts';
import type { SurveyedTask } from '../../contract/survey.ts';
import type { ShownReport } from '../../contract/verdict/report.ts';
import { countedTasks, countersPath, type Ask, type CountedTask } from './answers.ts';
import { CountedHistory } from './counted-task.ts';
import { Definitions } from './definitions.ts';
import { originalWarnings } from './original-warnings.ts';
import { ServerFigures } from './server-figures.ts';

/** What the app knows of the server from elsewhere. */
export interface Known {
  /** Null for an original. */
  readonly report: ShownReport | null;
  /** They include one for each alert node with handlers of its own, or with global ones. */
  readonly topics: readonly string[];
}

const usualEveryMs = 10_000;
/** A long list is read less often, so that it leaves room for what the screens read. */
const bytesPerSecond = 8_000;

export class Surveyor {
  readonly #wired = new WeakMap<readonly Route[], RouteSummary>();
  readonly figures = new ServerFigures();
  everyMs = usualEveryMs;
  readonly #now: () => number;
  readonly #definitions = new Definitions();
  #tasks = new Map<string, { readonly task: CountedTask; readonly counted: CountedHistory }>();
  /** When the counters were last read. */
  readAt = 0;
  /** How far the server's clock is ahead. */
  #aheadMs = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Only a second reading tells whether errors go on. */
  get hasErrors(): boolean {
    const nodes = [...this.#tasks.values()].flatMap(({ task }) => Object.values(task.stats?.['node-stats'] ?? {}));
    return nodes.some(({ errors = 0 }) => errors > 0);
  }

  /** What each enabled stream task reads, unless a running task feeds it through a loopback. */
  readers(): readonly (readonly Place[])[] {
    const tasks = Array.from(this.#tasks.values(), ({ task }) => ({
      task,
      definition: this.#definitions.get(task.id),
    }));
    const looped = new Set(
      tasks
        .flatMap(({ task, definition }) => (task.executing && definition?.outline?.outputs) || [])
        .flatMap(({ kind, into }) => (kind === 'loopback' && into?.db) || []),
    );
    return tasks
      .flatMap(({ task, definition }) => (task.status === 'enabled' && definition?.isStream ? [definition.places] : []))
      .filter((places) => !places.some(({ db }) => looped.has(db)));
  }

  async read(ask: Ask, { report }: Known, isOnce = false): Promise<Result<void, string>> {
    const list = await ask(countersPath + (report?.tasks ? '&fields=last-errors' : ''), countedTasks);
    if (!list.ok) return list;
    const [{ body, bytes, serverAt }, at] = [list.value, this.#now()];
    const defined = await this.#definitions.read(body.tasks, ask, isOnce);
    if (!defined.ok) return defined;
    if (report === null) await this.figures.read(ask, this.#now);
    // While this computer slept, nobody has watched.
    const elapsedMs = Math.min(at - this.readAt, 3 * this.everyMs);
    const startedAt = this.figures.shown?.startedAt ?? report?.startedAt ?? 0;
    this.readAt = at;
    this.#aheadMs = serverAt - at;
    this.everyMs = Math.max(usualEveryMs, (1_000 * bytes) / bytesPerSecond);
    this.#tasks = new Map(
      body.tasks.map((task) => {
        const counted = this.#tasks.get(task.id)?.counted ?? new CountedHistory();
        const ageMs = Math.max(0, at - Math.max(startedAt, this.#timeOf(task['last-enabled'])));
        counted.take(task, this.#definitions.get(task.id), ageMs, Math.max(0, elapsedMs));
        return [task.id, { task, counted }];
      }),
    );
    return ok(undefined);
  }

  /** Somebody has called it intended that these tasks lack their data or their receivers. */
  accept(ids: readonly string[]): void {
    for (const { history } of ids.flatMap((id) => this.#tasks.get(id)?.counted ?? [])) {
      history.acceptCut();
      history.acceptPause();
    }
  }

  judge({ report, topics }: Known): { readonly tasks: SurveyedTask[]; readonly warnings: readonly Warning[] } {
    const all = [...this.#tasks.values()];
    const fed = new Set(
      all
        .flatMap(({ task }) => (task.executing && this.#definitions.get(task.id)?.outline?.alerts) || [])
        .map(({ topic }) => topic),
    );
    const inline = new Set(topics.flatMap((topic) => /^main:(.+):[^:]+$/.exec(topic)?.[1] ?? []));
    const both = all.map((one) => this.#judgeOne(one.task, one.counted, { report, fed, inline }));
    const judged = both.map((one) => one.judged);
    const growing = growthWarnings(judged, (id) => this.#tasks.get(id)?.counted.growth());
    const running = all.flatMap(({ task: { id, executing }, counted: { isInDoubt } }) => {
      const { name = id } = this.#definitions.get(id) ?? {};
      return executing ? { id, name, isInDoubt, routes: this.#definitions.routesOf(id) } : [];
    });
    const warnings = [...taskWarnings(judged), ...growing, ...(report === null ? originalWarnings(running) : [])];
    return { tasks: both.map(({ shown }) => shown), warnings };
  }

  #judgeOne(
    task: CountedTask,
    { history }: CountedHistory,
    { report, fed, inline }: Pick<Known, 'report'> & Readonly<Record<'fed' | 'inline', ReadonlySet<string>>>,
  ): { readonly judged: JudgedTask; readonly shown: SurveyedTask } {
    const { id, status, executing, error, stats } = task;
    const { name = id, places = [], outline = null, digest = '', fatalText } = this.#definitions.get(id) ?? {};
    const routes = this.#definitions.routesOf(id);
    const wired = outline && this.#wiredOf(outline, routes, report === null);
    const senders = wired?.sending ?? [];
    // If the configuration is hidden, only the topic of a script without handlers shows that there is a global one.
    const hasGlobal = !this.#definitions.knowsServices && inline.has(id) && !routes.some(isOwn);
    const isKnown = wired !== null && executing && !(hasGlobal && senders.length === 0);
    const ways = isKnown ? receiverStatus(wired, (route) => stateOfRoute(route, report)) : unknownReceivers;
    const named = outline?.alerts.filter(({ topic }) => topic !== '') ?? [];
    const own = history.updateRecord({
      isEnabled: status === 'enabled',
      hasAlerts:
        outline === null
          ? Object.keys(stats?.['node-stats'] ?? {}).some((node) => /^alert\d+$/.test(node))
          : outline.alerts.length > 0,
      isInternal: false,
      stop: !executing && error !== '' ? maskedText(error) : null,
      fatalText: executing && report === null ? fatalText : undefined,
      source: null,
      isBehindPeers: false,
      ...ways,
      ...(hasGlobal && { reach: null, unheard: [] }),
      unfed:
        named.find(({ topic }) => !fed.has(topic) && senders.some(({ via }) => via[0]?.topic === topic))?.topic ?? null,
    });
    const databases = places.map(({ db, rp }) => `${db}.${rp}`);
    const record = report?.tasks ? withReport(own, id, databases, report) : own;
    const findings = judgeTask(record);
    const shown = {
      id,
      name,
      findings: [...findings],
      digest: digest === '' ? '' : [digest, ...databases.toSorted()].join(),
      changedAt: Math.max(this.#timeOf(task.modified), this.#timeOf(task['last-enabled'])),
      databases,
      services: [...new Set(senders.map(({ end }) => end.destination.kind)), ...(hasGlobal ? ['global'] : [])],
      hasOwnHandlers: hasGlobal || routes.some(isOwn),
    };
    return { judged: { id, name, record, findings }, shown };
  }

  /** A member says itself which of its handlers can't send. In a lab, a service that is off is no obstacle. */
  #wiredOf(outline: KnownOutline, routes: readonly Route[], isOriginal: boolean): RouteSummary {
    const usable = (route: Route): Route =>
      isSending(route) ? { ...route, end: { ...route.end, obstacle: null } } : route;
    const wired = this.#wired.get(routes) ?? summarizeRoutes(outline, isOriginal ? routes : routes.map(usable));
    this.#wired.set(routes, wired);
    return wired;
  }

  /** By this computer's clock. */
  #timeOf(text: string): number {
    return Math.max(0, Date.parse(text) - this.#aheadMs || 0);
  }
}

const isOwn = ({ via }: Route): boolean => via[0] !== undefined && via[0].origin !== 'topic';

function stateOfRoute(route: SendingRoute, report: ShownReport | null) {
  const { topic, handler } = route.via.at(-1) ?? {};
  const isMeant = (subject: string): boolean => subject === `${topic}/${handler}`;
  const isRefusing = report?.tasks
    ? report.warnings.some(({ impact, subjects }) => impact === 'stops' && subjects.some(isMeant))
    : null;
  return { isRefusing, silence: 'none' } as const;
}

/** A member of 0.6.0 has watched its tasks for longer than the app, and more closely. */
function withReport(record: TaskRecord, id: string, databases: readonly string[], report: ShownReport): TaskRecord {
  const says = (code: string): boolean => report.warnings.some((one) => one.code === code && one.subjects.includes(id));
  const series = { node: 'a node', error: '', ...record.failures, count: 2, spanMs: 0, hasWorked: false };
  return {
    ...record,
    failures: says('task-failing') ? series : record.failures,
    source: says('no-data') ? { name: databases.join(', '), state: 'stopped' } : null,
  };
}
