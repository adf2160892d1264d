/**
 * Alert nodes with `stateChangesOnly()` report each level change only once. If an owner wrongly treats an event as
 * unchanged, the alert is lost.
 */
import { expect, test } from 'vitest';
import type { Level } from '../alerts/model/publication.ts';
import { DeliveryLab } from './testing/delivery-lab.ts';
import { lostLevels } from './testing/lost-levels.ts';

/** Seeds for which a level change used to be lost, each listed with the owner's incorrect assumption. */
const regressions = [
  [49, 'it had synced with the living members, and so knew what the dead one had sent'],
  [116, 'it had synced with the living members, and so knew what the stopped one had sent'],
  [124, 'to have sent an old event late was to know of all newer ones'],
] as const;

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

test.each(regressions)('seed %i, in which an owner dropped a change because it assumed: %s', async (seed) => {
  expect(await lostLevels(seed)).toEqual([]);
});
