/** Follows one task's counters over time, and fills the part of its record that no single reading shows. */
import type { Millis } from '../../base/time/deadline.ts';
import type { Reach, Shortfall } from '../routes/reach.ts';
import { isObject } from '../../base/values/shape.ts';
import type { CurrentFacts, HistoryFacts, Failures, TaskRecord } from './record.ts';
import {
  dataStates,
  judgeData,
  recordArrival,
  restartLearning,
  type ArrivalStats,
  type DataState,
} from './arrival-stats.ts';
import {
  isRouteMemory,
  lowerExpectation,
  noRoutes,
  updateRouteMemory,
  settledMs,
  type RouteMemory,
} from './route-memory.ts';
import type { ErringNode, Flow, TaskCounters } from './task-counters.ts';

/** What has been learned about the points that reach one place in a task. */
type LearnedFlow = {
  /** See `Flow`. */
  readonly lineage: string;
  rhythm: ArrivalStats | null;
  /** The statistics are from before an edit above the node, and no point has come since. */
  isEdited?: boolean;
};

/** The part of a task's history that outlasts a restart. Its field names are a stored format. */
export type TaskMemory = {
  /** How long the task has run. All other times are on this clock. */
  ranMs: Millis;
  /** The first flow is the task's input, and the others are its alert nodes. */
  flows: readonly LearnedFlow[];
  /** Whether it reaches a receiver, since when that is so, and whether it is expected to. */
  reach: { readonly isHeard: boolean; readonly sinceMs: Millis; readonly isOwed: boolean };
  /** Whom each alert node reaches. A row from before 0.8.0 has none, so an upgrade cuts nothing. */
  routes: RouteMemory;
};

interface ErrorSeries extends Failures {
  readonly firstMs: Millis;
  readonly lastMs: Millis;
}

/** Whether one place in a task gets its data. */
interface FlowState {
  readonly state: DataState;
  readonly periodMs: Millis;
  readonly silentMs: Millis;
}

const minuteMs = 60_000;
/** A task that has only just started is not expected to have data yet. */
const patienceMs = 30_000;
const secondsOf1970 = 365 * 86_400;

function flowsOf(counters: TaskCounters | null): readonly Flow[] {
  return counters === null ? [] : [counters.input, ...counters.alerts];
}

/** Whether the failing node only writes points, or lies in a branch that feeds no alert. */
function isOutput({ node }: Failures, counters: TaskCounters | null): boolean {
  return node.startsWith('influxdb_out') || counters?.besideAlerts.includes(node) === true;
}

/**
 * The history of one task. Give it the counters regularly with `sample`, and get the judge's input from
 * `updateRecord`.
 */
export class TaskHistory {
  readonly memory: TaskMemory;
  #counters: TaskCounters | null = null;
  #shortfalls: readonly Shortfall[] = [];
  /** Saves work: while the reach and its memory stay these objects, nothing can change before `untilMs`. */
  #lastRouteUpdate: { readonly reach: unknown; readonly memory: RouteMemory; readonly untilMs: Millis } | undefined;
  #startedMs = 0;
  #arrivedMs = -Infinity;
  /**
   * Whether this object has seen the task select a point. Data from before a member's restart is no evidence that any
   * comes now.
   */
  #hasSeenInput = false;
  /** What is said of data that is not late yet, while this history has seen none. */
  #stateBeforeInput: 'waiting' | null = 'waiting';
  readonly #errorSeries = new Map<string, ErrorSeries>();
  #misdated: { readonly firstMs: Millis; readonly lastMs: Millis; readonly seconds: number } | null = null;

  /** `saved` is the `memory` of an earlier run. If it can't be read, everything is learned again. */
  constructor(saved?: unknown) {
    this.memory = restoreMemory(saved);
  }

  /**
   * Takes the first sample of a task that has run for `ageMs` before anybody watched it. Its counts don't say when
   * those points came.
   */
  adopt(counters: TaskCounters, ageMs: Millis): void {
    this.sample(counters, 0);
    this.#startedMs -= ageMs;
    this.#arrivedMs = -Infinity;
    this.#hasSeenInput = false;
    this.#stateBeforeInput = null;

    for (const [node, { count }] of this.#errorSeries) {
      if (count === 0) this.#errorSeries.delete(node);
    }
  }

