/**
 * Serves a page that can show any lab on this computer by name. Shared by the browser host, the Electron host and
 * `kapacitor-lab up`.
 */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { errorText } from '../../member/base/errors/error-text.ts';
import { ok, type Result } from '../../member/base/errors/result.ts';
import { windowLink } from '../contract/bridge.ts';
import type { WindowCalls } from '../contract/requests.ts';
import type { ConnectionSettings } from '../contract/connections.ts';
import type { ClusterList, ClusterSummary, HostState } from '../contract/state.ts';
import { labHome } from '../system/lab-home.ts';
import { defaultFolder, newFolder, type LabFolder } from '../lab/storage/lab-folder.ts';
import type { Programs } from '../system/programs.ts';
import { openProfile } from '../lab/profile/open-profile.ts';
import type { LoadRecords } from '../watch/survey/load-record.ts';
import { channelServer } from './transport/channel-server.ts';
import { findDamagedPlans, keepDamagedFiles, leftAlone } from './damaged-files.ts';
import { ClusterListWatch, listClusters } from './cluster-list.ts';
import { ConnectionRegistry } from '../connections/connection-registry.ts';
import { desktopSecrets } from '../connections/secrets/desktop-secrets.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import type { SecretStore } from '../connections/secrets/secret-store.ts';
import { connectionCalls } from './calls/connection-calls.ts';
import { ConnectionGateway } from './gateways/connection-gateway.ts';
import { HostFailure, valueOf } from './host-failure.ts';
import { supervisorOf } from './control/control-client.ts';
import { sendFilm } from './film-file.ts';
import { LabGateway } from './gateways/lab-gateway.ts';
import { openHost, type OpenedHost } from './open-host.ts';
import { deleteLab, nameProblem, renameLab } from './saved-labs.ts';
import { serveContract } from './transport/serve-contract.ts';
import { settingsCalls } from './calls/settings-calls.ts';
import { wireServer, type WireConnection, type WireServer } from './transport/wire-server.ts';
import { draftCalls } from './calls/draft-calls.ts';
import type { MemberSetting } from '../lab/provisioning/member-setting.ts';

export interface PageHostOptions {
  readonly kind: HostState['host'];
  readonly programs: Programs;
  readonly newLink: () => string | null;
  /** Where connection secrets are stored. Defaults to the desktop's secret service, or to memory if there is none. */
  readonly secrets?: SecretStore;
  readonly onTrouble: (message: string) => void;
  /** A saved film to show immediately. */
  readonly film?: string | null;
}

export class PageHost implements WireServer {
  /** A message telling the user that another process was already running the lab. Null if none was. */
  readonly following: string | null;
  private readonly options: PageHostOptions;
  private readonly home: string;
  private readonly gateways: LabGateway[];
  private damagedAtStart: readonly string[] = [];
  private readonly book: ConnectionRegistry;
  private readonly connections = new Map<string, ConnectionGateway>();
  /** By connection. A gateway ends with each change of its settings, but what it has recorded stays. */
  private readonly loads = new Map<string, LoadRecords>();
  private readonly wire: WireServer;
  private film: string | null;

  private constructor(
    options: PageHostOptions,
    home: string,
    book: ConnectionRegistry,
    first: LabGateway,
    supervisor: number | null,
  ) {
    this.options = options;
    this.home = home;
    this.book = book;
    this.film = options.film ?? null;
    this.gateways = [first];
    const { name, dir } = first.folder;
    this.following =
      supervisor === null ? null : `Following the lab ${name} in ${dir}, which process ${supervisor} is running.`;
    const window = wireServer(this.windowHost());
    this.wire = channelServer((cluster) => (cluster === windowLink ? window : this.serverOf(cluster)));
  }

  /** Opens the most recently used lab, or a new one if there is none. */
  static async open(options: PageHostOptions): Promise<Result<PageHost, string>> {
    const home = labHome();
    const damagedAtStart = await keepDamagedFiles(home);
    const book = await openBook(options, home);
    const folder = await defaultFolder(home, undefined);
    const first = new LabGateway(folder, gatewayOptions(options, home));
    const host = new PageHost(options, home, book, first, await supervisorOf(folder.dir));
    host.damagedAtStart = damagedAtStart;
    const own = host.following === null ? await first.openOwn() : ok(null);
    if (own.ok) return ok(host);
    await host.close();
    return own;
  }

  /** Creates the host for a lab that this process already runs. */
  static async around(opened: OpenedHost, options: PageHostOptions): Promise<PageHost> {
    const home = labHome();
    const first = LabGateway.of(opened, gatewayOptions(options, home));
    const host = new PageHost(options, home, await openBook(options, home), first, null);
    host.damagedAtStart = await keepDamagedFiles(home);
    return host;
  }

