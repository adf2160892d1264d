/** Simulated members on a simulated network. They run the real member code, and only their I/O is simulated. */
import type { HandlerSpec, SendLimits } from '../alerts/model/event.ts';
import { present } from '../base/errors/assert.ts';
import { ownVersion } from '../base/cluster/cluster-version.ts';
import type { StampedObservation } from '../base/cores/observation.ts';
import { randomBelow, randomFloat, seededRandom, type Random } from '../base/cores/random.ts';
import { err, ok } from '../base/errors/result.ts';
import type { JsonValue, StoreWrite } from '../base/cores/store.ts';
import { utc } from '../base/time/time-zone.ts';
import type { Publication } from '../alerts/model/publication.ts';
import { ownVersionRanges } from '../cluster/versions.ts';
import type { Member, MemberOptions } from '../daemon/compose/member.ts';
import { startMember } from '../daemon/compose/start-member.ts';
import { lanSettings, type GossipSettings } from '../gossip/settings.ts';
import { aggregate } from '../handlers/aggregate/aggregate.ts';
import { group } from '../handlers/group/group.ts';
import { compileMatch } from '../handlers/match.ts';
import { isUntilOk, withoutUntilOk } from '../handlers/until-ok.ts';
import { publish } from '../handlers/publish/publish.ts';
import { Scheduler } from '../daemon/compose/virtual/scheduler.ts';
import { simCipher } from '../daemon/compose/virtual/sim-cipher.ts';
import { SimGossipNetwork } from './sim-gossip-network.ts';
import { SimNetwork } from './sim-network.ts';
import { SimProcess, type ClockSkew } from '../daemon/compose/virtual/sim-process.ts';
import { SimReceiver, simSendLimits, type ReceiverWitness } from './sim-receiver.ts';
import { SimRpc, type LeavingAnswer } from './sim-rpc.ts';
import { SimStore } from '../daemon/compose/virtual/sim-store.ts';

const noServices = { config: {}, endpoints: [], apiUrl: '', memberId: null, zone: utc, inbox: null };

export interface WorldSettings {
  readonly redundancy: number;
  readonly delayPerMemberMs: number;
  readonly fullSyncIntervalMs: number;
  /** Default: the settings for a local network. */
  readonly gossipSettings?: GossipSettings;
  /** Defaults to the limits that a real member uses. */
  readonly alertLimits?: Required<MemberOptions>['alertLimits'];
  /** Overrides a handler's limits. Without a `destination`, each handler keeps its own pace. */
  readonly sendLimits?: ((spec: HandlerSpec) => Partial<SendLimits>) | undefined;
  readonly keptTombstones?: number;
  readonly keepRecoveredMs?: number;
  /** If set, members have names, and get a new IP address with each start. DNS gives the old one for this long. */
  readonly dnsCacheMs?: number | undefined;
  /** Whether this member gives copies of its tasks' state (rule D49). By default, all do. */
  readonly givesCopies?: (member: SimMember) => boolean;
}

export interface SimMember {
  readonly name: string;
  host: string;
  readonly process: SimProcess;
  readonly store: SimStore;
  /** Undefined while the member is down. */
  member: Member | undefined;
  /** The member's ID, available once it has started for the first time. */
  id: string;
  /** The handlers that this member's configuration doesn't allow, as `topic/id`. */
  readonly unprepared: Set<string>;
  readonly rpcVersion: number;
  /** See `ClusterOptions`. */
  readonly joinAddresses: readonly string[];
}

export interface Witness extends ReceiverWitness {
  onObservation(member: SimMember, observation: StampedObservation, atMs: number): void;
  onAnswer?(leaving: LeavingAnswer): void;
  /** Called when one of the member's rows has reached its disk. */
  onDurable?(member: string, write: StoreWrite): void;
  onFatal(member: SimMember, reason: string): void;
}

export class SimWorld {
  readonly scheduler = new Scheduler();
  readonly random: Random;
  readonly network: SimNetwork;
  readonly settings: WorldSettings;
  readonly members = new Map<string, SimMember>();
  readonly receiver: SimReceiver;
  /** What any member has written to `removed/`. */
  readonly setAside: JsonValue[] = [];
  readonly #gossip: SimGossipNetwork;
  readonly #rpc: SimRpc;
  readonly #witness: Witness;
  #hostCount = 0;
  #outstanding = 0;
  /** A new member copies the history with promises that nobody tracks. */
  #hasSearched = false;
  #isStarved = false;

