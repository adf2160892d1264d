/** Reads an original's version, uptime, IDs and incoming points from `/debug/vars`. */
import { getDebugVars, type DebugVars } from '../../../member/api/routes/server.ts';
import { countsIn } from '../../contract/member-counts.ts';
import type { Survey } from '../../contract/survey.ts';
import type { SurveyReader } from './requests.ts';

/** The answer grows with the tasks, so a large one is read less often. */
const bytesPerSecond = 2_500;

const usualTickMs = 10_000;

interface Reading {
  readonly at: number;
  /** How often the server has sent its own statistics to itself. */
  readonly ticks: number;
  readonly points: ReadonlyMap<string, number>;
}

function parseReading(body: Pick<DebugVars, 'kapacitor'>, at: number): Reading {
  const points = new Map<string, number>();
  let ticks = 0;

  for (const { db, rp, measurement, points: count } of countsIn(body).arrivals) {
    const name = `${db}.${rp}`;
    if (db !== '_kapacitor') points.set(name, (points.get(name) ?? 0) + count);
    else if (measurement === 'runtime') ticks = count;
  }

  return { at, ticks, points };
}

/**
 * The API has no uptime, so the start is estimated from the ticks. They come at the default `stats-interval`, unless the
 * readings show another pace. Null if `[stats]` is off.
 */
function estimateStart(first: Reading, last: Reading): number | null {
  if (last.ticks === 0) return null;

  const watchedMs = last.at - first.at;
  const ticks = last.ticks - first.ticks;
  const isUsual = ticks === 0 || Math.abs(watchedMs / usualTickMs - ticks) < 2;
  const tickMs = isUsual ? usualTickMs : watchedMs / ticks;
  return first.at - (first.ticks + 0.5) * tickMs;
}

/** The readings of one server's statistics, and the rates that they show. */
export class ServerFigures {
  /** The figures for the page. Null until they have been read. */
  shown: Survey['server'] = null;
  /** The server's cluster ID and server ID. Its subscriptions in InfluxDB are named after one of these. */
  ids: readonly string[] = [];
  memoryBytes: number | null = null;
  #first: Reading | null = null;
  #previous: Reading | null = null;
  #last: Reading | null = null;
  #dueAt = 0;

  /** Whether any point has come for a database such as `telegraf.autogen`, since the server started. */
  hasHad(database: string): boolean {
    return this.#last?.points.has(database) === true;
  }

  /** Whether its count was the same in the last two readings. */
  standsStill(database: string): boolean {
    return this.#previous !== null && this.#previous.points.get(database) === this.#last?.points.get(database);
  }

  /** When the last reading was taken, and how many points had come by then. */
  get received(): { readonly at: number; readonly points: number } | null {
    const last = this.#last;
    return last && { at: last.at, points: last.points.values().reduce((sum, count) => sum + count, 0) };
  }

  /** Makes the second reading due at once. */
  hurry(): void {
    if (this.#previous === null) this.#dueAt = 0;
  }

  /** Forgets the readings. Call this when the server has been away, because it may have restarted. */
  expire(): void {
    this.#dueAt = 0;
    this.#first = null;
    this.#previous = null;
    this.#last = null;
  }

  /**
   * Takes a reading, if one is due. A proxy may block this route. The figures then stay unknown, and the tasks are
   * still judged.
   */
  async read(ask: SurveyReader, now: () => number): Promise<void> {
    if (now() < this.#dueAt) return;

    const answer = await ask(getDebugVars(['version', 'cluster_id', 'server_id', 'kapacitor', 'memstats']));
    if (!answer.ok) return;

    const { body, bytes } = answer.value;
    const reading = parseReading(body, now());
    const hasRestarted = reading.ticks < (this.#last?.ticks ?? 0);
    if (hasRestarted) this.expire();

    const before = this.#last;
    this.#first ??= reading;
    this.#previous = before;
    this.#last = reading;
    this.ids = [body.cluster_id, body.server_id];
    this.memoryBytes = body.memstats === undefined ? null : body.memstats.Sys - body.memstats.HeapReleased;

    const startedAt = estimateStart(this.#first, reading);
    // The first rate is the average since the start. If that is unknown, it takes a second reading.
    const since = before?.at ?? startedAt;
    if (since === null) {
      this.shown = { version: body.version, startedAt, databases: null };
      return;
    }

    const spanMs = Math.max(1, reading.at - since);
    const databases: Record<string, number> = {};
    for (const [name, count] of reading.points) {
      const newPoints = Math.max(0, count - (before?.points.get(name) ?? 0));
      databases[name] = (1_000 * newPoints) / spanMs;
    }

    this.shown = { version: body.version, startedAt, databases };
    this.#dueAt = now() + Math.max(25_000, (1_000 * bytes) / bytesPerSecond);
  }
}
