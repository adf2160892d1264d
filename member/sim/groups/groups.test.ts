/** One page for one cause: what the receiver of a `group` handler's topic is told (rule D39). */
import { describe, expect, test } from 'vitest';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { warningTexts } from '../../health/warnings/warning.ts';
import { isolate } from '../silence-run.ts';
import { handler, options, r1, Racks, recovered, scripts } from '../testing/racks.ts';
import { TaskBench } from '../testing/task-bench.ts';

describe.for([1, 3])('with %i members', (count) => {
  test('a rack that dies and returns host by host is one incident, which ends with its last host', async () => {
    const racks = await Racks.open(count);
    const hosts = Array.from({ length: 40 }, (_, index) => `h${10 + index}`);
    for (const host of hosts) await racks.set({ [host]: 9 });
    expect(await racks.within(1.5)).toEqual([]);
    expect(await racks.within(1)).toEqual(['rack=r1 is CRITICAL: 40 alerts (h10, h11, h12, h13, h14 and 35 more)']);
    expect(await racks.within(130)).toEqual([]);
    await racks.set({ h10: 1 });
    expect(await racks.within(1)).toEqual(['rack=r1 is CRITICAL: 39 alerts (h11, h12, h13, h14, h15 and 34 more)']);
    for (const host of hosts.slice(1, -1)) await racks.set({ [host]: 1 });
    expect(await racks.within(50)).toEqual([]);
    expect(await racks.within(70)).toEqual(['rack=r1 is CRITICAL: 1 alert (h49)']);
    await racks.set({ h49: 1 });
    expect(await racks.within(1)).toEqual([recovered]);
    expect(new Set(racks.cluster.deliveries.map(({ event }) => event.id))).toEqual(new Set([r1.id]));
  });

  test('each value of a tag has its group, and a missing tag counts as empty', async () => {
    const racks = await Racks.open(count, { options: { ...options, by: ['rack', 'dc'] } });
    await racks.set({ a: 9 }, { tags: ',dc=east,rack=r1' });
    await racks.set({ b: 4 }, { tags: ',rack=r1' });
    await racks.set({ c: 9 }, { tags: String.raw`,dc=east\,rack\=r1` });
    await racks.within(12);
    expect(racks.bench.told()).toEqual([
      'hosts:racks:dc=east,rack=r1=CRITICAL',
      'hosts:racks:dc=,rack=r1=WARNING',
      String.raw`hosts:racks:dc=east\,rack\=r1,rack==CRITICAL`,
    ]);
    expect(racks.cluster.member(0).topics.firing()).toContainEqual(
      expect.objectContaining({ id: 'hosts:racks:dc=,rack=r1', tags: { dc: '', rack: 'r1' }, delivery: 'delivered' }),
    );
  });

  test('a higher level is sent at once, and a lower one after the interval', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 4 });
    expect(await racks.within(11)).toEqual(['rack=r1 is WARNING: 1 alert (a)']);
    await racks.set({ b: 9 });
    expect(await racks.within(0)).toEqual(['rack=r1 is CRITICAL: 2 alerts (b, a)']);
    await racks.set({ b: 1 });
    expect([await racks.within(58), await racks.within(3)]).toEqual([[], ['rack=r1 is WARNING: 1 alert (a)']]);
  });

  test('a group that recovers before it is sent sends nothing', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.within(5);
    await racks.set({ a: 1 });
    expect(await racks.within(100)).toEqual([]);
  });

  test.for(['level() == CRITICAL', '"v" > 8.0', 'changed() == TRUE AND level() > WARNING'])(
    'with the match %s, an alert joins if it matches, and stays until it recovers',
    async (match) => {
      const racks = await Racks.open(count, { match });
      await racks.set({ a: 9, b: 4 });
      await racks.within(1);
      for (let index = 0; index < count; index++) await racks.bench.restart(index);
      expect(await racks.within(70)).toEqual(['rack=r1 is CRITICAL: 1 alert (a)']);
      await racks.set({ a: 4 });
      expect(await racks.within(70)).toEqual(['rack=r1 is WARNING: 1 alert (a)']);
      await racks.set({ a: 1 });
      expect(await racks.within(2)).toEqual([recovered]);
    },
  );

  test.for(['before', 'after'])(
    'an alert that is silenced %s it fires opens no group until the silence ends',
    async (when) => {
      const racks = await Racks.open(count);
      if (when === 'before') await racks.silence({ id: 'a' }, 60);
      await racks.set({ a: 9 });
      if (when === 'after') await racks.silence({ id: 'a' }, 60);
      expect([await racks.within(55), await racks.within(20)]).toEqual([[], ['rack=r1 is CRITICAL: 1 alert (a)']]);
    },
  );

  test.for(['before', 'after'])('an alert that is inhibited %s it fires opens no group', async (when) => {
    const racks = await Racks.open(count);
    if (when === 'before') await racks.set({ a: 9 }, { name: 'p' });
    await racks.set({ a: 9 });
    if (when === 'after') await racks.set({ a: 9 }, { name: 'p' });
    expect(await racks.within(60)).toEqual([]);
    await racks.set({ a: 1 }, { name: 'p' });
    await racks.set({ a: 9 });
    expect(await racks.within(12)).toEqual(['rack=r1 is CRITICAL: 1 alert (a)']);
  });

  test('an alert that has recovered while it was inhibited opens no group when that ends', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.set({ a: 9 }, { name: 'p' });
    await racks.set({ a: 1 });
    await racks.within(30);
    await racks.set({ a: 1 }, { name: 'p' });
    expect(await racks.within(30)).toEqual([]);
    await racks.set({ a: 9 });
    expect(await racks.within(12)).toEqual(['rack=r1 is CRITICAL: 1 alert (a)']);
  });

  test('silencing the alerts of a group sends nothing, and their recovery ends it', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.within(11);
    await racks.silence({ topic: 'hosts' }, 3600);
    expect(await racks.within(130)).toEqual([]);
    await racks.set({ a: 1 });
    expect(await racks.within(2)).toEqual([recovered]);
  });

  test.for(['hosts', 'forwarded'])('a silenced alert keeps a group of %s open, and hides no other', async (topic) => {
    const racks = await Racks.open(count, { topic });
    await racks.create({ topic: 'hosts', id: 'on', kind: 'publish', options: { topics: ['forwarded'] }, match: '' });
    await racks.silence({ id: 'b' }, 3600);
    await racks.set({ a: 9, b: 9 });
    expect(await racks.within(11)).toEqual(['rack=r1 is CRITICAL: 1 alert (a)']);
    await racks.set({ a: 1 });
    expect(await racks.within(65)).toEqual(['rack=r1 is CRITICAL: only silenced or inhibited alerts remain']);
    await racks.set({ c: 9 });
    expect(await racks.within(0)).toEqual(['rack=r1 is CRITICAL: 1 alert (c)']);
    await racks.set({ b: 1, c: 1 });
    expect(await racks.within(65)).toEqual([recovered]);
  });

  test('a silenced group shows its level, and is sent as it is when the silence ends', async () => {
    const racks = await Racks.open(count);
    await racks.silence({ topic: 'alerts' }, 60);
    await racks.set({ a: 9, b: 9 });
    await racks.set({ c: 9 }, { tags: ',rack=r2' });
    await racks.within(20);
    expect(racks.bench.shown()).toEqual([`${r1.id}=CRITICAL`, 'hosts:racks:rack=r2=CRITICAL']);
    await racks.set({ a: 1 });
    await racks.set({ c: 1 }, { tags: ',rack=r2' });
    expect([await racks.within(35), await racks.within(130)]).toEqual([[], ['rack=r1 is CRITICAL: 1 alert (b)']]);
  });

  test('an acknowledgement holds back updates until an alert joins', async () => {
    const racks = await Racks.open(count);
    const { silences, topics } = racks.cluster.member(count - 1);
    const acknowledgement = () => topics.firing().find(({ id }) => id === r1.id)?.acknowledgement?.author;
    await racks.set({ a: 9, b: 9 });
    await racks.within(11);
    racks.cluster.world.track(silences.acknowledge([r1], { login: '', author: 'ada' }), () => undefined);
    await racks.set({ a: 1 });
    expect([await racks.within(130), acknowledgement()]).toEqual([[], 'ada']);
    await racks.set({ c: 9 });
    expect([await racks.within(70), acknowledgement()]).toEqual([['rack=r1 is CRITICAL: 2 alerts (b, c)'], undefined]);
  });

  test('a retired host is called stale once, also over restarts, and hides no live alert', async () => {
    const racks = await Racks.open(count, { options: { ...options, interval: '10m' } });
    await racks.set({ a: 9 });
    await racks.within(11);
    expect(await racks.within(920)).toEqual(['rack=r1 is CRITICAL: 1 alert (a). Only stale alerts remain.']);
    for (let index = 0; index < count; index++) await racks.bench.restart(index);
    expect([await racks.within(60), racks.bench.shown()]).toEqual([[], [`${r1.id}=CRITICAL (stale)`]]);
    await racks.set({ b: 4 });
    expect(await racks.within(0)).toEqual(['rack=r1 is CRITICAL: 2 alerts (b, a)']);
    await racks.set({ b: 9 });
    expect(await racks.within(0)).toEqual(['rack=r1 is CRITICAL: 2 alerts (b, a)']);
  });

  test('a cleared group returns if an alert is live, but not for stale ones', async () => {
    const racks = await Racks.open(count);
    const clear = () => racks.cluster.world.track(racks.cluster.member(0).topics.clear(r1.topic, r1.id), () => {});
    const cleared = `${r1.id} is OK: it was cleared by hand`;
    await racks.set({ a: 9 }, { name: 'old' });
    await racks.within(11);
    clear();
    expect([await racks.within(8), await racks.within(4)]).toEqual([[cleared], ['rack=r1 is CRITICAL: 1 alert (a)']]);
    racks.cluster.delete('old');
    await racks.within(70);
    clear();
    expect(await racks.within(130)).toEqual([cleared]);
  });

  test('deleting the source topic sends no OK', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.within(11);
    racks.cluster.member(0).topics.delete('hosts');
    expect(await racks.within(200)).toEqual(['rack=r1 is CRITICAL: 1 alert. Only stale alerts remain.']);
  });

  test('after an edit of the tags, the old group ends with its alerts', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.within(11);
    const edited = { ...handler, options: { ...options, by: [] } };
    await racks.cluster.finish(racks.cluster.member(0).handlers.replace('hosts', 'racks', edited));
    expect(await racks.within(130)).toEqual(['hosts is CRITICAL: 1 alert (a)']);
    await racks.set({ a: 1 });
    expect((await racks.within(2)).sort()).toEqual(['hosts is OK: all alerts have recovered', recovered]);
  });

  test('the group of a deleted handler is stale', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.within(11);
    await racks.cluster.finish(racks.cluster.member(0).handlers.delete('hosts', 'racks'));
    expect([await racks.within(70), racks.bench.shown()]).toEqual([[], [`${r1.id}=CRITICAL (stale)`]]);
  });

  test.for(['stop', 'crash'] as const)('a %s of every member neither loses nor repeats anything', async (how) => {
    const racks = await Racks.open(count);
    const restart = async (): Promise<void> => {
      await racks.bench.wait(1_000);
      for (let index = 0; index < count; index++) racks.cluster[how](index);
      await racks.bench.wait(2_000);
      for (let index = 0; index < count; index++) await racks.cluster.start(index);
    };
    await racks.set({ a: 9, b: 9 });
    await restart();
    expect(await racks.within(12)).toEqual(['rack=r1 is CRITICAL: 2 alerts (a, b)']);
    await racks.set({ a: 1 });
    await restart();
    expect([await racks.within(30), await racks.within(30)]).toEqual([[], ['rack=r1 is CRITICAL: 1 alert (b)']]);
    await restart();
    expect(await racks.within(130)).toEqual([]);
  });

  test('groups can be grouped', async () => {
    const racks = await Racks.open(count, { options: { ...options, by: ['dc', 'rack'], topic: 'racks' } });
    await racks.create({ ...handler, topic: 'racks', id: 'dcs', options: { ...options, by: ['dc'] } });
    await racks.set({ a: 9 }, { tags: ',dc=east,rack=r1' });
    expect(await racks.within(22)).toEqual(['dc=east is CRITICAL: 1 alert (hosts:racks:dc=east,rack=r1)']);
    await racks.set({ a: 1 }, { tags: ',dc=east,rack=r1' });
    expect(await racks.within(70)).toEqual(['dc=east is OK: all alerts have recovered']);
  });
});

