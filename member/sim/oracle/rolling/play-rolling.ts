/** Plays a rolling restart on a cluster, and gives the same data and edits to an undisturbed standalone member. */
import { ownVersion } from '../../../base/cluster/cluster-version.ts';
import { TaskCluster } from '../../task-cluster.ts';
import {
  firstStop,
  hosts,
  lag,
  members,
  rollingScripts,
  span,
  type Restart,
  type RollingPlan,
} from './rolling-plan.ts';

export interface RollingOutcome {
  readonly cluster: TaskCluster;
  readonly reference: TaskCluster;
  /** The time of the data in the first second. */
  readonly firstSeconds: number;
  /** The restarts after which a member was not ready in time, although it had data and a donor. */
  readonly slow: readonly Restart[];
}

const startMs = 10_000;
const readyWithin = 30;
const incidentLasts = 5;

export async function playRolling(plan: RollingPlan): Promise<RollingOutcome> {
  const rpcVersions = plan.oldMember === null ? {} : { [plan.oldMember]: ownVersion - 1 };
  const cluster = await TaskCluster.open(members.length, plan.seed, {
    rpcVersions,
    givesCopies: ({ rpcVersion }) => rpcVersion === ownVersion,
  });
  const reference = await TaskCluster.open(1, plan.seed);
  for (const { world } of [cluster, reference]) await world.run(startMs - world.nowMs);

  return new RollingPlayer(plan, cluster, reference).play();
}

class RollingPlayer {
  readonly #plan: RollingPlan;
  readonly #cluster: TaskCluster;
  readonly #reference: TaskCluster;
  readonly #firstSeconds: number;
  /** When each host's incident begins. */
  readonly #incidents = new Map<string, number>();
  /** By member: the writes that are on their way to it, and those that it has missed. */
  readonly #queued = members.map((): string[] => []);
  readonly #missed = members.map((): string[] => []);
  #lagging: number | null = null;
  #unfed: number | null = null;
  #second = 0;
  #edits = 0;

  constructor(plan: RollingPlan, cluster: TaskCluster, reference: TaskCluster) {
    this.#plan = plan;
    this.#cluster = cluster;
    this.#reference = reference;
    this.#firstSeconds = cluster.wallSeconds;
    this.#incidents.set('a', plan.incidentAt);
  }

  async play(): Promise<RollingOutcome> {
    const { restarts, startsCold } = this.#plan;
    const slow: Restart[] = [];
    this.#define();
    await this.#pass(firstStop);
    if (startsCold) await this.#crashAll();

    for (const restart of restarts) {
      await this.#restart(restart);
      if (startsCold) await this.#pass(span);
      else if (!(await this.#awaitReady())) slow.push(restart);
    }

    this.#incidents.set('b', this.#second);
    await this.#pass(Math.max(0, this.#plan.incidentAt - this.#second) + span + 2 * incidentLasts);
    return { cluster: this.#cluster, reference: this.#reference, firstSeconds: this.#firstSeconds, slow };
  }

  #define(): void {
    for (const [task, script] of rollingScripts(this.#edits++)) {
      this.#cluster.define(task, script);
      this.#reference.define(task, script);
    }
  }

  async #crashAll(): Promise<void> {
    for (const member of members) this.#cluster.crash(member);
    for (const member of members) await this.#cluster.boot(member);
    await this.#pass(6);
  }

  async #restart(restart: Restart): Promise<void> {
    const cluster = this.#cluster;
    const { member, how, downFor, trouble } = restart;
    this.#missed[member] = [];
    cluster[how === 'stop' ? 'stop' : 'crash'](member);
    await this.#pass(downFor);

    if (how === 'replace') {
      const neighbour = (member + 1) % members.length;
      const oldId = cluster.install(member);
      cluster.beginAdding(member, neighbour, () => cluster.beginRemoving(oldId, neighbour));
    } else await cluster.boot(member);

    if (trouble === 'edit') cluster.onceReady(member, () => this.#define());
    await this.#playTrouble(restart);
  }

  async #playTrouble({ member, trouble, troubleFor }: Restart): Promise<void> {
    const cluster = this.#cluster;
    const neighbour = (member + 1) % members.length;
    if (trouble === 'none' || trouble === 'edit') return;

    if (trouble === 'late-data') this.#unfed = member;
    if (trouble === 'taker-lags') this.#lagging = member;
    if (trouble === 'giver-lags') this.#lagging = neighbour;
    if (trouble === 'giver-dies') {
      await this.#pass(1);
      cluster.crash(neighbour);
    }

    await this.#pass(troubleFor);

    this.#unfed = null;
    this.#lagging = null;
    if (trouble === 'backlog') this.#queued[member]?.push(...(this.#missed[member] ?? []));
    if (trouble === 'giver-dies') await cluster.boot(neighbour);
  }

  async #awaitReady(): Promise<boolean> {
    const cluster = this.#cluster;
    const isReady = (member: number): boolean =>
      cluster.isReady(member) && cluster.member(member).notReadyReasons().length === 0;

    for (let waited = 0; waited < readyWithin; waited++) {
      await this.#pass(1);
      if (members.every(isReady)) return true;
    }
    return false;
  }

  /** Lets time pass, with one write in each second. */
  async #pass(seconds: number): Promise<void> {
    for (let left = seconds; left > 0; left--) {
      await this.#runUntil(300);
      const lines = hosts.map((host) => this.#line(host)).join('\n');
      this.#reference.write(lines);
      for (const member of members) this.#send(member, lines);

      await this.#runUntil(1_000);
      this.#second++;
    }
  }

  async #runUntil(ms: number): Promise<void> {
    const untilMs = startMs + 1000 * this.#second + ms;
    for (const { world } of [this.#cluster, this.#reference]) await world.run(untilMs - world.nowMs);
  }

  #line(host: string): string {
    const second = this.#second;
    const incidentAt = this.#incidents.get(host) ?? Number.POSITIVE_INFINITY;
    const isHigh = incidentAt <= second && second < incidentAt + incidentLasts;
    return `m,h=${host} v=${isHigh ? 90 : 30 + (second % 2)} ${this.#firstSeconds + second}`;
  }

  #send(member: number, lines: string): void {
    const cluster = this.#cluster;
    const queued = this.#queued[member] ?? [];
    if (!cluster.isReady(member) || member === this.#unfed) return void this.#missed[member]?.push(lines);

    queued.push(lines);
    const due = queued.splice(0, queued.length - (this.#lagging === member ? lag : 0));
    cluster.process(member).later(cluster.world.between(0, 100), () => {
      for (const write of due) cluster.write(write, [member]);
    });
  }
}
