/**
 * Represents one run of a lab, from the first startup step until its processes have stopped. Each start creates a new
 * `RunningLab`. Anything that outlives a run (plan, state, subscribers) belongs to `Lab`.
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { bytecodeVariable, faultsVariable, linksVariable, storeVariable } from '../../member/api/private-channel.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { InboxPage } from '../contract/inbox.ts';
import { writeWhole } from '../system/write-whole.ts';
import { causeOf } from './faults/duplicate-cause.ts';
import { FaultRegistry } from './faults/fault-registry.ts';
import { linksOf, sendFaults } from './faults/member-links.ts';
import { recordProcessChange } from './processes/process-changes.ts';
import { WatchdogLink } from './processes/watchdog-link.ts';
import { DeliveryStore } from './inbox/delivery-store.ts';
import { Inbox } from './inbox/inbox.ts';
import { runStartupSteps } from './startup.ts';
import { Journal } from './storage/journal.ts';
import {
  clusterSettingsIn,
  emptyMember,
  shownUrl,
  planShown,
  runningMembers,
  showFaults,
  showPlan,
  updateLab,
  type LabContext,
} from './lab-context.ts';
import { LabData } from './data/lab-data.ts';
import { failure, noSuchMember, type LabError } from './lab-error.ts';
import { labFiles, savePlan } from './storage/lab-files.ts';
import { ClusterWatch, type Noticed } from '../watch/cluster-watch.ts';
import type { InboxDelivery } from '../watch/alert-log.ts';
import { memberState, nameOf, updateMember } from '../watch/member-state.ts';
import { alertRedirect, inboxUrl } from './provisioning/member-config.ts';
import { memberSpec, readMemberConfig, writeMemberFiles } from './processes/member-processes.ts';
import { readEnvironment } from './processes/member-environment.ts';
import { planSteps } from './provisioning/plan-steps.ts';
import { ProcessMeter } from './processes/process-meter.ts';
import { findMember, portsOf, type Plan, type PlannedMember } from './provisioning/plan.ts';
import { releasePorts, reservePorts } from './provisioning/port-registry.ts';
import type { Programs } from '../system/programs.ts';
import type { StateStore } from '../watch/state-store.ts';
import { Supervisor, type ProcessEvent } from './processes/supervisor.ts';
import type { KeptLine } from './processes/log-file.ts';
import { engineSurveys } from './engine-surveys.ts';

export interface RunningLabOptions {
  readonly plan: Plan;
  readonly store: StateStore;
  readonly programs: Programs;
  /** The folder that all labs share, if there is one. */
  readonly home: string | null;
  readonly onNoticed: (noticed: readonly Noticed[]) => void;
  readonly onDelivery: (delivery: InboxDelivery) => void;
  readonly onLog: (name: string, line: KeptLine) => void;
  /** Called with each line of the journal as it is written. */
  readonly onJournal: (line: string) => void;
}

interface StartedWith {
  readonly file: string;
  readonly environment: Readonly<Record<string, string>>;
}

const folderCheckIntervalMs = 2_000;

export class RunningLab {
  readonly context: LabContext;
  readonly data: LabData;
  /** The configuration that each member was last started with. */
  readonly startedWith = new Map<string, StartedWith>();
  readonly watch: ClusterWatch;
  isCancelled = false;
  private readonly options: RunningLabOptions;
  private readonly surveys: ReturnType<typeof engineSurveys> | null;
  private readonly folderTimer: NodeJS.Timeout;
  private readonly meter: ProcessMeter;
  private inbox: Inbox | null = null;
  private deliveries: DeliveryStore | null = null;

  constructor(options: RunningLabOptions) {
    const { plan, store, programs } = options;
    this.options = options;
    const journal = new Journal({ file: labFiles.journal(plan.dir), onLine: options.onJournal });
    journal.follow(store);

    const watchdog = new WatchdogLink(programs.watchdog, (message) => journal.write({ kind: 'trouble', message }));
    const trueTime = (name: string, at: number): number => this.context.faults.trueTime(name, at, Date.now());
    const supervisor = new Supervisor(watchdog, (event) => this.onProcessEvent(event), trueTime);
    this.context = {
      store,
      programs,
      journal,
      supervisor,
      watchdog,
      faults: new FaultRegistry(),
      settings: new Map(),
      plan,
    };

    this.data = new LabData(this.context);
    this.watch = new ClusterWatch({
      store,
      delayPerMemberMs: () => store.state.lab.plan.delayPerMemberMs,
      canAnswer: (name) => memberState(this.context, name)?.process === 'running',
      trueTime,
      causeOf: (record) => causeOf(record, this.context.faults.spans, store.state.members),
      onObservations: (noticed) => {
        journal.writeNoticed(noticed);
        options.onNoticed(noticed);
      },
      onAlerts: (alerts) => journal.write(...alerts.map((alert) => ({ kind: 'alert' as const, alert }))),
    });

    this.surveys = store.state.lab.plan.isBundled ? null : engineSurveys(this.context);
    this.folderTimer = setInterval(() => this.checkFolderExists(), folderCheckIntervalMs);
    this.meter = new ProcessMeter(
      () => supervisor.infos,
      (value) => store.changeRoutinely({ part: 'processes', value }),
    );
  }

