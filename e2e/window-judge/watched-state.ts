/** Builds the window's state from a simulated cluster, with the code that `ClusterWatch` uses for a real one. */
import { AlertLog, levelOf } from '../../electron/watch/alert-log.ts';
import { mergeTopicLists, withClusterView, withObservation } from '../../electron/watch/member-views.ts';
import { applyChanges } from '../../electron/contract/apply-change.ts';
import type { ActiveFault, HostState, LabMember } from '../../electron/contract/state.ts';
import { aConnection, aHost, aLab, aMember, aPlan } from '../../electron/contract/testing/states.ts';
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import { formatRfc3339 } from '../../member/base/time/rfc3339.ts';
import type { Delivery } from '../../member/sim/sim-receiver.ts';
import type { SimMember } from '../../member/sim/sim-world.ts';
import { SimulatedCluster, type Listener } from './simulated-cluster.ts';

/** The receiver's other faults are some that the lab can't cause, so the window is not told of them. */
export const inboxFaults: Partial<Record<string, ActiveFault['kind']>> = {
  down: 'inbox-down',
  'status-503': 'inbox-503',
  'status-429': 'inbox-429',
};

/** How often the window asks for the topics. */
const tickMs = 2_000;

export class WatchedState implements Listener {
  readonly cluster: SimulatedCluster;
  /** For a remote cluster, the window has no inbox, and knows neither the faults nor why a member doesn't answer. */
  readonly isRemote: boolean;
  readonly #log: AlertLog;
  readonly #members = new Map<string, LabMember>();
  readonly #faultsSince = new WeakMap<object, number>();
  #state: HostState;
  #tickedAt = 0;

  constructor(seed: number) {
    this.isRemote = seed % 3 === 0;
    this.cluster = new SimulatedCluster(seed, this);
    const { members, redundancy, delayPerMemberMs } = this.cluster.options;
    const connection = { settings: aConnection(), reach: [], lacks: [], rollout: null, tunnel: null };
    this.#state = aHost({
      lab: aLab({ plan: aPlan(members, { redundancy, delayPerMemberMs }) }),
      connection: this.isRemote ? connection : null,
      topics: [],
    });
    this.#log = new AlertLog({
      nameOf: this.cluster.nameOf,
      isObserved: () => true,
      causeOf: () => null,
      delayPerMemberMs: () => delayPerMemberMs,
      hasBacklog: (name) => this.#state.topics.some(({ topic, pending }) => topic === name && pending > 0),
      isRemote: this.isRemote,
    });
  }

  /** Whether the last `read` has asked for everything. */
  get isFresh(): boolean {
    return this.#tickedAt === this.cluster.wallMs;
  }

  onObservation(member: SimMember, observation: StampedObservation): void {
    this.#members.set(member.name, withObservation(this.#shown(member), observation, this.cluster.nameOf));
    this.#log.observe(observation);
  }

  onDelivery({ member, handler, event }: Delivery): void {
    if (this.isRemote) return;
    this.#log.deliver({
      topic: event.topic,
      event: event.id,
      time: formatRfc3339(event.timeNs),
      level: levelOf(event.level),
      member,
      at: this.cluster.wallMs,
      path: handler,
    });
  }

  /** Asks the members that can answer, and returns what the window would show now. */
  read(): HostState {
    const { wallMs: now, members: all } = this.cluster;
    const answering = all.flatMap(({ member, process }) => (process.state === 'running' ? (member ?? []) : []));
    const members = all.map((member) => this.#ask(member, now));
    this.#state = { ...this.#state, members, faults: this.isRemote ? [] : this.#faults(now) };
    const until = !this.isRemote && this.cluster.stopped.isPaused ? 1 : null;
    this.#state = { ...this.#state, data: { ...this.#state.data, writing: [{ from: 0, until }] } };
    if (now - this.#tickedAt >= tickMs) {
      const [first, ...others] = answering.map(({ topics }) => topics.owners());
      if (first !== undefined) this.#state = { ...this.#state, topics: mergeTopicLists(first, others) };
      this.#log.tick(now, answering.length === all.length);
      this.#tickedAt = now;
    }
    const changes = this.#log.changed().map((value) => ({ part: 'alert' as const, value }));
    this.#state = applyChanges(this.#state, changes);
    return this.#state;
  }

  #shown({ name, id }: SimMember): LabMember {
    return this.#members.get(name) ?? aMember(Number(name.split('-')[1]), { id });
  }

  #ask(target: SimMember, now: number): LabMember {
    const before = this.#shown(target);
    const { state } = target.process;
    const away = this.isRemote ? 'unreachable' : state === 'frozen' ? 'frozen' : 'crashed';
    const process = state === 'running' ? state : away;
    const shown: LabMember = process === before.process ? before : { ...before, process, processSince: now };
    const view = this.cluster.answerOf(target);
    const member = view === undefined ? shown : withClusterView(shown, view, this.cluster.nameOf, now);
    this.#members.set(target.name, member);
    return member;
  }

  #faults(now: number): ActiveFault[] {
    return [...this.cluster.world.receiver.faults].flatMap((fault, index) => {
      const kind = inboxFaults[fault.mode];
      const since = this.#faultsSince.get(fault) ?? now;
      this.#faultsSince.set(fault, since);
      const members = fault.member === null ? [] : [fault.member];
      return kind === undefined || fault.handler !== null ? [] : [{ id: String(index), kind, members, since }];
    });
  }
}
