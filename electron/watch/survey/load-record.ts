/** The load of an original since the connection was opened. Such a server keeps no history, and reports no CPU time. */
import type { LoadHistory, LoadSample } from '../../../member/api/routes/load-history.ts';
import { busyMsBetween } from '../../contract/task-counts.ts';
import type { CountedTask } from './requests.ts';
import type { ServerFigures } from './server-figures.ts';

const keptMs = 86_400_000;
/** A start is only estimated, so two estimates that are this close mean the same one. */
const sameStartMs = 60_000;

interface Reading {
  readonly at: number;
  readonly points: number;
  readonly stats: ReadonlyMap<string, CountedTask['stats']>;
}

export class LoadRecord {
  #samples: readonly LoadSample[] = [];
  #starts: readonly number[] = [];
  #last: Reading | null = null;

  get history(): LoadHistory {
    return { samples: this.#samples, starts: this.#starts.map((at) => new Date(at).toISOString()) };
  }

  /** Adds a sample, if the figures have been read again. */
  take(
    { received, memoryBytes, shown }: Pick<ServerFigures, 'received' | 'memoryBytes' | 'shown'>,
    tasks: readonly CountedTask[],
  ): void {
    if (received === null || received.at <= (this.#last?.at ?? -Infinity)) return;

    const startedAt = shown?.startedAt ?? null;
    const isNewStart = startedAt !== null && startedAt > (this.#starts.at(-1) ?? -Infinity) + sameStartMs;
    if (isNewStart) this.#starts = [...this.#starts, startedAt];

    const now = { ...received, stats: new Map(tasks.map(({ id, stats }) => [id, stats])) };
    const sample = {
      time: new Date(now.at).toISOString(),
      ...ratesOf(isNewStart ? null : this.#last, now),
      'memory-bytes': memoryBytes,
      'waiting-alerts': null,
    };
    this.#samples = [...this.#samples.filter(({ time }) => Date.parse(time) > now.at - keptMs), sample];
    this.#last = now;
  }
}

/** The records of one connection's servers. They outlast a change of its settings, which starts new surveys. */
export class LoadRecords {
  readonly #records = new Map<string, LoadRecord>();

  /** Behind another SSH host, the same address can be another machine. */
  of(url: string, sshHost: string | undefined): LoadRecord {
    const key = `${url} ${sshHost ?? ''}`;
    const record = this.#records.get(key) ?? new LoadRecord();
    this.#records.set(key, record);
    return record;
  }
}

function ratesOf(before: Reading | null, now: Reading): Pick<LoadSample, 'points-per-second' | 'cpu'> {
  if (before === null || now.points < before.points) return { 'points-per-second': null, cpu: null };

  const spanMs = now.at - before.at;
  const busyMs = now.stats.entries().reduce((sum, [id, stats]) => sum + busyMsBetween(before.stats.get(id), stats), 0);
  return { 'points-per-second': (1_000 * (now.points - before.points)) / spanMs, cpu: busyMs / spanMs };
}
