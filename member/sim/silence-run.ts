/**
 * Three members run one task while its alerts come and go, people make and end silences on any member, the network
 * splits and members crash. Nothing that every running member knows to be silenced may be sent, and nothing may be lost.
 */
import type { Silence } from '../alerts/model/silence.ts';
import { TaskCluster } from './task-cluster.ts';
import type { TaskRunReport } from './task-run.ts';

const hosts = ['a', 'b', 'c', 'd'];
const levels = ['OK', 'WARNING', 'CRITICAL'];
const members = [0, 1, 2];
const stormSeconds = 90;
const calmSeconds = 40;

export function silenceFor(cluster: TaskCluster, match: Partial<Silence['match']>, seconds: number): Silence {
  const startMs = 1000 * cluster.wallSeconds;
  const all = { topic: '', id: '', task: '', tags: {}, ...match };
  return { match: all, startMs, endMs: startMs + 1000 * seconds, weekly: null, reason: 'test' };
}

/** Cuts one member off from the others, in both directions. */
export function isolate(cluster: TaskCluster, index: number): void {
  const { network, members: all } = cluster.world;
  const own = cluster.host(index);
  for (const { host } of [...all.values()].filter((one) => one.host !== own)) {
    network.cut(own, host);
    network.cut(host, own);
  }
}

class SilenceRun {
  readonly violations: string[] = [];
  readonly #cluster: TaskCluster;
  readonly #values = new Map(hosts.map((host) => [host, 0]));
  readonly #down = new Set<number>();
  /** For each second, the hosts that all running members know to be silenced. */
  readonly #covered = new Map<number, readonly string[]>();
  #checked = 0;

  constructor(cluster: TaskCluster) {
    this.#cluster = cluster;
  }

  async storm(): Promise<void> {
    const cluster = this.#cluster;
    const { world } = cluster;
    for (let second = 0; second < stormSeconds; second++) {
      for (const host of hosts) if (world.chance(0.12)) this.#values.set(host, world.pick([0, 1, 2]) ?? 0);
      const index = world.pick(members) ?? 0;
      if (world.chance(0.04)) isolate(cluster, index);
      if (world.chance(0.08)) world.network.healAll();
      if (this.#down.has(index)) {
        if (world.chance(0.3)) await this.#start(index);
      } else if (this.#down.size < 2 && world.chance(0.05)) {
        cluster.crash(index);
        this.#down.add(index);
      } else await this.#changeSilences(index);
      await this.#second();
    }
  }

  /** The faults end under a silence for everything. Then the data stops, so only the silence's end can send a level. */
  async calm(): Promise<void> {
    const cluster = this.#cluster;
    const [first = 0] = this.#running();
    await cluster.finish(
      cluster.member(first).silences.add(silenceFor(cluster, { id: '*' }, 3600), { login: '', author: 'test' }),
    );
    cluster.world.network.healAll();
    for (const index of this.#down) await this.#start(index);
    for (let second = 0; second < calmSeconds; second++) await this.#second();
    const lists = members.map((index) => cluster.member(index).silences.list());
    if (new Set(lists.map((list) => JSON.stringify(list))).size > 1) this.violations.push('the silences differ');
    const before = new Map(hosts.map((host) => [host, this.#told(host)]));
    for (const { id } of lists[0] ?? []) await cluster.finish(cluster.member(1).silences.end(id, 'silence'));
    await cluster.world.run(20_000);
    for (const [host, earlier] of before) {
      const [truth, last] = [levels[this.#values.get(host) ?? 0], earlier.at(-1) ?? 'OK'];
      const since = this.#told(host).slice(earlier.length).join();
      if (truth === 'OK' && last !== 'OK') this.violations.push(`the recovery of ${host} was held back`);
      else if (since !== (last === truth ? '' : truth))
        this.violations.push(`${host} is ${truth}, and was told ${last} and then "${since}"`);
    }
  }

  #told(host: string): readonly string[] {
    return this.#cluster.deliveries.flatMap(({ event }) => (event.id === host ? [event.level] : []));
  }

  #running(): readonly number[] {
    return members.filter((index) => !this.#down.has(index));
  }

  async #start(index: number): Promise<void> {
    await this.#cluster.start(index);
    this.#down.delete(index);
  }

  async #changeSilences(index: number): Promise<void> {
    const cluster = this.#cluster;
    const { world } = cluster;
    const { silences } = cluster.member(index);
    const host = world.pick(hosts) ?? '';
    const silence = silenceFor(
      cluster,
      world.chance(0.5) ? { id: host } : { tags: { h: host } },
      world.pick([5, 20, 60]) ?? 0,
    );
    const active = world.pick(silences.list().filter(({ status }) => status === 'active'));
    if (world.chance(0.15)) await cluster.finish(silences.add(silence, { login: '', author: 'test' }));
    else if (active !== undefined && world.chance(0.05)) await cluster.finish(silences.end(active.id, 'silence'));
  }

  async #second(): Promise<void> {
    const cluster = this.#cluster;
    const second = cluster.wallSeconds;
    const before = this.#silenced();
    cluster.write([...this.#values].map(([host, value]) => `m,h=${host} v=${value} ${second}`).join('\n'));
    await cluster.world.run(1_000);
    const after = this.#silenced();
    this.#covered.set(
      second,
      before.filter((host) => after.includes(host)),
    );
    for (const { event } of cluster.deliveries.slice(this.#checked)) {
      let at = Number(event.timeNs / 1_000_000_000n);
      while (at <= second && this.#covered.get(at)?.includes(event.id) === true) at++;
      if (at > second && event.level !== 'OK')
        this.violations.push(`${event.id}=${event.level} was sent while silenced`);
    }
    this.#checked = cluster.deliveries.length;
  }

  #silenced(): readonly string[] {
    const lists = this.#running().map((index) => this.#cluster.member(index).silences.list());
    const covers = (host: string): boolean =>
      lists.every((list) =>
        list.some(({ status, match }) => status === 'active' && [host, '*'].includes(match.tags['h'] ?? match.id)),
      );
    return hosts.filter(covers);
  }
}

export async function runSilences(seed: number): Promise<TaskRunReport> {
  const cluster = await TaskCluster.open(3, seed);
  const alert = `alert().warn(lambda: "v" > 0).crit(lambda: "v" > 1).id('{{ index .Tags "h" }}')`;
  cluster.define('t', `stream|from().measurement('m').groupBy('h')|${alert}.stateChangesOnly().topic('alerts')`);
  const run = new SilenceRun(cluster);
  await run.storm();
  await run.calm();
  return { violations: run.violations, deliveries: cluster.deliveries.length };
}
