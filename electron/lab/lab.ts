/**
 * The interface that hosts use to control a lab. A lab can be planned, started, changed, stopped and restarted. It owns
 * the state that pages and command-line programs subscribe to. Every modifying action is recorded along with its
 * equivalent command line.
 */
import { ok, type Result } from '../../member/base/result.ts';
import { shellWord } from '../contract/shell-word.ts';
import type { LabMember, ScenarioResult } from '../contract/state.ts';
import type { LogLine } from '../contract/notices.ts';
import type { InboxPage } from '../contract/inbox.ts';
import type { Incident } from '../contract/sample-data.ts';
import { measureCommand } from '../contract/config-command.ts';
import { measure, pastMeasurements, type MeasureOrder } from './measurement.ts';
import { alignCommand } from '../contract/alignment.ts';
import type { AlignedItem, Comparison, ConfigCheck, Measurement, MemberConfigFile } from '../contract/configuration.ts';
import type { ImportTarget, LeftSubscription } from '../contract/requests.ts';
import { alignMember, compareMembers, type AlignOrder } from './comparison.ts';
import { applyCommand, applyConfig, checkConfig, readConfig } from './configuration.ts';
import type { WatchdogLink } from './processes/watchdog-link.ts';
import type { LinkSettings } from '../../member/api/link-settings.ts';
import { linkCommands, processAfter, restoredText, type Direction, type ProcessFault } from './faults/fault-book.ts';
import { causeFault } from './faults/process-faults.ts';
import { apiOf, clientOf, ownerUrl, planShown, updateLab } from './lab-context.ts';
import { dataShown, type LabData } from './data/lab-data.ts';
import { failure, type LabError } from './lab-error.ts';
import { labFiles, readPlan, rememberLab } from './folder/lab-files.ts';
import type { Noticed } from '../clusters/cluster-watch.ts';
import { logLine } from './processes/log-level.ts';
import { influxUrl } from './plan/member-config.ts';
import type { KeptLine } from './processes/log-file.ts';
import type { FilmListeners } from './folder/film.ts';
import { type Past, readPast, restoring } from './folder/past.ts';
import {
  foreignEngineCatchesNothing,
  foreignEngineSends,
  withoutPorts,
  type Plan,
  type PlanOptions,
} from './plan/plan.ts';
import { memberOnFreePorts } from './plan/port-probe.ts';
import { soundPlan } from './plan/sound-plan.ts';
import type { Programs } from './processes/programs.ts';
import { RunningLab } from './running-lab.ts';
import { type HttpAnswer, type HttpCall, jsonOf } from '../clusters/http-call.ts';
import { StateStore } from '../clusters/state-store.ts';
import { dropStatement, dropSubscription, subscriptionsTo } from './data/subscriptions.ts';
import { memberState } from '../clusters/member-state.ts';
import { sendTestAlert } from './alerts/test-alert.ts';
import type { LabSetup, Release } from './lab-setup.ts';

const portRetries = 3;

export class Lab {
  readonly store: StateStore;
  readonly programs: Programs;
  private readonly setup: LabSetup;
  private options: PlanOptions;
  private current: Plan;
  private running: RunningLab | null = null;
  private starting: Promise<Result<void, LabError>> | null = null;
  private isCancelled = false;
  private ending: Promise<void> | null = null;
  private release: Release = () => Promise.resolve();
  readonly listeners: FilmListeners = { journal: new Set(), log: new Set() };
  private readonly noticeListeners = new Set<(noticed: readonly Noticed[]) => void>();
  private lastCommandAt = 0;
  private adding: Promise<unknown> = Promise.resolve();
  private configuring: Promise<unknown> = Promise.resolve();

  private constructor(setup: LabSetup, plan: Plan) {
    this.setup = setup;
    this.options = setup.options;
    this.programs = setup.programs;
    this.current = plan;
    this.store = new StateStore({
      host: setup.host,
      version: setup.programs.version,
      connection: null,
      lab: {
        status: 'planned',
        plan: planShown(plan),
        steps: [],
        error: null,
        inbox: null,
        deliveries: 0,
      },
      members: [],
      processes: [],
      topics: [],
      links: [],
      faults: [],
      alerts: [],
      data: dataShown(plan),
      scenarios: setup.scenarios,
      scenario: null,
      commands: [],
    });
  }

