/**
 * A remote cluster, reached through its members' addresses. One address is enough if that member can list the others.
 * If a member does not respond, its last values are kept, a probe determines the cause, and the member is retried with
 * backoff. Sends only GET requests.
 */
import type { ClusterView } from '../../member/api/cluster-routes.ts';
import { getCluster, getClusterView } from '../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { ApiError, ApiResult, Audit } from '../../member/api/client.ts';
import type { ReachedMember } from '../deploy/server/reached-member.ts';
import { ClusterWatch, quickRead, type Noticed } from '../watch/cluster-watch.ts';
import type { Access } from '../watch/http-call.ts';
import { MemberEndpoint } from '../watch/member-endpoint.ts';
import { memberState, nameOf, updateMember } from '../watch/member-state.ts';
import { withClusterView } from '../watch/member-views.ts';
import type { StateStore } from '../watch/state-store.ts';
import {
  failedStep,
  type ConnectionSecrets,
  type ConnectionSettings,
  type FoundMember,
  type ProbeReport,
  type Detour,
} from '../contract/connections.ts';
import type { ConnectionState, LabMember } from '../contract/state.ts';
import { isTransientError, pollingClient, retryingClient } from '../watch/api-transport.ts';
import { accessTo, settingsFor } from './access.ts';
import { ForeignTopics } from './foreign-topics.ts';
import { balancerCause, isOwnAddress, otherAnswer } from './load-balancer.ts';
import { nameFor } from './member-names.ts';
import { probe } from './probe/probe.ts';
import { proxyDetour } from './proxy-detour.ts';
import type { RemoteMembers } from './remote-comparison.ts';
import type { RemoteLogs } from './remote-logs.ts';
import { TunnelKeeper } from './ssh/tunnel-keeper.ts';
import { fetchVendorList } from './vendor-list.ts';

/** How often to check whether a member without cluster routes, such as Kapacitor 1.5.4, still responds. */
const foreignEveryMs = 5_000;
const firstRetryMs = 1_000;
const lastRetryMs = 30_000;
/**
 * The assumed delay before the next owner takes over an alert. It is used only for display. The actual delay is in the
 * members' configuration, which is not read here.
 */
const usualDelayPerMemberMs = 10_000;

export interface RemoteOptions {
  /** How long each step of a probe may take. */
  readonly stepLimitMs?: number;
  readonly settings: ConnectionSettings;
  readonly secrets: ConnectionSecrets;
  readonly store: StateStore;
  readonly onNoticed: (noticed: readonly Noticed[]) => void;
  /** Is told which members are ours, so that it can follow their logs. */
  readonly logs?: RemoteLogs;
  /** Called with the cluster's members whenever they differ from `settings.found` or from the last call. */
  readonly onFound?: (members: readonly FoundMember[]) => void;
}

/** One address of the cluster, and how the attempts to reach it have gone. */
interface RemoteMember {
  readonly name: string;
  readonly url: string;
  /** The entered address through which it was found. It gets that one's login, and no other. */
  readonly via: string;
  /** True for a remembered member, until it has confirmed that it is still in the cluster `listedIn`. */
  isRecalled: boolean;
  access: Required<Access> | null;
  detour: Detour;
  report: ProbeReport | null;
  /** True if the member responds but has no member list, like Kapacitor 1.5.4. Null until this is known. */
  isForeign: boolean | null;
  /** Why the last read of its member list has failed. Null if it has succeeded. */
  listError: ApiError | null;
  /**
   * Whether to try InfluxData's `kapacitorctl member list` if this member's API has no cluster routes. Becomes false
   * once that command has failed too.
   */
  hasVendorList: boolean;
  /** The latest member list that this member returned. Null while the member is not responding. */
  view: ClusterView | null;
  /** The ID of the cluster in which it was first listed beside others. Null if it has always been alone. */
  listedIn: string | null;
  failures: number;
  nextTryAt: number | null;
  timer: NodeJS.Timeout | null;
  probing: Promise<void> | null;
}

/** Starts to connect at once, and keeps the state store up to date until it is closed. */
export class RemoteCluster {
  private readonly options: RemoteOptions;
  private readonly members = new Map<string, RemoteMember>();
  /** The entered addresses at which several members have answered. */
  private readonly balancers = new Set<string>();
  private readonly watch: ClusterWatch;
  private readonly topics = new ForeignTopics();
  private readonly tunnel: TunnelKeeper | null;
  private remembered: readonly FoundMember[];
  private eventsOneIn = 1;
  private isClosed = false;

