/**
 * Gives this process's pages access to one remote cluster. The cluster is watched while a page shows it or a rollout is
 * running. A read-only connection rejects every call that would change the cluster, regardless of the caller.
 */
import { dirname } from 'node:path';
import { awayWords } from '../../contract/member-names.ts';
import type { BacktestJob, BacktestNotice } from '../../contract/jobs/backtest.ts';
import { intendedPath } from '../../../member/api/paths.ts';
import { intention } from '../../../member/api/task-health.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { maskedText } from '../../../member/base/secrets/find-secrets.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import { parseJson } from '../../../member/base/files/text-checks.ts';
import { changeLog } from '../../connections/change-log.ts';
import { readRaised } from '../../connections/raised-alerts.ts';
import { ReadBudget } from '../../connections/read-budget.ts';
import { readFromInflux } from '../../connections/recent-data.ts';
import { RemoteCluster } from '../../connections/remote-cluster.ts';
import { alignRemote, compareRemote, type RemoteMembers } from '../../connections/remote-comparison.ts';
import { RemoteLogs } from '../../connections/remote-logs.ts';
import { Surveys } from '../../connections/surveys.ts';
import {
  needsConfirmation,
  type ConnectionSecrets,
  type ConnectionSettings,
  type FoundMember,
  type Detour,
} from '../../contract/connections.ts';
import { requests, type ClusterCalls, type RequestInput, type RequestOutput } from '../../contract/requests.ts';
import type { HostState } from '../../contract/state.ts';
import { OwnVersions, ownVersionsFileOf } from '../../deploy/rules/own-versions.ts';
import { unfinishedFile, unfinishedFileOf } from '../../deploy/rules/unfinished-file.ts';
import { fetchClusterInflux, type InfluxAccess } from '../../deploy/server/influx-access.ts';
import type { LongWork } from '../../deploy/server/reached-member.ts';
import { ruleRefusal, withinRuleBudget } from '../../connections/rule-gate.ts';
import { recentInInflux, storedInInflux } from '../../lab/data/influx-recent.ts';
import type { LabFolder } from '../../lab/storage/lab-folder.ts';
import type { Programs } from '../../system/programs.ts';
import type { Noticed } from '../../watch/cluster-watch.ts';
import { jsonOf } from '../../watch/http-call.ts';
import { memberState } from '../../watch/member-state.ts';
import { StateStore } from '../../watch/state-store.ts';
import { LoadRecords, type LoadRecord } from '../../watch/survey/load-record.ts';
import { withoutLogin, type AskInflux } from '../../watch/subscriptions.ts';
import { backtestCalls, followBacktest } from '../backtests.ts';
import type { CallGroup } from '../calls/call-group.ts';
import { browse, exportFrom } from '../calls/project-calls.ts';
import { notRecorded } from '../../contract/rule-change.ts';
import { ruleCalls } from '../calls/rule-calls.ts';
import { HostFailure } from '../host-failure.ts';
import { RunningWork } from '../running-work.ts';
import { ViewProgram } from '../rule-views.ts';
import { clusterStreams } from '../streams.ts';
import { serveContract, type Served } from '../transport/serve-contract.ts';
import { wireServer, type WireConnection, type WireServer } from '../transport/wire-server.ts';
import { RemoteTerminals } from './remote-terminals.ts';
import { Rollouts } from './rollouts.ts';

export interface ConnectionGatewayOptions {
  readonly settings: ConnectionSettings;
  readonly secrets: () => Promise<ConnectionSecrets>;
  /** Saves the members that were found, for the next start. */
  readonly onFound?: (found: readonly FoundMember[]) => void;
  /** The load that has been recorded under the connection's earlier settings. */
  readonly loads?: LoadRecords | undefined;
  readonly host: HostState['host'];
  readonly version: string;
  /** The file that logs every change sent to the remote cluster. */
  readonly changesFile: string;
  readonly checksOutputs: boolean;
  readonly onTrouble: (message: string) => void;
  /** Returns the folder of the lab with this name, or null if the name is invalid. */
  readonly labOf: (name: string) => LabFolder | null;
  readonly programs: Programs;
}

