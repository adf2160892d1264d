/**
 * Compares the predictions on the app's *What if* page with simulated clusters in which a topic's first owner crashes
 * repeatedly.
 */
import { describe, expect, test } from 'vitest';
import { predict, type ClusterSettings } from '../../renderer/features/configuration/what-if/predictions.ts';
import { present } from '../base/assert.ts';
import { lanSettings } from '../gossip/settings.ts';
import { simPublication } from './sim-publication.ts';
import { SimWorld, type Witness } from './sim-world.ts';

const usual: ClusterSettings = {
  redundancy: 2,
  delayMs: 2_000,
  gossipIntervalMs: 200,
  gossipMembers: 3,
  syncIntervalMs: 30_000,
};
const runs = 15;

interface Crash {
  readonly deadAfterMs: number;
  readonly deliveredAfterMs: number;
}

/** Each run has its own seed, so that the crash happens at a different point in the probe interval. */
async function crashFirstOwner(seed: number, count: number, settings: ClusterSettings): Promise<Crash> {
  const deaths = new Map<string, number>();
  /** Contains the first owner's ID once that member has crashed. */
  const victims = new Set<string>();
  let deliveredMs = 0;
  const witness: Witness = {
    onObservation(member, observation, atMs) {
      if (observation.kind === 'status' && observation.status === 'dead' && victims.has(observation.member))
        deaths.set(member.name, atMs);
    },
    onDelivery: ({ atMs }) => (deliveredMs ||= atMs),
    onAnswer: () => undefined,
    onDurable: () => undefined,
    onFatal(member, reason) {
      throw new Error(`${member.name}: ${reason}`);
    },
  };
  const world = new SimWorld(
    seed,
    {
      redundancy: settings.redundancy,
      delayPerMemberMs: settings.delayMs,
      fullSyncIntervalMs: 20_000,
      gossipSettings: {
        ...lanSettings,
        gossipIntervalMs: settings.gossipIntervalMs,
        gossipMembers: settings.gossipMembers,
        fullSyncIntervalMs: settings.syncIntervalMs,
      },
    },
    witness,
  );
  const members = Array.from({ length: count }, (_, index) => world.create(`m${index + 1}`));
  const first = present(members[0]?.member, 'the first member');
  const finish = async (promise: Promise<unknown>): Promise<void> => {
    let isDone = false;
    world.track(promise, () => (isDone = true));
    if (!(await world.run(15_000, () => isDone))) throw new Error('the cluster was not founded');
  };
  for (const { host } of members.slice(1)) await finish(first.addMember(`${host}:9091`));
  await finish(first.handlers.create({ topic: 'cpu', id: 'post', kind: 'post', options: {}, match: '' }));
  await world.run(world.between(2_000, 5_000));
  const owner = first.topics.owners().topics.find(({ topic }) => topic === 'cpu')?.owners[0]?.id;
  const victim = present(
    members.find(({ id }) => id === owner),
    'the first owner',
  );
  const fromMs = world.nowMs;
  victims.add(victim.id);
  world.crash(victim);
  const event = simPublication({ topic: 'cpu', event: 'host=a', level: 'CRITICAL', timeNs: 1n });
  for (const member of members) world.publish(member, event);
  await world.run(60_000, () => deaths.size === count - 1 && deliveredMs > 0);
  return { deadAfterMs: Math.max(...deaths.values()) - fromMs, deliveredAfterMs: deliveredMs - fromMs };
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

describe('D6: a prediction is within 20% of the median of fifteen simulated crashes', () => {
  test.each([
    ['3 members', 3, {}],
    ['5 members', 5, {}],
    ['8 members', 8, {}],
    ['a delay of 5 s', 3, { delayMs: 5_000 }],
    ['a delay that is longer than a death takes', 3, { delayMs: 15_000 }],
    ['slow gossip', 5, { gossipIntervalMs: 1_000, gossipMembers: 1 }],
  ] as const)('%s', async (_name, count, changes) => {
    const settings = { ...usual, ...changes };
    const crashes: Crash[] = [];
    for (let seed = 1; seed <= runs; seed++) crashes.push(await crashFirstOwner(seed, count, settings));
    const predicted = predict(settings, count);
    const dead = median(crashes.map(({ deadAfterMs }) => deadAfterMs));
    const delivered = median(crashes.map(({ deliveredAfterMs }) => deliveredAfterMs));
    const off = [dead / predicted.deadAfterMs - 1, delivered / (predicted.secondDeliversAfterMs ?? 0) - 1];
    expect(Math.max(...off.map(Math.abs))).toBeLessThan(0.2);
  });
});
