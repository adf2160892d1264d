/** Follows one task's counters over time, and fills the part of its record that no single reading shows. */
import type { Millis } from '../../base/deadline.ts';
import type { Reach, Shortfall } from '../routes/reach.ts';
import { isObject } from '../../base/shape.ts';
import type { Circumstances, Course, Failures, TaskRecord } from './record.ts';
import { arrived, doubted, supplies, supplyOf, type Rhythm } from './rhythm.ts';
import { isRouteMemory, lowered, noRoutes, noteRoutes, settledMs, type RouteMemory } from './route-memory.ts';
import type { ErringNode, Flow, Vitals } from './vitals.ts';

/** `isEdited`: its rhythm is from before an edit above the node, and no point has come since. */
type Learned = { readonly lineage: string; rhythm: Rhythm | null; isEdited?: boolean };

/** What outlasts a restart. The first flow is the task's input, and the others are its alert nodes. */
export type TaskMemory = {
  /** How long the task has run. All other times are on this clock. */
  ranMs: Millis;
  flows: readonly Learned[];
  /** Whether it reaches a receiver, since when that is so, and whether it is expected to. */
  reach: { readonly isHeard: boolean; readonly sinceMs: Millis; readonly isOwed: boolean };
  /** A row from before 0.8.0 has none, so an upgrade cuts nothing. */
  routes: RouteMemory;
};

interface Series extends Failures {
  readonly firstMs: Millis;
  readonly lastMs: Millis;
}

const minuteMs = 60_000;
/** A task that has only just started is not expected to have data yet. */
const patienceMs = 30_000;
const secondsOf1970 = 365 * 86_400;

const flowsOf = (vitals: Vitals | null): readonly Flow[] => (vitals === null ? [] : [vitals.input, ...vitals.alerts]);
const isOutput = ({ node }: Failures, vitals: Vitals | null): boolean =>
  node.startsWith('influxdb_out') || vitals?.besideAlerts.includes(node) === true;

export class TaskHistory {
  readonly memory: TaskMemory;
  #vitals: Vitals | null = null;
  #shortfalls: readonly Shortfall[] = [];
  /** While the reach and its memory stay these objects, nothing can change before that time. */
  #noted: { readonly reach: unknown; readonly memory: RouteMemory; readonly untilMs: Millis } | undefined;
  #startedMs = 0;
  #arrivedMs = -Infinity;
  /** Data from before a member's restart is no evidence that any comes now. */
  #hasSeenInput = false;
  /** What is said of data that is not late yet, while this history has seen none. */
  #unseen: 'waiting' | null = 'waiting';
  readonly #series = new Map<string, Series>();
  #misdated: { readonly firstMs: Millis; readonly lastMs: Millis; readonly seconds: number } | null = null;

  /** A memory that can't be read is learned again. */
  constructor(saved?: unknown) {
    this.memory = isMemory(saved)
      ? { ...saved, routes: isRouteMemory(saved.routes) ? saved.routes : noRoutes }
      : { ranMs: 0, flows: [], reach: { isHeard: false, sinceMs: 0, isOwed: false }, routes: noRoutes };
  }

