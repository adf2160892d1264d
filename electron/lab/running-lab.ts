/**
 * Represents one run of a lab, from the first startup step until its processes have stopped. Each start creates a new
 * `RunningLab`. Anything that outlives a run (plan, state, subscribers) belongs to `Lab`.
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { bytecodeVariable, faultsVariable, linksVariable, storeVariable } from '../../member/api/private-channel.ts';
import { removeMember as removeFromCluster } from '../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import type { InboxPage } from '../contract/inbox.ts';
import type { LeftSubscription } from '../contract/requests.ts';
import { pointsPerSecond } from '../contract/sample-data.ts';
import { clusterIdOf } from '../contract/state.ts';
import { present } from '../../member/base/assert.ts';
import { writeWhole } from '../system/write-whole.ts';
import { enableCommonTasks, saveCommonSetup, writeCommonOptions, type CommonSetup } from './common-setup.ts';
import { causeOf } from './faults/duplicate-cause.ts';
import { FaultBook } from './faults/fault-book.ts';
import { linksOf } from './faults/member-links.ts';
import { addToCluster, formCluster } from './formation.ts';
import { followMovedInbox } from './inbox/moved-inbox.ts';
import { WatchdogLink } from './processes/watchdog-link.ts';
import { DeliveryStore } from './inbox/delivery-store.ts';
import { Inbox } from './inbox/inbox.ts';
import { Journal } from './storage/journal.ts';
import {
  anotherMember,
  apiOf,
  clientOf,
  clusterSettingsIn,
  emptyMember,
  shownUrl,
  ownerUrl,
  planShown,
  runningMembers,
  showFaults,
  showPlan,
  updateLab,
  updateStep,
  type LabContext,
} from './lab-context.ts';
import { LabData } from './data/lab-data.ts';
import { failure, type LabError } from './lab-error.ts';
import { labFiles, savePlan } from './storage/lab-files.ts';
import { ClusterWatch, type Noticed } from '../watch/cluster-watch.ts';
import type { InboxDelivery } from '../watch/alert-log.ts';
import { memberState, nameOf, updateMember } from '../watch/member-state.ts';
import { alertRedirect, inboxUrl, influxUrl } from './provisioning/member-config.ts';
import {
  foreignControl,
  memberSpec,
  readMemberConfig,
  setAsideOldFolder,
  writeLabFiles,
  writeMemberFiles,
} from './processes/member-processes.ts';
import { readEnvironment } from './processes/member-environment.ts';
import { planSteps, portsDetail, stepIds } from './provisioning/plan-steps.ts';
import { ProcessMeter } from './processes/process-meter.ts';
import { portsOf, removeMember, type Plan, type PlannedMember } from './provisioning/plan.ts';
import { releasePorts, reservePorts } from './provisioning/port-book.ts';
import type { Programs } from '../system/programs.ts';
import { applyProfile } from './profile/apply-profile.ts';
import { defineHandlers, defineTasks, readSamples } from './data/samples.ts';
import type { StateStore } from '../watch/state-store.ts';
import { Supervisor, type ProcessEvent } from './processes/supervisor.ts';
import type { KeptLine } from './processes/log-file.ts';
import { engineSurveys } from './engine-surveys.ts';
import { sharesTasks } from './provisioning/member-setting.ts';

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

const folderEveryMs = 2_000;

/** The details that the page shows for a failed step, including the last lines of the relevant log. */
interface StepFailure {
  readonly step: string;
  readonly message: string;
  readonly log: readonly string[];
}

export class RunningLab {
  readonly context: LabContext;
  readonly data: LabData;
  /** The configuration that each member was last started with. */
  readonly startedWith = new Map<string, StartedWith>();
  private readonly options: RunningLabOptions;
  private readonly watch: ClusterWatch;
  private readonly surveys: ReturnType<typeof engineSurveys> | null;
  private readonly folderTimer: NodeJS.Timeout;
  private readonly meter: ProcessMeter;
  private inbox: Inbox | null = null;
  private deliveries: DeliveryStore | null = null;
  private isCancelled = false;

