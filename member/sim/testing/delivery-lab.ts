/**
 * A cluster in virtual time, for testing specific situations. It is set up without faults. The test then injects faults
 * and checks which events were delivered, how many times and how late.
 */
import type { Publication } from '../../alerts/model/publication.ts';
import { FaultInjector } from '../fault-injector.ts';
import { foundCluster } from '../found-cluster.ts';
import { Ledger } from '../ledger.ts';
import { simPublication } from '../sim-publication.ts';
import { SimWorld, type SimMember, type WorldSettings } from '../sim-world.ts';

/** A topic with one handler, `stable-1/post`. */
export const topic = 'stable-1';

export class DeliveryLab {
  readonly world: SimWorld;
  readonly ledger: Ledger;
  #events = 0;

  private constructor(world: SimWorld, ledger: Ledger) {
    this.world = world;
    this.ledger = ledger;
  }

  static async open(settings: Partial<WorldSettings> = {}, seed = 1): Promise<DeliveryLab> {
    const ledger = new Ledger();
    const world = new SimWorld(
      seed,
      { redundancy: 2, delayPerMemberMs: 2_000, fullSyncIntervalMs: 300_000, ...settings },
      ledger,
    );
    ledger.watch(world);
    for (const name of ['m1', 'm2', 'm3']) world.create(name);
    await foundCluster(world, ledger, new FaultInjector(world, ledger), 3);
    await world.run(2_000);
    return new DeliveryLab(world, ledger);
  }

  /** Returns all members: first the topic's owners in rank order, then the non-owners. */
  members(): readonly SimMember[] {
    const all = [...this.world.members.values()];
    const ranks = all
      .find(({ member }) => member !== undefined)
      ?.member?.topics.owners()
      .topics.find((candidate) => candidate.topic === topic)
      ?.owners.map(({ id }) => id);
    const rankOf = ({ id }: SimMember): number => (ranks?.findIndex((owner) => owner === id) ?? -1) >>> 0;
    return all.sort((a, b) => rankOf(a) - rankOf(b));
  }

  member(rank: number): SimMember {
    const found = this.members()[rank];
    if (found === undefined) throw new Error(`no member ${rank}`);
    return found;
  }

  /** Publishes the same event on every member, or only on those given in the `by` argument. */
  publish(changes: Partial<Publication> = {}, by: Iterable<SimMember> = this.world.members.values()): void {
    this.#events++;
    const timeNs = 1_000_000_000n + BigInt(this.#events);
    const event = simPublication({ topic, event: `e${this.#events}`, level: 'CRITICAL', timeNs });
    for (const member of by) {
      if (member.process.state !== 'running') continue;
      this.ledger.published(event, member.name);
      this.world.publish(member, { ...event, ...changes });
    }
  }

  /** A histogram of delivery counts: `{ 1: 20 }` means that twenty events were delivered exactly once. */
  deliveryCounts(): Readonly<Record<number, number>> {
    const counts: Record<number, number> = {};
    for (const { deliveries } of this.ledger.events.values())
      counts[deliveries.length] = (counts[deliveries.length] ?? 0) + 1;
    return counts;
  }

  /** The time from the first publication of each event to its first delivery. */
  waitsMs(): readonly number[] {
    return [...this.ledger.events.values()].map(
      ({ publishedAtMs, deliveries }) => (deliveries[0]?.atMs ?? Number.POSITIVE_INFINITY) - publishedAtMs,
    );
  }

  longestWaitMs(): number {
    return Math.max(...this.waitsMs());
  }
}
