/** Hosts in racks, with a `group` handler on their topic, for tests. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { silenceFor } from '../silence-run.ts';
import type { WorldSettings } from '../sim-world.ts';
import { TaskBench } from './task-bench.ts';

const alertOf = (measurement: string, topic: string): string =>
  `stream|from().measurement('${measurement}').groupBy(*)|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)` +
  `.id('{{ index .Tags "h" }}').stateChangesOnly().topic('${topic}')`;
export const scripts = {
  parent: `${alertOf('p', 'parents')}.inhibit('child', 'h')`,
  t: `${alertOf('m', 'hosts')}.category('child')`,
  old: alertOf('old', 'hosts'),
};
export const options = { by: ['rack'], topic: 'alerts', wait: '10s', interval: '60s' };
export const handler: HandlerSpec = { topic: 'hosts', id: 'racks', kind: 'group', options, match: '' };
export const r1 = { topic: 'alerts', id: 'hosts:racks:rack=r1' };
export const recovered = 'rack=r1 is OK: all alerts have recovered';

export class Racks {
  readonly bench: TaskBench;
  #heard = 0;
  #second = 0;

  constructor(bench: TaskBench) {
    this.bench = bench;
  }

  static async open(count: number, changes: Partial<HandlerSpec> = {}, settings?: Partial<WorldSettings>) {
    const racks = new Racks(await TaskBench.open(count, scripts, settings));
    await racks.create({ ...handler, ...changes });
    await racks.bench.wait(2_000);
    return racks;
  }

  get cluster() {
    return this.bench.cluster;
  }

  create(spec: HandlerSpec): Promise<void> {
    return this.cluster.finish(this.cluster.member(0).handlers.create(spec));
  }

  async set(values: Record<string, number>, { name = 'm', tags = ',rack=r1', to = [0, 1, 2] } = {}): Promise<void> {
    const lines = Object.entries(values).map(([host, value]) => `${name},h=${host}${tags} v=${value}`);
    await this.bench.lines(++this.#second, lines, to);
  }

  /** The messages that the receiver gets until this many seconds have passed, and got since the last call. */
  async within(seconds: number): Promise<string[]> {
    await this.bench.wait(1000 * seconds);
    const news = this.cluster.deliveries.slice(this.#heard);
    this.#heard += news.length;
    return news.map(({ event }) => event.message);
  }

  async silence(match: object, seconds: number): Promise<void> {
    await this.cluster.finish(
      this.cluster.member(0).silences.add(silenceFor(this.cluster, match, seconds), { login: '', author: 'ada' }),
    );
    await this.bench.wait(200);
  }

  /** The members' numbers, in the order of their rank for the source topic. */
  owners(): number[] {
    const ids: readonly string[] = [0, 1, 2].map((index) => this.cluster.member(index).memberId);
    const { topics } = this.cluster.member(0).topics.owners();
    return topics.find(({ topic }) => topic === 'hosts')?.owners.map(({ id }) => ids.indexOf(id)) ?? [];
  }
}