  static async open(setup: LabSetup): Promise<Result<Lab, string>> {
    const saved = await readPlan(setup.options.dir);
    if (!saved.ok) return saved;
    const plan = await soundPlan(setup.options, saved.value);
    return plan.ok ? ok(new Lab(setup, plan.value)) : plan;
  }

  get plan(): Plan {
    return this.running?.context.plan ?? this.current;
  }

  get isUp(): boolean {
    return this.store.state.lab.status === 'running';
  }

  /**
   * The link to the watchdog, a helper process that kills the lab's child processes if this process dies. Null if the
   * lab is not running.
   */
  get watchdog(): WatchdogLink | null {
    return this.running?.context.watchdog ?? null;
  }

  /** Recomputes the plan while the lab is not running. If `freshPorts` is true, previously chosen ports are ignored. */
  async replan(options: Partial<PlanOptions>, freshPorts = false): Promise<Result<void, LabError>> {
    if (this.running !== null || this.starting !== null) {
      return failure('wrong-state', 'the lab is running; stop it before you plan it again');
    }
    const dir = options.dir ?? this.options.dir;
    const saved = await readPlan(dir);
    if (!saved.ok) return failure('invalid-input', saved.error);
    const before = freshPorts && saved.value !== null ? withoutPorts(saved.value) : saved.value;
    return this.planAfter(before, { ...this.options, ...options });
  }

  /** Resolves once the lab is running. If startup fails, the error says which step failed. */
  async start(): Promise<Result<void, LabError>> {
    if (this.running !== null || this.starting !== null) {
      return failure(
        'wrong-state',
        `the lab is already ${this.starting === null ? this.store.state.lab.status : 'starting'}`,
      );
    }
    this.isCancelled = false;
    this.starting = this.startNow().finally(() => (this.starting = null));
    return this.starting;
  }

  cancel(): Result<void, LabError> {
    if (this.starting === null) return failure('wrong-state', 'the lab is not starting');
    this.isCancelled = true;
    this.running?.cancel();
    return ok(undefined);
  }

  /** Stops everything that the lab has started. Does nothing if it is not running. */
  async stop(): Promise<void> {
    if (this.starting !== null) {
      this.cancel();
      await this.starting;
      return;
    }
    const { running } = this;
    if (running === null) return;
    updateLab(this, { status: 'stopping' });
    this.ending ??= this.endRunning(running);
    await this.ending;
  }

  private async startNow(): Promise<Result<void, LabError>> {
    const release = await this.claim(this.current.dir);
    if (!release.ok) return release;
    this.release = release.value;
    if (this.setup.home !== null) await rememberLab(this.setup.home, this.current.dir);
    this.store.change(...restoring(await this.past(), this.store.state));
    let result = await this.startOnce();
    // Another program may grab a port between checking and binding it. If so, retry with a plan that avoids that port.
    for (let again = 0; again < portRetries && !result.ok && result.error.code === 'port-taken'; again++)
      result = await this.startOnce();
    if (!result.ok) await this.release();
    return result;
  }

  private async startOnce(): Promise<Result<void, LabError>> {
    const planned = await this.planAfter(this.current, this.options);
    if (!planned.ok) return planned;
    if (this.isCancelled) return failure('wrong-state', 'the start was cancelled');
    const running = new RunningLab({
      plan: this.current,
      store: this.store,
      programs: this.programs,
      onNoticed: (noticed) => this.noticeListeners.forEach((listener) => listener(noticed)),
      onLog: (name, line) => this.logged(name, line),
      onJournal: (line) => this.listeners.journal.forEach((listener) => listener(line)),
    });
    this.running = running;
    if (await running.bringUp()) return ok(undefined);
    this.running = null;
    const message = this.store.state.lab.error?.message;
    if (message === undefined) return failure('wrong-state', 'the start was cancelled');
    return failure(/EADDRINUSE|address already in use/i.test(message) ? 'port-taken' : 'member-failed', message);
  }

  private async endRunning(running: RunningLab): Promise<void> {
    await running.end();
    running.showNobody();
    this.current = running.context.plan;
    this.running = null;
    this.ending = null;
    updateLab(this, { status: 'stopped', steps: [] });
    await this.release();
  }