  /** Returns true once the lab is running. On failure, everything is stopped, and the state says which step failed. */
  async bringUp(): Promise<boolean> {
    const { plan, journal } = this.context;
    const hasProfile = existsSync(labFiles.pendingProfile(plan.dir));
    journal.write({ kind: 'lab', status: 'starting' });
    this.reservePorts();
    this.showStarting(planSteps(plan, hasProfile));

    const failed = await runStartupSteps(this, hasProfile);
    if (failed === null && !this.isCancelled) {
      updateLab(this.context, { status: 'running' });
      journal.write({ kind: 'lab', status: 'running' });
      return true;
    }

    await this.end();
    if (this.isCancelled) {
      this.hideMembers();
      updateLab(this.context, { status: 'planned', steps: [], error: null });
    } else if (failed !== null) {
      updateLab(this.context, { status: 'failed', error: failed });
    }
    return false;
  }

  private showStarting(steps: ReturnType<typeof planSteps>): void {
    const { store, plan } = this.context;
    const members = plan.members.map(
      (member) => memberState(this.context, member.name) ?? emptyMember(member, shownUrl(plan, member.api)),
    );

    store.change(...members.map((value) => ({ part: 'member' as const, value })));
    updateLab(this.context, { status: 'starting', plan: planShown(plan), steps, error: null });
  }

  /** Cancels startup and kills the lab's processes. The current startup step ends as soon as it notices. */
  cancel(): void {
    this.isCancelled = true;
    this.context.supervisor.killAll();
  }

  /** Stops the members in reverse startup order, then everything else. Nothing is left running. */
  async end(): Promise<void> {
    const { supervisor, watchdog, journal, plan } = this.context;
    clearInterval(this.folderTimer);
    this.meter.close();
    this.data.end();

    for (const { name } of plan.members.toReversed()) await supervisor.stop(name);
    await supervisor.stop('influxd');

    this.watch.dispose();
    this.surveys?.close();
    await this.inbox?.close();
    await this.data.points.close();

    supervisor.killAll();
    await watchdog.close();
    await rm(labFiles.memberUrls(plan.dir), { force: true });
    releasePorts(plan.dir);

    supervisor.closeLogs();
    journal.write({ kind: 'lab', status: 'stopped' });
    journal.close();

    this.showStopped();
  }

  private showStopped(): void {
    this.context.store.change(
      { part: 'links', value: [] },
      { part: 'faults', value: [] },
      { part: 'topics', value: [] },
      { part: 'tasks', value: null },
      { part: 'processes', value: [] },
    );
    updateLab(this.context, { inbox: null });
  }

  /**
   * Removes the members from the state once the lab has stopped, so that the page goes back to listing the members in
   * the lab's plan.
   */
  hideMembers(): void {
    this.context.store.change(
      ...this.context.store.state.members.map(({ name }) => ({ part: 'member-gone' as const, name })),
    );
  }

  async startMember(name: string): Promise<Result<void, LabError>> {
    const member = findMember(this.context.plan, name);
    if (member === undefined && name !== 'influxd') return noSuchMember(name);
    const started = member === undefined ? await this.data.startInflux() : await this.launch(member);
    return started.ok ? started : failure('member-failed', `${name} did not start: ${started.error}`);
  }

  /** Changes the plan, and restarts the running members one by one. */
  async restartWith(plan: Plan): Promise<Result<void, LabError>> {
    const changed = await this.changePlan(plan);
    if (!changed.ok) return changed;

    this.reservePorts();
    for (const member of runningMembers(this.context)) {
      await this.context.supervisor.stop(member.name);
      const started = await this.launch(member);
      if (!started.ok) return failure('member-failed', `${member.name} did not start: ${started.error}`);
    }
    return ok(undefined);
  }

  /** Sends the current faults to the page, and to every member those that it applies itself. */
  faultsChanged(): void {
    for (const member of this.context.plan.members) sendFaults(this.context, member.name);
    showFaults(this.context);
  }

  /**
   * Changes which alerts go to the inbox. The change is saved for later restarts. It is also sent to the running
   * members right away, so that it takes effect before any definitions are copied into the lab.
   */
  async redirectAlerts(
    part: Partial<Pick<Plan, 'isSandboxed' | 'isSandboxLiftable' | 'redirectsOutsideAlerts' | 'productionInflux'>>,
  ): Promise<Result<void, LabError>> {
    const plan: Plan = { ...this.context.plan, ...part };
    const changed = await this.changePlan(plan);
    if (!changed.ok) return changed;

    for (const { name } of plan.members)
      this.context.supervisor.send(name, { kind: 'redirect-alerts', ...alertRedirect(plan) });
    return ok(undefined);
  }

