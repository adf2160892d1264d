/** Simulated members that run real tasks. Their alerts go to the topic `alerts`, whose one handler is recorded. */
import { present } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import type { Member } from '../daemon/compose/member.ts';
import type { Delivery } from './sim-receiver.ts';
import { SimTasks } from './sim-tasks.ts';
import { SimWorld, type SimMember } from './sim-world.ts';

export const delayPerMemberMs = 2_000;

export class TaskCluster {
  readonly world: SimWorld;
  readonly deliveries: Delivery[] = [];
  /** InfluxDB's answer to any query. */
  answerQuery = (): string => '{"results":[{}]}';
  readonly #members: SimMember[];
  readonly #tasks: SimTasks[] = [];
  /** The scripts that each member starts again after a restart. */
  readonly #scripts: Map<string, string>[];

  private constructor(seed: number, count: number) {
    this.world = new SimWorld(
      seed,
      { redundancy: count, delayPerMemberMs, fullSyncIntervalMs: 20_000 },
      {
        onDelivery: (delivery) => this.deliveries.push(delivery),
        onObservation: () => undefined,
        onFatal: ({ name }, reason) => {
          throw new Error(`${name}: ${reason}`);
        },
      },
    );
    this.#members = Array.from({ length: count }, (_, index) => this.world.create(`m${index}`));
    this.#scripts = this.#members.map(() => new Map());
  }

  /** One member stays standalone. */
  static async open(count: number, seed = 1): Promise<TaskCluster> {
    const cluster = new TaskCluster(seed, count);
    const first = cluster.member(0);
    for (const { host } of cluster.#members.slice(1)) await cluster.finish(first.addMember(`${host}:9091`));
    await cluster.finish(
      first.handlers.create({ topic: 'alerts', id: 'post', kind: 'post', options: null, match: '' }),
    );
    await cluster.world.run(1_000);
    for (const index of cluster.#members.keys()) cluster.#startTasks(index);
    return cluster;
  }

  get wallSeconds(): number {
    return Math.floor(this.#target(0).process.wallMs() / 1000);
  }

  member(index: number): Member {
    return present(this.#target(index).member, 'a running member');
  }

  tasks(index: number): SimTasks {
    return present(this.#tasks[index], 'a started member');
  }

  /** Defines or reloads a task, by default on all members. */
  define(id: string, script: string, on: Iterable<number> = this.#members.keys()): void {
    for (const index of on) {
      this.#scripts[index]?.set(id, script);
      if (this.#target(index).member !== undefined) this.tasks(index).start(id, script);
    }
  }

  /** By default, all running members get the points. */
  write(lines: string, to: Iterable<number> = this.#members.keys()): void {
    for (const index of to) if (this.#target(index).member !== undefined) this.tasks(index).write(lines);
  }

  crash(index: number): void {
    this.world.crash(this.#target(index));
  }

  /** The member goes down a moment later. */
  stop(index: number): void {
    this.tasks(index).runner.stopAll();
    this.world.stop(this.#target(index), () => undefined);
  }

  async start(index: number): Promise<void> {
    const target = this.#target(index);
    await this.world.run(10_000, () => target.member === undefined);
    this.world.start(target);
    this.#startTasks(index);
  }

  async finish(operation: Promise<Result<unknown, { readonly message: string }>>): Promise<void> {
    let problem: string | undefined = 'the operation did not end';
    let isOver = false;
    this.world.track(operation, (result) => {
      problem = result.ok ? undefined : result.error.message;
      isOver = true;
    });
    await this.world.run(15_000, () => isOver);
    if (problem !== undefined) throw new Error(problem);
  }

  #startTasks(index: number): void {
    const tasks = new SimTasks(this.#target(index), () => this.answerQuery());
    this.#tasks[index] = tasks;
    for (const [id, script] of this.#scripts[index] ?? []) tasks.start(id, script);
  }

  #target(index: number): SimMember {
    return present(this.#members[index], `member ${index}`);
  }
}