  private async claim(dir: string): Promise<Result<Release, LabError>> {
    if (this.setup.claim === null) return ok(() => Promise.resolve());
    const claimed = await this.setup.claim(dir);
    if (claimed.ok) return claimed;
    updateLab(this, { status: 'failed', error: { step: 'ports', message: claimed.error, log: [] } });
    return failure('wrong-state', claimed.error);
  }

  /** Adds one member at a time, because a new member's name and ports depend on the existing ones. */
  addMember(): Promise<Result<string, LabError>> {
    const added = this.adding.then(() => this.addNextMember());
    this.adding = added;
    return added;
  }

  private async addNextMember(): Promise<Result<string, LabError>> {
    const planned = await memberOnFreePorts(this.plan);
    if (!planned.ok) return failure('wrong-state', planned.error);
    const { member } = planned.value;
    return this.act(`kapacitorctl member add 127.0.0.1:${member.rpc}`, (running) => running.addMember(member));
  }

  removeMember(name: string): Promise<Result<{ left: LeftSubscription | null }, LabError>> {
    return this.act(`kapacitorctl member remove ${memberState(this, name)?.id ?? name}`, (running) =>
      running.removeMember(name),
    );
  }

  /** Saves the new redundancy and restarts the running members. Members that are down apply it when they next start. */
  setRedundancy(redundancy: number): Promise<Result<void, LabError>> {
    if (this.isUp && this.plan.redundancy === redundancy) return Promise.resolve(ok(undefined));
    return this.act(`kapacitor-lab down && kapacitor-lab up --redundancy ${redundancy}`, (running) =>
      running.setRedundancy(redundancy),
    );
  }

  scenarioEnded(name: string, result: ScenarioResult): void {
    const value = this.store.state.scenarios.map((one) => (one.name === name ? { ...one, last: result } : one));
    this.store.change({ part: 'scenarios', value });
    this.running?.context.journal.write({ kind: 'scenario', name, result });
  }

  startMember(name: string): Promise<Result<void, LabError>> {
    return this.act(`kapacitor-lab fault start ${name}`, (running) => running.startMember(name));
  }

  crash(name: string): Promise<Result<void, LabError>> {
    return this.fault('crash', name);
  }

  freeze(name: string): Promise<Result<void, LabError>> {
    return this.fault('freeze', name);
  }

  stopMember(name: string): Promise<Result<void, LabError>> {
    return this.fault('stop', name);
  }

  thaw(name: string): Promise<Result<void, LabError>> {
    return (
      this.isAlready(name, 'running') ??
      this.act(`kapacitor-lab fault thaw ${name}`, (running) => {
        const thawed = running.context.supervisor.thaw(name);
        return Promise.resolve(thawed.ok ? thawed : failure(this.wrongMember(name), thawed.error));
      })
    );
  }

  linkFault(links: readonly Direction[], settings: LinkSettings | null): Promise<Result<void, LabError>> {
    return this.act(linkCommands(links, settings), (running) => {
      const stranger = links
        .flatMap(({ from, to }) => [from, to])
        .find((name) => memberState(this, name) === undefined);
      if (stranger !== undefined) return Promise.resolve(failure('not-found', `there is no ${stranger} in this lab`));
      const loop = links.find(({ from, to }) => from === to);
      if (loop !== undefined) return Promise.resolve(failure('invalid-input', `${loop.from} has no link to itself`));
      if (this.plan.engine.kind === 'path')
        return Promise.resolve(failure('refused', 'link faults work only with the bundled member'));
      running.context.faults.setLinks(links, settings, Date.now());
      running.linksChanged();
      return Promise.resolve(ok(undefined));
    });
  }

  /** Undoes the most recent active fault. Returns a description of what was undone, or null if no fault is active. */
  async undo(): Promise<Result<string | null, LabError>> {
    const { running } = this;
    if (running === null) return ok(null);
    const undo = running.context.faults.takeLast();
    if (undo === null) return ok(null);
    if (undo.kind === 'links') {
      running.context.faults.restoreLinks(undo.links, Date.now());
      running.linksChanged();
      return ok(restoredText(undo.links));
    }
    const healed = await this.healMember(undo.name);
    return healed.ok
      ? ok(`${undo.name} ${undo.fault === 'freeze' ? 'has been thawed' : 'has been restarted'}.`)
      : healed;
  }

