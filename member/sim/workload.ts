/** The events that the members' tasks publish during a run, and the changes that users make to handlers. */
import type { HandlerSpec } from '../alerts/model/event.ts';
import type { Level } from '../alerts/model/publication.ts';
import type { Result } from '../base/result.ts';
import type { Member, OperationError } from '../daemon/compose/member.ts';
import type { DrawnOptions } from './drawn-options.ts';
import type { Ledger } from './ledger.ts';
import { simPublication } from './sim-publication.ts';
import type { SimMember, SimWorld } from './sim-world.ts';

export const stableTopics = ['stable-1', 'stable-2'] as const;
const churnTopic = 'churn';
const eventIds = ['cpu:host=a', 'cpu:host=b', 'disk:host=a'] as const;
const allLevels: readonly Level[] = ['OK', 'INFO', 'WARNING', 'CRITICAL'];

/** The permanent handlers of a topic, which never change during a run. */
export function handlersOf(topic: string): readonly string[] {
  return topic === 'stable-1' ? ['stable-1/post'] : ['stable-2/post', 'stable-2/tcp'];
}

export function stableHandlers(): readonly HandlerSpec[] {
  return stableTopics.flatMap((topic) =>
    handlersOf(topic).map((key) => ({
      topic,
      id: key.slice(topic.length + 1),
      kind: 'post',
      options: { url: 'http://inbox' },
      match: '',
    })),
  );
}

export class Workload {
  readonly #world: SimWorld;
  readonly #ledger: Ledger;
  readonly #publishAtMs = new Map<SimMember, number>();
  #count = 0;
  #handlerCount = 0;
  /** The handlers whose deletion was acknowledged, as `id=kind`. */
  readonly #deleted = new Set<string>();
  /** The IDs of the handlers that somebody has begun to delete. */
  readonly #doomed = new Set<string>();
  isOver = false;
  published = 0;
  handlerChanges = 0;

  constructor(world: SimWorld, ledger: Ledger) {
    this.#world = world;
    this.#ledger = ledger;
  }

  start({ eventEveryMs, detailsLength }: Pick<DrawnOptions, 'eventEveryMs' | 'detailsLength'>): void {
    const details = 'x'.repeat(detailsLength);
    const tick = (): void => {
      if (this.isOver) return;
      this.#publishOne(details);
      this.#world.scheduler.after(this.#world.between(0.5, 1.5) * eventEveryMs, tick);
    };
    tick();
  }

  startHandlerChanges(everyMs: number): void {
    const tick = (): void => {
      if (this.isOver) return;
      this.#changeHandler();
      this.#world.scheduler.after(this.#world.between(0.5, 1.5) * everyMs, tick);
    };
    this.#world.scheduler.after(everyMs, tick);
  }

  /**
   * Publishes the same event on every running member, each after a random delay. This simulates a task that runs on all
   * members and sees the same data at slightly different times.
   */
  #publishOne(details: string): void {
    const world = this.#world;
    this.#count++;
    const event = simPublication({
      topic: world.pick(stableTopics) ?? stableTopics[0],
      event: world.pick(eventIds) ?? eventIds[0],
      level: world.pick(allLevels) ?? 'OK',
      timeNs: 1_000_000_000n + BigInt(this.#count),
    });
    for (const member of world.members.values()) {
      // A task may lag behind the others, but never overtakes itself.
      const atMs = Math.max(world.nowMs + world.between(0, 300), (this.#publishAtMs.get(member) ?? 0) + 0.01);
      this.#publishAtMs.set(member, atMs);
      world.scheduler.after(atMs - world.nowMs, () => {
        if (member.process.state !== 'running' || !isReady(member, event.topic)) return;
        this.published++;
        this.#ledger.published(event.timeNs, event.topic, member.name);
        world.publish(member, { ...event, details });
      });
    }
  }

  #changeHandler(): void {
    const world = this.#world;
    const running = [...world.members.values()].filter((member) => member.process.state === 'running');
    const target = world.pick(running);
    if (target?.member === undefined || target.member.clusterView().state !== 'initialized') return;
    const { member } = target;
    const [existing] = member.handlers.list(churnTopic);
    this.#handlerCount++;
    const spec: HandlerSpec = {
      topic: churnTopic,
      id: `h${this.#handlerCount}`,
      kind: 'log',
      options: null,
      match: '',
    };
    const kind = `kind-${this.#handlerCount}`;
    const isReplaced = existing !== undefined && world.chance(0.3);
    const isDeleted = existing !== undefined && !isReplaced && world.chance(0.7);
    if (isDeleted) this.#delete(member, existing);
    else if (isReplaced) this.#track(target, member.handlers.replace(churnTopic, existing.id, { ...existing, kind }));
    else this.#track(target, member.handlers.create(spec), spec);
  }

  #delete(member: Member, { id, kind }: HandlerSpec): void {
    this.#doomed.add(id);
    this.#world.track(member.handlers.delete(churnTopic, id), ({ ok }) => {
      if (!ok) return;
      this.handlerChanges++;
      this.#deleted.add(`${id}=${kind}`);
    });
  }

  /** Invariant 5: a deleted handler stays deleted. A member that joins may bring it back on purpose (rule D9). */
  checkDeletions(): void {
    if (this.#ledger.faults.some(({ kind }) => kind === 'add' || kind === 'remove')) return;
    for (const { name, member } of this.#world.members.values())
      for (const { id, kind } of member?.handlers.list(churnTopic) ?? [])
        if (this.#deleted.has(`${id}=${kind}`)) this.#ledger.violate(5, `${name} has the deleted handler ${id} again`);
  }

  /**
   * Checks that a member writes a new handler to disk before acknowledging the request (invariant 5 in
   * resources/docs/internals/cluster.md).
   */
  #track(target: SimMember, change: Promise<Result<unknown, OperationError>>, created?: HandlerSpec): void {
    this.#world.track(change, (result) => {
      if (!result.ok) return;
      this.handlerChanges++;
      if (created === undefined || target.process.state !== 'running') return;
      // While the answer waits for a slow member, another one may delete the handler, and even its tombstone may go.
      if (this.#doomed.has(created.id)) return;
      if (target.store.rows('cluster-handlers').has(`${churnTopic}/${created.id}`)) return;
      this.#ledger.violate(5, `${target.name} acknowledged handler ${created.id}, which is not on its disk`);
    });
  }
}

/**
 * Whether the member is in a cluster and has all of the topic's handlers. A member that was removed may have started a
 * new cluster that has none.
 */
export function isReady({ member }: SimMember, topic: string): boolean {
  return (
    member?.clusterView().state === 'initialized' && member.handlers.list(topic).length === handlersOf(topic).length
  );
}