  /** The labs that stop when this process exits. */
  get runningLabs(): readonly string[] {
    return this.gateways.filter(({ own }) => own?.lab.isUp === true).map(({ folder }) => folder.name);
  }

  /** The connections whose rollout is rolled back when this process exits. */
  get rollouts(): readonly string[] {
    return [...this.connections].filter(([, { isRollingOut }]) => isRollingOut).map(([name]) => name);
  }

  connect(send: (text: string) => void, hangUp: () => void): WireConnection {
    return this.wire.connect(send, hangUp);
  }

  /** Sets the saved film that pages are given when they ask for one. */
  showFilm(file: string): void {
    this.film = file;
  }

  /** Call this just before the computer sleeps. */
  suspend(): void {
    for (const gateway of this.connections.values()) gateway.suspend();
  }

  /** Stops the labs that this process runs, rolls back unfinished rollouts, and closes all connections. */
  async close(): Promise<void> {
    await Promise.all([...this.connections.values(), ...this.gateways].map((gateway) => gateway.close()));
  }

  private serverOf(name: string): WireServer | undefined {
    return this.connectionGateway(name) ?? this.gatewayOf(name);
  }

  private connectionGateway(name: string): ConnectionGateway | undefined {
    const known = this.connections.get(name);
    const settings = this.book.find(name);
    if (known !== undefined || settings === undefined) return known;
    const { kind, programs, onTrouble } = this.options;
    const gateway = new ConnectionGateway({
      settings,
      secrets: () => this.book.loadSecrets(name),
      loads: this.loads.get(name),
      onFound: (found) =>
        void this.book
          .remember(settings, found)
          .catch((error: unknown) => onTrouble(`The members of ${name} were not saved: ${errorText(error)}`)),
      host: kind,
      version: programs.version,
      changesFile: join(this.home, 'changes.jsonl'),
      labOf: (lab) => this.gatewayOf(lab)?.folder ?? null,
      programs,
      checksOutputs: checksOutputs(),
      onTrouble,
    });
    this.connections.set(name, gateway);
    this.loads.set(name, gateway.loads);
    return gateway;
  }

  private get takenNames(): readonly string[] {
    return [...this.gateways.map((gateway) => gateway.folder.name), ...this.book.all.map(({ name }) => name)];
  }

  private newLab(): LabFolder {
    return newFolder(this.home, this.takenNames);
  }

  /** Returns the name if a new lab can have it. */
  private freeName(name: string): string {
    const problem = nameProblem(this.home, name, this.takenNames);
    if (problem !== null) throw new HostFailure('invalid-input', problem);
    return name;
  }

  /** Renames the lab, or deletes it if `to` is null. A lab that has never been started has no folder yet. */
  private async moveLab(name: string, to: string | null): Promise<null> {
    const gateway = this.gateways.find(({ folder }) => folder.name === name);
    if (gateway !== undefined && resolve(gateway.folder.dir) !== resolve(this.home, name))
      throw new HostFailure('refused', `${name} is in a folder of your own choice, ${gateway.folder.dir}`);
    if (to !== null) this.freeName(to);
    if (gateway === undefined || existsSync(gateway.folder.dir)) {
      const done = await (to === null ? deleteLab(this.home, name) : renameLab(this.home, name, to, this.takenNames));
      if (!done.ok) throw new HostFailure('refused', done.error);
    }
    if (gateway !== undefined) this.gateways.splice(this.gateways.indexOf(gateway), 1);
    await gateway?.close();
    return null;
  }

  /** Does nothing if this process or another one is already running the lab. */
  private async startLab(name: string, settings: readonly MemberSetting[]): Promise<LabFolder> {
    const gateway = this.gatewayOf(name);
    if (gateway === undefined) throw new HostFailure('invalid-input', `${name} is not a valid lab name`);
    const supervisor = await supervisorOf(gateway.folder.dir);
    if (supervisor !== null && supervisor !== process.pid) return gateway.folder;
    const opened = await gateway.openOwn();
    if (!opened.ok) throw new HostFailure('wrong-state', opened.error);
    const { lab } = opened.value;
    if (!lab.isUp && settings.length > 0) valueOf(await lab.replan({ settings: [...lab.plan.settings, ...settings] }));
    if (!lab.isUp) valueOf(await lab.start());
    return lab.plan;
  }

  /**
   * Called when saved connections to remote clusters change. Disconnects the pages that use one of them, so that they
   * reconnect with the new settings.
   */
  private connectionsChanged(names: readonly string[]): void {
    // The names are those of one connection, before and after the change.
    const [loads] = names.flatMap((name) => this.loads.get(name) ?? []);

    for (const name of names) {
      if (loads !== undefined && this.book.find(name) !== undefined) this.loads.set(name, loads);
      else this.loads.delete(name);

      const gateway = this.connections.get(name);
      this.connections.delete(name);
      void gateway?.close();
    }
  }