describe('in a cluster', () => {
  test.for(['crash', 'freeze'])(
    'the next owner takes over after a %s, and the first repeats nothing',
    async (fault) => {
      const racks = await Racks.open(3, {}, { redundancy: 2 });
      const [first = 0] = racks.owners();
      await racks.set({ a: 9, b: 9 });
      await racks.within(5);
      if (fault === 'crash') racks.cluster.crash(first);
      else racks.cluster.process(first).freeze();
      expect(await racks.within(12)).toEqual(['rack=r1 is CRITICAL: 2 alerts (a, b)']);
      await racks.set({ a: 1, b: 1 }, { to: [0, 1, 2].filter((index) => index !== first) });
      expect(await racks.within(65)).toEqual([recovered]);
      if (fault === 'crash') await racks.cluster.start(first);
      else racks.cluster.process(first).thaw();
      expect(await racks.within(130)).toEqual([]);
    },
  );

  test('a slow receiver gets each change once, although the owners do not see that it was published', async () => {
    const racks = await Racks.open(3, {}, { redundancy: 2 });
    racks.cluster.world.receiver.behaviour = { minMs: 8_000, jitterMs: 0, failureRate: 0 };
    await racks.set({ a: 9 });
    expect(await racks.within(130)).toEqual(['rack=r1 is CRITICAL: 1 alert (a)']);
  });

  test('a member that starts cut off sends no OK for 10 s, and the others correct the one that it sends then', async () => {
    const racks = await Racks.open(3);
    await racks.set({ a: 9 });
    await racks.within(11);
    racks.cluster.crash(0);
    await racks.set({ b: 9 });
    isolate(racks.cluster, 0);
    await racks.cluster.start(0);
    await racks.set({ a: 1 });
    expect(await racks.within(8)).toEqual([]);
    expect(await racks.within(200)).toEqual([recovered, 'rack=r1 is CRITICAL: 1 alert (b)']);
    racks.cluster.world.network.healAll();
    expect(await racks.within(130)).toEqual(['rack=r1 is CRITICAL: 1 alert (b)']);
  });

  test('an alert that only another member holds back keeps the group open, also once that member is dead', async () => {
    const racks = await Racks.open(3, {}, { redundancy: 2 });
    const [other = 0] = [0, 1, 2].filter((index) => !racks.owners().includes(index));
    await racks.silence({ id: 'b' }, 3600);
    await racks.set({ a: 9 });
    await racks.set({ b: 9 }, { to: [other] });
    await racks.within(11);
    await racks.set({ a: 1 });
    expect(await racks.within(70)).toEqual(['rack=r1 is CRITICAL: only silenced or inhibited alerts remain']);
    racks.cluster.crash(other);
    expect(await racks.within(130)).toEqual([]);
    await racks.cluster.start(other);
    await racks.set({ b: 1 }, { to: [other] });
    expect(await racks.within(10)).toEqual([recovered]);
  });

  test('a member with an empty disk repeats nothing, and ends nothing', async () => {
    const racks = await Racks.open(3);
    await racks.set({ a: 9 });
    await racks.within(11);
    for (const index of [0, 1, 2]) await racks.cluster.replace(index);
    await racks.set({ a: 9 });
    expect(await racks.within(130)).toEqual([]);
    await racks.set({ a: 1 });
    expect(await racks.within(5)).toEqual([recovered]);
  });
});

