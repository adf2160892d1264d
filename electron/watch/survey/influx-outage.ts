/**
 * Infers from an original's counters that its InfluxDB is down, which it doesn't report. Has no side effects.
 *
 * The verdict says *InfluxDB seems to be down* when no task gets data, every query that was due has failed, and one of
 * them has worked before. It doesn't say so while this computer can read that InfluxDB's subscriptions.
 */
import { finding, type Warning } from '../../../member/health/warnings/warning.ts';
import { isQuery, queryIntervalMs } from './counted-task.ts';
import type { SurveyedScript } from './definitions.ts';
import type { CountedTask } from './requests.ts';

type FindScript = (task: string) => Pick<SurveyedScript, 'outline' | 'places'> | undefined;

/** The counters of a node through which a task gets its data. */
interface Input {
  readonly received: number;
  readonly errors: number;
  /** How often it queries, or 0 if that is unknown. Null for a stream. */
  readonly everyMs: number | null;
}

/** Compares readings, to see whether all data has stopped and all queries fail. */
export class InfluxOutage {
  #inputs: ReadonlyMap<string, Input> = new Map();
  /** The inputs that have had an error since data last came. */
  readonly #failed = new Set<string>();
  /** For each input, since when it has had no error, and the longest such span. */
  #calm: ReadonlyMap<string, { readonly since: number; readonly longestMs: number }> = new Map();
  #dataAt = 0;
  #readAt = 0;

  /** Takes one reading of all tasks. */
  take(tasks: readonly CountedTask[], findScript: FindScript, at: number): void {
    const before = this.#inputs;
    this.#inputs = listInputs(tasks, findScript);
    this.#readAt = at;
    this.#measureCalm(before, at);

    let hasData = before.size === 0;
    for (const [key, input] of this.#inputs) {
      const earlier = before.get(key) ?? input;
      if (input.received > earlier.received) hasData = true;
      if (input.errors > earlier.errors) this.#failed.add(key);
    }

    if (hasData) {
      this.#dataAt = at;
      this.#failed.clear();
    }
  }

  #measureCalm(before: ReadonlyMap<string, Input>, at: number): void {
    const spans = Array.from(this.#inputs, ([key, { errors }]) => {
      const earlier = this.#calm.get(key) ?? { since: at, longestMs: 0 };
      const since = errors === before.get(key)?.errors ? earlier.since : at;
      return [key, { since, longestMs: Math.max(earlier.longestMs, at - since) }] as const;
    });
    this.#calm = new Map(spans);
  }

  /** Warns if each query that was due since the last data has failed. One that has never worked is no evidence. */
  warnings(): readonly Warning[] {
    const silentMs = this.#readAt - this.#dataAt;
    let hasStoppedWorking = false;

    for (const [key, { received, everyMs }] of this.#inputs) {
      if (everyMs === null) continue;

      // No counter shows an empty answer, so two runs without an error stand for one.
      const wasAnswered = everyMs > 0 && (this.#calm.get(key)?.longestMs ?? 0) > 2 * everyMs;
      if (this.#failed.has(key)) hasStoppedWorking ||= received > 0 || wasAnswered;
      else if (everyMs < silentMs) return [];
    }

    return hasStoppedWorking ? [outageWarning] : [];
  }
}

const outageWarning: Warning = {
  ...finding('influxdb-unreachable', [], 'InfluxDB seems to be down'),
  impact: 'member',
  effect: 'No task gets data, and all queries fail.',
  remedy: "Check InfluxDB, and the address and login in the server's [[influxdb]].",
};

/** The inputs of the running tasks, by task and node. The server's own statistics arrive without InfluxDB. */
function listInputs(tasks: readonly CountedTask[], findScript: FindScript): ReadonlyMap<string, Input> {
  const inputs = new Map<string, Input>();

  for (const { id, executing, stats } of tasks) {
    const { outline = null, places = [] } = findScript(id) ?? {};
    if (!executing || places.some(({ db }) => db === '_kapacitor')) continue;

    for (const [node, { collected = 0, emitted = 0, errors = 0 }] of Object.entries(stats?.['node-stats'] ?? {})) {
      const key = `${id} ${node}`;
      if (node === 'stream0') inputs.set(key, { received: collected, errors, everyMs: null });
      else if (isQuery(node)) inputs.set(key, { received: emitted, errors, everyMs: queryIntervalMs(outline, node) });
    }
  }

  return inputs;
}
