/**
 * Alert nodes with `stateChangesOnly()` report each level change only once. If an owner wrongly treats an event as
 * unchanged, the alert is lost.
 */
import { expect, test } from 'vitest';
import type { Level } from '../alerts/model/publication.ts';
import { FaultInjector } from './fault-injector.ts';
import type { FaultKind } from './drawn-options.ts';
import { DeliveryLab } from './testing/delivery-lab.ts';

const kinds: readonly FaultKind[] = ['crash', 'stop', 'freeze', 'cut', 'one-way-cut', 'hanging-rpc', 'slow-disk'];
const seeds = Array.from({ length: 40 }, (_, i) => i + 1);
/** Seeds for which a level change used to be lost, each listed with the owner's incorrect assumption. */
const regressions = [
  [49, 'it had synced with the living members, and so knew what the dead one had sent'],
  [116, 'it had synced with the living members, and so knew what the stopped one had sent'],
  [124, 'to have sent an old event late was to know of all newer ones'],
] as const;

/** Changes the levels of three event IDs while members fail. Returns the IDs whose last level was never delivered. */
async function lostLevels(seed: number): Promise<readonly string[]> {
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

test('a returning owner sends a level change, even though the other owner sent a different level and then died', async () => {
  const lab = await DeliveryLab.open();
  const { world } = lab;
  const [first, second, third] = lab.members();
  if (first === undefined || second === undefined || third === undefined) throw new Error('no members');
  const change = async (level: Level): Promise<void> => {
    lab.publish({ event: 'cpu', level, stateChangesOnly: true });
    await world.run(10_000);
  };
  await change('CRITICAL');
  world.crash(first);
  world.crash(third);
  await change('OK');
  world.crash(second);
  world.start(first);
  world.start(third);
  await world.run(20_000);
  await change('CRITICAL');
  // This repeated CRITICAL must not be delivered. `first` has just sent a CRITICAL itself, so it knows that the level
  // is unchanged.
  await change('CRITICAL');
  const told = () =>
    [...lab.ledger.events.values()].flatMap(({ deliveries }) => deliveries.map(({ event }) => event.level));
  expect(told()).toEqual(['CRITICAL', 'OK', 'CRITICAL']);
  // `second` can't tell whether its OK arrived before or after that CRITICAL, so it has the level sent again (rule D31).
  world.start(second);
  await world.run(20_000);
  expect(told()).toEqual(['CRITICAL', 'OK', 'CRITICAL', 'CRITICAL']);
});

test('a correction that arrives after a newer level is corrected too', async () => {
  const lab = await DeliveryLab.open();
  const { world } = lab;
  const [first, second, third] = lab.members();
  const told = [];
  lab.ledger.watchers.push({ onDelivery: ({ event }) => told.push(event.level) });
  const change = async (level: Level): Promise<void> => {
    lab.publish({ event: 'cpu', level, stateChangesOnly: true });
    await world.run(10_000);
  };
  world.crash(first);
  world.crash(third);
  await change('CRITICAL');
  world.crash(second);
  world.start(first);
  world.start(third);
  await world.run(20_000);
  await change('WARNING');
  await change('OK');
  // `second` has the OK sent again. `first`, which has sent it before, freezes and is cut off as it sends it.
  let isFrozen = false;
  const freezeOnce = (): void => {
    if (isFrozen) return;
    isFrozen = true;
    first.process.freeze();
    for (const { host } of [second, third]) {
      world.network.cut(first.host, host);
      world.network.cut(host, first.host);
    }
  };
  lab.ledger.watchers.push({ onAttempt: freezeOnce });
  world.start(second);
  await world.run(20_000);
  await change('CRITICAL');
  expect(told).toEqual(['CRITICAL', 'WARNING', 'OK', 'OK', 'CRITICAL']);
  first.process.thaw();
  await world.run(5_000);
  world.network.healAll();
  await world.run(30_000);
  expect(told.slice(5)).toEqual(['OK', 'CRITICAL']);
});

test('delivers the last level of each event ID, whatever fails meanwhile', { timeout: 120_000 }, async () => {
  const lost: string[] = [];
  for (const seed of seeds) lost.push(...(await lostLevels(seed)));
  expect(lost).toEqual([]);
});

test.each(regressions)('seed %i, in which an owner dropped a change because it assumed: %s', async (seed) => {
  expect(await lostLevels(seed)).toEqual([]);
});
