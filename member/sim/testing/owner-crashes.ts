/** Measures what happens after the first owner of a topic crashes. */
import { present } from '../../base/errors/assert.ts';
import { lanSettings } from '../../gossip/settings.ts';
import { simPublication } from '../sim-publication.ts';
import { SimWorld, type Witness } from '../sim-world.ts';

export const usual = {
  redundancy: 2,
  delayMs: 2_000,
  gossipIntervalMs: 200,
  gossipMembers: 3,
  syncIntervalMs: 30_000,
};
type ClusterSettings = Readonly<typeof usual>;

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

export async function medianCrash(count: number, settings: ClusterSettings): Promise<Crash> {
  const crashes: Crash[] = [];
  for (let seed = 1; seed <= runs; seed++) crashes.push(await crashFirstOwner(seed, count, settings));
  return {
    deadAfterMs: median(crashes.map(({ deadAfterMs }) => deadAfterMs)),
    deliveredAfterMs: median(crashes.map(({ deliveredAfterMs }) => deliveredAfterMs)),
  };
}