  /** Learns from the task's counters, which are null if it doesn't run. `elapsedMs` is the time since the last sample. */
  sample(counters: TaskCounters | null, elapsedMs: Millis): void {
    const isSameRun = this.#counters?.run === counters?.run;
    const before = isSameRun ? this.#counters : null;
    this.#counters = counters;
    if (counters === null) return;

    this.memory.ranMs += elapsedMs;
    if (before === counters) return;
    if (before === null) this.#beginRun(counters);

    this.#noteArrivals(flowsOf(counters), flowsOf(before));
    if (counters.arrived > (before?.arrived ?? 0)) this.#arrivedMs = this.memory.ranMs;
    if (counters.input.points > (before?.input.points ?? 0)) this.#noteInput(counters.pointSeconds);
    for (const node of counters.erring) this.#noteErrors(node, before, elapsedMs);
  }

  /** How long ago the task has last selected a point. Null if this history has not seen it do so. */
  get inputAgeMs(): Millis | null {
    const { ranMs, flows } = this.memory;
    return this.#hasSeenInput ? ranMs - (flows[0]?.rhythm?.lastMs ?? 0) : null;
  }

  /** Whether it has had input, and nobody has called the present pause intended. */
  get isUsedToInput(): boolean {
    return (this.memory.flows[0]?.rhythm?.proofMs ?? 0) > 0;
  }

