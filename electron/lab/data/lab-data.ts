/** Manages the members' data source: the generator, the lab's own influxd, an existing InfluxDB, or none. */
import { setTimeout as delay } from 'node:timers/promises';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { DescribedSeries } from '../../contract/lab-series.ts';
import type { RequestOutput } from '../../contract/requests.ts';
import type { DataSource } from '../../contract/state.ts';
import { hosts, inputSeconds, type Incident, type Shape } from '../../contract/sample-data.ts';
import { isIncidentRule } from '../../contract/shipped-rules.ts';
import { Generator } from './generator.ts';
import { createDatabase, findInfluxd, influxSpec } from './influx-process.ts';
import { httpCall } from '../../watch/http-call.ts';
import { savePlan } from '../storage/lab-files.ts';
import { showPlan, type LabContext } from '../lab-context.ts';
import { LabPoints } from './lab-points.ts';
import { ProductionData } from './production-data.ts';
import { RuleTasks } from './rule-tasks.ts';
import { failure, type LabError } from '../lab-error.ts';
import { influxUrl } from '../provisioning/member-config.ts';
import type { Plan } from '../provisioning/plan.ts';
import { longestWaitSeconds } from './write-queue.ts';

const titles = {
  generator: 'Six sample hosts',
  none: 'No data source',
  spawn: 'InfluxDB, six hosts',
  url: 'InfluxDB',
} as const;

/** The state of a data source that has not been started yet. */
export function dataShown(plan: Plan): DataSource {
  const { data } = plan;
  const generated = data.kind === 'generator' || data.kind === 'spawn';
  return {
    kind: data.kind,
    state: 'off',
    title: data.kind === 'url' ? `${titles.url} at ${data.url}` : titles[data.kind],
    url: influxUrl(plan),
    pointsPerSecond: 0,
    hosts: generated ? hosts.map((host) => ({ host, incident: null, spans: [] })) : [],
    writing: [],
    lastPointAt: null,
  };
}

export class LabData {
  readonly points: LabPoints;
  readonly production: ProductionData;
  private readonly context: LabContext;
  private readonly rules: RuleTasks;
  private generator: Generator | null = null;

  constructor(context: LabContext) {
    this.context = context;
    this.points = new LabPoints(context);
    this.production = new ProductionData(context, this.points, (place) => this.generator?.series.keysIn(place) ?? []);
    this.rules = new RuleTasks(context);
  }

  /**
   * Prepares the data source before the members start. On success, returns the text to show in the list of startup
   * steps.
   */
  async prepare(): Promise<Result<string, string>> {
    const { plan } = this.context;
    this.show({ ...dataShown(plan), state: plan.data.kind === 'none' ? 'off' : 'starting' });

    if (plan.data.kind === 'url') {
      const answer = await httpCall(`${plan.data.url.replace(/\/$/, '')}/ping`);
      return answer.ok
        ? ok(`${plan.data.url} is responding`)
        : { ok: false, error: `${plan.data.url} is not responding: ${answer.error}` };
    }

    if (plan.data.kind !== 'spawn' || plan.influx === null) return ok('');

    const started = await this.startInflux();
    if (!started.ok) return started;

    const created = await createDatabase(plan.influx);
    return created.ok ? ok(`http://127.0.0.1:${plan.influx.http}`) : created;
  }

  /** Starts the lab's influxd, either during lab startup or to recover from a fault. */
  async startInflux(): Promise<Result<void, string>> {
    const { plan, supervisor } = this.context;
    if (plan.data.kind !== 'spawn' || plan.influx === null) return err('this lab has no influxd of its own');

    const program = findInfluxd();
    if (!program.ok) return program;

    const started = await supervisor.start(influxSpec(plan.dir, plan.influx, program.value));
    return started.ok ? started : err(`influxd did not start: ${started.error}`);
  }

  /** Call this when the members are running and data may be sent. */
  begin(): void {
    const { data } = this.context.plan;
    if (data.kind === 'generator' || data.kind === 'spawn') this.ensureGenerator().addHosts();
    if (data.kind !== 'none') this.show({ ...this.context.store.state.data, state: 'running' });
  }

  /** Starts writing series that the user has described, for `seconds` or until they are stopped. */
  startSeries(described: DescribedSeries, seconds?: number): Result<void, LabError> {
    const { series } = this.ensureGenerator();
    const started = series.start(described, Date.now(), seconds);
    if (!started.ok) return failure('invalid-input', started.error);
    this.context.store.change({ part: 'series', value: series.shown });
    return started;
  }

  stopSeries(name: string): Result<void, LabError> {
    const series = this.generator?.series;
    if (series?.stop(name) !== true) {
      const names = series?.shown.map((one) => one.name).join(', ') || 'none';
      return failure('not-found', `the lab writes no series ${name}; it writes ${names}`);
    }

    this.context.store.change({ part: 'series', value: series.shown });
    return ok(undefined);
  }

  /** Starts the generator if it isn't running yet. */
  private ensureGenerator(): Generator {
    this.generator ??= new Generator({
      play: (write) => this.points.intake.play(write),
      areHostsOff: () => this.production.isFollowing,
      onSecond: (at, points) => this.afterSecond(at, points),
    });
    return this.generator;
  }

