/**
 * Simulated members that run one task, under the simulator's random faults, silences, paused data and a disabled task. It records the truth:
 * what the task computed, and what the receiver got.
 */
import { nobody } from '../../member/alerts/model/notes.ts';
import type { Publication } from '../../member/alerts/model/publication.ts';
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import { seededRandom, type Random } from '../../member/base/cores/random.ts';
import type { Warning } from '../../member/health/warnings/warning.ts';
import type { Member } from '../../member/daemon/compose/member.ts';
import { drawOptions, type DrawnOptions, type FaultKind } from '../../member/sim/drawn-options.ts';
import { FaultInjector } from '../../member/sim/fault-injector.ts';
import { foundCluster } from '../../member/sim/found-cluster.ts';
import { Ledger } from '../../member/sim/ledger.ts';
import type { Delivery } from '../../member/sim/sim-receiver.ts';
import { SimTasks } from '../../member/sim/sim-tasks.ts';
import { SimWorld, type SimMember } from '../../member/sim/sim-world.ts';
import { definedTask, OtherRules } from './other-rules.ts';

/** `foundCluster` gives this topic one handler. */
export const topic = 'stable-1';
export const task = 't';
export const hosts = ['a', 'b', 'c'] as const;

const script =
  `stream|from().measurement('m').groupBy('h')|alert().warn(lambda: "v" > 0).crit(lambda: "v" > 1)` +
  `.id('{{ index .Tags "h" }}').stateChangesOnly().topic('${topic}')`;

/** The window compares the members' times with its own, as it may in a lab. It also has a fixed list of members. */
const unfit: ReadonlySet<FaultKind> = new Set(['clock-jump', 'clock-leap', 'membership']);

export interface Listener {
  onObservation(member: SimMember, observation: StampedObservation): void;
  onDelivery(delivery: Delivery): void;
}

export class SimulatedCluster {
  readonly options: DrawnOptions;
  readonly world: SimWorld;
  readonly deliveries: Delivery[] = [];
  /** `isSilenced`: the member that computed the event knew of an active silence for it. */
  readonly computed: { readonly event: Publication; readonly atMs: number; readonly isSilenced: boolean }[] = [];
  /** What the user has done before the task: paused the data, or disabled the task on every member. */
  readonly stopped = { isPaused: false, isDisabled: false };
  /** What a daemon would find out beside the simulated parts. `unready` is a member's name. */
  readonly planted = { warnings: [] as Warning[], unready: '' };
  readonly rules = new OtherRules();
  /** By the member's name. */
  readonly startedAt = new Map<string, number>();
  readonly #ledger = new Ledger();
  readonly #injector: FaultInjector;
  /** A member's tasks run once it has settled. */
  readonly #tasks = new Map<Member, SimTasks | null>();
  readonly #values = new Map<string, number>(hosts.map((host) => [host, 0]));
  readonly #hasSilences: boolean;
  /** Has its own numbers, so that the other draws of a seed don't depend on it. Null in half of the seeds. */
  readonly #stopper: Random | null;

  constructor(seed: number, listener: Listener) {
    const draw = seededRandom(seed);
    this.options = drawOptions(draw, 'long');
    this.world = new SimWorld(draw.nextUint32(), this.options, {
      onObservation: (member, observation) => {
        if (observation.seq === 1) this.startedAt.set(member.name, observation.at);
        listener.onObservation(member, observation);
      },
      onDelivery: (delivery) => {
        this.deliveries.push(delivery);
        listener.onDelivery(delivery);
      },
      onFatal: ({ name }, reason) => {
        throw new Error(`${name}: ${reason}`);
      },
    });
    this.#ledger.watch(this.world);
    this.#injector = new FaultInjector(this.world, this.#ledger);
    this.#hasSilences = this.world.chance(0.5);
    this.#stopper = seed % 2 === 0 ? seededRandom(draw.nextUint32()) : null;
  }

  get members(): readonly SimMember[] {
    return [...this.world.members.values()];
  }

  get wallMs(): number {
    return this.members[0]?.process.wallMs() ?? 0;
  }

