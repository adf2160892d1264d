/** Puts together a member's report, and writes the history of the members. The daemon and the simulator both run it. */
import type { ClusterView } from '../../../api/cluster-routes.ts';
import type { MemberEvents } from '../../../api/member-events.ts';
import type { MemberReport, WarningRecord } from '../../../api/member-report.ts';
import type { Observation } from '../../../base/observation.ts';
import { impacts } from '../../../base/warning-kind.ts';
import { finding, namedSummary, type Warning } from '../../../base/warning.ts';
import { warningKinds } from '../../../base/warnings.ts';
import type { AlertsLink } from '../alerts-link.ts';
import type { ClockPort, Timer } from '../ports.ts';
import type { StoreLink } from '../store-link.ts';
import { DataSupply, type TaskInput } from './data-supply.ts';
import { deliveryFindings } from './delivery-findings.ts';
import { EventLog, membershipEvents, type NewEvent } from './event-log.ts';
import { isHeard, topicFindings, type AlertingTask, type Wiring } from './topic-findings.ts';
import { WarningTimes } from './warning-times.ts';

export interface StatusWatchOptions {
  readonly clock: ClockPort;
  readonly store: StoreLink;
  readonly alerts: Pick<AlertsLink, 'state'>;
  readonly view: () => ClusterView;
  readonly running: () => readonly (TaskInput & AlertingTask)[];
  readonly watch: (listener: (observation: Observation) => void) => () => void;
}

/** What only the daemon knows. */
export interface StatusSource {
  warnings(): readonly Warning[];
  disabled(): readonly AlertingTask[];
  /** What keeps the member from being ready, beside the warnings that fail `/health`. */
  lacks(): readonly string[];
  load(): Pick<MemberReport, 'cpu' | 'memory-bytes'>;
}

const [sampleMs, reviewMs] = [1_000, 5_000];
/** The app reads the report every two seconds, so it must stay small. */
const [mostWarnings, mostSubjects, longestDetail] = [20, 100, 600];
const [timesTable, timesKey] = ['warning-times', 'open'];
const aboutMembers: ReadonlySet<Observation['kind']> = new Set([
  'status',
  'member-added',
  'member-removed',
  'cluster-state',
]);

export class StatusWatch {
  readonly #options: StatusWatchOptions;
  readonly #supply = new DataSupply();
  readonly #log: EventLog;
  readonly #times: WarningTimes;
  readonly #startedMs: number;
  #view: ClusterView;
  #running: { readonly source: StatusSource; readonly unwatch: () => void } | null = null;
  #timer: Timer | undefined;
  #reviewedMs = Number.NEGATIVE_INFINITY;

  constructor(options: StatusWatchOptions) {
    this.#options = options;
    this.#startedMs = options.clock.nowMs();
    this.#view = options.view();
    this.#log = new EventLog(options.store);
    this.#times = new WarningTimes(options.store.row(timesTable, timesKey), this.#startedMs, this.#offsetMs());
  }

