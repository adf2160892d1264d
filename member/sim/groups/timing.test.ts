/** When a group is sent besides its changes: in a crash loop, as a reminder, and with `ok-wait` (rule D39). */
import { describe, expect, test } from 'vitest';
import { handler, options, r1, Racks, recovered, scripts } from '../testing/racks.ts';

const ada = { login: '', author: 'ada' };
const [page, reminder] = ['rack=r1 is CRITICAL: 1 alert (a)', 'Reminder: rack=r1 is CRITICAL: 1 alert (a)'];

describe.for([1, 3])('with %i members', (count) => {
  const open = (more: object) => Racks.open(count, { options: { ...options, ...more } });
  const openAndPage = async (more: object, hosts = { a: 9 }) => {
    const racks = await open(more);
    await racks.set(hosts);
    expect(await racks.within(10)).toHaveLength(1);
    return racks;
  };
  const outage = async (racks: Racks, down: number, up: number) => {
    await racks.set({ a: 9 });
    const sent = await racks.within(down);
    await racks.set({ a: 1 });
    return [...sent, ...(await racks.within(up))];
  };
  const acknowledge = (racks: Racks, forMs?: number) =>
    racks.cluster.world.track(racks.cluster.member(count - 1).silences.acknowledge([r1], ada, forMs), () => {});

  test.for([1, 30])(
    'a host that is up for %i s between its crashes pages once it has been down for wait',
    async (up) => {
      const racks = await open({});
      expect([await outage(racks, 4, up), await outage(racks, 4, up), await outage(racks, 4, up)]).toEqual([
        [],
        [],
        [page],
      ]);
    },
  );

  test('short alerts that are more than an interval apart never page', async () => {
    const racks = await open({});
    for (let round = 0; round < 3; round++) expect(await outage(racks, 8, 65)).toEqual([]);
  });

  test("a deleted task's alert opens no group, not even while a member is down, and keeps none open", async () => {
    const racks = await open({});
    await racks.set({ gone: 9 }, { name: 'old' });
    racks.cluster.delete('old');
    expect(await racks.within(140)).toEqual([]);
    racks.cluster.crash(0);
    expect(await racks.within(40)).toEqual([]);
    await racks.cluster.start(0);
    expect(await racks.within(40)).toEqual([]);
    await racks.set({ a: 4 });
    expect(await racks.within(70)).toEqual(['rack=r1 is WARNING: 1 alert (a)']);
    await racks.set({ a: 1 });
    expect(await racks.within(2)).toEqual([recovered]);
  });

  test('reminders keep their time over a restart of every member, and end with the group', async () => {
    const racks = await openAndPage({ remind: '2m' });
    expect([await racks.within(118), await racks.within(3)]).toEqual([[], [reminder]]);
    for (let index = 0; index < count; index++) await racks.bench.restart(index, 'crash');
    await racks.set({ a: 9 });
    expect([await racks.within(105), await racks.within(20)]).toEqual([[], [reminder]]);
    await racks.set({ a: 1 });
    expect(await racks.within(400)).toEqual([recovered]);
  });

  test('an acknowledgement holds reminders back until it expires, also over a restart', async () => {
    const racks = await openAndPage({ remind: '1m' });
    const shown = () =>
      racks.cluster
        .member(0)
        .topics.firing()
        .find(({ id }) => id === r1.id)?.acknowledgement;
    acknowledge(racks, 200_000);
    expect(await racks.within(100)).toEqual([]);
    for (let index = 0; index < count; index++) await racks.bench.restart(index, 'crash');
    await racks.set({ a: 9 });
    expect(Date.parse(shown().until) - Date.parse(shown().time)).toBe(200_000);
    expect([await racks.within(85), await racks.within(20), shown()]).toEqual([[], [reminder], undefined]);
    expect(await racks.within(120)).toEqual([reminder, reminder]);
  });

  test('acknowledging again replaces the expiry', async () => {
    const racks = await openAndPage({ remind: '1m' });
    acknowledge(racks, 70_000);
    await racks.within(1);
    acknowledge(racks);
    expect(await racks.within(200)).toEqual([]);
    acknowledge(racks, 10_000);
    expect([await racks.within(9), await racks.within(4)]).toEqual([[], [reminder]]);
  });

  test.for([{ topic: 'alerts' }, { id: 'a' }])('the silence %j holds reminders back until it ends', async (match) => {
    const racks = await openAndPage({ remind: '1m' });
    await racks.silence(match, 200);
    expect([await racks.within(198), await racks.within(5)]).toEqual([[], [reminder]]);
  });

  test('with ok-wait, the OK follows a lasting recovery, whatever the interval', async () => {
    const racks = await openAndPage({ 'ok-wait': '5s', interval: '1h' });
    for (let round = 0; round < 3; round++) expect(await outage(racks, 2, 3)).toEqual([]);
    expect(await racks.within(2)).toEqual([recovered]);
  });

  test('with ok-wait, a rack that returns host by host is one message, and a host that stays down is named', async () => {
    const racks = await openAndPage({ 'ok-wait': '10s' }, { a: 9, b: 9, c: 9 });
    await racks.within(100);
    await racks.set({ c: 1 });
    expect([await racks.within(9), await racks.within(2)]).toEqual([[], ['rack=r1 is CRITICAL: 2 alerts (a, b)']]);
    await racks.within(100);
    await racks.set({ b: 1 });
    expect(await racks.within(5)).toEqual([]);
    await racks.set({ a: 1 });
    expect([await racks.within(9), await racks.within(100)]).toEqual([[], [recovered]]);
  });

  test('with ok-wait, deleting the source topic still sends no OK', async () => {
    const racks = await openAndPage({ 'ok-wait': '0s' });
    racks.cluster.member(0).topics.delete('hosts');
    expect(await racks.within(200)).toEqual(['rack=r1 is CRITICAL: 1 alert. Only stale alerts remain.']);
  });

  test('a template names the alerts that have just recovered', async () => {
    const message = '{{ .Level }}{{ range .Recovered }}, {{ .Message }} in {{ .Tags.rack }}{{ end }}';
    const racks = await openAndPage({ message }, { a: 9, b: 9, c: 9 });
    await racks.set({ a: 1 });
    expect(await racks.within(61)).toEqual(['CRITICAL, a is OK in r1']);
    await racks.set({ b: 1, c: 1 });
    expect(await racks.within(61)).toEqual(['OK, b is OK in r1, c is OK in r1']);
  });
});

test('a template that fails only at the recovery is refused', async () => {
  const racks = await Racks.open(1);
  const message = '{{ if eq .Level "OK" }}{{ .Nope }}{{ end }}';
  await expect(racks.create({ ...handler, id: 'other', options: { ...options, message } })).rejects.toThrow(
    'the message template fails when the group recovers',
  );
});

test.for(['crash', 'replace'] as const)('after a %s of the first owner, one member reminds', async (fault) => {
  const racks = await Racks.open(3, { options: { ...options, remind: '1m' } }, { redundancy: 2 });
  await racks.set({ a: 9 });
  await racks.within(11);
  await racks.cluster[fault](racks.owners()[0]);
  expect(await racks.within(150)).toEqual([reminder, reminder]);
});

test('an alert pages although the only member that runs its task has died during the wait', async () => {
  const racks = await Racks.open(3);
  racks.cluster.delete('old');
  await racks.within(1);
  racks.cluster.define('old', scripts.old, [0]);
  await racks.within(1);
  await racks.set({ a: 9 }, { name: 'old' });
  racks.cluster.crash(0);
  expect((await racks.within(40))[0]).toContain(page);
});