  /** Undefined if the name is not a valid folder name. */
  private gatewayOf(name: string): LabGateway | undefined {
    const known = this.gateways.find(({ folder }) => folder.name === name);
    if (known !== undefined) return known;
    if (name !== basename(name) || name.startsWith('.')) return undefined;
    const gateway = new LabGateway({ name, dir: join(this.home, name) }, gatewayOptions(this.options, this.home));
    this.gateways.push(gateway);
    return gateway;
  }

  private async listDamaged(): Promise<string[]> {
    const { trouble } = this.book;
    const plans = await findDamagedPlans(this.home);
    return [...(trouble === null ? [] : [leftAlone(trouble)]), ...plans, ...this.damagedAtStart];
  }

  /**
   * `kapacitor-lab setup` may save a new authority while a connection is open. One that reaches no member then takes the
   * saved settings. One that works is left alone, because that would end its terminals.
   */
  private renewOutdated(): void {
    for (const [name, { settings, store, isRollingOut }] of this.connections) {
      const isInUse = isRollingOut || store.state.members.some(({ process }) => process === 'running');
      if (!isInUse && this.book.isOutdated(settings)) this.connectionsChanged([name]);
    }
  }

  private async clusterList(): Promise<ClusterList> {
    const labs = await listClusters(this.home, this.gateways);
    const connections = this.book.all.map((settings) =>
      connectionSummary(settings, this.connections.get(settings.name)),
    );
    const first = this.gateways[0]?.folder.name ?? '';
    return { first, clusters: [...labs, ...connections], film: this.film, damaged: await this.listDamaged() };
  }

  private windowHost(): ReturnType<typeof serveContract> {
    const clusters = new ClusterListWatch(() => {
      this.renewOutdated();
      return this.clusterList();
    });
    const calls: WindowCalls = {
      ...settingsCalls(join(this.home, 'settings.json')),
      ...draftCalls(join(this.home, 'drafts.json')),
      ...connectionCalls({
        book: this.book,
        home: this.home,
        isLab: (name) => existsSync(join(this.home, name)) || this.gateways.some(({ folder }) => folder.name === name),
        isRollingOut: (name) => this.connections.get(name)?.isRollingOut === true,
        onChanged: (names) => this.connectionsChanged(names),
        startLab: async (name, settings) => ({
          ...(await this.startLab(name ?? this.newLab().name, settings)),
          isNew: name === null,
        }),
      }),
      'clusters.create': async (wanted) => ({
        name: wanted === null ? this.newLab().name : this.freeName(wanted.name),
      }),
      'clusters.rename': ({ name, to }) => this.moveLab(name, to),
      'clusters.delete': ({ name }) => this.moveLab(name, null),
      'clusters.openProfile': async (file) => {
        const opened = await openProfile(file, this.home, this.takenNames);
        if (!opened.ok) throw new HostFailure('invalid-input', opened.error);
        return { name: opened.value.name };
      },
    };
    return serveContract(
      calls,
      {
        clusters: (_nothing, listener) => clusters.follow(listener),
        film: (_nothing, listener) => sendFilm(this.film, listener),
      },
      { checksOutputs: checksOutputs(), onTrouble: this.options.onTrouble },
    );
  }
}

async function openBook({ secrets, onTrouble }: PageHostOptions, home: string): Promise<ConnectionRegistry> {
  const store = secrets ?? (await desktopSecrets()) ?? memorySecrets();
  const book = await ConnectionRegistry.open(join(home, 'connections.json'), store);
  if (book.trouble !== null) onTrouble(book.trouble);
  return book;
}

function connectionSummary(settings: ConnectionSettings, gateway: ConnectionGateway | undefined): ClusterSummary {
  const { name } = settings;
  const members = gateway?.store.state.members.length ?? settings.urls.length;
  return { name, dir: '', status: 'running', members, usedAt: null, connection: settings };
}

function checksOutputs(): boolean {
  return process.env['KAPACITOR_LAB_DEV'] === '1';
}

function gatewayOptions({ kind, programs, newLink, onTrouble }: PageHostOptions, home: string) {
  return {
    open: (options: LabFolder) =>
      openHost({
        kind,
        options,
        programs,
        home,
        isFolderFixed: false,
        checksOutputs: checksOutputs(),
        newLink,
        // The page stays open and shows that the lab was stopped.
        onDown: () => undefined,
        onTrouble,
      }),
    onTrouble,
  };
}
