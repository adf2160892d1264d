/**
 * Writes the sample data and the user's series, once a second.
 *
 * The sample hosts report all the ready-made rules' inputs every five seconds. Their `cpu` points come every second,
 * and have no rack. A host has one incident at a time.
 */
import { present } from '../../../member/base/errors/assert.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { samplePlace } from '../../contract/lab-series.ts';
import type { RecentWrite, RequestOutput } from '../../contract/requests.ts';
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
import { isTaken, type Outcomes } from './intake.ts';
import { sampleLines } from './sample-inputs.ts';
import { SeriesPlayer } from './series-player.ts';

export interface GeneratorOptions {
  readonly play: (write: RecentWrite) => Outcomes;
  /** While this is true, the sample hosts write nothing, and a pause doesn't stop the user's series. */
  readonly areHostsOff: () => boolean;
  /** Called once a second with the time and the number of points. */
  readonly onSecond: (at: number, points: number) => void;
}

const countedSeconds = 60;
/** How many periods of writing the chart keeps. */
const keptPeriods = 20;

type Write = RecentWrite & { readonly points: number };

export class Generator {
  readonly series = new SeriesPlayer();
  private readonly options: GeneratorOptions;
  /** Each sample host's incidents, by its name. Empty until `addHosts` turns the sample data on. */
  private readonly incidents = new Map<string, readonly IncidentSpan[]>();
  /** For each receiver, the number of points that it has accepted in each recent second. */
  private readonly accepted = new Map<string, Map<number, number>>();
  /** The periods in which data was written. The last one is open unless the data is paused. */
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
    const shownHosts = this.options.areHostsOff() ? [] : [...this.incidents];

    return {
      hosts: shownHosts.map(([host, spans]) => ({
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
    return this.changeIncidents(host, (spans) => withIncident(spans, incident, this.nextSecond));
  }

  /**
   * Makes a host's sample data follow a shape, such as a spike or a gap, starting in `afterSeconds`. Returns false if
   * there is no such host.
   */
  setShape(host: string, shape: Shape, afterSeconds: number): boolean {
    return this.changeIncidents(host, (spans) => withShape(spans, shape, this.nextSecond + afterSeconds));
  }

  pause(isPaused: boolean): void {
    const last = this.writing.at(-1);
    if (last === undefined) return;

    const wasPaused = last.until !== null;
    if (wasPaused === isPaused) return;

    if (isPaused) this.writing = [...this.writing.slice(-keptPeriods, -1), { ...last, until: this.nextSecond }];
    else this.writing = [...this.writing, { from: this.nextSecond, until: null }];
  }

  /** The number of points that each receiver has accepted, for each of the last 60 seconds. */
  get taken(): RequestOutput<'data.taken'> {
    return Array.from(this.accepted, ([name, counts]) => ({
      name,
      taken: Array.from(counts, ([second, points]) => ({ second, points })),
    }));
  }

  close(): void {
    if (this.timer !== null) clearTimeout(this.timer);
  }

  /** The next second to be written. */
  private get nextSecond(): number {
    return Math.max(this.lastSecond, Math.floor(Date.now() / 1_000)) + 1;
  }

  private changeIncidents(host: string, change: (spans: readonly IncidentSpan[]) => readonly IncidentSpan[]): boolean {
    const spans = this.incidents.get(host);
    if (spans === undefined) return false;
    this.incidents.set(host, change(spans));
    return true;
  }

  /**
   * Schedules a write at the start of each wall-clock second, so that the `window` nodes on all members are aligned.
   */
  private schedule(): void {
    const untilNextSecondMs = 1_000 - (Date.now() % 1_000);
    this.timer = setTimeout(() => this.tick(), untilNextSecondMs);
  }

  private tick(): void {
    const second = Math.floor(Date.now() / 1_000);

    // If the timer fires slightly early, the clock still shows the second that was just written. Don't write it twice.
    if (second > this.lastSecond) {
      this.lastSecond = second;
      this.write(second);
    }
    this.schedule();
  }

  private sampleWrite(second: number): Write {
    const lines = sampleLines(second, this.firstSecond, this.incidents);
    return { ...samplePlace, points: lines.split('\n').length - 1, lines };
  }

  private write(second: number): void {
    const areHostsOff = this.options.areHostsOff();
    const isPaused = !areHostsOff && !this.writing.some((span) => isIn(span, second));
    if (isPaused) return this.options.onSecond(Date.now(), 0);

    const samples = this.hasHosts && !areHostsOff ? [this.sampleWrite(second)] : [];
    const writes = mergeByDatabase([...samples, ...this.series.next(second)]);
    for (const write of writes) this.send(write, second);

    this.options.onSecond(Date.now(), pointsIn(writes));
  }

  private send({ points, ...write }: Write, second: number): void {
    const outcomes = this.options.play(write);

    // A receiver without an outcome gets no points any more, so its counts are no longer shown.
    for (const name of this.accepted.keys()) if (!outcomes.has(name)) this.accepted.delete(name);

    for (const [name, outcome] of outcomes) {
      void outcome.then((sent) => {
        if (isTaken(sent)) this.count(name, second, points);
      });
    }
  }

  private count(receiver: string, second: number, points: number): void {
    const counts = this.accepted.get(receiver) ?? new Map<number, number>();
    counts.set(second, (counts.get(second) ?? 0) + points);
    this.accepted.set(receiver, counts);

    for (const old of counts.keys()) if (old <= second - countedSeconds) counts.delete(old);
  }
}

function pointsIn(writes: readonly Write[]): number {
  return writes.reduce((sum, { points }) => sum + points, 0);
}

function mergeByDatabase(writes: readonly Write[]): readonly Write[] {
  const groups = grouped(writes, ({ db, rp }) => JSON.stringify([db, rp]));

  return Array.from(groups.values(), (group) => ({
    ...present(group[0], 'a write'),
    points: pointsIn(group),
    lines: group.map(({ lines }) => lines).join(''),
  }));
}
