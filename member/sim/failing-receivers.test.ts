/** A cluster whose receivers fail (rules D18 and D31), judged by what the receivers accept. */
import { describe, expect, test } from 'vitest';
import type { Level } from '../alerts/model/publication.ts';
import { FaultInjector } from './fault-injector.ts';
import type { Delivery, ReceiverFault } from './sim-receiver.ts';
import type { SimMember, WorldSettings } from './sim-world.ts';
import { DeliveryLab, topic } from './testing/delivery-lab.ts';

async function open(settings: Partial<WorldSettings> = { redundancy: 3 }) {
  const lab = await DeliveryLab.open(settings);
  const [attempts, accepted]: Delivery[][] = [[], []];
  lab.ledger.watchers.push({ onAttempt: (one) => attempts?.push(one), onDelivery: (one) => accepted?.push(one) });
  const members = lab.members();
  const [first, second, third] = members;
  const story = (list: readonly Delivery[] = []): string[] =>
    list.map(({ event, member }) => `${event.level} from ${members.findIndex(({ name }) => name === member)}`);
  return {
    lab,
    world: lab.world,
    first,
    second,
    third,
    attempts,
    accepted,
    told: () => story(accepted),
    tried: () => [...new Set(story(attempts))],
    change: (level: Level, by?: SimMember[]) => lab.publish({ event: 'db', level, stateChangesOnly: true }, by),
    fail: (mode: ReceiverFault['mode'], member: SimMember | null = null, handler: string | null = null) => {
      lab.world.receiver.faults.add({ mode, member: member?.name ?? null, handler });
    },
  };
}

describe('owners take turns', () => {
  test('the one owner that can reach the receiver sends every change once, in order', async () => {
    const { world, first, second, fail, change, told } = await open();
    fail('down', first);
    fail('status-503', second);
    for (const level of ['CRITICAL', 'OK', 'WARNING'] as const) change(level);
    await world.run(7_000);
    expect(told()).toEqual(['CRITICAL from 2', 'OK from 2', 'WARNING from 2']);
  });

  test('the turn goes round while the receiver is down for all, and one owner tries at a time', async () => {
    const { world, fail, change, told, tried } = await open();
    world.receiver.behaviour = { minMs: 300, jitterMs: 0, failureRate: 0 };
    fail('down');
    change('CRITICAL');
    await world.run(60_000);
    expect(tried()).toEqual(['CRITICAL from 0', 'CRITICAL from 1', 'CRITICAL from 2']);
    world.receiver.faults.clear();
    await world.run(40_000);
    expect(told()).toHaveLength(1);
  });

  test('nobody takes over after a 429', async () => {
    const { world, fail, change, tried } = await open();
    fail('status-429');
    change('CRITICAL');
    await world.run(30_000);
    expect(tried()).toEqual(['CRITICAL from 0']);
  });

  test('the next owner sends only to the handler that still lacks the event', async () => {
    const { lab, world, fail, accepted } = await open();
    const owners =
      lab
        .member(0)
        .member?.topics.owners()
        .topics.find((one) => one.topic === 'stable-2')?.owners ?? [];
    const [first, second] = owners.map(({ id }) => lab.members().find((member) => member.id === id));
    fail('down', first, 'stable-2/tcp');
    lab.publish({ topic: 'stable-2' });
    await world.run(500);
    world.crash(first);
    await world.run(20_000);
    expect(accepted.map(({ handler, member }) => [handler, member])).toEqual([
      ['stable-2/post', first.name],
      ['stable-2/tcp', second.name],
    ]);
  });

  test('a 403 is final only after each owner has had it once', async () => {
    const { world, first, fail, change, attempts, tried } = await open();
    fail('status-403');
    change('CRITICAL');
    await world.run(60_000);
    expect([tried(), attempts.length]).toEqual([['CRITICAL from 0', 'CRITICAL from 1', 'CRITICAL from 2'], 3]);
    expect(first.member?.topics.waiting().owned).toBe(0);
  });

  test('after a 403, an event waits for a dead owner, but not at the cost of a newer one', async () => {
    const { world, first, second, fail, change, told } = await open({ redundancy: 2 });
    world.crash(second);
    fail('status-403', first);
    change('WARNING');
    await world.run(30_000);
    expect(first.member?.topics.waiting().owned).toBe(1);
    world.receiver.faults.clear();
    change('CRITICAL');
    await world.run(3_000);
    expect(told()).toEqual(['CRITICAL from 0']);
  });

  test('all owners together repeat a request that times out only minutes apart', async () => {
    const { world, fail, change, attempts } = await open();
    fail('hang');
    change('CRITICAL');
    await world.run(15 * 60_000);
    expect(attempts.length).toBeGreaterThanOrEqual(4);
    expect(attempts.length).toBeLessThanOrEqual(6);
  });
});

