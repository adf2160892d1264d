import type { FaultInjector } from './fault-injector.ts';
import type { Ledger } from './ledger.ts';
import type { SimWorld } from './sim-world.ts';
import { stableHandlers } from './stable-topics.ts';

/**
 * Tells the first member to add the others to its cluster, then defines the handlers that never change during a run.
 * No faults are injected at this stage, because the cluster core's own tests cover faults during joining.
 */
export async function foundCluster(
  world: SimWorld,
  ledger: Ledger,
  injector: FaultInjector,
  count: number,
  hasOneReceiver = false,
): Promise<void> {
  const [adder, ...others] = [...world.members.values()].slice(0, count);
  if (adder?.member === undefined) return;
  for (const other of others) {
    const operation = injector.add(adder, other);
    await world.run(15_000, () => operation.toMs !== null);
    if (!operation.isDone) ledger.violate(0, `${adder.name} could not add ${other.name}`);
  }
  for (const spec of stableHandlers(hasOneReceiver)) {
    let isDone = false;
    world.track(adder.member.handlers.create(spec), ({ ok }) => (isDone = ok));
    await world.run(5_000, () => isDone);
    if (!isDone) ledger.violate(0, `${adder.name} could not create handler ${spec.topic}/${spec.id}`);
  }
  await world.run(500);
}
