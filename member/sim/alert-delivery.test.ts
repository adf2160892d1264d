/** Situations in which alerts used to be lost, late or sent twice (delivery.md#who-sends-an-alert). */
import { describe, expect, test } from 'vitest';
import { DeliveryLab, topic } from './testing/delivery-lab.ts';

const hourMs = 3_600_000;

describe('alerts are delivered exactly once', () => {
  test('when an owner is down while 230 alerts of 90 KB are published', async () => {
    const lab = await DeliveryLab.open();
    const second = lab.member(1);
    lab.world.crash(second);
    for (let i = 0; i < 230; i++) lab.publish({ details: 'x'.repeat(90_000) });
    await lab.world.run(20_000);
    lab.world.start(second);
    await lab.world.run(20_000);
    // The large events must not delay later ones.
    for (let i = 0; i < 5; i++) lab.publish();
    await lab.world.run(20_000);
    expect(lab.deliveryCounts()).toEqual({ 1: 235 });
    for (const { member } of lab.members()) expect(member?.topics.backlog().undelivered).toBe(0);
    for (const { member } of lab.members())
      expect(member?.topics.owners().topics.find((found) => found.topic === topic)?.pending).toBe(0);
  });

  test('when one alert comes each second and the receiver needs 1.1 s for each', async () => {
    const lab = await DeliveryLab.open();
    lab.world.receiver.behaviour = { minMs: 1_100, jitterMs: 0, failureRate: 0 };
    for (let i = 0; i < 60; i++) {
      lab.publish();
      await lab.world.run(1_000);
    }
    await lab.world.run(30_000);
    expect(lab.deliveryCounts()).toEqual({ 1: 60 });
  });

  test.each(['crash', 'freeze'] as const)(
    'by the second owner after its delay, when the first one does not answer: %s',
    async (failure) => {
      const lab = await DeliveryLab.open();
      const [first, second] = lab.members();
      if (first === undefined || second === undefined) throw new Error('no members');
      if (failure === 'crash') lab.world.crash(first);
      else first.process.freeze();
      lab.publish();
      await lab.world.run(60_000);
      const [event] = lab.ledger.events.values();
      expect(event?.deliveries.map(({ member }) => member)).toEqual([second.name]);
      expect(lab.longestWaitMs()).toBeGreaterThanOrEqual(2_000);
      expect(lab.longestWaitMs()).toBeLessThan(4_000);
    },
  );

  test('and in time, when one member is dead and the first owner pauses for 0.8 s', async () => {
    const lab = await DeliveryLab.open({ redundancy: 3, delayPerMemberMs: 10_000 });
    lab.world.crash(lab.member(2));
    await lab.world.run(30_000);
    const first = lab.member(0);
    first.process.freeze();
    await lab.world.run(800);
    first.process.thaw();
    for (let i = 0; i < 20; i++) {
      lab.publish();
      await lab.world.run(500);
    }
    await lab.world.run(60_000);
    expect(lab.deliveryCounts()).toEqual({ 1: 20 });
    expect(lab.longestWaitMs()).toBeLessThan(1_000);
  });

  test('and in time, when the first owner is dead, as soon as it is declared dead', async () => {
    const lab = await DeliveryLab.open({ delayPerMemberMs: 10_000 });
    lab.world.crash(lab.member(0));
    lab.publish();
    await lab.world.run(8_000);
    expect(lab.longestWaitMs()).toBeLessThan(8_000);
    for (let i = 0; i < 20; i++) {
      lab.publish();
      await lab.world.run(1_000);
    }
    expect(lab.deliveryCounts()).toEqual({ 1: 21 });
    const [, ...later] = lab.waitsMs();
    expect(Math.max(...later)).toBeLessThan(1_000);
  });

  test('when the first owner receives events that were published while it was cut off for 30 s', async () => {
    const lab = await DeliveryLab.open();
    const [first, ...others] = lab.members();
    if (first === undefined) throw new Error('no members');
    for (const { host } of others) {
      lab.world.network.cut(first.host, host);
      lab.world.network.cut(host, first.host);
    }
    for (let i = 0; i < 40; i++) {
      if (i === 30) lab.world.network.healAll();
      lab.publish({}, others);
      await lab.world.run(1_000);
    }
    await lab.world.run(20_000);
    expect(lab.deliveryCounts()).toEqual({ 1: 40 });
  });

  test("when a member's RPC hangs but its gossip works", async () => {
    const lab = await DeliveryLab.open({ redundancy: 3 });
    const [first, second, third] = lab.members();
    if (first === undefined || second === undefined || third === undefined) throw new Error('no members');
    lab.world.hangRpc(third);
    // Until a restarted owner has synced, it asks the other owners whether each event was already handled.
    lab.world.crash(first);
    lab.world.start(first);
    await lab.world.run(15_000);
    for (let i = 0; i < 20; i++) {
      lab.publish({}, [first, second]);
      await lab.world.run(500);
    }
    await lab.world.run(30_000);
    expect(lab.deliveryCounts()).toEqual({ 1: 20 });
    expect(lab.longestWaitMs()).toBeLessThan(1_000);
  });

  test('when clocks jump forward by two hours while the only owner is down', async () => {
    const lab = await DeliveryLab.open({ redundancy: 1 });
    const owner = lab.member(0);
    const publisher = lab.member(1);
    lab.world.crash(owner);
    lab.publish({}, [publisher]);
    await lab.world.run(1_000);
    publisher.process.jumpWallClock(2 * hourMs);
    await lab.world.run(120_000);
    // Restart the publisher too. It must not count the clock jump towards the queued event's age when it reloads the
    // event.
    lab.world.crash(publisher);
    lab.world.start(publisher);
    await lab.world.run(120_000);
    lab.world.start(owner);
    await lab.world.run(30_000);
    expect(lab.deliveryCounts()).toEqual({ 1: 1 });
  });
});
