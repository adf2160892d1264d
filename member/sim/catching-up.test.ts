/** An owner that returns must not overtake the changes that others have kept for it (rule D38). */
import { expect, test } from 'vitest';
import type { Level } from '../alerts/model/publication.ts';
import type { SimMember } from './sim-world.ts';
import { DeliveryLab } from './testing/delivery-lab.ts';

async function open(redundancy = 2) {
  const lab = await DeliveryLab.open({ redundancy });
  const [first, second, third] = lab.members();
  const changes: Level[] = [];
  const told: Level[] = [];
  lab.ledger.watchers.push({ onDelivery: ({ event }) => told.push(event.level) });
  const change = (by?: SimMember[]) => {
    const level = (['CRITICAL', 'WARNING', 'OK'] as const)[changes.length % 3];
    changes.push(level);
    lab.publish({ event: 'db', level, stateChangesOnly: true }, by);
  };
  await lab.world.run(30_000);
  return { lab, world: lab.world, first, second, third, change, changes, told };
}

const moments = [0, 5, 30, 100, 400, 1_500];

test.each(moments.flatMap((afterMs) => [0, 1].map((rank) => ({ rank, afterMs }))))(
  'both owners were down, and the level changes $afterMs ms after rank $rank has returned',
  async ({ rank, afterMs }) => {
    const { world, first, second, change, changes, told } = await open();
    world.crash(first);
    world.crash(second);
    for (let i = 0; i < 20; i++) change();
    await world.run(30_000);
    world.start([first, second][rank]);
    await world.run(afterMs);
    change();
    await world.run(30_000);
    expect(told).toEqual(changes);
  },
);

test.each(moments)('the only owner was frozen, and the level changes %i ms after it has thawed', async (afterMs) => {
  const { world, first, change, changes, told } = await open(1);
  first.process.freeze();
  // As with a host that has vanished, the calls that are under way stay unanswered until their long timeouts.
  world.hangRpc(first);
  for (let i = 0; i < 20; i++) change();
  await world.run(35_000);
  world.hangRpc(first, false);
  first.process.thaw();
  await world.run(afterMs);
  change();
  await world.run(30_000);
  expect(told).toEqual(changes);
});

test.each(moments)('both owners restart, and only the second has the backlog (%i ms)', async (afterMs) => {
  const { world, first, second, change, changes, told } = await open();
  world.receiver.faults.add({ mode: 'down', member: null, handler: null });
  world.crash(first);
  for (let i = 0; i < 4; i++) change([second]);
  await world.run(1_000);
  world.crash(second);
  world.receiver.faults.clear();
  world.start(second);
  world.start(first);
  await world.run(afterMs);
  change();
  await world.run(30_000);
  expect(told).toEqual(changes);
});

test('an owner does not wait for ever for a member that can answer it, but not call it', async () => {
  const { world, first, change, told } = await open(1);
  world.crash(first);
  change();
  await world.run(30_000);
  world.hangRpc(first);
  world.start(first);
  await world.run(100);
  change();
  await world.run(12_000);
  expect(told).toEqual(['WARNING']);
});

test('an owner that has caught up waits for nobody', async () => {
  const { lab, world, first, third, change } = await open();
  world.crash(first);
  await world.run(30_000);
  world.start(first);
  await world.run(3_000);
  third.process.freeze();
  change();
  await world.run(3_000);
  expect(lab.longestWaitMs()).toBeLessThan(50);
});