describe('cycles', () => {
  const forward = (topic: string, to: string): HandlerSpec => {
    return { topic, id: 'on', kind: 'publish', options: { topics: [to] }, match: '' };
  };

  test('a cycle with a group is refused, whichever handler closes it', async () => {
    const racks = await Racks.open(1);
    const refusal = (path: string) => `a group would get its own alerts back (${path}): publish to another topic`;
    await expect(racks.create({ ...handler, topic: 'alerts' })).rejects.toThrow(refusal('alerts -> alerts'));
    await racks.create(forward('alerts', 'more'));
    await expect(racks.create(forward('more', 'hosts'))).rejects.toThrow(refusal('more -> hosts -> alerts -> more'));
    // Earlier versions allow a cycle of `publish` handlers.
    await racks.create(forward('more', 'alerts'));
    expect(racks.cluster.member(0).warnings()).toEqual([]);
  });

  test('a cycle that two members define at once is reported, and its groups still end', async () => {
    const racks = new Racks(await TaskBench.open(3, scripts));
    const { cluster } = racks;
    cluster.world.track(cluster.member(1).handlers.create(forward('alerts', 'hosts')), () => undefined);
    await racks.create(handler);
    await racks.within(2);
    expect(warningTexts(cluster.member(2).warnings())).toContainEqual(
      expect.stringContaining('(hosts -> alerts -> hosts)'),
    );
    await racks.set({ a: 9 });
    expect(await racks.within(130)).toEqual(['rack=r1 is CRITICAL: 1 alert (a)']);
    await racks.set({ a: 1 });
    expect(await racks.within(130)).toEqual([recovered]);
  });
});