  /** Call this once the tasks have started. */
  start(source: StatusSource): void {
    const { clock, running, watch, view } = this.#options;
    const unwatch = watch(({ kind }) => aboutMembers.has(kind) && clock.afterPendingIo(() => this.#noteMembers()));
    this.#running = { source, unwatch };
    const kind = this.#log.wasCutShort(this.#view['member-id']) ? 'restarted' : 'started';
    this.#noteOwn({ kind, release: this.#self()?.release ?? '' }, this.#startedMs);
    // What a member learns of the others while it starts is no news, unless it has joined or left a cluster.
    if (view()['cluster-id'] === this.#view['cluster-id']) this.#view = view();
    const tick = (): void => {
      this.#timer = clock.startTimer(sampleMs, tick);
      this.#supply.sample(running(), clock.nowMs());
      if (clock.nowMs() - this.#reviewedMs >= reviewMs) this.#review(source);
    };
    tick();
  }

  /** Call this before the tasks stop. */
  stop(): void {
    if (this.#running === null) return;
    this.#running.unwatch();
    this.#running = null;
    this.#timer?.cancel();
    this.#noteOwn({ kind: 'stopped' }, this.#options.clock.nowMs());
  }

  /** Undefined while the member starts or stops. */
  report(): MemberReport | undefined {
    if (this.#running === null) return undefined;
    const { source } = this.#running;
    const { warnings, supply, wiring } = this.#review(source);
    const nowMs = this.#options.clock.nowMs();
    const heard = wiring.running.filter((task) => supply.fed.has(task.id) && isHeard(task, wiring));
    const rankOf = ({ code }: Warning): number => impacts.indexOf(warningKinds[code].impact);
    const worst = warnings.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, mostWarnings);
    return {
      'uptime-ms': Math.round(nowMs - this.#startedMs),
      ready: !warnings.some(({ code }) => code === 'not-ready' || warningKinds[code].failsHealth),
      'last-point-ms': supply.lastPointMs === null ? null : Math.round(nowMs - supply.lastPointMs),
      ...source.load(),
      tasks: { running: wiring.running.length, fed: supply.fed.size, heard: heard.length },
      warnings: worst.map((one) => warningRecordOf(one, this.#times.lastedMs(one, nowMs))),
      'unlisted-warnings': warnings.length - worst.length,
    };
  }

  /** The running tasks with alerts, except those that fail on every point. */
  workingTasks(): readonly { readonly id: string; readonly fed: boolean }[] {
    if (this.#running === null) return [];
    const { warnings, supply, wiring } = this.#review(this.#running.source);
    const failing = new Set(warnings.flatMap(({ code, subjects }) => (code === 'task-failing' ? subjects : [])));
    return wiring.running.flatMap(({ id }) => (failing.has(id) ? [] : { id, fed: supply.fed.has(id) }));
  }

  /** The warnings that raise no alert. */
  findings(): readonly Warning[] {
    const all = this.#running === null ? [] : this.#review(this.#running.source).warnings;
    return all.filter(({ code }) => warningKinds[code].severity === 'none');
  }

  events(fromMs: number, untilMs: number): MemberEvents {
    this.#noteMembers();
    return this.#log.list(fromMs, untilMs);
  }

  #review(source: StatusSource) {
    const { clock, alerts, running } = this.#options;
    const nowMs = (this.#reviewedMs = clock.nowMs());
    const hasHandlers = (topic: string): boolean => (alerts.state.handlers.get(topic)?.length ?? 0) > 0;
    const wiring: Wiring = { running: running(), disabled: source.disabled(), hasHandlers };
    const supply = this.#supply.state(nowMs);
    const lacks = source.lacks().join('; ');
    const warnings = [
      ...deliveryFindings(alerts.state),
      ...supply.warnings,
      ...source.warnings(),
      ...topicFindings(wiring),
      ...(lacks === '' ? [] : [{ ...finding('not-ready', [], 'this member is not ready yet'), text: lacks }]),
    ];
    this.#noteMembers();
    this.#noteWarnings(warnings, nowMs);
    return { warnings, supply, wiring };
  }

  #noteWarnings(warnings: readonly Warning[], nowMs: number): void {
    const changes = this.#times.update(warnings, nowMs);
    if (changes.length === 0) return;
    for (const { atMs, ...change } of changes) {
      const { severity, impact } = warningKinds[change.code];
      if (severity !== 'none' || impact !== 'none') this.#noteOwn(change, atMs);
    }
    const value = this.#times.saved(this.#offsetMs());
    this.#options.store.commit({ durability: 'group', writes: [{ table: timesTable, key: timesKey, value }] });
  }

  #noteMembers(): void {
    if (this.#running === null) return;
    const { view, clock } = this.#options;
    const before = this.#view;
    this.#view = view();
    for (const event of membershipEvents(before, this.#view, Math.floor(clock.wallMs()))) this.#log.add(event);
  }

  #noteOwn(event: Omit<NewEvent, 'ms' | 'member' | 'api'>, atMs: number): void {
    const ms = Math.floor(atMs + this.#offsetMs());
    this.#log.add({ ...event, ms, member: this.#view['member-id'], api: this.#self()?.api ?? '' });
  }

  #self(): ClusterView['members'][number] | undefined {
    return this.#view.members.find(({ id }) => id === this.#view['member-id']);
  }

  #offsetMs(): number {
    return this.#options.clock.wallMs() - this.#options.clock.nowMs();
  }
}

function warningRecordOf(warning: Warning, lastedMs: number): WarningRecord {
  const { code, subjects, summary, text } = warning;
  const { severity = 'warning', impact, effect, remedy } = warningKinds[code];
  return {
    code,
    subjects: subjects.slice(0, mostSubjects),
    'subject-count': subjects.length,
    summary: namedSummary(warning),
    ...(text !== '' && text !== summary && { detail: text.slice(0, longestDetail) }),
    'lasted-ms': Math.round(lastedMs),
    severity,
    impact,
    effect,
    remedy,
  };
}