  /** For a task that has run for `ageMs` before anybody watched it. Its counts don't say when those points came. */
  adopt(vitals: Vitals, ageMs: Millis): void {
    this.sample(vitals, 0);
    this.#startedMs -= ageMs;
    this.#arrivedMs = -Infinity;
    this.#hasSeenInput = false;
    this.#unseen = null;
    for (const [node, { count }] of this.#series) if (count === 0) this.#series.delete(node);
  }

  /** `vitals` is null if the task doesn't run. `elapsedMs` is the time since the last sample. */
  sample(vitals: Vitals | null, elapsedMs: Millis): void {
    const before = this.#vitals?.run === vitals?.run ? this.#vitals : null;
    this.#vitals = vitals;
    if (vitals === null) return;
    const nowMs = (this.memory.ranMs += elapsedMs);
    if (before === vitals) return;
    if (before === null) this.#begin(vitals);
    const earlier = flowsOf(before);
    for (const [index, { points, calm, periodMs }] of flowsOf(vitals).entries()) {
      const [learned, old] = [this.memory.flows[index], earlier[index]];
      if (learned === undefined || points <= (old?.points ?? 0)) continue;
      const known = learned.isEdited === true ? doubted(learned.rhythm) : learned.rhythm;
      learned.rhythm = arrived(known, nowMs, calm > (old?.calm ?? 0), periodMs);
      learned.isEdited = false;
    }
    if (vitals.arrived > (before?.arrived ?? 0)) this.#arrivedMs = nowMs;
    if (vitals.input.points > (before?.input.points ?? 0)) this.#noteInput(vitals.pointSeconds);
    for (const node of vitals.erring) this.#noteErrors(node, before, elapsedMs);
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

  recordOf(now: Circumstances): TaskRecord {
    if (now.isEnabled && now.receivers !== null)
      this.#noteReach(now.receivers.some(({ silence }) => silence !== 'long'));
    if (now.isEnabled && now.reach !== null) this.#noteRoutes(now.reach);
    const { ranMs, reach, routes } = this.memory;
    const all = [...this.#series.values()].sort((a, b) => b.count - a.count);
    const data = this.#data();
    const misdated = data.intake === 'selected' ? this.#misdated : null;
    // In Node 20, this is several times as fast as spreading.
    return Object.assign(data, now, {
      failures: all.find((one) => !isOutput(one, this.#vitals)) ?? null,
      lostWrites: all.find((one) => isOutput(one, this.#vitals)) ?? null,
      lastError: all.find(({ lastMs }) => ranMs - lastMs < settledMs) ?? null,
      query: this.#vitals?.query ?? null,
      misdatedMs: misdated === null ? 0 : misdated.lastMs - misdated.firstMs,
      cutMs: reach.isOwed && !reach.isHeard ? ranMs - reach.sinceMs : 0,
      shortfalls: this.#shortfalls,
      shortMs: this.#shortfalls.length === 0 ? 0 : ranMs - (routes.lowSinceMs ?? ranMs),
    });
  }

  /** Somebody has said that the task's data is meant to pause. */
  acceptPause(): void {
    for (const learned of this.memory.flows) learned.rhythm = doubted(learned.rhythm);
  }

  /** Somebody has said that the task is meant to lack the receivers that it has lost within this time. */
  acceptCut(withinMs: Millis = Infinity): void {
    const { reach, routes, ranMs } = this.memory;
    if (!reach.isHeard && ranMs - reach.sinceMs <= withinMs) this.memory.reach = { ...reach, isOwed: false };
    if (ranMs - (routes.lowSinceMs ?? 0) > withinMs) return;
    for (const { now } of this.#shortfalls) this.memory.routes = lowered(this.memory.routes, now, ranMs);
    this.#shortfalls = [];
  }

  /** A plan leaves one of its nodes with only this. */
  acceptLoss(left: Reach): void {
    const { reach, routes, ranMs } = this.memory;
    this.memory.routes = lowered(routes, left, ranMs);
    if (left.count === 0) this.memory.reach = { ...reach, sinceMs: ranMs, isOwed: false };
  }

  /**
   * A node keeps its rhythm when others are added or moved. After an edit above it, the old proof holds until the first point
   * comes, so that a wrong filter is noticed. The rhythm must then be proven again.
   */
  #begin(vitals: Vitals): void {
    const [old, flows] = [this.memory.flows, flowsOf(vitals)];
    const replaced = old.slice(1).filter((one) => flows.every(({ lineage }) => lineage !== one.lineage));
    this.memory.flows = flows.map(({ lineage }, index) => {
      const same = [old[index], ...old].find((one) => one?.lineage === lineage);
      if (same !== undefined) return { ...same };
      return { lineage, rhythm: (index === 0 ? old[0] : replaced.shift())?.rhythm ?? null, isEdited: true };
    });
    this.#startedMs = this.memory.ranMs;
    this.#series.clear();
    this.#misdated = null;
  }

  /** Milliseconds that are read as nanoseconds fall into 1970, where their time passes a million times too slowly. */
  #noteInput(seconds: number | null): void {
    this.#hasSeenInput = true;
    const [nowMs, known] = [this.memory.ranMs, this.#misdated];
    if (seconds === null || seconds >= secondsOf1970) this.#misdated = null;
    else if (known !== null && Math.abs(seconds - known.seconds) <= 1 + (nowMs - known.firstMs) / 100_000)
      this.#misdated = { ...known, lastMs: nowMs };
    else this.#misdated = { firstMs: nowMs, lastMs: nowMs, seconds };
  }

  #noteErrors(
    { name: node, received, emitted, failed, error }: ErringNode,
    before: Vitals | null,
    elapsedMs: Millis,
  ): void {
    const old = before?.erring.find(({ name }) => name === node) ?? { received: 0, emitted: 0, failed: 0 };
    const [nowMs, known] = [this.memory.ranMs, this.#series.get(node)];
    const works = emitted > old.emitted || received - old.received > failed - old.failed;
    if (failed === old.failed) {
      if (works && known !== undefined) this.#series.set(node, { ...known, count: 0, hasWorked: true });
      return;
    }
    const series = known?.count === 0 ? undefined : known;
    const count = works ? 0 : (series?.count ?? 0) + failed - old.failed;
    const firstMs = series?.firstMs ?? nowMs - elapsedMs;
    const hasWorked = works || emitted > 0 || received > failed || known?.hasWorked === true;
    this.#series.set(node, { node, error, count, hasWorked, firstMs, lastMs: nowMs, spanMs: nowMs - firstMs });
  }

  #noteReach(isHeard: boolean): void {
    const { reach, ranMs } = this.memory;
    if (isHeard !== reach.isHeard) this.memory.reach = { ...reach, isHeard, sinceMs: ranMs };
    else if (isHeard && !reach.isOwed && ranMs - reach.sinceMs >= settledMs)
      this.memory.reach = { ...reach, isOwed: true };
  }

  #noteRoutes(reach: NonNullable<Circumstances['reach']>): void {
    const [noted, { routes, ranMs }] = [this.#noted, this.memory];
    if (noted?.reach === reach && noted.memory === routes && ranMs < noted.untilMs) return;
    const { memory, shortfalls } = noteRoutes(routes, reach, ranMs);
    const settling = memory.present.map(({ sinceMs }) => sinceMs + settledMs).filter((atMs) => atMs > ranMs);
    this.#noted = { reach, memory, untilMs: Math.min(...settling) };
    this.memory.routes = memory;
    this.#shortfalls = shortfalls.toSorted((a, b) => Number(a.kind === 'doubt') - Number(b.kind === 'doubt'));
  }

  #data(): Pick<Course, 'supply' | 'silentMs' | 'expectedMs' | 'intake' | 'isNew'> {
    const { ranMs, flows } = this.memory;
    const expectedMs = this.#vitals?.expectedMs ?? null;
    const [input, ...alerts] = flowsOf(this.#vitals).map(({ periodMs }, index) => {
      const rhythm = flows[index]?.rhythm ?? null;
      // The input is never called blind on a guess, because it may come only during incidents.
      const supply = supplyOf(rhythm, ranMs, periodMs, index === 0 ? (expectedMs ?? 0) : expectedMs);
      return { supply, periodMs, silentMs: ranMs - (rhythm?.lastMs ?? this.#startedMs) };
    });
    if (input === undefined) return { supply: null, silentMs: 0, expectedMs, intake: 'none', isNew: false };
    const [{ supply, silentMs } = input] = (input.supply === 'fed' ? alerts : [input, ...alerts]).toSorted(
      (a, b) => supplies.indexOf(a.supply) - supplies.indexOf(b.supply),
    );
    const isSelecting = input.supply === 'fed' && this.#hasSeenInput;
    const isArriving = ranMs - this.#arrivedMs < Math.min(minuteMs, input.silentMs);
    const firstMs = Math.max(input.periodMs, ...(input.supply === 'fed' ? alerts.map(({ periodMs }) => periodMs) : []));
    const isNew = ranMs - this.#startedMs < patienceMs + 2 * firstMs;
    const intake = isSelecting ? 'selected' : isArriving ? 'arriving' : 'none';
    return { supply: supply === 'fed' && !isSelecting ? this.#unseen : supply, silentMs, expectedMs, isNew, intake };
  }
}

function isMemory(row: unknown): row is Omit<TaskMemory, 'routes'> & { readonly routes?: unknown } {
  const isLearned = (one: unknown): boolean => isObject(one) && (one['rhythm'] === null || isObject(one['rhythm']));
  if (!isObject(row)) return false;
  const { ranMs, flows, reach } = row;
  return typeof ranMs === 'number' && isObject(reach) && Array.isArray(flows) && flows.every(isLearned);
}
