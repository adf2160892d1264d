/** Drives the tasks of a simulated member or cluster point by point, for tests. */
import { TaskCluster, type TaskSettings } from '../task-cluster.ts';

export const from = `stream|from().measurement('m').groupBy('h')`;
/** Names each alert after its host, and sends its changes to the recorded topic. */
export const byHost = `.id('{{ index .Tags "h" }}').stateChangesOnly().topic('alerts')`;

export class TaskBench {
  readonly cluster: TaskCluster;
  /** Whether the writes have Telegraf's User-Agent. */
  isTelegraf = false;
  private readonly startSeconds: number;

  private constructor(cluster: TaskCluster) {
    this.cluster = cluster;
    this.startSeconds = 60 * Math.floor(cluster.wallSeconds / 60);
  }

  static async open(
    count: number,
    scripts: Readonly<Record<string, string>>,
    settings?: TaskSettings,
  ): Promise<TaskBench> {
    const bench = new TaskBench(await TaskCluster.open(count, 1, settings));
    for (const [id, script] of Object.entries(scripts)) bench.cluster.define(id, script);
    return bench;
  }

  /** Writes a value for each host at this second of the data's time, then lets `waitMs` pass. */
  async write(second: number, values: Readonly<Record<string, number>>, to?: number[], waitMs = 200): Promise<void> {
    await this.lines(
      second,
      Object.entries(values).map(([host, value]) => `m,h=${host} v=${value}`),
      to,
      waitMs,
    );
  }

  async lines(second: number, lines: readonly string[], to?: number[], waitMs = 200): Promise<void> {
    const body = lines.map((line) => `${line} ${this.startSeconds + second}`).join('\n');
    if (this.isTelegraf) this.cluster.writeAsTelegraf(body, to);
    else this.cluster.write(body, to);

    await this.wait(waitMs);
  }

  /** Writes the values once a second, with the time of the clock. */
  async feed(seconds: number, values: Readonly<Record<string, number>>, to?: number[]): Promise<void> {
    for (let i = 0; i < seconds; i++) await this.write(this.cluster.wallSeconds - this.startSeconds, values, to, 1_000);
  }

  async wait(ms: number): Promise<void> {
    await this.cluster.world.run(ms);
  }

  async restart(index = 0, how: 'stop' | 'crash' = 'stop'): Promise<void> {
    this.cluster[how](index);
    await this.cluster.start(index);
    await this.wait(500);
  }

  /** What the receivers have got, such as `a=CRITICAL`. */
  told(): string[] {
    return this.cluster.deliveries.map(({ event }) => `${event.id}=${event.level}`);
  }

  /** The same with the second of the data, such as `a=CRITICAL@30`. */
  toldAt(): string[] {
    const secondOf = (timeNs: bigint): number => Number(timeNs / 1_000_000_000n) - this.startSeconds;
    return this.cluster.deliveries.map(({ event }) => `${event.id}=${event.level}@${secondOf(event.timeNs)}`);
  }

  /** What the API shows, such as `a=CRITICAL (stale)`. */
  shown(index = 0, topic = 'alerts'): string[] {
    const events = this.cluster.member(index).topics.events(topic, 'OK') ?? [];
    return events.map(({ id, level, isStale }) => `${id}=${level}${isStale ? ' (stale)' : ''}`).sort();
  }
}
