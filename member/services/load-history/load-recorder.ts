/** Keeps a day of the member's load in the store, so that it outlasts the restart that it may explain. */
import type { LoadSample, TaskCosts } from '../../api/routes/load-history.ts';
import type { JsonValue, StoreBatch, StoreRows } from '../../base/cores/store.ts';
import type { TaskRunner } from '../../tasks/task-runner.ts';

export const sampleEveryMs = 60_000;
export const keptLoadMs = 86_400_000;

/** Its keys are the minutes of a day, so each row replaces the one from a day before. */
const table = 'load-history';
/** Rates over a shorter time would mostly show whether a write has just come. */
const shortestMs = 10_000;
/** A commit takes about 1.5 ms of CPU. So a nearly idle member collects its rows until it has used this much. */
const cpuMsPerCommit = 500;
/** A task's cost is its average over up to this many minutes. */
const costMinutes = 5;

/** `points` and `cpuMs` count from the start of the process, as does the monotonic `nowMs`. */
export interface LoadReading {
  readonly nowMs: number;
  readonly wallMs: number;
  readonly points: number;
  readonly cpuMs: number;
  readonly memoryBytes: number;
  readonly waitingAlerts: number;
}

interface LoadSources {
  readonly read: () => LoadReading;
  readonly busyTimes: TaskRunner['busyTimes'];
  readonly store: { rows(table: string): StoreRows; commit(batch: StoreBatch): unknown };
}

type Row = readonly [wallMs: number, pointsPerSecond: number, cpu: number, memoryBytes: number, waitingAlerts: number];

export class LoadRecorder {
  readonly #sources: LoadSources;
  #last: LoadReading;
  #unsaved: Row[] = [];
  #savedAtCpuMs = 0;
  /** Oldest first. */
  #busyTimes: { readonly reading: LoadReading; readonly tasks: ReturnType<LoadSources['busyTimes']> }[];

  constructor(sources: LoadSources) {
    this.#sources = sources;
    this.#last = sources.read();
    this.#busyTimes = [{ reading: this.#last, tasks: sources.busyTimes() }];
  }

  /** Call this once a minute. */
  record(): void {
    const { read, busyTimes } = this.#sources;
    const now = read();
    this.#unsaved.push(rowOf(this.#last, now));
    this.#last = now;
    if (now.cpuMs - this.#savedAtCpuMs >= cpuMsPerCommit) this.save();

    this.#busyTimes = [...this.#busyTimes, { reading: now, tasks: busyTimes() }].slice(-costMinutes);
  }

  /** Call this before the member stops. */
  save(): void {
    const writes = this.#unsaved.splice(0).map((value) => {
      const minute = Math.floor((value[0] % keptLoadMs) / sampleEveryMs);
      return { table, key: String(minute), value };
    });
    if (writes.length > 0) this.#sources.store.commit({ durability: 'group', writes });
    this.#savedAtCpuMs = this.#last.cpuMs;
  }

  /** Oldest first. The last one may be the minute that is under way. */
  samples(): LoadSample[] {
    const now = this.#sources.read();
    const stored = Array.from(this.#sources.store.rows(table), ([, value]) => value).filter(isRow);
    const rows = [...stored, ...this.#unsaved].filter(
      ([wallMs]) => wallMs > now.wallMs - keptLoadMs && wallMs <= now.wallMs,
    );
    if (now.nowMs - this.#last.nowMs >= shortestMs) rows.push(rowOf(this.#last, now));

    return rows.sort(([a], [b]) => a - b).map(sampleOf);
  }

  /** The running tasks, costliest first. */
  costs(): TaskCosts['tasks'] {
    const now = this.#sources.read();
    const [oldest = { reading: now, tasks: this.#sources.busyTimes() }] = this.#busyTimes;
    const shareSince = ({ nowMs }: LoadReading, ms: number): number => ms / Math.max(shortestMs, now.nowMs - nowMs);

    let allMs = 0;
    const costs = Array.from(this.#sources.busyTimes(), ([id, { run, ms }]) => {
      // A task that was just saved is judged by its new script alone, since about the time when that started.
      const without = this.#busyTimes.findLast(({ tasks }) => tasks.get(id)?.run !== run);
      const busyMs = without === undefined ? ms - (oldest.tasks.get(id)?.ms ?? 0) : ms;
      allMs += busyMs;
      return { id, cpu: shareSince((without ?? oldest).reading, busyMs) };
    });

    // On a crowded host, a step's time includes the wait for a core. The tasks can't have used more than the process.
    const usedMs = now.cpuMs - oldest.reading.cpuMs;
    const scale = allMs > usedMs ? usedMs / allMs : 1;
    return costs.map(({ id, cpu }) => ({ id, cpu: rounded(cpu * scale) })).sort((a, b) => b.cpu - a.cpu);
  }
}

const rounded = (value: number): number => Number(value.toPrecision(3));

function rowOf(before: LoadReading, now: LoadReading): Row {
  const spanMs = Math.max(1, now.nowMs - before.nowMs);
  const pointsPerSecond = rounded((1_000 * (now.points - before.points)) / spanMs);
  return [
    now.wallMs,
    pointsPerSecond,
    rounded((now.cpuMs - before.cpuMs) / spanMs),
    now.memoryBytes,
    now.waitingAlerts,
  ];
}

function isRow(value: JsonValue): value is Row {
  return Array.isArray(value) && value.length >= 5 && value.every((part) => typeof part === 'number');
}

function sampleOf([wallMs, points, cpu, memory, waiting]: Row): LoadSample {
  const time = new Date(wallMs).toISOString();
  return { time, 'points-per-second': points, cpu, 'memory-bytes': memory, 'waiting-alerts': waiting };
}
