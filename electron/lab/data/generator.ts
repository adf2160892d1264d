/**
 * Writes the sample data and the user's series. Every second, all targets get the same bytes. A target that is down misses that data, as it
 * would with an InfluxDB subscription. When a frozen target is thawed, it gets up to a minute of missed data, in order.
 */
import { Agent } from 'node:http';
import { grouped } from '../../../member/base/grouped.ts';
import { samplePlace } from '../../contract/lab-series.ts';
import type { RecentWrite } from '../../contract/requests.ts';
import type { DataSource } from '../../contract/state.ts';
import {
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
import { sampleLines } from './sample-inputs.ts';
import { SeriesPlayer } from './series-player.ts';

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
  readonly onSecond: (at: number, points: number, writes: readonly RecentWrite[]) => void;
}

export const queueLimit = 60;
const countedSeconds = 60;

type Write = RecentWrite & { readonly points: number };

/** The data for one second, with one write for each database. */
interface Batch {
  readonly second: number;
  readonly writes: readonly Write[];
}

interface Sending extends DataTarget {
  readonly agent: Agent;
  readonly queue: Batch[];
  /** For each recent second, the number of points that this target has accepted. */
  readonly taken: { readonly second: number; readonly points: number }[];
  isSending: boolean;
}

export class Generator {
  readonly series = new SeriesPlayer();
  private readonly options: GeneratorOptions;
  /** Empty until `addHosts`. */
  private readonly incidents = new Map<string, readonly IncidentSpan[]>();
  private readonly targets = new Map<string, Sending>();
  private writing: Span[];
  private timer: NodeJS.Timeout | null = null;
  private lastSecond = 0;
  /** When the sample data began. Its counters count from then. */
  private firstSecond = 0;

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

  get hasHosts(): boolean {
    return this.incidents.size > 0;
  }

  /** Turns the sample data on. Without it, only the user's series are written. */
  addHosts(): void {
    for (const host of hosts) this.incidents.set(host, []);
    this.firstSecond = this.nextSecond;
    this.writing = [{ from: this.nextSecond, until: null }];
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

  private sampleWrite(second: number): Write {
    const lines = sampleLines(second, this.firstSecond, this.incidents);
    return { ...samplePlace, points: lines.split('\n').length - 1, lines };
  }

  private write(second: number): void {
    if (!this.writing.some((span) => isIn(span, second))) return this.options.onSecond(Date.now(), 0, []);
    const writes = merged([...(this.hasHosts ? [this.sampleWrite(second)] : []), ...this.series.next(second)]);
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
      target.queue.push({ second, writes });
      if (target.queue.length > queueLimit) target.queue.shift();
      void this.drain(target);
    }
    this.options.onSecond(Date.now(), pointsIn(writes), writes);
  }

  /** Sends one request at a time, to keep the points in order. */
  private async drain(target: Sending): Promise<void> {
    if (target.isSending) return;
    target.isSending = true;
    for (let batch = target.queue.shift(); batch !== undefined; batch = target.queue.shift()) {
      const taken: Write[] = [];
      for (const write of batch.writes) {
        const url = `${target.url}/write?${new URLSearchParams({ db: write.db, rp: write.rp }).toString()}`;
        // There is no retry. As with an InfluxDB subscription, the points are lost if the target rejects them or is
        // unreachable.
        const call = { method: 'POST', body: write.lines, agent: target.agent, timeoutMs: 30_000 } as const;
        const answer = await httpCall(url, call);
        if (answer.ok && answer.value.status === 204) taken.push(write);
      }
      if (taken.length > 0) target.taken.push({ second: batch.second, points: pointsIn(taken) });
      while ((target.taken[0]?.second ?? batch.second) <= batch.second - countedSeconds) target.taken.shift();
    }
    target.isSending = false;
  }
}

function pointsIn(writes: readonly Write[]): number {
  return writes.reduce((sum, { points }) => sum + points, 0);
}

function merged(writes: readonly Write[]): readonly Write[] {
  return [...grouped(writes, ({ db, rp }) => JSON.stringify([db, rp])).values()].flatMap((all) =>
    all
      .slice(0, 1)
      .map((first) => ({ ...first, points: pointsIn(all), lines: all.map(({ lines }) => lines).join('') })),
  );
}
