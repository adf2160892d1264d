/** A random run in which each change of level is published only once, as with `stateChangesOnly()`. */
import type { Level } from '../../alerts/model/publication.ts';
import type { FaultKind } from '../drawn-options.ts';
import { FaultInjector } from '../fault-injector.ts';
import { DeliveryLab } from './delivery-lab.ts';

const kinds: readonly FaultKind[] = ['crash', 'stop', 'freeze', 'cut', 'one-way-cut', 'hanging-rpc', 'slow-disk'];

/** Changes the levels of three event IDs while members fail. Returns the IDs whose last level was never delivered. */
export async function lostLevels(seed: number): Promise<readonly string[]> {
  const lab = await DeliveryLab.open({ delayPerMemberMs: 1_000 }, seed);
  const { world } = lab;
  const faults = new FaultInjector(world, lab.ledger);
  faults.start(kinds, 3_000);
  const levels = new Map<string, Level>();
  for (let i = 0; i < 40; i++) {
    const event = `cpu${Math.floor(world.between(0, 3))}`;
    const level = levels.get(event) === 'CRITICAL' ? 'OK' : 'CRITICAL';
    if ([...world.members.values()].some(({ process }) => process.state === 'running')) {
      levels.set(event, level);
      lab.publish({ event, level, stateChangesOnly: true });
    }
    await world.run(world.between(10, 1_500));
  }
  faults.heal();
  await world.run(60_000);
  const delivered = [...lab.ledger.events.values()].flatMap(({ deliveries }) => deliveries);
  return [...levels].flatMap(([event, level]) => {
    const last = delivered.toSorted((a, b) => a.atMs - b.atMs).findLast((delivery) => delivery.event.id === event);
    return last?.event.level === level ? [] : [`seed ${seed}: ${event} is ${level}, told was ${last?.event.level}`];
  });
}
