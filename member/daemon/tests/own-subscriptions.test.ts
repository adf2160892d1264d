/** Tests that members with the default `subscription-mode` each have one subscription, whatever happens (rule D4). */
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { hasInfluxd, startInfluxd, type InfluxdProcess } from '../testing/influxd-process.ts';
import { influxSection } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
type Started = Awaited<ReturnType<typeof members.startNew>>;

async function influxWithDatabase(): Promise<InfluxdProcess> {
  const influxd = await startInfluxd();
  onTestFinished(() => influxd.dispose());
  await influxd.query('CREATE DATABASE d');
  return influxd;
}

/** Each subscription's name and destination, sorted. */
async function listed(influxd: InfluxdProcess): Promise<readonly string[]> {
  const [{ series = [] }] = JSON.parse(await influxd.query('SHOW SUBSCRIPTIONS')).results;
  return series.flatMap(({ values }) => values.map(([, name, , destinations]) => `${name} ${destinations}`)).sort();
}

const ownOf = ({ member }: Started): string => `kapacitor-${member.listening.memberId} http://${member.listening.api}`;

async function sharedOf({ api, member }: Started): Promise<string> {
  const { cluster_id: clusterId } = await api.get<{ cluster_id: string }>('/debug/vars');
  return `kapacitor-${clusterId} http://${member.listening.api}`;
}

async function expectListed(influxd: InfluxdProcess, expected: readonly string[]): Promise<void> {
  await expect.poll(() => listed(influxd), { timeout: 30_000 }).toEqual(expected.toSorted());
}

const add = (founder: Started, { member }: Started) =>
  founder.api.post('/cluster/members', { rpc: member.listening.rpc });

test.runIf(hasInfluxd)('the name follows the member into a cluster, out of it, and in again', async () => {
  const influxd = await influxWithDatabase();
  const section = influxSection([influxd.url], {});
  const [one, two] = [await members.startNew(section), await members.startNew(section)];
  await expectListed(influxd, [await sharedOf(one), await sharedOf(two)]);

  for (let round = 0; round < 2; round++) {
    await add(one, two);
    await expectListed(influxd, [ownOf(one), ownOf(two)]);
    await one.api.delete(`/cluster/members/${two.member.listening.memberId}`);
    await two.api.shows('/cluster', /uninitialized/);
    await expectListed(influxd, [ownOf(one), await sharedOf(two)]);
  }

  await one.member.end('SIGKILL');
  const restarted = await members.start(one.folder);
  await until(() => restarted.log().includes('linked subscriptions'));
  expect(restarted.log()).not.toContain('changed subscription');
});

test.runIf(hasInfluxd)(
  'members that join while InfluxDB is away switch when it returns, also after a restart',
  async () => {
    const influxd = await influxWithDatabase();
    const section = influxSection([influxd.url], {});
    const [one, two] = [await members.startNew(section), await members.startNew(section)];
    await expectListed(influxd, [await sharedOf(one), await sharedOf(two)]);

    await influxd.restart('SIGTERM', async () => {
      await add(one, two);
      await two.member.end('SIGTERM');
      await members.start(two.folder);
    });
    await expectListed(influxd, [ownOf(one), ownOf(two)]);
    expect(await two.api.text('/cluster')).not.toContain('subscription');
  },
);

test.runIf(hasInfluxd)('a member in mode cluster keeps the shared subscription, and only it warns', async () => {
  const influxd = await influxWithDatabase();
  const one = await members.startNew(influxSection([influxd.url], {}));
  const two = await members.startNew(influxSection([influxd.url], { 'subscription-mode': 'cluster' }));
  await add(one, two);
  await until(
    () => listed(influxd),
    (subscriptions) => subscriptions.includes(ownOf(one)),
  );

  for (const { api } of [one, two, one]) await api.post('/subscriptions');
  expect(await listed(influxd)).toEqual([ownOf(one), await sharedOf(two)].sort());
  expect(await two.api.text('/cluster')).toContain('delete that line');
  expect(await one.api.text('/cluster')).not.toContain('subscription');
});