  /** Heals all links, thaws frozen members and starts members that are down. Returns the number of faults healed. */
  async heal(): Promise<Result<number, LabError>> {
    return this.act('kapacitor-lab fault heal', async (running) => {
      const healed = this.store.state.faults.length;
      running.context.faults.clearLinks();
      running.linksChanged();
      const { supervisor } = running.context;
      const names = [...this.store.state.members.map(({ name }) => name), 'influxd'];
      const down = names.filter((name) => /^(frozen|crashed|stopped|failed)$/.test(supervisor.info(name)?.state ?? ''));
      const results = await Promise.all(down.map((name) => this.healMember(name)));
      const failed = results.find((result) => !result.ok);
      return failed === undefined || failed.ok ? ok(healed) : failed;
    });
  }

  incident(host: string, incident: Incident | null): Promise<Result<void, LabError>> {
    return this.act(`kapacitor-lab fault incident ${shellWord(host)} ${incident ?? 'none'}`, (running) =>
      Promise.resolve(running.data.incident(host, incident)),
    );
  }

  /** One process's most recent log lines, oldest first. */
  recentLog(name: string): readonly KeptLine[] {
    return this.running?.context.supervisor.recentLog(name) ?? [];
  }

  /** The lab's data source, or null if the lab is not running. */
  get data(): LabData | null {
    return this.running?.data ?? null;
  }

  /**
   * Drops the InfluxDB subscriptions whose only destination is this address, and returns how many were dropped. Fails
   * if the address belongs to one of the lab's members.
   */
  async unsubscribe(destination: string): Promise<Result<number, LabError>> {
    const influx = influxUrl(this.plan);
    if (influx === null) return failure('wrong-state', 'this lab has no InfluxDB');
    const member = this.plan.members.find((one) => apiOf(one) === destination);
    if (member !== undefined)
      return failure('refused', `${destination} belongs to ${member.name}, a member of this lab`);
    const found = await subscriptionsTo(influx, destination);
    if (!found.ok) return failure('unreachable', found.error);
    for (const subscription of found.value) {
      const dropped = await this.act(`influx -execute ${shellWord(dropStatement(subscription))}`, async () => {
        const done = await dropSubscription(influx, subscription);
        return done.ok ? done : failure('refused', done.error);
      });
      if (!dropped.ok) return dropped;
    }
    return ok(found.value.length);
  }

  /**
   * Call this before copying definitions from another Kapacitor into this lab. From then on, the lab sends all its
   * alerts to its own inbox, so that nobody is alerted by both that Kapacitor and the lab. Every member must be
   * running, because each one receives the tasks. `from` is the source's URL, without credentials.
   */
  async prepareImport(from: string): Promise<Result<ImportTarget, LabError>> {
    return this.act(`kapacitor-lab import --from ${shellWord(from)}`, async (running) => {
      const { plan } = running.context;
      if (plan.engine.kind === 'path') return failure('refused', foreignEngineSends(plan.dir));
      const away = this.store.state.members.find(({ process }) => process !== 'running');
      if (away !== undefined)
        return failure('wrong-state', `${away.name} is ${away.process}; kapacitor-lab fault heal brings it back`);
      const kept = await running.redirectAlerts({ keepsAlerts: true });
      if (!kept.ok) return kept;
      return ok({ members: plan.members.map((member) => ({ name: member.name, api: ownerUrl(plan, member.api) })) });
    });
  }

  /**
   * If `isOn` is true, alerts that would leave this computer go to the inbox instead. If false, they go to their real
   * targets again.
   */
  async catchAlerts(isOn: boolean): Promise<Result<void, LabError>> {
    return this.act(`kapacitor-lab inbox ${isOn ? 'on' : 'off'}`, async (running) => {
      const { engine, keepsAlerts } = running.context.plan;
      if (engine.kind === 'path') return failure('refused', foreignEngineCatchesNothing);
      if (keepsAlerts && !isOn)
        return failure('refused', 'this lab holds copied tasks, so none of its alerts may reach the real targets');
      return running.redirectAlerts({ catchesAlerts: isOn });
    });
  }