  constructor(options: RemoteOptions) {
    const { store, settings, secrets, onNoticed } = options;
    this.options = options;
    this.remembered = settings.found ?? [];
    this.tunnel =
      settings.tunnel === null
        ? null
        : new TunnelKeeper(settings.tunnel, secrets.tunnelPassword ?? null, () => this.handleTunnelChange());

    this.watch = new ClusterWatch({
      store,
      delayPerMemberMs: () => usualDelayPerMemberMs,
      canAnswer: (name) => this.isRunning(name),
      causeOf: () => null,
      onObservations: onNoticed,
      onAlerts: () => undefined,
      isAnswerOf: (name, view) => this.isAnswerOf(name, view),
      onView: (name, view) => this.handleView(name, view),
      onSampling: (oneIn) => {
        this.eventsOneIn = oneIn;
        this.showReach();
      },
    });

    // Remove members left over from an earlier connection. Otherwise they would count as known and never be watched.
    for (const { name } of store.state.members) store.change({ part: 'member-gone', name });
    for (const url of settings.urls) this.add(url, url);
  }

  /** Retries the tunnel and all members now. Resolves when each has responded or failed. */
  async probeNow(): Promise<void> {
    this.tunnel?.reopen();
    await Promise.all([...this.members.values()].map((member) => this.tryNow(member)));
  }

  /** Probes each unreachable member once more. A command calls this before it gives a member up. */
  async retryUnreachable(): Promise<void> {
    const members = [...this.members.values()];
    const unreachable = members.filter(({ name }) => memberState(this.options, name)?.process === 'unreachable');
    if (unreachable.length === 0) return;

    // The probe that has just failed may not have ended yet, and `tryNow` would only join it.
    for (const { probing } of unreachable) await probing;

    this.tunnel?.reopen();
    await Promise.all(unreachable.map((member) => this.tryNow(member)));
  }

  /**
   * True once every member's state is known: either it is unreachable, or it is running and we know whether its API
   * provides a member list.
   */
  get isKnown(): boolean {
    const { store } = this.options;
    return [...this.members.values()].every(({ name, isForeign }) => {
      const process = memberState({ store }, name)?.process;
      return process === 'unreachable' || (process === 'running' && isForeign !== null);
    });
  }

  /** True once the member responds without a member list, as an original does. See also `doubtAbout`. */
  isForeign(name: string): boolean {
    return this.members.get(name)?.isForeign === true;
  }

  /** Why a member that counts as foreign may be one of ours after all. Null if its own answer has settled that. */
  doubtAbout(name: string): string | null {
    const error = this.members.get(name)?.listError;
    if (!this.isForeign(name) || !error || !isTransientError(error)) return null;

    return `it does not say whether it is in a cluster: ${error.message}`;
  }

  /** Reads the members' reports and the topics' owners at once. */
  readNow(): Promise<void> {
    return this.watch.readNow();
  }

  /** Resolves when the member's first probe has ended. Until then, it has no endpoint with a CA, login or tunnel. */
  async untilProbed(name: string): Promise<void> {
    const member = this.members.get(name);
    if (member?.report === null) await member.probing;
  }

  /** The way to one member. Null if there is no such member, or if the tunnel has not reached it yet. */
  endpoint(name: string): MemberEndpoint | null {
    const member = this.members.get(name);
    if (member === undefined) return null;

    // Outside the tunnel, an address such as `localhost:9092` belongs to another server.
    if (member.access === null && this.tunnel !== null) return null;

    return new MemberEndpoint(member.url, member.access ?? {});
  }

  /** An endpoint whose streams can't use up the sockets that watch the member. Null unless the member responds. */
  separateEndpoint(name: string): MemberEndpoint | null {
    const member = this.members.get(name);
    if (member === undefined || !this.isRunning(name)) return null;

    const { agent, headers } = this.newAccess(member);
    return new MemberEndpoint(member.url, { agent, headers: { ...headers, connection: 'close' } });
  }

  /** Finds a member by its name, by the `host:port` that is used for it, or by the one that its cluster lists. */
  nameAt(address: string): string | undefined {
    const members = [...this.members.values()];

    const listed = members.flatMap(({ view }) => view?.members ?? []).find(({ api }) => api === address);
    const byListedId = this.options.store.state.members.find(({ id }) => id === listed?.id);
    if (byListedId !== undefined) return byListedId.name;

    const member = this.members.get(address) ?? members.find(({ url }) => new URL(url).host === address);
    return member?.name;
  }

