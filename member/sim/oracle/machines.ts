/** Takes the machines of a plan down, and brings them back, restores them or replaces them. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { isolate } from '../silence-run.ts';
import type { TaskCluster } from '../task-cluster.ts';
import { handlersOf } from './handlers.ts';
import type { Fault, Plan } from './plan.ts';

export class Machines {
  /** When each removed machine was switched off. It runs until its removal has ended. */
  readonly retiredMs = new Map<Fault, number>();
  readonly #cluster: TaskCluster;
  /** The member on which people act. */
  readonly #good: number;
  readonly #handlers: readonly HandlerSpec[];
  /** What is left to do when a fault ends. */
  readonly #endings = new Map<Fault, () => void>();

  constructor(cluster: TaskCluster, plan: Plan) {
    this.#cluster = cluster;
    this.#good = plan.good;
    this.#handlers = handlersOf(plan);
  }

  async play(fault: Fault, second: number): Promise<void> {
    const cluster = this.#cluster;
    const { kind, member, from, to, disk, stepMs = 0 } = fault;
    if (kind === 'clock' && (second === from || second === to))
      cluster.process(member).jumpWallClock(second === from ? stepMs : -stepMs);
    if (fault.isClockKept === true && from <= second && second <= to) this.#confirmClock(member);
    if (kind !== 'stop' && kind !== 'crash') return;
    if (disk === 'waiting' || disk === 'alone') return this.#seek(fault, second);
    if (second === disk) this.#endings.set(fault, cluster.backup(member));
    if (second === from && disk === 'installed') this.#retire(fault);
    else if (second === from) cluster[kind](member);
    if (second !== to) return;
    if (disk === 'empty') {
      const oldId = cluster.install(member);
      return cluster.beginAdding(member, this.#good, () => cluster.beginRemoving(oldId, this.#good));
    }
    const ending = this.#endings.get(fault);
    if (disk === 'installed' && ending === undefined) this.#endings.set(fault, () => undefined);
    ending?.();
    if (disk !== 'installed') await cluster.boot(member);
  }

  #confirmClock(member: number): void {
    const clock = this.#cluster.process(member).clock();
    const reading = { askedMs: clock.nowMs(), answeredMs: clock.nowMs(), wallMs: clock.wallMs() };
    if (this.#cluster.isReady(member)) this.#cluster.member(member).clock.noteInflux('localhost', reading);
  }

  #seek(fault: Fault, second: number): void {
    const cluster = this.#cluster;
    const { world } = cluster;
    const { member, from, to, disk } = fault;
    if (second === from) {
      cluster.crash(member);
      const fresh = cluster.installSeeker(member, this.#handlers);
      world.hangRpc(fresh, disk === 'waiting');
      this.#endings.set(fault, () => (disk === 'alone' ? world.network.healAll() : world.hangRpc(fresh, false)));
    }
    if (disk === 'alone' && from <= second && second < to) isolate(cluster, member);
    if (second === to) this.#endings.get(fault)?.();
  }

  /** The new machine is added when the fault ends, or at once if the removal has taken longer than that. */
  #retire(fault: Fault): void {
    const cluster = this.#cluster;
    const { member } = fault;
    cluster.beginRemoving(cluster.member(member).memberId, this.#good, () => {
      this.retiredMs.set(fault, cluster.world.nowMs);
      cluster.crash(member);
      cluster.install(member);
      cluster.runAlone(member);
      const add = (): void => cluster.beginAdding(member, this.#good);
      if (this.#endings.has(fault)) add();
      else this.#endings.set(fault, add);
    });
  }
}