  /** Inbox deliveries after this sequence number, oldest first. */
  inboxAfter(seq: number): InboxPage {
    return this.running?.inboxAfter(seq) ?? { first: 0, deliveries: [] };
  }

  /** Empties the inbox by hiding all deliveries so far. If `isEmpty` is false, shows them again. */
  async emptyInbox(isEmpty: boolean): Promise<Result<void, LabError>> {
    return this.act(`kapacitor-lab inbox ${isEmpty ? 'empty' : 'restore'}`, (running) => {
      running.emptyInbox(isEmpty);
      return Promise.resolve(ok(undefined));
    });
  }

  /** A GET request to a member's HTTP API. The path is relative to `/kapacitor/v1`. */
  async readApi(name: string, path: string): Promise<Result<HttpAnswer, LabError>> {
    const member = this.plan.members.find((one) => one.name === name);
    if (member === undefined) return failure('not-found', `there is no ${name} in this lab`);
    const answer = await clientOf(this.plan, member).request(path, { timeoutMs: 10_000 });
    return answer.ok ? answer : failure('unreachable', answer.error);
  }

  /**
   * Calls a member's HTTP API with a request that may change something, and records `command` as the equivalent command
   * line. An HTTP error status is returned as a normal response.
   */
  async changeApi(name: string, path: string, call: HttpCall, command: string): Promise<Result<HttpAnswer, LabError>> {
    const send = async ({ context: { plan } }: RunningLab): Promise<Result<HttpAnswer, LabError>> => {
      const member = plan.members.find((one) => one.name === name);
      if (member === undefined) return failure('not-found', `there is no ${name} in this lab`);
      const sent = await clientOf(plan, member).request(path, { ...call, timeoutMs: 30_000 });
      return sent.ok ? sent : failure('unreachable', sent.error);
    };
    return this.act(command, send, (answer) => {
      const read = jsonOf(answer);
      return read.ok ? null : read.error;
    });
  }

  readConfig(name: string): Promise<Result<MemberConfigFile, LabError>> {
    return readConfig(this.plan, this.running, name);
  }

  checkConfig(name: string, text: string): Promise<Result<ConfigCheck, LabError>> {
    return checkConfig(this.plan, name, text);
  }

  /** Applies one configuration at a time, so that a change never takes down several members at once. */
  applyConfig(name: string, text: string): ReturnType<typeof applyConfig> {
    const applied = this.configuring.then(async () =>
      this.act(await applyCommand(this.plan, name, text), (running) => applyConfig(running, name, text)),
    );
    this.configuring = Promise.allSettled([applied]);
    return applied;
  }

  /**
   * Measures how the cluster behaves with different settings (see measurement.ts). This restarts the members, so
   * nothing else may change their configuration files in the meantime.
   */
  measure(order: MeasureOrder): Promise<Result<Measurement, LabError>> {
    const line = measureCommand(order.settings, order.keep);
    const measured = this.configuring.then(() => this.act(line, (running) => measure(running, order)));
    this.configuring = Promise.allSettled([measured]);
    return measured;
  }

  pastMeasurements(): Promise<Measurement[]> {
    return pastMeasurements(this.plan);
  }

  async compare(): Promise<Result<Comparison, LabError>> {
    return this.running === null
      ? failure('wrong-state', 'the lab is not running')
      : ok(await compareMembers(this.running));
  }

  /**
   * Changes the member `order.member` to match the member `order.like`. `order.only` lists the items to change. If it
   * is empty, everything that differs is changed.
   */
  align(order: AlignOrder): Promise<Result<AlignedItem[], LabError>> {
    const { member, like, only } = order;
    return this.act(
      alignCommand(member, like, only),
      (running) => alignMember(running, order),
      (items) => items.find(({ error }) => error !== null)?.error ?? null,
    );
  }

  testAlert(topic: string, name: string): Promise<Result<void, LabError>> {
    return this.act(`kapacitor-lab fault alert ${shellWord(topic)} ${name}`, async (running) => {
      const member = running.context.plan.members.find((one) => one.name === name);
      if (member === undefined) return failure('not-found', `there is no ${name} in this lab`);
      const sent = await sendTestAlert(clientOf(running.context.plan, member), topic, BigInt(Date.now()) * 1_000_000n);
      return sent.ok ? sent : failure('refused', sent.error);
    });
  }