  private afterSecond(at: number, points: number): void {
    for (const name of this.generator?.series.finished ?? []) this.stopSeries(name);

    // A generator that writes only the user's series doesn't count as the lab's data source, which is updated below.
    if (this.generator?.hasHosts !== true) return;

    const { data: before } = this.context.store.state;
    const lastPointAt = points > 0 ? at : before.lastPointAt;
    const value = { ...before, ...this.generator.shown, pointsPerSecond: points, lastPointAt };
    this.context.store.changeRoutinely({ part: 'data', value });

    const rulesWithIncident = value.hosts.map(({ incident }) => incident).filter(isIncidentRule);
    this.rules.follow(rulesWithIncident, at);
  }

  /** Begins a host's incident, or ends it with null. `note` says what the lab has changed so that its rule pages soon. */
  async incident(host: string, incident: Incident | null): Promise<Result<RequestOutput<'data.incident'>, LabError>> {
    // This changes nothing. It refuses an impossible incident before any rule is prepared for it.
    const canBegin = this.changeSampleData(() => (hosts.includes(host) ? ok(undefined) : noHost(host)));
    if (!canBegin.ok) return canBegin;

    const prepared = isIncidentRule(incident) ? await this.rules.prepare(incident) : ok(null);
    if (!prepared.ok) return failure('refused', prepared.error);
    const rule = prepared.value;

    // A deadman notices the silence only of a host that it has seen, so a restarted one first gets a round of points.
    if (incident === 'host_silent' && rule?.hasRestarted === true) await delay((inputSeconds + 1) * 1_000);

    const begun = this.changeSampleData((generator) =>
      generator.setIncident(host, incident) ? ok(undefined) : noHost(host),
    );
    if (!begun.ok) return begun;
    return ok(rule === null ? null : { note: rule.note });
  }

  /** Makes one host's sample data follow a pattern, such as a spike or a gap. Pass `all` to change every host. */
  shape(host: string, shape: Shape, afterSeconds: number): Result<void, LabError> {
    return this.changeSampleData((generator) => {
      const changed = (host === 'all' ? hosts : [host]).map((one) => generator.setShape(one, shape, afterSeconds));
      return changed.every(Boolean) ? ok(undefined) : noHost(host);
    });
  }

  /**
   * Pauses or resumes the sample data. If the lab was started without a data source, resuming turns the sample data on.
   */
  async setPaused({ isPaused }: { readonly isPaused: boolean }): Promise<Result<void, LabError>> {
    if (!isPaused && this.context.plan.data.kind === 'none') await this.turnOn();
    return this.changeSampleData((generator) => {
      generator.pause(isPaused);
      return ok(undefined);
    });
  }

  /** Call this when the plan names another source for the sample data. */
  sourceChanged(): void {
    const { kind, title, url, hosts: plannedHosts } = dataShown(this.context.plan);
    const generatedHosts = this.generator?.hasHosts === true ? this.generator.shown.hosts : null;
    this.show({ ...this.context.store.state.data, kind, title, url, hosts: generatedHosts ?? plannedHosts });
    if (generatedHosts === null) this.begin();
  }

  private async turnOn(): Promise<void> {
    const plan: Plan = { ...this.context.plan, data: { kind: 'generator' } };
    this.context.plan = plan;
    this.show({ ...this.context.store.state.data, ...dataShown(plan) });
    this.begin();
    showPlan(this.context);
    await savePlan(plan);
  }

  get taken(): RequestOutput<'data.taken'> {
    return this.generator?.taken ?? [];
  }

  /**
   * How many seconds of data are queued for members that are not accepting writes, and the limit for that
   * backlog.
   */
  get waiting(): { readonly value: number; readonly limit: number } {
    return { value: this.points.intake.waitingSeconds, limit: longestWaitSeconds * this.context.plan.members.length };
  }

  private changeSampleData(work: (generator: Generator) => Result<void, LabError>): Result<void, LabError> {
    if (this.generator?.hasHosts !== true)
      return failure('wrong-state', 'this lab generates no sample data, so there is nothing to change');
    if (this.production.isFollowing)
      return failure('wrong-state', "the sample hosts are off while the lab follows production's data");

    const changed = work(this.generator);
    this.show({ ...this.context.store.state.data, ...this.generator.shown });
    return changed;
  }

  end(): void {
    this.production.stop();
    this.generator?.close();
    this.generator = null;
    this.show(dataShown(this.context.plan));
    if (this.context.store.state.series !== undefined) this.context.store.change({ part: 'series', value: [] });
  }

  /** Updates the data source's state after the state of the influxd process has changed. */
  processChanged(): void {
    const info = this.context.supervisor.info('influxd');
    if (info === null || this.generator === null) return;
    this.show({ ...this.context.store.state.data, state: info.state === 'running' ? 'running' : 'failed' });
  }

  private show(value: DataSource): void {
    this.context.store.change({ part: 'data', value });
  }
}

function noHost(host: string): ReturnType<typeof failure> {
  return failure('not-found', `there is no host ${host}; the sample data has ${hosts.join(', ')}`);
}