  /** The members' files are written first, because an edited file is updated by comparing with the saved plan. */
  private async changePlan(plan: Plan): Promise<Result<void, LabError>> {
    for (const member of plan.members) {
      const written = await writeMemberFiles(plan, member);
      if (!written.ok) return failure('invalid-input', written.error);
    }

    await savePlan(plan);
    this.context.plan = plan;
    showPlan(this.context);
    return ok(undefined);
  }

  inboxAfter(seq: number): InboxPage {
    return this.deliveries?.after(seq) ?? { first: 0, deliveries: [] };
  }

  setInbox({ isEmpty }: { readonly isEmpty: boolean }): void {
    if (this.deliveries === null) return;
    this.deliveries.empty(isEmpty);
    this.showInbox(this.deliveries);
  }

  showWholeInbox(): void {
    if (this.deliveries === null) return;
    this.deliveries.showAll();
    this.showInbox(this.deliveries);
  }

  private showInbox({ count, hidden }: DeliveryStore): void {
    updateLab(this.context, { deliveries: count, hiddenDeliveries: hidden });
  }

  /** Reserves all of the lab's ports, including those of members that are down, so that no other lab takes them. */
  reservePorts(): void {
    const { plan, journal } = this.context;
    const ports = portsOf(plan).map(({ port }) => port);
    const reserved = reservePorts(plan.dir, ports);
    if (!reserved.ok) journal.write({ kind: 'trouble', message: reserved.error });
  }

  /** Returns the inbox's URL. */
  async openInbox(): Promise<Result<string, string>> {
    const { dir, inboxPort: port, secret } = this.context.plan;
    const store = new DeliveryStore(labFiles.inbox(dir), (deliveries) =>
      this.context.store.changeRoutinely({ part: 'lab', value: { ...this.context.store.state.lab, deliveries } }),
    );

    const opened = await Inbox.open({
      port,
      secret,
      store,
      writes: this.data.points.address,
      faultOf: (id) => this.context.faults.inboxFault(id === null ? null : nameOf(this.context)(id)),
      onDelivery: (delivery) => {
        this.watch.delivered(delivery);
        this.options.onDelivery(delivery);
      },
    });
    if (!opened.ok) return opened;

    this.inbox = opened.value;
    this.deliveries = store;
    updateLab(this.context, { inbox: shownUrl(this.context.plan, port) });
    this.showInbox(store);
    return ok(opened.value.url);
  }

  /** Starts a member's process, with its current configuration and faults. */
  async launch(member: PlannedMember): Promise<Result<void, string>> {
    const { plan, programs } = this.context;
    const environment = readEnvironment(plan, member).variables;
    const { home } = this.options;
    const cacheFolder = home !== null && existsSync(home) ? home : plan.dir;
    const fromLab = {
      [bytecodeVariable]: labFiles.bytecode(cacheFolder),
      [storeVariable]: inboxUrl(plan),
      [linksVariable]: JSON.stringify(linksOf(this.context, member.name)),
      [faultsVariable]: JSON.stringify(this.context.faults.memberFaults(member.name)),
    };

    const spec = memberSpec(plan, member, programs, { ...environment, ...fromLab });
    if (!spec.ok) return spec;

    const { cwd } = spec.value;
    if (!existsSync(cwd)) return err(`its folder ${cwd} was deleted. Stop the lab and start it again.`);

    const file = (await readMemberConfig(plan, member.name)) ?? '';
    this.startedWith.set(member.name, { file, environment });
    const urls = plan.members.map(({ api }) => `${shownUrl(plan, api)}\n`);
    await writeWhole(labFiles.memberUrls(plan.dir), urls.join(''));

    const started = await this.context.supervisor.start(spec.value);
    // Until the member runs, the others go by the settings that it had before.
    if (started.ok) this.context.settings.set(member.name, clusterSettingsIn(file, environment) ?? plan);
    showPlan(this.context);
    return started;
  }

  /**
   * Checks whether the lab's folder was deleted, and reports it. Members keep running without their files, so the
   * deletion would otherwise go undetected.
   */
  private checkFolderExists(): void {
    const { plan, store } = this.context;
    const { status, error } = store.state.lab;
    if (status !== 'running' || error !== null || existsSync(plan.dir)) return;
    const message = `The folder of this lab, ${plan.dir}, was deleted. Stop the lab and start it again to get a new one.`;
    updateLab(this.context, { error: { step: 'folder', message, log: [] } });
  }

  private onProcessEvent(event: ProcessEvent): void {
    switch (event.kind) {
      case 'log':
        this.options.onLog(event.name, event.line);
        return;
      case 'listening':
        updateMember(this.context, event.name, (member) => ({
          ...member,
          id: event.message.memberId,
          clusterId: event.message.clusterId,
        }));
        return;
      case 'process':
        recordProcessChange(this, event.info);
    }
  }
}