  /** The way to another server in the cluster's network. */
  async detourTo(url: string): Promise<Result<Detour, string>> {
    if (this.tunnel === null) return this.options.settings.usesProxy === true ? proxyDetour(url) : ok(null);

    const entrance = await this.tunnel.entranceTo(url);
    return entrance.ok ? entrance : err(entrance.error.cause);
  }

  /**
   * Returns an API client for each reachable member, and the names of the others. Every change that the clients
   * send goes through the member's audit.
   */
  reached(auditOf: (name: string) => Audit): RemoteMembers {
    const reached: ReachedMember[] = [];
    for (const { name, url, access } of this.members.values()) {
      if (access === null || !this.isRunning(name)) continue;

      const api = retryingClient(url, { ...access, audit: auditOf(name) });
      if (api.ok) reached.push({ name, api: api.value });
    }

    const shownMembers = this.options.store.state.members;
    const running = shownMembers.filter(({ process }) => process === 'running');
    const away = shownMembers
      .filter(({ name }) => reached.every((member) => member.name !== name))
      .map(({ name }) => name);
    const clusters = new Set(running.map(({ clusterId }) => clusterId));
    return { reached, away, isCluster: clusters.size === 1 && !clusters.has(null) };
  }

  close(): void {
    this.isClosed = true;
    this.watch.dispose();

    for (const { name, timer, access } of this.members.values()) {
      this.options.logs?.close(name);
      if (timer !== null) clearTimeout(timer);
      access?.agent.destroy();
    }
    this.tunnel?.close();
  }

  private isRunning(name: string): boolean {
    return memberState(this.options, name)?.process === 'running';
  }

  /** Whether the member has been dropped, or the connection closed. Check this after each wait. */
  private isGone(member: RemoteMember): boolean {
    return this.isClosed || this.members.get(member.name) !== member;
  }

  private add(url: string, via: string, recalled?: FoundMember): void {
    const name = nameFor(url, [...this.members.keys()]);
    const member: RemoteMember = {
      name,
      url,
      via,
      isRecalled: recalled !== undefined,
      access: null,
      detour: null,
      report: null,
      isForeign: null,
      listError: null,
      hasVendorList: true,
      view: null,
      listedIn: recalled?.clusterId ?? null,
      failures: 0,
      nextTryAt: null,
      timer: null,
      probing: null,
    };

    this.members.set(name, member);
    this.options.store.change({ part: 'member', value: { ...unknownMember(name, url), id: recalled?.id ?? null } });
    void this.tryNow(member);
  }

  private tryNow(member: RemoteMember): Promise<void> {
    member.probing ??= this.tryToReach(member).finally(() => {
      member.probing = null;
    });
    return member.probing;
  }

  private async tryToReach(member: RemoteMember): Promise<void> {
    if (member.timer !== null) clearTimeout(member.timer);
    member.timer = null;

    const detour = await this.detourTo(member.url);
    if (this.isGone(member)) return;
    if (!detour.ok) {
      const step = { id: 'tunnel', state: 'failed', detail: this.tunnel?.failure?.text ?? '', ms: null } as const;
      member.report = { url: member.url, at: Date.now(), steps: [step], cause: detour.error, version: null };
      return this.retry(member);
    }

    if (JSON.stringify(detour.value) !== JSON.stringify(member.detour)) member.access = null;
    member.detour = detour.value;

    const { url } = member;
    const report = this.withBalancer(member, await this.probeMember(member));
    if (this.isGone(member)) return;

    member.report = report;
    if (report.cause !== null && failedStep(report) !== 'login') this.recall(member);

    // A reopened tunnel has new local addresses. In that case `access` was cleared above, so `wasUp` is false and the
    // member is watched again at its new address.
    const wasUp = member.access !== null && this.isRunning(member.name);
    this.showProcess(member, report.cause === null ? 'running' : 'unreachable', report.cause);
    if (report.cause !== null) return this.retry(member);

    member.failures = 0;
    member.nextTryAt = null;
    this.showReach();

    if (wasUp) {
      if (member.isForeign !== false) await this.readForeign(member);
      return;
    }

    member.access ??= this.newAccess(member);
    this.watch.open({ name: member.name, url, access: member.access });
  }