/** After this time, a member that is still being probed counts as not responding. */
const findMembersLimitMs = 20_000;

export class ConnectionGateway implements WireServer {
  readonly store: StateStore;
  readonly loads: LoadRecords;
  private readonly options: ConnectionGatewayOptions;
  private readonly wire: WireServer;
  private readonly listeners = new Set<(noticed: readonly Noticed[]) => void>();
  private readonly pages = new Set<() => void>();
  private readonly ownVersions = new OwnVersions(() =>
    ownVersionsFileOf(dirname(this.options.changesFile), this.options.settings.name),
  );
  private readonly rollouts: Rollouts;
  private readonly terminals: RemoteTerminals;
  private readonly logs = new RemoteLogs();
  private readonly budgets = new Map<string, ReadBudget>();
  private readonly running = new RunningWork();
  private readonly views: ViewProgram;
  private found: readonly FoundMember[];
  private cluster: RemoteCluster | null = null;
  private surveys: Surveys | null = null;
  private influxAccess: InfluxAccess = {};

  constructor(options: ConnectionGatewayOptions) {
    const { settings, host, version, labOf, programs, checksOutputs, onTrouble } = options;
    this.options = options;
    this.found = settings.found ?? [];
    this.loads = options.loads ?? new LoadRecords();
    this.views = new ViewProgram(programs);
    this.store = new StateStore(connectionHost(settings, host, version));
    this.rollouts = new Rollouts({
      ownVersions: this.ownVersions,
      store: this.store,
      name: settings.name,
      home: dirname(options.changesFile),
      labOf,
      programs,
      members: () => this.reached(),
      onIdle: () => this.stopIfUnused(),
    });
    this.terminals = new RemoteTerminals({
      settings,
      store: this.store,
      home: dirname(options.changesFile),
      programs,
      cluster: () => this.cluster,
      change: (input) => served.answer('api.change', input),
    });
    const served: Served = serveContract(
      this.calls(),
      {
        ...clusterStreams(
          this.store,
          (listener) => this.follow(listener),
          (member, listener) => this.logs.follow(member, listener),
        ),
        terminal: (id, listener) => this.terminals.shells.follow(id, listener),
        backtest: (job, listener) => this.followBacktest(job, listener),
      },
      {
        checksOutputs,
        onTrouble,
        // A terminal changes nothing itself. Its commands come back here as `api.change`.
        refusalOf: (name) =>
          settings.isReadOnly && requests[name].changes && !name.startsWith('terminal.')
            ? `${settings.name} is read-only, so nothing was changed`
            : null,
      },
    );
    this.wire = wireServer(served);
  }

  /**
   * True once every member has either responded or turned out to be unreachable. Always false while the cluster is not
   * being watched.
   */
  get isKnown(): boolean {
    return this.cluster?.isKnown === true;
  }

  get isRollingOut(): boolean {
    return this.rollouts.isBusy;
  }

  /** The settings with which it was made. */
  get settings(): ConnectionSettings {
    return this.options.settings;
  }

  connect(send: (text: string) => void, hangUp: () => void): WireConnection {
    if (this.pages.size === 0) void this.open();
    this.pages.add(hangUp);
    const connection = this.wire.connect(send, hangUp);
    return {
      receive: (text) => connection.receive(text),
      close: () => {
        connection.close();
        this.pages.delete(hangUp);
        this.stopIfUnused();
      },
    };
  }

  /**
   * Rolls back any unfinished rollout, then disconnects all pages. When they reconnect, they get the connection's new
   * settings, or find that the user has removed the connection.
   */
  async close(): Promise<void> {
    const { settings, onTrouble } = this.options;
    const stuck = await this.rollouts.close();
    if (stuck !== null) onTrouble(`The rollout to ${settings.name} was not fully rolled back. ${stuck}`);
    for (const hangUp of this.pages) hangUp();
    this.pages.clear();
    this.stopIfUnused();
  }

  /** Ends every stream that could block an original while this computer sleeps. */
  suspend(): void {
    this.logs.stopReading();
    this.terminals.suspend();
  }