  constructor(options: RunningLabOptions) {
    const { plan, store, programs } = options;
    this.options = options;
    const journal = new Journal({ file: labFiles.journal(plan.dir), onLine: options.onJournal });
    journal.follow(store);
    const watchdog = new WatchdogLink(programs.watchdog, (message) => journal.write({ kind: 'trouble', message }));
    const trueTime = (name: string, at: number): number => this.context.faults.trueTime(name, at, Date.now());
    const supervisor = new Supervisor(watchdog, (event) => this.happened(event), trueTime);
    this.context = {
      store,
      programs,
      journal,
      supervisor,
      watchdog,
      faults: new FaultBook(),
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
    this.folderTimer = setInterval(() => this.lookAtFolder(), folderEveryMs);
    this.meter = new ProcessMeter(
      () => supervisor.infos,
      (value) => store.changeRoutinely({ part: 'processes', value }),
    );
  }

  /** Returns true once the lab is running. On failure, everything is stopped, and the state says which step failed. */
  async bringUp(): Promise<boolean> {
    const { store, plan, journal } = this.context;
    const hasProfile = existsSync(labFiles.pendingProfile(plan.dir));
    journal.write({ kind: 'lab', status: 'starting' });
    this.reservePorts();
    store.change(
      ...plan.members.map((member) => ({
        part: 'member' as const,
        value: memberState(this.context, member.name) ?? emptyMember(member, shownUrl(plan, member.api)),
      })),
    );
    updateLab(this.context, {
      status: 'starting',
      plan: planShown(plan),
      steps: planSteps(plan, hasProfile),
      error: null,
    });
    const failed = await this.runSteps(hasProfile);
    if (failed === null && !this.isCancelled) {
      updateLab(this.context, { status: 'running' });
      journal.write({ kind: 'lab', status: 'running' });
      return true;
    }
    await this.end();
    if (this.isCancelled) this.showNobody();
    if (this.isCancelled) updateLab(this.context, { status: 'planned', steps: [], error: null });
    else if (failed !== null) updateLab(this.context, { status: 'failed', error: { ...failed, log: [...failed.log] } });
    return false;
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
    for (const { name } of plan.members.toReversed()) await supervisor.stop(name, false);
    await supervisor.stop('influxd', false);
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
    this.context.store.change(
      { part: 'links', value: [] },
      { part: 'faults', value: [] },
      { part: 'topics', value: [] },
      { part: 'tasks', value: null },
      { part: 'processes', value: [] },
    );
    updateLab(this.context, { inbox: null });
    // If a scenario has changed the redundancy, restore it. Such a change lasts only while the lab is running.
    const { redundancy } = this.options.plan;
    if (plan.redundancy === redundancy) return;
    this.context.plan = { ...plan, redundancy };
    await savePlan(this.context.plan);
  }

  /**
   * Removes the members from the state once the lab has stopped, so that the page goes back to listing the members in
   * the lab's plan.
   */
  showNobody(): void {
    this.context.store.change(
      ...this.context.store.state.members.map(({ name }) => ({ part: 'member-gone' as const, name })),
    );
  }

  async startMember(name: string): Promise<Result<void, LabError>> {
    const member = this.context.plan.members.find((one) => one.name === name);
    if (member === undefined && name !== 'influxd') return noMember(name);
    const started = member === undefined ? await this.data.startInflux() : await this.start(member);
    return started.ok ? started : failure('member-failed', `${name} did not start: ${started.error}`);
  }

  /** Starts one more member on free ports, and adds it to the cluster. Without a `setup`, it gets the sample tasks. */
  async addMember(member: PlannedMember, setup: CommonSetup | null): Promise<Result<string, LabError>> {
    const plan = { ...this.context.plan, members: [...this.context.plan.members, member] };
    await setAsideOldFolder(plan, member.name);
    const written = await writeMemberFiles(plan, member);
    if (!written.ok) return failure('invalid-input', written.error);
    if (setup !== null) await writeCommonOptions(plan, member, setup);

    this.context.plan = plan;
    await savePlan(plan);
    this.reservePorts();
    this.context.store.change({ part: 'member', value: emptyMember(member, shownUrl(plan, member.api)) });
    showPlan(this.context);
    const started = await this.start(member);
    if (!started.ok) return failure('member-failed', `${member.name} did not start: ${started.error}`);
    const refused = setup === null ? [] : await saveCommonSetup(plan, member, setup);

    const adder = anotherMember(this.context, member.name);
    if (!adder.ok) return adder;
    const added = await addToCluster(this.context, adder.value, member);
    if (!added.ok) {
      const tasks = setup === null ? '' : ', so its tasks are disabled';
      return failure('refused', `${member.name} runs but did not join${tasks}: ${added.error}`);
    }
    if (setup !== null) refused.push(...(await enableCommonTasks(plan, member, setup)));

    // A shared sample would bring back one that was deleted, or replace an edited one, on all members.
    const needsSamples = setup === null && !sharesTasks(plan.settings);
    const defined = needsSamples ? await this.defineSamples([member], false) : ok('');
    // Topics may have new owners now that a member has joined.
    await this.watch.readNow();
    if (refused.length > 0) return failure('refused', `${member.name} joined, but refused ${refused.join('; ')}`);
    return defined.ok ? ok(member.name) : failure('refused', `${member.name} joined, but ${defined.error}`);
  }

  /** Removes the member from the cluster, stops its process and removes it from the lab. */
  async removeMember(name: string): Promise<Result<{ left: LeftSubscription | null }, LabError>> {
    const { plan, supervisor, store, faults } = this.context;
    const shown = memberState(this.context, name);
    if (shown === undefined) return noMember(name);
    if (plan.members.length === 1) return failure('wrong-state', `${name} is the only member of this lab`);
    const other = anotherMember(this.context, name);
    if (!other.ok) return other;
    const hasMates = store.state.members.some((one) => one !== shown && one.clusterId === shown.clusterId);
    if (shown.id !== null && hasMates) {
      const removed = await clientOf(plan, other.value).send(removeFromCluster(shown.id));
      if (!removed.ok) return failure('refused', removed.error.message);
    }
    await supervisor.stop(name, false);
    supervisor.forget(name);
    faults.memberGone(name);
    this.context.plan = removeMember(plan, name);
    await savePlan(this.context.plan);
    this.reservePorts();
    store.change({ part: 'member-gone', name });
    showPlan(this.context);
    this.faultsChanged();
    await this.watch.readNow();
    const gone = plan.members.find((one) => one.name === name);
    if (gone === undefined || influxUrl(plan) === null) return ok({ left: null });
    const hint = `InfluxDB keeps sending to ${name} until its subscription is dropped.`;
    return ok({ left: { hint, destination: apiOf(gone) } });
  }

  /** Changes the plan, and restarts the running members one by one. */
  async restartWith(plan: Plan): Promise<Result<void, LabError>> {
    const changed = await this.changePlan(plan);
    if (!changed.ok) return changed;
    this.reservePorts();
    for (const member of runningMembers(this.context)) {
      await this.context.supervisor.stop(member.name, false);
      const started = await this.start(member);
      if (!started.ok) return failure('member-failed', `${member.name} did not start: ${started.error}`);
    }
    return ok(undefined);
  }

  /** Sends the current faults to the page, and to every member those that it applies itself. */
  faultsChanged(): void {
    for (const member of this.context.plan.members) this.sendFaults(member);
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

  emptyInbox(isEmpty: boolean): void {
    if (this.deliveries === null) return;
    this.deliveries.empty(isEmpty);
    updateLab(this.context, { deliveries: this.deliveries.count });
  }

  /** Reserves all of the lab's ports, including those of members that are down, so that no other lab takes them. */
  private reservePorts(): void {
    const { plan, journal } = this.context;
    const reserved = reservePorts(
      plan.dir,
      portsOf(plan).map(({ port }) => port),
    );
    if (!reserved.ok) journal.write({ kind: 'trouble', message: reserved.error });
  }

  private async runSteps(hasProfile: boolean): Promise<StepFailure | null> {
    const { context } = this;
    const { plan, programs } = context;
    const ports = await this.step(stepIds.ports, async () => {
      const written = await writeLabFiles(plan, programs);
      return written.ok ? ok(portsDetail(plan)) : written;
    });
    const inbox = ports ?? (await this.step(stepIds.inbox, () => this.openInbox()));
    const usesInflux = plan.data.kind === 'spawn' || plan.data.kind === 'url';
    const source = inbox ?? (usesInflux ? await this.step(stepIds.influx, () => this.data.prepare(), 'influxd') : null);
    const members = source ?? first(await Promise.all(plan.members.map((member) => this.stepMember(member))));
    const joined = members ?? (plan.members.length > 1 ? await this.step(stepIds.join, () => this.form()) : null);
    if (joined !== null) return joined;
    if (plan.formerInboxPort !== undefined) await this.followInbox();
    if (hasProfile) return (await this.stepData()) ?? this.step(stepIds.profile, () => applyProfile(this));
    const samples = await this.step(stepIds.samples, () => this.defineSamples(runningMembers(context), true));
    return samples ?? this.stepData();
  }

  /** After a failure the lab still starts, so that the user can repair it. The next start tries again. */
  private async followInbox(): Promise<void> {
    const { plan, journal } = this.context;
    const followed = await followMovedInbox(plan);
    if (!followed.ok)
      return journal.write({
        kind: 'trouble',
        message: `not all handlers have the inbox's new port: ${followed.error}`,
      });
    this.context.plan = { ...plan, formerInboxPort: undefined };
    await savePlan(this.context.plan);
  }

  private async stepData(): Promise<StepFailure | null> {
    const { plan } = this.context;
    if (plan.data.kind === 'none') return null;
    return this.step(stepIds.data, () => {
      this.data.begin();
      return Promise.resolve(ok(plan.data.kind === 'url' ? 'subscribed' : `${pointsPerSecond} points/s`));
    });
  }

  private async stepMember(member: PlannedMember): Promise<StepFailure | null> {
    const id = stepIds.member(member.name);
    const failed = await this.step(
      id,
      async () => {
        const started = await this.start(member);
        return started.ok ? ok(`pid ${memberState(this.context, member.name)?.pid ?? 'unknown'}`) : started;
      },
      member.name,
    );
    if (failed === null) updateStep(this.context, id, { title: `${member.name} is running` });
    return failed;
  }

  private async form(): Promise<Result<string, string>> {
    const onJoined = (name: string) =>
      updateStep(this.context, stepIds.member(name), { title: `${name} is running and has joined` });
    const formed = await formCluster({ context: this.context, watch: this.watch, onJoined });
    return formed.ok ? ok(clusterIdOf(this.context.store.state.members) ?? '') : formed;
  }

  /** Runs one startup step. If the step fails, the log of `process` is shown with the error. */
  private async step(
    id: string,
    work: () => Promise<Result<string, string>>,
    process?: string,
  ): Promise<StepFailure | null> {
    const since = Date.now();
    updateStep(this.context, id, { state: 'running' });
    const result: Result<string, string> = this.isCancelled ? err('cancelled') : await work();
    const ms = Date.now() - since;
    if (result.ok) {
      updateStep(this.context, id, { state: 'done', detail: result.value, ms });
      return null;
    }
    updateStep(this.context, id, { state: 'failed', detail: result.error, ms });
    const log = process === undefined ? [] : this.context.supervisor.recentLog(process, 12).map(({ text }) => text);
    return { step: id, message: result.error, log };
  }

  private async openInbox(): Promise<Result<string, string>> {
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
    updateLab(this.context, { inbox: shownUrl(this.context.plan, port), deliveries: store.count });
    return ok(opened.value.url);
  }

  private async defineSamples(
    members: readonly PlannedMember[],
    withHandlers: boolean,
  ): Promise<Result<string, string>> {
    if (this.context.store.state.exercise !== undefined) return ok('none in an exercise');
    const samples = await readSamples(this.context.programs.resources, present(this.inbox, 'inbox').url);
    for (const member of members) {
      const defined = await defineTasks(samples, clientOf(this.context.plan, member));
      if (!defined.ok) return err(`${member.name}: ${defined.error}`);
    }
    if (!withHandlers) return ok('');
    // Members that do not form a cluster share no handlers, so the handlers must be defined on each of them.
    const isOneCluster = this.context.plan.engine.kind === 'bundled' || foreignControl(this.context.plan) !== null;
    for (const member of isOneCluster ? members.slice(0, 1) : members) {
      const defined = await defineHandlers(samples, clientOf(this.context.plan, member));
      if (!defined.ok) return defined;
    }
    return ok(samples.tasks.map(({ id }) => id).join(', '));
  }

  private async start(member: PlannedMember): Promise<Result<void, string>> {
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
    await writeWhole(labFiles.memberUrls(plan.dir), plan.members.map(({ api }) => `${shownUrl(plan, api)}\n`).join(''));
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
  private lookAtFolder(): void {
    const { plan, store } = this.context;
    const { status, error } = store.state.lab;
    if (status !== 'running' || error !== null || existsSync(plan.dir)) return;
    const message = `The folder of this lab, ${plan.dir}, was deleted. Stop the lab and start it again to get a new one.`;
    updateLab(this.context, { error: { step: 'folder', message, log: [] } });
  }

  private happened(event: ProcessEvent): void {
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
        this.processChanged(event.info);
    }
  }

  private processChanged(info: Extract<ProcessEvent, { kind: 'process' }>['info']): void {
    const { journal, faults, plan } = this.context;
    journal.write({ kind: 'process', process: info });
    const member = plan.members.find(({ name }) => name === info.name);
    if (member === undefined) {
      if (info.state === 'running') faults.processHealed(info.name);
      showFaults(this.context);
      return this.data.processChanged();
    }
    const before = memberState(this.context, info.name)?.process;
    const { pid, state: process, since: processSince, reason } = info;
    const byFault = info.byFault && this.context.store.state.exercise === undefined;
    updateMember(this.context, info.name, (shown) => ({ ...shown, pid, process, processSince, reason, byFault }));
    if (process === 'running') {
      faults.processHealed(info.name);
      if (before === 'frozen') void this.watch.readNow();
      else {
        this.sendFaults(member);
        this.watch.open({ name: member.name, url: ownerUrl(plan, member.api) });
      }
    }
    if (process === 'stopped' || process === 'crashed' || process === 'failed') this.watch.close(info.name);
    showFaults(this.context);
  }

  private sendFaults({ name }: PlannedMember): void {
    this.context.supervisor.send(name, { kind: 'link-faults', ...linksOf(this.context, name) });
    this.context.supervisor.send(name, { kind: 'member-faults', ...this.context.faults.memberFaults(name) });
  }
}

function first(failures: readonly (StepFailure | null)[]): StepFailure | null {
  return failures.find((failed) => failed !== null) ?? null;
}

function noMember(name: string): ReturnType<typeof failure> {
  return failure('not-found', `there is no ${name} in this lab`);
}