  /** Says why the member is not reached at the address that the user has entered. A member may list that very address. */
  private withBalancer({ url, via }: RemoteMember, report: ProbeReport): ProbeReport {
    const isUsable = report.cause === null && !this.balancers.has(url);
    if (isUsable || !this.balancers.has(via)) return report;

    return { ...report, cause: `${balancerCause(via)} ${report.cause ?? 'This member lists no other.'}` };
  }

  /** Whether an answer is that of the member with this name. An address at which several answer is replaced by theirs. */
  private async isAnswerOf(name: string, view: ClusterView): Promise<boolean> {
    const member = this.members.get(name);
    if (member === undefined) return false;
    if (member.url !== member.via || isOwnAddress(member.url, view)) return true;

    const id = view['member-id'];
    const knownId = memberState(this.options, name)?.id ?? id;
    // A new ID may be that of a member that has replaced the old one. Only that of a known member proves anything.
    if (id !== knownId && this.options.store.state.members.some((other) => other.id === id)) {
      this.replaceBalancer(member, [view]);
      return false;
    }
    if (id === member.view?.['member-id']) return true;

    const other = await otherAnswer(new MemberEndpoint(member.url, member.access ?? {}).api, id);
    if (this.isGone(member)) return false;

    if (other !== null) this.replaceBalancer(member, [view, other]);
    return other === null;
  }

  /** The members are added first, so that none gets the balancer's name, and with it what has been read there. */
  private replaceBalancer(balancer: RemoteMember, views: readonly ClusterView[]): void {
    const { name, url } = balancer;
    this.balancers.add(url);
    updateMember(this.options, name, () => unknownMember(name, url));

    for (const view of views) this.addListed(balancer, view.members);
    this.drop(name);
  }

  private newAccess({ url, via, detour }: RemoteMember): Required<Access> {
    return accessTo(url, settingsFor(via, this.options.settings), this.options.secrets, detour);
  }

  /** Probes a member. A remembered one is dropped if its address now belongs to another cluster. */
  private async probeMember(member: RemoteMember): Promise<ProbeReport> {
    const { url, via, detour } = member;
    const { settings, secrets } = this.options;
    const report = await probe({
      url,
      settings: settingsFor(via, settings),
      secrets,
      detour,
      stepLimitMs: this.options.stepLimitMs,
    });
    if (report.cause !== null || !member.isRecalled) return report;

    const access = this.newAccess(member);
    const view = await pollingClient(url, access).send(getCluster(['cluster-id']), quickRead);
    access.agent.destroy();
    if (!view.ok)
      return { ...report, cause: `It does not say whether it is still in this cluster: ${view.error.message}` };

    if (view.value['cluster-id'] === member.listedIn) member.isRecalled = false;
    else if (!this.isClosed) this.drop(member.name);
    return report;
  }

  /** If an entered address is down from the start, this adds the members that were found through it the last time. */
  private recall(entered: RemoteMember): void {
    if (entered.listedIn !== null || memberState(this.options, entered.name)?.seenAt !== null) return;

    for (const earlier of this.remembered.filter(({ via }) => via === entered.url)) {
      const { members } = this.options.store.state;
      entered.listedIn = earlier.clusterId;
      if (members.some(({ id }) => id === earlier.id)) continue;

      if (earlier.url === entered.url)
        updateMember(this.options, entered.name, (shown) => ({ ...shown, id: earlier.id }));
      else if (members.every(({ api }) => api !== earlier.url)) this.add(earlier.url, earlier.via, earlier);
    }
  }

  /** Reports the cluster's members through `onFound`, once all are known and whenever they change. */
  private remember(): void {
    const members: FoundMember[] = [];
    for (const { name, url, via, view, listedIn } of this.members.values()) {
      const id = memberState(this.options, name)?.id;
      const clusterId = listedIn ?? view?.['cluster-id'];
      if (id && clusterId) members.push({ url, id, clusterId, via });
    }
    if (!this.isKnown || JSON.stringify(members) === JSON.stringify(this.remembered)) return;

    this.remembered = members;
    this.options.onFound?.(members);
  }

