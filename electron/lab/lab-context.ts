/** The context shared by all parts of a lab: its plan, state, processes and journal. */
import type { ApiClient } from '../../member/api/client.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { loadConfig } from '../../member/config/config.ts';
import { isInboxFault } from '../contract/inbox-faults.ts';
import { isMemberFault } from '../contract/member-faults.ts';
import type { Change } from '../contract/notices.ts';
import type { ActiveFault, Lab as LabState, LabMember, LabPlan, PlanStep } from '../contract/state.ts';
import type { FaultRegistry } from './faults/fault-registry.ts';
import type { WatchdogLink } from './processes/watchdog-link.ts';
import type { Journal } from './storage/journal.ts';
import type { LabError } from './lab-error.ts';
import { memberState } from '../watch/member-state.ts';
import { MemberEndpoint } from '../watch/member-endpoint.ts';
import type { Plan, PlannedMember } from './provisioning/plan.ts';
import type { Programs } from '../system/programs.ts';
import type { StateStore } from '../watch/state-store.ts';
import type { Supervisor } from './processes/supervisor.ts';
import { sharesTasks } from './provisioning/member-setting.ts';

export interface LabContext {
  readonly store: StateStore;
  readonly programs: Programs;
  readonly journal: Journal;
  readonly supervisor: Supervisor;
  readonly watchdog: WatchdogLink;
  readonly faults: FaultRegistry;
  /** The cluster-wide settings that each member was last started with. */
  readonly settings: Map<string, ClusterSettings>;
  plan: Plan;
}

type ClusterSettings = Pick<Plan, 'redundancy' | 'delayPerMemberMs'>;

/** Shows the plan with the settings that are in force: the largest that any member has (rule D6). */
export function showPlan(context: Pick<LabContext, 'store' | 'plan' | 'settings'>): void {
  const { plan } = context;
  const members = plan.members.map(({ name }) => ({ ...(context.settings.get(name) ?? plan), name }));

  // A redundancy of 0 means that all members are owners.
  const redundancies = members.map(({ redundancy }) => redundancy);
  const redundancy = redundancies.includes(0) ? 0 : Math.max(...redundancies);
  const delayPerMemberMs = Math.max(...members.map((member) => member.delayPerMemberMs));
  const inForce = { redundancy, delayPerMemberMs };

  // The settings in which some member's own file overrules what the user has chosen for the lab.
  const overruled = (['redundancy', 'delayPerMemberMs'] as const)
    .filter((setting) => inForce[setting] !== plan[setting])
    .map((setting) => ({
      setting,
      chosen: plan[setting],
      by: members.filter((member) => member[setting] === inForce[setting]).map(({ name }) => name),
    }));
  updateLab(context, { plan: { ...planShown(plan), ...inForce, ...(overruled.length > 0 && { overruled }) } });
}

/** Null if the member would refuse this configuration. */
export function clusterSettingsIn(
  file: string | null,
  environment: Readonly<Record<string, string>>,
): ClusterSettings | null {
  const loaded = loadConfig({ file, dataDirWithoutFile: '', environment, flags: {} });
  if (!loaded.ok) return null;
  const { redundancy, 'delay-per-member': delay } = loaded.value.config.alert;
  return { redundancy, delayPerMemberMs: Number(delay / 1_000_000n) };
}

export function updateLab(context: { readonly store: StateStore }, part: Partial<LabState>): void {
  context.store.change({ part: 'lab', value: { ...context.store.state.lab, ...part } });
}

export function updateStep(context: { readonly store: StateStore }, id: string, part: Partial<PlanStep>): void {
  const { steps } = context.store.state.lab;
  updateLab(context, { steps: steps.map((step) => (step.id === id ? { ...step, ...part } : step)) });
}

/** The member's address for writing data. It needs no secret, because every user of this computer may write points. */
export function apiOf(member: PlannedMember): string {
  return `http://127.0.0.1:${member.api}`;
}

/**
 * Returns a member's URL with the lab's secret as the password. The member then accepts the request even if the
 * operating system can't tell it which user is calling.
 */
export function ownerUrl({ secret }: Pick<Plan, 'secret'>, port: number): string {
  return `http://lab:${secret}@127.0.0.1:${port}`;
}

/**
 * The address to show to users and to use in terminals. On Linux it needs no secret, because the kernel identifies the
 * caller.
 */
export function shownUrl(
  plan: Pick<Plan, 'secret'>,
  port: number,
  platform: NodeJS.Platform = process.platform,
): string {
  return platform === 'linux' ? `http://127.0.0.1:${port}` : ownerUrl(plan, port);
}

export function endpointOf(plan: Pick<Plan, 'secret'>, member: PlannedMember): MemberEndpoint {
  return new MemberEndpoint(ownerUrl(plan, member.api));
}