  constructor(seed: number, settings: WorldSettings, witness: Witness) {
    this.random = seededRandom(seed);
    this.settings = settings;
    this.#witness = witness;
    this.network = new SimNetwork(this.scheduler, this.random);
    this.receiver = new SimReceiver(this.random, () => this.nowMs, witness);
    this.#gossip = new SimGossipNetwork(this.network);
    this.#rpc = new SimRpc(this.network, (leaving) => witness.onAnswer?.(leaving));
    this.#rpc.onSearched = () => void (this.#hasSearched = true);

    const { givesCopies } = settings;
    if (givesCopies !== undefined)
      this.#rpc.givesCopies = (host) => [...this.members.values()].some((one) => one.host === host && givesCopies(one));
  }

  get nowMs(): number {
    return this.scheduler.nowMs;
  }

  /** The members are numbered in the order of their creation. */
  at(index: number): SimMember {
    return present([...this.members.values()][index], `member ${index}`);
  }

  /** Creates a member with an empty disk and starts it. */
  create(
    name: string,
    skew: ClockSkew = { rate: 1, wallOffsetMs: 0 },
    rpcVersion = ownVersion,
    joinAddresses: readonly string[] = [],
  ): SimMember {
    const process = new SimProcess(this.scheduler, skew);
    const created: SimMember = {
      name,
      host: '',
      process,
      member: undefined,
      id: '',
      unprepared: new Set(),
      rpcVersion,
      joinAddresses,
      store: new SimStore(this.random, (write) => this.#witness.onDurable?.(name, write)),
    };
    this.members.set(name, created);
    this.start(created);
    return created;
  }

  /** A new machine, such as `m1+`, takes over the name of the one that it replaces. */
  hostname({ name, host }: SimMember): string {
    return this.settings.dnsCacheMs === undefined ? host : `${name.replace(/\++$/, '')}.test`;
  }

  #move(target: SimMember): void {
    this.network.vanish(target.host);
    target.host = `10.0.0.${++this.#hostCount}`;
    this.#gossip.addHost(target.host, target.process);
    this.#rpc.addHost(target.host, target.process);
    this.network.point(this.hostname(target), target.host, this.settings.dnsCacheMs ?? 0);
  }