  /** Called when the probe succeeds but the member list can't be read. Such a member probably has no cluster routes. */
  private async readForeign(member: RemoteMember): Promise<void> {
    const endpoint = new MemberEndpoint(member.url, member.access ?? {});
    if (member.isForeign === null) {
      const answer = await endpoint.api.send(getClusterView, quickRead);
      if (this.isGone(member)) return;
      if (answer.ok) {
        if (!(await this.isAnswerOf(member.name, answer.value))) return;

        this.showView(member, answer.value);
        this.handleView(member.name, answer);
        return;
      }

      member.listError = answer.error;
      // Don't fill the member's log with requests for routes that it doesn't have.
      if (answer.error.code === 'not-found') this.watch.close(member.name);
    }

    const [view] = await Promise.all([
      member.hasVendorList ? fetchVendorList(endpoint) : null,
      this.topics.read(member.name, endpoint.api),
    ]);
    if (this.isGone(member)) return;

    member.isForeign = true;
    member.hasVendorList = view !== null;
    this.tryAgainIn(member, foreignEveryMs);
    const { store } = this.options;
    const topics = this.topics.merged();
    if (JSON.stringify(topics) !== JSON.stringify(store.state.topics)) store.change({ part: 'topics', value: topics });

    if (view !== null) {
      this.showView(member, view);
      this.discover(member, view);
    }
    this.showReach();
  }

  private showView({ name }: RemoteMember, view: ClusterView): void {
    updateMember(this.options, name, (shown) => withClusterView(shown, view, nameOf(this.options), Date.now()));
  }

  /** Shows the member as unreachable, and schedules the next probe with backoff. */
  private retry(member: RemoteMember): void {
    // The member may be running a different version when it responds again.
    member.isForeign = null;
    member.hasVendorList = true;
    member.view = null;
    this.watch.close(member.name);
    this.options.logs?.close(member.name);
    this.showProcess(member, 'unreachable', member.report?.cause ?? null);

    const waitMs = Math.min(lastRetryMs, firstRetryMs * 2 ** member.failures);
    member.nextTryAt = Date.now() + waitMs;
    this.tryAgainIn(member, waitMs);
    member.failures += 1;
    this.showReach();
  }

  private tryAgainIn(member: RemoteMember, ms: number): void {
    if (this.isClosed) return;
    if (member.timer !== null) clearTimeout(member.timer);
    member.timer = setTimeout(() => void this.tryNow(member), ms);
  }

  /** Called after each attempt to read a member's list. A failed attempt triggers a probe to determine the cause. */
  private handleView(name: string, view: ApiResult<ClusterView>): void {
    const member = this.members.get(name);
    if (member === undefined) return;

    member.listError = view.ok ? null : view.error;
    if (view.ok) {
      const wasOurs = member.isForeign === false;
      member.isForeign = false;
      // This comes first: after any change of the state, a command may take the members that it knows for all.
      this.discover(member, view.value);
      if (!wasOurs) this.showReach();
      if (member.access !== null) this.options.logs?.confirm(name, new MemberEndpoint(member.url, member.access));
      this.remember();
    } else {
      this.options.logs?.close(name);
      if (member.probing === null && member.timer === null) this.tryAgainIn(member, 0);
    }
  }

  /** Brings the connection's members in line with the list that one of them has returned. */
  private discover(asked: RemoteMember, view: ClusterView): void {
    this.dropDuplicates(asked, view);
    if (!this.members.has(asked.name)) return;

    const others = view.members.filter(({ id }) => id !== view['member-id']);
    this.addListed(asked, others);
    asked.view = view;
    this.dropRemoved();
  }

  /** If several addresses lead to one member, the first stays. The user's addresses come first, however slow they are. */
  private dropDuplicates(asked: RemoteMember, view: ClusterView): void {
    const askedId = view['member-id'];
    const listedAddress = view.members.find(({ id }) => id === askedId)?.api ?? '';
    const listedUrl = `${new URL(asked.url).protocol}//${listedAddress}`;

    const sameMember = [...this.members.values()].filter((other) => {
      const id = memberState(this.options, other.name)?.id ?? null;
      if (other === asked || id === askedId) return true;

      const wasEntered = this.options.settings.urls.includes(other.url);
      return id === null && !wasEntered && other.url === listedUrl;
    });

    for (const duplicate of sameMember.slice(1)) this.drop(duplicate.name);
  }