  /** Reads the history of this lab's earlier runs from the journal. */
  past(): Promise<Past> {
    return readPast(labFiles.journal(this.plan.dir));
  }

  /** Follows one member's log, or all members' logs with `*`. Begins with the recent lines, oldest first. */
  followLog(member: string, listener: (line: LogLine) => void): () => void {
    const wants = (name: string): boolean => member === '*' || member === name;
    const names = [...this.plan.members.map(({ name }) => name), 'influxd'].filter(wants);
    const recent = names.flatMap((name) => this.recentLog(name).map((line) => logLine(name, line)));
    for (const line of recent.sort((a, b) => a.at - b.at)) listener(line);
    const wanting = (line: LogLine): void => {
      if (wants(line.member)) listener(line);
    };
    this.listeners.log.add(wanting);
    return () => this.listeners.log.delete(wanting);
  }

  followObservations(listener: (noticed: readonly Noticed[]) => void): () => void {
    this.noticeListeners.add(listener);
    return () => this.noticeListeners.delete(listener);
  }

  private async planAfter(saved: Plan | null, options: PlanOptions): Promise<Result<void, LabError>> {
    const plan = await soundPlan(options, saved);
    if (!plan.ok) return failure('invalid-input', plan.error);
    this.options = options;
    this.show(plan.value);
    updateLab(this, { status: 'planned', steps: [], error: null });
    return ok(undefined);
  }

  private healMember(name: string): Promise<Result<void, LabError>> {
    const state = this.running?.context.supervisor.info(name)?.state;
    return state === 'frozen' ? this.thaw(name) : this.startMember(name);
  }

  /**
   * Returns a successful result if the member's process is already in the requested state, for example because the user
   * double-clicked a button. Otherwise returns null.
   */
  private isAlready(name: string, process: LabMember['process']): Promise<Result<void, LabError>> | null {
    return this.isUp && memberState(this, name)?.process === process ? Promise.resolve(ok(undefined)) : null;
  }

  private fault(fault: ProcessFault, name: string): Promise<Result<void, LabError>> {
    return (
      this.isAlready(name, processAfter[fault]) ??
      this.act(`kapacitor-lab fault ${fault} ${name}`, async ({ context }) => {
        const done = await causeFault(context, name, fault);
        return done.ok ? done : failure(this.wrongMember(name), done.error);
      })
    );
  }

  private wrongMember(name: string): LabError['code'] {
    return memberState(this, name) === undefined ? 'not-found' : 'wrong-state';
  }

  /** Runs an action on the lab, and records when it started and how it ended. `line` is the equivalent CLI command. */
  async act<T>(
    line: string,
    work: (running: RunningLab) => Promise<Result<T, LabError>>,
    /** Extracts an error, such as an HTTP error status, from an otherwise successful result. Null if there is none. */
    faultOf: (value: T) => string | null = () => null,
  ): Promise<Result<T, LabError>> {
    const { running } = this;
    if (running === null || !this.isUp)
      return failure('wrong-state', `the lab is ${this.store.state.lab.status}, not running`);
    // Commands are identified by timestamp, so bump the timestamp if two commands start in the same millisecond.
    const at = Math.max(Date.now(), this.lastCommandAt + 1);
    this.lastCommandAt = at;
    this.store.change({ part: 'command', value: { at, line, outcome: 'running', error: null } });
    const result = await work(running);
    const error = result.ok ? faultOf(result.value) : result.error.message;
    this.store.change({ part: 'command', value: { at, line, outcome: error === null ? 'done' : 'failed', error } });
    running.context.journal.write({ kind: 'command', line, error });
    return result;
  }

  private show(plan: Plan): void {
    this.current = plan;
    // Clears the previous plan's members from the state. The new plan's members are added when they start, and until
    // then appear only in the plan.
    this.store.change(...this.store.state.members.map(({ name }) => ({ part: 'member-gone' as const, name })), {
      part: 'data',
      value: dataShown(plan),
    });
    updateLab(this, { plan: planShown(plan) });
  }

  private logged(name: string, line: KeptLine): void {
    const shown = logLine(name, line);
    for (const listener of this.listeners.log) listener(shown);
  }
}
