/**
 * Writes the sample data. Every second, all targets get the same bytes. A target that is down misses that data, as it
 * would with an InfluxDB subscription. When a frozen target is thawed, it gets up to a minute of missed data, in order.
 */
import { Agent } from 'node:http';
import type { DataSource } from '../../contract/state.ts';
import {
  countPoints,
  cpuLines,
  hosts,
  incidentAt,
  isIn,
  withIncident,
  withShape,
  type Incident,
  type IncidentSpan,
  type Shape,
  type Span,
} from '../../contract/sample-data.ts';
import { httpCall } from '../../watch/http-call.ts';

/** A receiver of the sample data: a member or an InfluxDB server. */
export interface DataTarget {
  readonly name: string;
  /** The target's base URL, such as `http://127.0.0.1:19092`. */
  readonly url: string;
}

export interface GeneratorOptions {
  /** The targets that currently accept `/write`. */
  readonly targets: () => readonly DataTarget[];
  /** Called once a second with the time, the number of points, and the points as line protocol. */
  readonly onSecond: (at: number, points: number, lines: string) => void;
}

/** The database and retention policy of the sample data. */
export const samplePlace = { db: 'telegraf', rp: 'autogen' } as const;

export const queueLimit = 60;
const countedSeconds = 60;

/** The sample data for one second. */
interface Batch {
  readonly second: number;
  readonly points: number;
  readonly lines: string;
}

interface Sending extends DataTarget {
  readonly agent: Agent;
  readonly queue: Batch[];
  /** For each recent second, the number of points that this target has accepted. */
  readonly taken: { readonly second: number; readonly points: number }[];
  isSending: boolean;
}

export class Generator {
  private readonly options: GeneratorOptions;
  private readonly incidents = new Map<string, readonly IncidentSpan[]>(hosts.map((host) => [host, []]));
  private readonly targets = new Map<string, Sending>();
  private writing: Span[];
  private timer: NodeJS.Timeout | null = null;
  private lastSecond = 0;

  constructor(options: GeneratorOptions) {
    this.options = options;
    this.writing = [{ from: this.nextSecond, until: null }];
    this.schedule();
  }

  /** The data for the page's chart: the hosts with their incidents, and the periods in which data was written. */
  get shown(): Pick<DataSource, 'hosts' | 'writing'> {
    const second = this.nextSecond;
    return {
      hosts: [...this.incidents].map(([host, spans]) => ({
        host,
        incident: incidentAt(spans, second),
        spans: [...spans],
      })),
      writing: this.writing,
    };
  }

  /** Returns false if there is no such host. */
  setIncident(host: string, incident: Incident | null): boolean {
    return this.plan(host, (spans) => withIncident(spans, incident, this.nextSecond));
  }

  /**
   * Makes a host's sample data follow a shape, such as a spike or a gap, starting in `afterSeconds`. Returns false if
   * there is no such host.
   */
  setShape(host: string, shape: Shape, afterSeconds: number): boolean {
    return this.plan(host, (spans) => withShape(spans, shape, this.nextSecond + afterSeconds));
  }

  pause(isPaused: boolean): void {
    const last = this.writing.at(-1);
    if (last === undefined || (last.until !== null) === isPaused) return;
    if (isPaused) this.writing = [...this.writing.slice(-20, -1), { ...last, until: this.nextSecond }];
    else this.writing = [...this.writing, { from: this.nextSecond, until: null }];
  }

  /** The number of points that each target has accepted, for each of the last 60 seconds. */
  get taken(): readonly Pick<Sending, 'name' | 'taken'>[] {
    return [...this.targets.values()].map(({ name, taken }) => ({ name, taken: [...taken] }));
  }

  /** The total backlog, in seconds of data, for targets that are not accepting writes. */
  get waiting(): number {
    return Array.from(this.targets.values(), ({ queue }) => queue.length).reduce((sum, count) => sum + count, 0);
  }

  close(): void {
    if (this.timer !== null) clearTimeout(this.timer);
    for (const target of this.targets.values()) target.agent.destroy();
    this.targets.clear();
  }

  /** The next second to be written. */
  private get nextSecond(): number {
    return Math.max(this.lastSecond, Math.floor(Date.now() / 1_000)) + 1;
  }

  private plan(host: string, change: (spans: readonly IncidentSpan[]) => readonly IncidentSpan[]): boolean {
    const spans = this.incidents.get(host);
    if (spans === undefined) return false;
    this.incidents.set(host, change(spans));
    return true;
  }

  /**
   * Schedules a write at the start of each wall-clock second, so that the `window` nodes on all members are aligned.
   */
  private schedule(): void {
    this.timer = setTimeout(
      () => {
        const second = Math.floor(Date.now() / 1_000);
        // If the timer fires slightly early, the clock still shows the second that was just written. Don't write it
        // twice.
        if (second > this.lastSecond) this.write((this.lastSecond = second));
        this.schedule();
      },
      1_000 - (Date.now() % 1_000),
    );
  }

  private write(second: number): void {
    if (!this.writing.some((span) => isIn(span, second))) return this.options.onSecond(Date.now(), 0, '');
    const incidents = new Map(
      [...this.incidents].flatMap(([host, spans]) => {
        const incident = incidentAt(spans, second);
        return incident === null ? [] : [[host, incident] as const];
      }),
    );
    const batch = { second, points: countPoints(incidents), lines: cpuLines(second, incidents) };
    const wanted = this.options.targets();
    for (const [url, target] of this.targets) {
      if (wanted.some((one) => one.url === url)) continue;
      target.agent.destroy();
      this.targets.delete(url);
    }
    for (const one of wanted) {
      const target = this.targets.get(one.url) ?? {
        ...one,
        agent: new Agent({ keepAlive: true, maxSockets: 1 }),
        queue: [],
        taken: [],
        isSending: false,
      };
      this.targets.set(one.url, target);
      target.queue.push(batch);
      if (target.queue.length > queueLimit) target.queue.shift();
      void this.drain(target);
    }
    this.options.onSecond(Date.now(), batch.points, batch.lines);
  }

  /** Sends one request at a time, to keep the points in order. */
  private async drain(target: Sending): Promise<void> {
    if (target.isSending) return;
    target.isSending = true;
    for (let batch = target.queue.shift(); batch !== undefined; batch = target.queue.shift()) {
      const url = `${target.url}/write?db=${samplePlace.db}&rp=${samplePlace.rp}`;
      // There is no retry. As with an InfluxDB subscription, the points are lost if the target rejects them or is
      // unreachable.
      const answer = await httpCall(url, {
        method: 'POST',
        body: batch.lines,
        agent: target.agent,
        timeoutMs: 30_000,
      });
      if (answer.ok && answer.value.status === 204) target.taken.push({ second: batch.second, points: batch.points });
      while ((target.taken[0]?.second ?? batch.second) <= batch.second - countedSeconds) target.taken.shift();
    }
    target.isSending = false;
  }
}