export function clientOf(plan: Pick<Plan, 'secret'>, member: PlannedMember): ApiClient {
  return endpointOf(plan, member).api;
}

/** The members in the lab's plan that are running and responding. */
export function runningMembers(context: Pick<LabContext, 'store' | 'plan'>): PlannedMember[] {
  return context.plan.members.filter(({ name }) => memberState(context, name)?.process === 'running');
}

/** Returns a running member other than the named one, for requests that any member can handle. */
export function anotherMember(context: LabContext, name: string): Result<PlannedMember, LabError> {
  const running = runningMembers(context).filter((member) => member.name !== name);
  const { clusterId } = memberState(context, name) ?? {};

  // A member of the same cluster is best, and then one of any cluster.
  const best =
    running.find((member) => memberState(context, member.name)?.clusterId === clusterId) ??
    running.find((member) => memberState(context, member.name)?.clusterState === 'initialized') ??
    running[0];
  return best === undefined ? err({ code: 'wrong-state', message: `no other member is running` }) : ok(best);
}

/** True if every running member lists exactly the running members as `alive`: `all`, or those of its `own` cluster. */
export function membersAgree(context: LabContext, among: 'all' | 'own' = 'all'): boolean {
  const running = runningMembers(context).map(({ name }) => name);
  const clusterOf = (name: string) => memberState(context, name)?.clusterId;
  return running.every((observer) => {
    const names = running.filter((name) => among === 'all' || clusterOf(name) === clusterOf(observer));
    const alive = memberState(context, observer)?.views.filter(({ status }) => status === 'alive') ?? [];
    return alive.length === names.length && alive.every(({ member }) => names.includes(member));
  });
}

/** The state of a member that has not been started yet. */
export function emptyMember(planned: PlannedMember, api: string): LabMember {
  return {
    name: planned.name,
    id: null,
    pid: null,
    process: 'stopped',
    processSince: Date.now(),
    reason: null,
    byFault: false,
    api,
    rpc: `127.0.0.1:${planned.rpc}`,
    gossip: `127.0.0.1:${planned.gossip}`,
    clusterState: null,
    clusterId: null,
    views: [],
    seenAt: null,
  };
}

/** The plan as the page gets it, without the secret. */
export function planShown(plan: Plan): LabPlan {
  const { name, dir, members, inboxPort, redundancy, delayPerMemberMs, portNotes } = plan;
  const { data, engine, isSandboxed, redirectsOutsideAlerts } = plan;
  const isBundled = engine.kind === 'bundled';

  return {
    name,
    dir,
    members: members.map(({ joinedAs: _id, ...member }) => member),
    ...(plan.isUnjoined === true && { isUnjoined: true }),
    ...(sharesTasks(plan.settings) && { sharesTasks: true }),
    inboxPort,
    ...(plan.formerInboxPort !== undefined && { formerInboxPort: plan.formerInboxPort }),
    redundancy,
    delayPerMemberMs,
    data: data.kind,
    isBundled,
    keepsAlerts: isSandboxed,
    catchesAlerts: redirectsOutsideAlerts,
    portNotes,
  };
}

/** Sends the current faults to the page and the journal. In an exercise they stay hidden, for the student to find. */
export function showFaults(context: LabContext): void {
  if (context.store.state.exercise !== undefined) return;

  const links = context.faults.linkFaults();
  const faults = context.faults.active();
  const changes: Change[] = [{ part: 'faults', value: faults }];
  context.faults.record(Date.now());

  // The journal's `inbox` entry has all faults except those of processes and links, which have their own entries.
  const isInInboxEntry = ({ kind }: ActiveFault): boolean => isInboxFault(kind) || isMemberFault(kind);
  const before = context.store.state.faults.filter(isInInboxEntry);
  const after = faults.filter(isInInboxEntry);
  if (JSON.stringify(after) !== JSON.stringify(before)) context.journal.write({ kind: 'inbox', faults: after });

  if (JSON.stringify(links) !== JSON.stringify(context.store.state.links)) {
    changes.push({ part: 'links', value: links });
    context.journal.write({ kind: 'links', links });
  }
  context.store.change(...changes, ...clockChanges(context));
}

/** Members compare their clocks only now and then. The lab has set them, so it knows at once when they agree again. */
function clockChanges({ store, faults }: LabContext): readonly Change[] {
  const { members } = store.state;
  const aheadOf = ({ name }: LabMember): number => faults.memberFaults(name).clockAheadMs;
  if (members.every((member) => aheadOf(member) === (member.labClockMs ?? 0))) return [];

  return members.map((member) => ({ part: 'member', value: { ...member, labClockMs: aheadOf(member) } }));
}
