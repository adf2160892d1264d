import { randomUUID } from 'node:crypto';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasInfluxd, startInfluxd, type InfluxdProcess } from '../testing/influxd-process.ts';
import type { MemberApi } from '../testing/member-api.ts';
import { influxSection, type MemberFolder, type MemberProcess } from '../testing/member-process.ts';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const script = "stream\n    |from()\n        .measurement('cpu')\n        .groupBy('host')\n    |httpOut('out')\n";

describe.skipIf(!hasInfluxd)('with a real influxd (skipped when none is on PATH)', () => {
  let influxd: InfluxdProcess;
  let folder: MemberFolder;
  let api: MemberApi;
  let member: MemberProcess;

  beforeAll(async () => {
    influxd = await startInfluxd();
    const subscribing = {
      'kapacitor-hostname': '127.0.0.1',
      'subscription-mode': 'server',
      'subscriptions-sync-interval': '1s',
    };
    await influxd.query('CREATE DATABASE telegraf');
    ({ folder, api, member } = await members.startNew(influxSection([influxd.url], subscribing)));
    await api.define({ id: 'cpu', script, dbrps: [{ db: 'telegraf', rp: 'autogen' }] });
    await until(subscriptions, (shown) => shown.includes(`kapacitor-${member.listening.memberId}`));
    // InfluxDB lists a new subscription slightly before it starts using it, so keep writing points until one arrives.
    // The test's tasks ignore these points.
    await until(
      async () => {
        await influxd.write('telegraf', 'probe value=1 1700000000000000000');
        return api.text('/debug/vars');
      },
      (vars) => vars.includes('"probe"'),
    );
  });
  afterAll(() => influxd.dispose());

  const subscriptions = (): Promise<string> => influxd.query('SHOW SUBSCRIPTIONS');
  const collected = async (): Promise<number> => {
    const stats = /"http_out2": \{[^}]*"collected": (\d+)/.exec(await api.text('/tasks/cpu'));
    return Number(stats?.[1] ?? -1);
  };
  /**
   * Keeps writing points until the task has received more than `before` in total. A single write is not enough, because
   * points are lost until the subscription is working.
   */
  const pointsArrive = (before: number): Promise<number> =>
    until(
      async () => {
        await influxd.write('telegraf', batch(0, 50));
        return collected();
      },
      (count) => count > before,
    );
  /** Generates points for 50 hosts, with one point per host per second. */
  const batch = (from: number, count: number): string => {
    let lines = '';
    for (let i = from; i < from + count; i++)
      lines += `cpu,host=h${i % 50} value=${i % 100} ${1_700_000_000 + Math.floor(i / 50)}000000000\n`;
    return lines;
  };

  test('100,000 points written in batches of 5,000 reach the member, and influxd drops none', async () => {
    const before = await collected();
    for (let i = 0; i < 20; i++) {
      expect(await influxd.write('telegraf', batch(i * 5_000, 5_000))).toBe(204);
      // InfluxDB drops what a subscriber can't take, so the test stays at most four batches ahead.
      await until(collected, (count) => count >= before + (i - 2) * 5_000);
    }
    await until(collected, (count) => count === before + 100_000);
    const stats = await influxd.query(`SHOW STATS FOR 'subscriber'`);
    expect(subscriberFailures(stats)).toEqual([]);
  });

  test('a dropped subscription is created again', async () => {
    const name = `kapacitor-${member.listening.memberId}`;
    // The member checks its subscription every second, and might recreate it before the test sees that it is gone. So
    // freeze the member until the test has looked.
    member.process.kill('SIGSTOP');
    await influxd.query(`DROP SUBSCRIPTION "${name}" ON "telegraf"."autogen"`);
    expect(await subscriptions()).not.toContain(name);
    member.process.kill('SIGCONT');
    await until(subscriptions, (shown) => shown.includes(name));
    expect(await subscriptions()).toContain(name);
  });

  test("drops an earlier member's subscription to this address, and only reports one from another program", async () => {
    const names = [`kapacitor-${randomUUID()}`, 'stranger'];
    const address = `http://${member.listening.api}`;
    for (const name of names)
      await influxd.query(`CREATE SUBSCRIPTION "${name}" ON "telegraf"."autogen" DESTINATIONS ANY '${address}'`);
    const left = await until(subscriptions, (shown) => !shown.includes(names[0] ?? ''));
    expect(left).toContain('stranger');
    await api.shows('/cluster', /the subscription stranger also sends the points of telegraf.autogen to this member/);
    await influxd.query('DROP SUBSCRIPTION "stranger" ON "telegraf"."autogen"');
    await until(
      () => api.text('/cluster'),
      (text) => !text.includes('stranger'),
    );
  });

  test('a member that replaces another one drops its subscription before it joins', async () => {
    const founder = await members.startNew();
    const { member: next } = await members.startNew(influxSection([influxd.url], { 'subscription-mode': 'server' }));
    await until(() => next.log().includes('linked subscriptions'));
    const name = `kapacitor-${randomUUID()}`;
    const address = `http://${next.listening.api}`;
    await influxd.query(`CREATE SUBSCRIPTION "${name}" ON "telegraf"."autogen" DESTINATIONS ANY '${address}'`);
    expect(await subscriptions()).toContain(name);
    await founder.api.post('/cluster/members', { rpc: next.listening.rpc });
    const steps = [`DROP SUBSCRIPTION \\"${name}`, 'msg="this member joined'];
    // The old member's subscription still points to this address, so the new member gets every point twice. The new
    // member must drop that subscription before it joins, or the cluster would send duplicate alerts.
    const [droppedAt = 0, joinedAt = 0] = await until(
      () => steps.map((step) => next.log().indexOf(step)),
      (places) => !places.includes(-1),
    );
    expect(droppedAt).toBeLessThan(joinedAt);
    expect(await subscriptions()).toContain(next.listening.memberId);
  });

  test("a copy of a running member's data does not take over its subscription", async () => {
    const settings = influxSection([influxd.url], { 'subscription-mode': 'server' });
    const [original, other] = [await members.startNew(settings), await members.startNew()];
    await original.api.post('/cluster/members', { rpc: other.member.listening.rpc });
    await original.member.end('SIGTERM');
    const copy = await members.folder(settings);
    cpSync(join(original.folder.dir, 'data'), join(copy.dir, 'data'), { recursive: true });
    const restarted = await members.start(original.folder);
    await until(() => restarted.log().includes('linked subscriptions'));
    const before = await subscriptions();
    expect(before).toContain(`http://${restarted.listening.api}`);
    await expect(members.start(copy)).rejects.toThrow('has the same member ID');
    expect(await subscriptions()).toBe(before);
  });

  test('points resume automatically after influxd restarts', async () => {
    await influxd.restart('SIGKILL');
    await pointsArrive(await collected());
    expect(await subscriptions()).toContain(member.listening.memberId);
  });

  test('points resume automatically after the member restarts', async () => {
    await member.end('SIGKILL');
    member = await members.start(folder);
    await pointsArrive(0);
    expect(await subscriptions()).toContain(member.listening.memberId);
  });

  test('a member that starts while influxd is down subscribes when influxd is up', async () => {
    await member.end('SIGTERM');
    const restarted = influxd.restart('SIGTERM');
    member = await members.start(folder);
    await restarted;
    await pointsArrive(0);
    expect(await subscriptions()).toContain(member.listening.memberId);
  });

  test('a subscription over UDP keeps its port across restarts', async () => {
    const overUdp = {
      'subscription-protocol': 'udp',
      'subscription-mode': 'server',
      'kapacitor-hostname': '127.0.0.1',
    };
    const other = await members.startNew(influxSection([influxd.url], overUdp));
    const name = `kapacitor-${other.member.listening.memberId}`;
    const port = async (): Promise<string | undefined> =>
      new RegExp(`"${name}","ANY",\\["udp://127.0.0.1:(\\d+)"`).exec(await subscriptions())?.[1];
    const first = await until(port);
    await other.member.end('SIGTERM');
    const restarted = await members.start(other.folder);
    await until(() => restarted.log().includes('linked subscriptions'));
    expect(await port()).toBe(first);
  });
});

/** The non-zero write failure counters for all subscriptions. */
function subscriberFailures(stats: string): readonly string[] {
  const parsed = JSON.parse(stats) as { results: { series?: { columns: string[]; values: number[][] }[] }[] };
  return parsed.results.flatMap((result) =>
    (result.series ?? []).flatMap((series) => {
      const column = series.columns.indexOf('writeFailures');
      return series.values.flatMap((row) => (column >= 0 && (row[column] ?? 0) > 0 ? [JSON.stringify(series)] : []));
    }),
  );
}