  /** Notes whom the task reaches now, and returns these facts together with those from its history. */
  updateRecord(current: CurrentFacts): TaskRecord {
    if (current.isEnabled && current.receivers !== null) {
      const isHeard = current.receivers.some(({ silence }) => silence !== 'long');
      this.#noteReach(isHeard);
    }
    if (current.isEnabled && current.reach !== null) this.#noteRoutes(current.reach);

    const { ranMs, reach, routes } = this.memory;
    const longestFirst = [...this.#errorSeries.values()].sort((a, b) => b.count - a.count);
    const data = this.#dataFacts();
    const misdated = data.intake === 'selected' ? this.#misdated : null;

    // Unlike spreading, this makes no copy.
    return Object.assign(data, current, {
      failures: longestFirst.find((series) => !isOutput(series, this.#counters)) ?? null,
      lostWrites: longestFirst.find((series) => isOutput(series, this.#counters)) ?? null,
      lastError: longestFirst.find(({ lastMs }) => ranMs - lastMs < settledMs) ?? null,
      query: this.#counters?.query ?? null,
      misdatedMs: misdated === null ? 0 : misdated.lastMs - misdated.firstMs,
      cutMs: reach.isOwed && !reach.isHeard ? ranMs - reach.sinceMs : 0,
      shortfalls: this.#shortfalls,
      shortMs: this.#shortfalls.length === 0 ? 0 : ranMs - (routes.lowSinceMs ?? ranMs),
    });
  }

  /** Stops expecting data, because somebody has called the present pause intended. */
  acceptPause(): void {
    for (const learned of this.memory.flows) learned.rhythm = restartLearning(learned.rhythm);
  }

  /** Stops expecting the receivers that the task has lost, because somebody has called that intended. */
  acceptCut(): void {
    const { reach, ranMs } = this.memory;
    if (!reach.isHeard) this.memory.reach = { ...reach, isOwed: false };

    for (const { now } of this.#shortfalls) this.memory.routes = lowerExpectation(this.memory.routes, now, ranMs);
    this.#shortfalls = [];
  }

  /** Expects no more of an alert node than what a plan has `left` it. */
  acceptLoss(left: Reach): void {
    const { reach, routes, ranMs } = this.memory;
    this.memory.routes = lowerExpectation(routes, left, ranMs);
    if (left.count === 0) this.memory.reach = { ...reach, sinceMs: ranMs, isOwed: false };
  }

  /**
   * Carries what has been learned over to a new run. A node keeps its statistics when others are added or moved. After
   * an edit above it, the old proof holds until the first point comes, so that a wrong filter is noticed.
   */
  #beginRun(counters: TaskCounters): void {
    const oldFlows = this.memory.flows;
    const flows = flowsOf(counters);
    const [oldInput, ...oldAlerts] = oldFlows;
    const replacedAlerts = oldAlerts.filter((old) => flows.every(({ lineage }) => lineage !== old.lineage));

    this.memory.flows = flows.map(({ lineage }, index) => {
      // Several nodes may have one lineage, so the one at the same position comes first.
      const unchanged = [oldFlows[index], ...oldFlows].find((old) => old?.lineage === lineage);
      if (unchanged !== undefined) return { ...unchanged };

      const predecessor = index === 0 ? oldInput : replacedAlerts.shift();
      return { lineage, rhythm: predecessor?.rhythm ?? null, isEdited: true };
    });

    this.#startedMs = this.memory.ranMs;
    this.#errorSeries.clear();
    this.#misdated = null;
  }

  #noteArrivals(flows: readonly Flow[], earlierFlows: readonly Flow[]): void {
    for (const [index, { points, calm, periodMs }] of flows.entries()) {
      const learned = this.memory.flows[index];
      const earlier = earlierFlows[index];
      if (learned === undefined || points <= (earlier?.points ?? 0)) continue;

      const stats = learned.isEdited === true ? restartLearning(learned.rhythm) : learned.rhythm;
      const isCalm = calm > (earlier?.calm ?? 0);
      learned.rhythm = recordArrival(stats, this.memory.ranMs, isCalm, periodMs);
      learned.isEdited = false;
    }
  }

  /**
   * Notes a selected point, and checks its time. Milliseconds that are read as nanoseconds fall into 1970, where their
   * time passes a million times too slowly.
   */
  #noteInput(seconds: number | null): void {
    this.#hasSeenInput = true;
    if (seconds === null || seconds >= secondsOf1970) {
      this.#misdated = null;
      return;
    }

    const nowMs = this.memory.ranMs;
    const earlier = this.#misdated;
    const standsStill =
      earlier !== null && Math.abs(seconds - earlier.seconds) <= 1 + (nowMs - earlier.firstMs) / 100_000;

    if (standsStill) this.#misdated = { ...earlier, lastMs: nowMs };
    else this.#misdated = { firstMs: nowMs, lastMs: nowMs, seconds };
  }

  /** Extends a node's series of errors, or ends it if the node has worked since the last sample. */
  #noteErrors(erring: ErringNode, before: TaskCounters | null, elapsedMs: Millis): void {
    const { name: node, received, emitted, failed, error } = erring;
    const old = before?.erring.find(({ name }) => name === node) ?? { received: 0, emitted: 0, failed: 0 };
    const newErrors = failed - old.failed;
    const works = emitted > old.emitted || received - old.received > newErrors;

    const lastSeries = this.#errorSeries.get(node);
    if (newErrors === 0) {
      if (works && lastSeries !== undefined) this.#errorSeries.set(node, { ...lastSeries, count: 0, hasWorked: true });
      return;
    }

    const nowMs = this.memory.ranMs;
    const openSeries = lastSeries?.count === 0 ? undefined : lastSeries;
    const count = works ? 0 : (openSeries?.count ?? 0) + newErrors;
    const firstMs = openSeries?.firstMs ?? nowMs - elapsedMs;
    const hasWorked = works || emitted > 0 || received > failed || lastSeries?.hasWorked === true;
    this.#errorSeries.set(node, { node, error, count, hasWorked, firstMs, lastMs: nowMs, spanMs: nowMs - firstMs });
  }

  #noteReach(isHeard: boolean): void {
    const { reach, ranMs } = this.memory;
    if (isHeard !== reach.isHeard) {
      this.memory.reach = { ...reach, isHeard, sinceMs: ranMs };
      return;
    }

    const hasSettled = ranMs - reach.sinceMs >= settledMs;
    if (isHeard && hasSettled && !reach.isOwed) this.memory.reach = { ...reach, isOwed: true };
  }

  #noteRoutes(reach: NonNullable<CurrentFacts['reach']>): void {
    const { routes, ranMs } = this.memory;
    const last = this.#lastRouteUpdate;
    if (last?.reach === reach && last.memory === routes && ranMs < last.untilMs) return;

    const { memory, shortfalls } = updateRouteMemory(routes, reach, ranMs);
    const settlingTimes = memory.present.map(({ sinceMs }) => sinceMs + settledMs).filter((atMs) => atMs > ranMs);
    this.#lastRouteUpdate = { reach, memory, untilMs: Math.min(...settlingTimes) };

    this.memory.routes = memory;
    this.#shortfalls = shortfalls.toSorted((a, b) => Number(a.kind === 'doubt') - Number(b.kind === 'doubt'));
  }