describe('seen is not delivered', () => {
  test.each(['stop', 'crash'] as const)(
    'a backlog survives a %s of the first owner, although timestamps differ',
    async (how) => {
      const { lab, world, first, accepted } = await open();
      world.receiver.behaviour = { minMs: 200, jitterMs: 0, failureRate: 0 };
      for (const [index, member] of lab.members().entries())
        for (let host = 0; host < 100; host++)
          lab.publish({ event: `host${host}`, timeNs: BigInt(5 + index), stateChangesOnly: true }, [member]);
      await world.run(700);
      if (how === 'crash') world.crash(first);
      else world.stop(first, () => undefined);
      await world.run(30_000);
      expect(new Set(accepted.map(({ event }) => event.id)).size).toBe(100);
      // After a crash, the requests that were under way or not yet reported are made again.
      expect(accepted.length).toBeLessThanOrEqual(how === 'stop' ? 100 : 125);
    },
  );

  test('every member shows the newest level while the receiver is down', async () => {
    const { lab, world, fail, change } = await open({ redundancy: 2 });
    fail('down');
    change('CRITICAL');
    await world.run(1_000);
    const shown = lab
      .members()
      .map(({ member }) => [member?.topics.get(topic)?.level, member?.topics.event(topic, 'db')?.level]);
    expect(shown).toEqual(Array.from({ length: 3 }, () => ['CRITICAL', 'CRITICAL']));
  });

  test('a backlog moves to the new owner when its only owner is removed', async () => {
    const { lab, world, first, second, fail, change, accepted } = await open({ redundancy: 1 });
    fail('down');
    change('CRITICAL');
    await world.run(3_000);
    const removal = new FaultInjector(world, lab.ledger).remove(second, first);
    await world.run(30_000);
    world.receiver.faults.clear();
    await world.run(40_000);
    expect([removal.isDone, accepted.map(({ event }) => event.level)]).toEqual([true, ['CRITICAL']]);
  });
});

describe('stale attempts', () => {
  test('the current level is sent again after a frozen owner has sent an old one', async () => {
    const { world, first, change, accepted } = await open();
    change('CRITICAL');
    first.process.freeze();
    await world.run(1_000);
    change('OK');
    await world.run(10_000);
    first.process.thaw();
    await world.run(10_000);
    expect(accepted.map(({ event }) => `${event.previousLevel}>${event.level}`)).toEqual([
      'OK>CRITICAL',
      'CRITICAL>OK',
      'OK>CRITICAL',
      'CRITICAL>OK',
    ]);
  });

  test('a change of sender alone repeats nothing', async () => {
    const { world, first, change, told } = await open();
    change('CRITICAL');
    await world.run(1_000);
    world.crash(first);
    for (const level of ['OK', 'WARNING'] as const) {
      change(level);
      await world.run(10_000);
    }
    world.start(first);
    await world.run(20_000);
    expect(told()).toEqual(['CRITICAL from 0', 'OK from 1', 'WARNING from 1']);
  });

  test('old data is sent as it comes, and not followed by the newer level', async () => {
    const { lab, world, told } = await open();
    lab.publish({ event: 'db', level: 'OK', timeNs: 9n });
    await world.run(1_000);
    lab.publish({ event: 'db', level: 'CRITICAL', timeNs: 5n });
    await world.run(10_000);
    expect(told()).toEqual(['OK from 0', 'CRITICAL from 0']);
  });

  test('of two changes with the same timestamp, the later one is the state', async () => {
    const { lab, world, accepted } = await open();
    for (const [level, timeNs] of [
      ['CRITICAL', 5n],
      ['OK', 5n],
      ['CRITICAL', 6n],
    ] as const) {
      lab.publish({ event: 'db', level, timeNs, stateChangesOnly: true });
      await world.run(1_000);
    }
    expect(accepted.map(({ event }) => event.level)).toEqual(['CRITICAL', 'OK', 'CRITICAL']);
  });
});