  private async open(): Promise<void> {
    const secrets = await this.options.secrets();
    if (this.pages.size === 0 || this.cluster !== null) return;
    const { settings } = this.options;
    const onNoticed = (noticed: readonly Noticed[]): void => this.listeners.forEach((listener) => listener(noticed));
    this.cluster = new RemoteCluster({
      settings: { ...settings, found: this.found },
      onFound: (found) => {
        this.found = found;
        this.options.onFound?.(found);
      },
      secrets,
      store: this.store,
      logs: this.logs,
      onNoticed,
    });
    this.surveys = new Surveys({
      store: this.store,
      cluster: this.cluster,
      influxAccess: () => this.influxAccess,
      loadAt: (url) => this.loadAt(url),
    });
    this.surveys.follow((member) => this.budgetOf(member));
  }

  private loadAt(url: string): LoadRecord {
    return this.loads.of(url, this.settings.tunnel?.host);
  }

  private stopIfUnused(): void {
    if (this.pages.size === 0) this.terminals.shells.closeAll();
    if (this.pages.size > 0 || this.isRollingOut) return;
    this.surveys?.close();
    this.views.close();
    this.influxAccess = {};
    this.cluster?.close();
    this.cluster = null;
  }

  private follow(listener: (noticed: readonly Noticed[]) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  private calls(): Partial<ClusterCalls> {
    return {
      ...this.backtestCalls(),
      ...this.terminals.calls,
      ...this.running.calls,
      'project.browse': browse,
      'project.export': ({ dir }) => exportFrom(this.reached().reached[0]?.api, dir, null),
      'lab.past': async () => [],
      ...this.apiCalls(),
      'data.recent': async ({ seconds, measurements, isForRule }) => ({
        writes: await this.fromInflux((ask) => recentInInflux(ask, seconds, measurements), isForRule),
      }),
      'connection.measurements': (own) => this.fromInflux((ask) => storedInInflux(ask, own ?? undefined), own !== null),
      'connection.raised': (question) => this.fromInflux((ask) => readRaised(ask, question)),
      'connection.useInflux': async ({ address, user, password, skipVerify }) => {
        const variables = { INFLUX_USERNAME: user, INFLUX_PASSWORD: password };
        this.influxAccess = { address: address || undefined, variables, skipVerify };
        return null;
      },
      'align.compare': () => this.compare('align.compare', (work) => compareRemote(this.reached(), work)),
      'align.run': async (order) => {
        this.confirm(order.confirmed);
        await this.untilKnown();
        const aligned = await alignRemote(this.reached(), order);
        if (!aligned.ok) throw new HostFailure('unreachable', aligned.error);
        return { items: aligned.value };
      },
      'rollout.compare': (source) => this.compare('rollout.compare', (work) => this.rollouts.compare(source, work)),
      'rollout.last': async () => this.rollouts.last(),
      'rollout.start': async (order) => {
        this.confirm(order.confirmed);
        await this.untilKnown();
        await this.rollouts.start(order);
        return null;
      },
      'rollout.control': async ({ order }) => {
        this.rollouts.control(order);
        return null;
      },
      'connection.readLog': async (reading) => {
        const endpoint = this.cluster?.separateEndpoint(reading.member) ?? null;
        if (endpoint === null) throw new HostFailure('unreachable', `${reading.member} is not responding`);
        return this.logs.read(reading, endpoint);
      },
      'connection.load': async ({ member }) => this.loadAt(memberState(this, member)?.api ?? '').history,
      'connection.stopLog': async () => {
        this.logs.stopReading();
        return null;
      },
      'connection.probe': async () => {
        await this.cluster?.probeNow();
        return null;
      },
    };
  }

  private backtestCalls(): CallGroup<'backtest'> {
    const calls = backtestCalls(this.options.programs, (influx) => this.routeTo(influx), this.views);
    return {
      ...calls,
      'backtest.sight': async (job) => {
        this.passRuleGate();
        return calls['backtest.sight'](job);
      },
    };
  }

  private passRuleGate(): void {
    const refusal = ruleRefusal(this.options.settings);
    if (refusal !== null) throw new HostFailure('refused', refusal);
  }

  private followBacktest(job: BacktestJob, listener: (notice: BacktestNotice) => void): () => void {
    const following = this.routeTo(job.influx).then(
      (route) => followBacktest(this.options.programs, { ...job, ...route }, listener),
      (error: unknown) => listener({ kind: 'failed', message: errorText(error) }),
    );
    return () => void following.then((cancel) => cancel?.());
  }

  /** The connection's way to an InfluxDB, which may lead through SSH. */
  private async routeTo(influx: string): Promise<{ readonly detour: Detour }> {
    if (this.options.settings.tunnel === null || !URL.canParse(influx)) return { detour: null };
    if (this.cluster === null) throw new HostFailure('unreachable', 'the connection is not open');

    const detour = await this.cluster.detourTo(withoutLogin(influx));
    if (!detour.ok) throw new HostFailure('unreachable', detour.error);
    return { detour: detour.value };
  }

  /** The calls that reach the members' own API, by single requests or as the change of a rule. */
  private apiCalls(): CallGroup<'api' | 'rule'> {
    const { changesFile, settings, onTrouble } = this.options;
    const api: CallGroup<'api'> = {
      'api.read': (order) => this.read(order),
      'api.change': (change) => this.change(change),
    };
    const record = unfinishedFile(() => unfinishedFileOf(dirname(changesFile), settings.name), onTrouble);

    const changes = ruleCalls({ state: () => this.store.state, api, record, ownVersions: this.ownVersions });
    return { ...api, 'api.read': (order) => this.readUnlessLost(order), ...changes };
  }

  /** A cancelled comparison is incomplete, so its result is never returned. */
  private compare<T>(name: 'align.compare' | 'rollout.compare', run: (work: LongWork) => Promise<T>): Promise<T> {
    return this.running.run(name, async (work) => {
      await this.untilKnown();

      return run(work).finally(() => {
        if (work.signal.aborted) throw new HostFailure('refused', 'you cancelled the comparison');
      });
    });
  }

  /** A connection that has just opened may know only its first member, which would then pass for the whole cluster. */
  private async untilKnown(): Promise<void> {
    await this.store.until(() => this.isKnown, findMembersLimitMs);
  }

  private async fromInflux<T>(read: (ask: AskInflux) => Promise<Result<T, string>>, isForRule = false): Promise<T> {
    if (isForRule) this.passRuleGate();

    const [{ cluster }, [first]] = [this, this.reached().reached];
    if (cluster === null || first === undefined)
      throw new HostFailure('unreachable', 'no member of this cluster is responding');
    const named = await fetchClusterInflux(this.influxAccess, [first]);
    if (!named.ok) throw new HostFailure('unreachable', named.error);
    const found = await readFromInflux(
      named.value,
      this.influxAccess,
      (url) => cluster.detourTo(url),
      (ask) => read(isForRule ? withinRuleBudget(ask) : ask),
    );
    if (!found.ok) throw new HostFailure('unreachable', found.error);
    return found.value;
  }

  private reached(): RemoteMembers {
    const { changesFile, settings } = this.options;
    const onUnrecorded = (cause: string): void => this.rollouts.log(`${notRecorded} ${cause}`);
    return (
      this.cluster?.reached((member) => changeLog(changesFile, settings, { member, onUnrecorded })) ?? {
        reached: [],
        away: [],
        isCluster: false,
      }
    );
  }

  private member(name: string): NonNullable<ReturnType<RemoteCluster['endpoint']>> {
    const endpoint = this.cluster?.endpoint(name) ?? null;
    if (endpoint !== null) return endpoint;

    if (memberState(this, name) !== undefined) throw new HostFailure('unreachable', `${name} is not responding`);
    throw new HostFailure('not-found', `${this.options.settings.name} has no member ${name}`);
  }

  private confirm(typed: string | undefined): void {
    const { name, isProduction } = this.options.settings;
    if (isProduction && typed !== name)
      throw new HostFailure('refused', `type ${name} to confirm this change, because it is a production cluster`);
  }

  private budgetOf(member: string): ReadBudget {
    const budget = this.budgets.get(member) ?? new ReadBudget();
    this.budgets.set(member, budget);
    return budget;
  }

  /** A page shows its last readings once a read has failed. Members that hang would make each one wait for its time limit. */
  private async readUnlessLost(order: RequestInput<'api.read'>): Promise<RequestOutput<'api.read'>> {
    const { member } = order;
    await this.cluster?.untilProbed(member);

    const hasRoute = Boolean(this.cluster?.endpoint(member));
    const isLost = this.store.state.members.every(({ process }) => process === 'unreachable');
    if (hasRoute && isLost)
      throw new HostFailure('unreachable', memberState(this, member)?.reason ?? `${member} is not responding`);

    return this.read(order);
  }

  private async read({ member, path, isRoutine }: RequestInput<'api.read'>): Promise<RequestOutput<'api.read'>> {
    await this.cluster?.untilProbed(member);

    const request = async () => this.member(member).request(path, { timeoutMs: 10_000 });
    const answer = await (isRoutine === true
      ? this.budgetOf(member).spend(request, (read) => (read.ok ? read.value.sentBytes : 0))
      : request());
    if (!answer.ok) throw new HostFailure('unreachable', answer.error);
    return { status: answer.value.status, body: answer.value.body };
  }

  private async change(change: RequestInput<'api.change'>): Promise<RequestOutput<'api.change'>> {
    const { member, method, path, body, command: line, confirmed } = change;
    if (needsConfirmation(change)) this.confirm(confirmed);
    const endpoint = this.member(member);
    const api = this.reached().reached.find(({ name }) => name === member)?.api;
    if (api === undefined) throw new HostFailure('unreachable', `${member} ${awayWords(memberState(this, member))}`);
    const json = parseJson(body ?? 'null');
    const intended = path === intendedPath && json.ok ? intention.safeParse(json.value).data?.tasks : undefined;
    if (intended !== undefined && this.surveys?.accept(member, intended) === true) return { status: 204, body: '' };
    let unrecorded: string | undefined;
    const onUnrecorded = (cause: string): void => {
      unrecorded = cause;
      this.options.onTrouble(`${notRecorded} ${cause}`);
    };
    const audit = changeLog(this.options.changesFile, this.options.settings, { member, command: line, onUnrecorded });
    const ended = await audit(api, { method, path, json: json.ok ? json.value : null });
    const at = Date.now();
    this.store.change({ part: 'command', value: { at, line, outcome: 'running', error: null } });
    const answer = await endpoint.request(path, { method, timeoutMs: 30_000, ...(body === null ? {} : { body }) });
    const read = answer.ok ? jsonOf(answer.value) : answer;
    const error = read.ok ? null : maskedText(read.error);
    this.store.change({ part: 'command', value: { at, line, outcome: error === null ? 'done' : 'failed', error } });
    await ended(error);
    if (!answer.ok) throw new HostFailure('unreachable', answer.error);
    return { status: answer.value.status, body: answer.value.body, ...(unrecorded !== undefined && { unrecorded }) };
  }
}

/**
 * Builds the host state for a connection. Lab-only fields are left empty, so the screens don't offer those features.
 */
export function connectionHost(
  settings: ConnectionSettings,
  host: HostState['host'] = 'browser',
  version = '',
): HostState {
  return {
    host,
    version,
    connection: { settings, reach: [], lacks: [], rollout: null, tunnel: null },
    lab: {
      status: 'running',
      plan: {
        name: settings.name,
        dir: '',
        members: [],
        inboxPort: 0,
        redundancy: 0,
        delayPerMemberMs: 10_000,
        data: 'none',
        isBundled: false,
        keepsAlerts: false,
        catchesAlerts: false,
        portNotes: [],
      },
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
    data: {
      kind: 'none',
      state: 'off',
      title: '',
      url: null,
      pointsPerSecond: 0,
      hosts: [],
      writing: [],
      lastPointAt: null,
    },
    scenarios: [],
    scenario: null,
    commands: [],
  };
}