  private addListed(asked: RemoteMember, members: ClusterView['members']): void {
    const { store } = this.options;
    const { protocol } = new URL(asked.url);
    // Members list each other in random order, but the UI and rollouts need a stable order.
    const listed = members.toSorted((a, b) => a.api.localeCompare(b.api, 'en', { numeric: true }));

    for (const { id, api } of listed) {
      if (store.state.members.some((member) => member.id === id)) continue;

      const url = `${protocol}//${api}`;
      const isWatched = [...this.members.values()].some((member) => member.url === url);
      if (!isWatched && URL.canParse(url)) this.add(url, asked.via);

      // A member that is down can't give its ID, and would not be recognized in the others' lists.
      const unnamed = store.state.members.find((member) => member.api === url && member.id === null);
      if (unnamed !== undefined) updateMember(this.options, unnamed.name, (shown) => ({ ...shown, id }));
    }
  }

  /** Drops members that their cluster no longer lists. Dead members are still listed, so they stay. */
  private dropRemoved(): void {
    const views = [...this.members.values()].flatMap(({ view }) => view ?? []);
    for (const member of this.members.values()) {
      const id = memberState(this.options, member.name)?.id;
      const listsIt = ({ members }: ClusterView): boolean =>
        members.some((listed) => listed.id === id || member.url.endsWith(`//${listed.api}`));
      member.listedIn ??= views.find((view) => view.members.length > 1 && listsIt(view))?.['cluster-id'] ?? null;

      // Only the lists from the member's original cluster count. A removed member still lists itself, but under a new
      // cluster ID.
      const ofCluster = views.filter((view) => view['cluster-id'] === member.listedIn);
      if (ofCluster.length > 0 && !ofCluster.some(listsIt)) this.drop(member.name);
    }
  }

  private drop(name: string): void {
    const member = this.members.get(name);
    if (member === undefined) return;
    if (member.timer !== null) clearTimeout(member.timer);

    this.members.delete(name);
    this.topics.forget(name);
    this.watch.close(name);
    this.options.logs?.close(name);
    member.access?.agent.destroy();
    this.options.store.change({ part: 'member-gone', name });
    this.showReach();
  }

  private handleTunnelChange(): void {
    if (this.isClosed) return;
    this.showReach();
    if (this.tunnel?.failure === null) void this.probeNow();
  }

  private showProcess({ name, report }: RemoteMember, process: LabMember['process'], reason: string | null): void {
    updateMember(this.options, name, (shown) => {
      const isSameProcess = shown.process === process;
      if (isSameProcess && shown.reason === reason && process !== 'running') return shown;

      const processSince = isSameProcess ? shown.processSince : Date.now();
      const seenAt = process === 'running' ? Date.now() : shown.seenAt;
      const { isProtected: _before, ...rest } = shown;
      return { ...rest, process, reason, processSince, seenAt, ...(report?.isProtected && { isProtected: true }) };
    });
  }

  /** What the page can't show, because all responding servers are originals. While that is unknown, it stays as it was. */
  private lacks(): ConnectionState['lacks'] {
    const shownMembers = this.options.store.state.members;
    const running = [...this.members.values()].filter(({ name }) => this.isRunning(name));
    if (running.some(({ isForeign }) => isForeign === false)) return [];

    const isUnknown = running.length === 0 || running.some(({ isForeign }) => isForeign === null);
    if (isUnknown) return this.options.store.state.connection?.lacks ?? [];

    const hasList = shownMembers.some(({ process, clusterState }) => process === 'running' && clusterState !== null);
    return hasList ? ['alerts'] : ['members', 'alerts'];
  }

  private showReach(): void {
    const value: ConnectionState = {
      settings: this.options.settings,
      reach: Array.from(this.members.values(), ({ name, url, report, nextTryAt, isForeign }) => ({
        member: name,
        url,
        report,
        nextTryAt,
        isOurs: isForeign === false,
      })),
      lacks: this.lacks(),
      eventsOneIn: this.eventsOneIn,
      rollout: this.options.store.state.connection?.rollout ?? null,
      tunnel: this.tunnel?.failure ?? null,
    };
    this.options.store.change({ part: 'connection', value });
  }
}

function unknownMember(name: string, url: string): LabMember {
  return {
    name,
    id: null,
    pid: null,
    process: 'starting',
    processSince: Date.now(),
    reason: null,
    byFault: false,
    api: url,
    rpc: '',
    gossip: '',
    clusterState: null,
    clusterId: null,
    views: [],
    seenAt: null,
  };
}