  async found(): Promise<void> {
    const { world, options } = this;
    for (let number = 1; number <= options.members; number++) world.create(`kapacitor-${number}`);
    await foundCluster(world, this.#ledger, this.#injector, options.members);
    if (this.#ledger.violations.length > 0) throw new Error(this.#ledger.violations[0]?.text);
  }

  owners(): readonly string[] {
    const listed = this.members[0]?.member?.topics.owners().topics.find((one) => one.topic === topic)?.owners ?? [];
    const ids = listed.toSorted((a, b) => a.rank - b.rank).map(({ id }) => id);
    return ids.map((id) => this.members.find((member) => member.id === id)?.name ?? id);
  }

  startFaults(): void {
    const { world, options } = this;
    world.network.quality = options.link;
    world.receiver.behaviour = options.handlers;
    this.#injector.start(
      options.faults.filter((kind) => !unfit.has(kind)),
      options.faultEveryMs,
    );
  }

  endFaults(): void {
    this.#injector.heal();
    Object.assign(this.stopped, { isPaused: false, isDisabled: false });
    Object.assign(this.planted, { warnings: [], unready: '' });
  }

  /** Does what the remedies say: adds a member that is outside, and sends again what was refused. */
  mend(): void {
    const first = this.world.at(0);
    for (const other of this.members) {
      if (other.member?.clusterId() !== first.member?.clusterId()) this.#injector.add(first, other);
      for (const { id } of other.member?.handlers.list(topic) ?? [])
        if (other.member?.status.findings().some(({ code }) => code === 'alerts-refused') === true)
          this.world.track(other.member.history.sendRefused({ topic, handler: id }, nobody), () => undefined);
    }
  }

  changeLevels(): void {
    for (const [host, value] of this.#values) this.#values.set(host, (value + 1) % 3);
  }

  removeLast(): void {
    this.#injector.remove(this.world.at(0), this.world.at(this.members.length - 1));
  }

  restartAll(): void {
    for (const member of this.members) this.world.crash(member);
    for (const member of this.members) this.world.start(member);
  }

  /** Call this once a second. The levels change, and people pause the data, disable the task, and make and end silences. */
  improvise(): void {
    const { world } = this;
    for (const host of hosts) if (world.chance(0.1)) this.#values.set(host, world.pick([0, 1, 2]) ?? 0);
    for (const part of ['isPaused', 'isDisabled'] as const) {
      const percent = this.stopped[part] ? 15 : 3;
      if (this.#stopper !== null && this.#stopper.nextUint32() % 100 < percent)
        this.stopped[part] = !this.stopped[part];
    }
    const member = world.pick(this.members.filter(({ process }) => process.state === 'running'))?.member;
    if (!this.#hasSilences || member === undefined) return;
    const active = world.pick(member.silences.list().filter(({ status }) => status === 'active'));
    const match = { topic: '', id: world.pick(hosts) ?? '', task: '', tags: {} };
    const [startMs, endMs] = [this.wallMs, this.wallMs + world.between(4_000, 20_000)];
    const silence = { match, startMs, endMs: Math.floor(endMs), weekly: null, reason: 'test' };
    if (world.chance(0.1)) world.track(member.silences.add(silence, { login: '', author: 'test' }), () => undefined);
    else if (active !== undefined && world.chance(0.05))
      world.track(member.silences.end(active.id, 'silence'), () => undefined);
  }

  /** Call this once a second. */
  write(): void {
    const second = Math.floor(this.wallMs / 1_000);
    const lines = [...this.#values].map(([host, value]) => `m,h=${host} v=${value} ${second}`).join('\n');
    for (const target of this.members) {
      const { member, process } = target;
      if (member === undefined || process.state !== 'running') continue;
      if (!this.#tasks.has(member)) this.#startTasks(target, member);
      const tasks = this.#tasks.get(member) ?? null;
      if (this.stopped.isDisabled) tasks?.runner.stop(task);
      else if (tasks?.runner.isExecuting(task) === false) tasks.start(task, script);
      if (tasks === null) continue;
      this.rules.deploy(tasks, target.name);
      if (this.stopped.isPaused) continue;
      tasks.write(lines);
      this.rules.write(tasks, target.name, second);
    }
  }

  readonly nameOf = (id: string): string => this.members.find((member) => member.id === id)?.name ?? id;

  /** The member's response to `GET /cluster`. */
  answerOf({ member, process }: SimMember) {
    return member === undefined || process.state !== 'running'
      ? undefined
      : { ...member.clusterView(), report: member.status.report() };
  }

  #startTasks(target: SimMember, member: Member): void {
    this.#tasks.set(member, null);
    this.world.track(member.settled, () => {
      if (target.member !== member) return;
      const tasks = new SimTasks(
        target,
        () => null,
        (event) => {
          const isSilenced = member.silences
            .list()
            .some(({ status, match }) => status === 'active' && match.id === event.event);
          this.computed.push({ event, atMs: this.world.nowMs, isSilenced });
        },
      );
      if (!this.stopped.isDisabled) tasks.start(task, script);
      this.rules.deploy(tasks, target.name);
      this.#tasks.set(member, tasks);
      member.status.start({
        warnings: () => [...member.warnings(), ...this.planted.warnings],
        tasks: () => [definedTask(tasks, task, topic), ...this.rules.defined(tasks, target.name)],
        notReadyReasons: () => (this.planted.unready === target.name ? ['it is warming up'] : []),
        load: () => ({ cpu: 0, 'memory-bytes': 0 }),
      });
    });
  }
}
