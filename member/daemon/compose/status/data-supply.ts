/** Watches whether the tasks with alerts get data. It samples their counters, so a point costs nothing. */
import type { Millis } from '../../../base/deadline.ts';
import { ageText } from '../../../base/duration.ts';
import { grouped } from '../../../base/grouped.ts';
import { finding, type Warning } from '../../../base/warning.ts';
import { Pace, type Supply } from './pace.ts';

export interface TaskInput {
  readonly id: string;
  /** How many points the task has selected since it started. */
  readonly points: number;
  /** Empty for a batch task. `writtenMs` is null if nobody outside has written there. */
  readonly sources: readonly { readonly name: string; readonly writtenMs: Millis | null; readonly isBlind: boolean }[];
}

export interface SupplyState {
  /** The tasks that get data from outside. The member's own statistics prove nothing. */
  readonly fed: ReadonlySet<string>;
  readonly lastPointMs: Millis | null;
  readonly warnings: readonly Warning[];
}

interface Counted {
  readonly pace: Pace;
  readonly sinceMs: Millis;
  count: number;
}

/** A task that has only just started is not expected to have data yet. */
const patienceMs = 30_000;

export class DataSupply {
  #inputs: readonly TaskInput[] = [];
  #tasks = new Map<string, Counted>();
  /** These outlast their tasks, so that a reload doesn't end a warning. */
  readonly #sources = new Map<string, Counted>();
  #lastPointMs: Millis | null = null;

  /** Call this once a second. */
  sample(inputs: readonly TaskInput[], nowMs: Millis): void {
    this.#inputs = inputs;
    this.#tasks = new Map(inputs.map(({ id, points }) => [id, counted(this.#tasks.get(id), points, nowMs)]));
    for (const { name, writtenMs } of inputs.flatMap(({ sources }) => sources))
      this.#sources.set(name, counted(this.#sources.get(name), writtenMs ?? 0, nowMs));
    if (inputs.some((input) => this.#tasks.get(input.id)?.pace.lastMs === nowMs && this.#readsOutside(input)))
      this.#lastPointMs = nowMs;
  }

  state(nowMs: Millis): SupplyState {
    const supplyOf = (one: Counted | undefined): Supply => one?.pace.supply(nowMs) ?? 'unknown';
    const fed = new Set<string>();
    const lacking: { readonly id: string; readonly source: string }[] = [];
    const idle: string[] = [];
    for (const input of this.#inputs) {
      const { id, sources } = input;
      const [own, supplies] = [this.#tasks.get(id), sources.map(({ name }) => supplyOf(this.#sources.get(name)))];
      const isCutOff = sources.length > 0 && !supplies.includes('flowing');
      const stopped = isCutOff ? sources[supplies.indexOf('stopped')] : undefined;
      // The gap has its own warning.
      if (sources.some(({ isBlind }) => isBlind)) continue;
      if (stopped !== undefined) lacking.push({ id, source: stopped.name });
      else if (supplyOf(own) === 'flowing') {
        if (!isCutOff) fed.add(id);
      } else if (own?.pace.lastMs === null && nowMs - own.sinceMs < patienceMs) continue;
      else if (isCutOff) lacking.push({ id, source: sources[0]?.name ?? '' });
      else idle.push(id);
    }
    const warnings = Array.from(
      grouped(lacking, ({ source }) => source),
      ([source, own]) =>
        this.#aboutSource(
          source,
          own.map(({ id }) => id),
          nowMs,
        ),
    );
    if (idle.length > 0)
      warnings.push(
        finding(
          'task-idle',
          idle,
          `${idle.length === 1 ? '1 task has' : `${idle.length} tasks have`} selected no points lately`,
        ),
      );
    return { fed, lastPointMs: this.#lastPointMs, warnings };
  }

  #readsOutside({ sources }: TaskInput): boolean {
    return sources.length === 0 || sources.some(({ writtenMs }) => writtenMs !== null);
  }

  #aboutSource(source: string, tasks: readonly string[], nowMs: Millis): Warning {
    const pace = this.#sources.get(source)?.pace ?? new Pace();
    if (pace.lastMs === null) return finding('data-awaited', tasks, `no data has come for ${source} since the start`);
    if (pace.supply(nowMs) === 'stopped') return finding('no-data', tasks, `the data for ${source} has stopped`);
    return finding('data-awaited', tasks, `the last data for ${source} came ${ageText(nowMs - pace.lastMs)} ago`);
  }
}

/** A count that has changed is an arrival, unless it has gone back to 0. */
function counted(known: Counted | undefined, count: number, nowMs: Millis): Counted {
  const one = known ?? { pace: new Pace(), sinceMs: nowMs, count: 0 };
  if (count !== one.count && count !== 0) one.pace.note(nowMs);
  one.count = count;
  return one;
}