  #dataFacts(): Pick<HistoryFacts, 'supply' | 'silentMs' | 'inputSilentMs' | 'expectedMs' | 'intake' | 'isNew'> {
    const expectedMs = this.#counters?.expectedMs ?? null;
    const [input, ...alerts] = this.#flowStates(expectedMs);
    if (input === undefined)
      return { supply: null, silentMs: 0, inputSilentMs: 0, expectedMs, intake: 'none', isNew: false };

    const isInputFed = input.state === 'fed';
    const candidates = isInputFed ? alerts : [input, ...alerts];
    const worstFirst = candidates.toSorted((a, b) => dataStates.indexOf(a.state) - dataStates.indexOf(b.state));
    const worst = worstFirst[0] ?? input;

    const intake = this.#intake(input);
    const supply = worst.state === 'fed' && intake !== 'selected' ? this.#stateBeforeInput : worst.state;

    const alertPeriods = isInputFed ? alerts.map(({ periodMs }) => periodMs) : [];
    const longestPeriodMs = Math.max(input.periodMs, ...alertPeriods);
    const isNew = this.memory.ranMs - this.#startedMs < patienceMs + 2 * longestPeriodMs;

    return { supply, silentMs: worst.silentMs, inputSilentMs: input.silentMs, expectedMs, isNew, intake };
  }

  #flowStates(expectedMs: Millis | null): readonly FlowState[] {
    const { ranMs, flows } = this.memory;

    return flowsOf(this.#counters).map(({ periodMs }, index) => {
      const stats = flows[index]?.rhythm ?? null;
      // The input is never called blind on a guess, because it may come only during incidents.
      const declaredMs = index === 0 ? (expectedMs ?? 0) : expectedMs;
      const state = judgeData(stats, ranMs, periodMs, declaredMs);
      return { state, periodMs, silentMs: ranMs - (stats?.lastMs ?? this.#startedMs) };
    });
  }

  #intake(input: FlowState): HistoryFacts['intake'] {
    if (input.state === 'fed' && this.#hasSeenInput) return 'selected';

    const arrivalAgeMs = this.memory.ranMs - this.#arrivedMs;
    return arrivalAgeMs < Math.min(minuteMs, input.silentMs) ? 'arriving' : 'none';
  }
}

function restoreMemory(saved: unknown): TaskMemory {
  if (!isMemory(saved)) {
    return { ranMs: 0, flows: [], reach: { isHeard: false, sinceMs: 0, isOwed: false }, routes: noRoutes };
  }

  const routes = isRouteMemory(saved.routes) ? saved.routes : noRoutes;
  return { ...saved, routes };
}

function isMemory(row: unknown): row is Omit<TaskMemory, 'routes'> & { readonly routes?: unknown } {
  if (!isObject(row)) return false;

  const { ranMs, flows, reach } = row;
  return typeof ranMs === 'number' && isObject(reach) && Array.isArray(flows) && flows.every(isLearnedFlow);
}

function isLearnedFlow(flow: unknown): boolean {
  return isObject(flow) && (flow['rhythm'] === null || isObject(flow['rhythm']));
}