  start(target: SimMember): Member {
    if (target.host === '' || this.settings.dnsCacheMs !== undefined) this.#move(target);
    const { process, store, host } = target;
    process.boot();
    const started = startMember(this.#options(target), {
      clock: process.clock(),
      random: seededRandom(this.random.nextUint32()),
      gossip: this.#gossip.port(host),
      rpc: this.#rpc.port(host),
      cipher: simCipher,
      store: store.port(process),
      setAside: {
        write: (_name, content, done) =>
          process.later(3, () => {
            this.setAside.push(content);
            done(ok(undefined));
          }),
      },
      handlers: this.receiver.port(target.name, process),
    });
    if (!started.ok) throw new Error(`${target.name}: ${started.error}`);
    const member = started.value;
    target.member = member;
    target.id = member.memberId;
    for (const past of member.observations.after(0)) this.#witness.onObservation(target, past, this.nowMs);
    member.observations.subscribe((observation) => {
      if (target.member === member) this.#witness.onObservation(target, observation, this.nowMs);
    });
    return member;
  }

  crash(target: SimMember): void {
    if (target.process.state === 'down') return;
    target.process.kill();
    target.store.crash();
    target.member = undefined;
    this.#gossip.gone(target.host);
    this.#rpc.gone(target.host);
  }

  /** Makes the member accept RPC calls but never respond, while its gossip keeps working. */
  hangRpc(target: SimMember, isHanging = true): void {
    this.#rpc.setHanging(target.host, isHanging);
  }

  /**
   * Gives all members little processor time, or ends that. They run for a moment four times a second. That is enough
   * for gossip, but each call takes seconds.
   */
  starve(isStarved: boolean): void {
    if (isStarved === this.#isStarved) return;
    this.#isStarved = isStarved;
    this.#rpc.workMs = isStarved ? 0.8 * this.settings.delayPerMemberMs : 0;
    const pause = (process: SimProcess): void => {
      if (!this.#isStarved) return;
      process.freeze();
      this.scheduler.after(this.between(150, 300), () => {
        process.thaw();
        this.scheduler.after(15, () => pause(process));
      });
    };
    for (const { process } of this.members.values()) pause(process);
  }

  /** From now on, each request to a receiver and each event in a call keeps its member busy for a while. */
  chargeForWork(costs: { readonly requestMs: number; readonly entryMs: number }): void {
    this.receiver.workMs = costs.requestMs;
    this.#rpc.entryMs = costs.entryMs;
  }

  /** Shuts the member down cleanly, then terminates its process and calls `onDown`. */
  stop(target: SimMember, onDown: () => void): void {
    const { member } = target;
    if (member === undefined || target.process.state !== 'running') return;
    this.track(member.stop(), () => {
      if (target.member !== member) return;
      this.crash(target);
      onDown();
    });
  }

  /** Waits for a member's operation. Calls `done` with its result. */
  track<Value>(promise: Promise<Value>, done: (value: Value) => void): void {
    this.#outstanding++;
    void promise.then((value) => {
      this.#outstanding--;
      done(value);
    });
  }

  publish(target: SimMember, publication: Publication): boolean {
    if (target.member === undefined || target.process.state !== 'running') return false;
    target.member.publish(publication);
    return true;
  }

  between(min: number, max: number): number {
    return min + randomFloat(this.random) * (max - min);
  }

  chance(share: number): boolean {
    return randomFloat(this.random) < share;
  }

  pick<Item>(items: readonly Item[]): Item | undefined {
    return items.length === 0 ? undefined : items[randomBelow(this.random, items.length)];
  }

  /** Runs for the given time, or until the condition holds. */
  async run(durationMs: number, isDone: () => boolean = () => false): Promise<boolean> {
    const endMs = this.nowMs + durationMs;
    while (!isDone()) {
      const isMore = this.scheduler.step(endMs);
      // The simulation must yield here, so that the members' promises can settle.
      const hops = this.#hasSearched ? 40 : this.#outstanding > 0 ? 8 : 0;
      this.#hasSearched = false;
      for (let hop = 0; hop < hops; hop++) await Promise.resolve();
      if (!isMore) return isDone();
    }
    return true;
  }

  #options(target: SimMember): MemberOptions {
    const host = this.hostname(target);
    return {
      addresses: { gossip: `${host}:9090`, rpc: `${host}:9091`, api: `${host}:9092` },
      ip: host === target.host ? '' : target.host,
      joinAddresses: target.joinAddresses,
      roles: ['worker'],
      versions: { ...ownVersionRanges, rpc: { ...ownVersionRanges.rpc, max: target.rpcVersion } },
      keepRecoveredMs: 7 * 86_400_000,
      ...this.settings,
      // Every recovered alert is shelved as early as possible, because no run has enough of them for the usual limit.
      alertLimits: { wholeRecoveries: 0, ...this.settings.alertLimits },
      handlerRetryForMs: 86_400_000,
      persistTopics: true,
      joinSecret: this.settings.dnsCacheMs === undefined ? '' : 'sesame',
      isReachableFromOutside: false,
      belongings: () => null,
      clusteringRefusal: null,
      importedIds: null,
      gossipSettings: this.settings.gossipSettings ?? lanSettings,
      prepareHandler: (spec) => {
        const { kind, match } = spec;
        const runtime = { nowMs: () => this.nowMs, wallNs: () => 0n, zone: utc };
        const matcher = match === '' ? ok(null) : compileMatch(match, runtime);
        if (!matcher.ok) return matcher;
        const own = withoutUntilOk(spec);
        if (!own.ok) return own;
        const selection = { matches: matcher.value, isUntilOk: isUntilOk(spec) };
        if (target.unprepared.has(`${spec.topic}/${spec.id}`))
          return { ...err('the service is not set up'), selection };
        const internal = [publish, aggregate, group].find((one) => one.kind === kind)?.prepare(own.value, noServices);
        if (internal?.ok === false) return internal;
        const effect = internal?.value.effect ?? {
          kind: 'send',
          ...simSendLimits,
          ...this.settings.sendLimits?.(spec),
        };
        return ok({ effect, ...selection });
      },
      run: `${target.name}-${target.process.incarnation}`,
      onFatal: (reason) => this.#witness.onFatal(target, reason),
      onStayOut: (reason) => this.#witness.onFatal(target, reason),
    };
  }
}
